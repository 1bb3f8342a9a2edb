// Analyzes the gaps between recorded actions. A gap is mostly the user's think time, which a lesson or test
// can omit. A gap must be preserved if it contains a time skip or a timer firing, or if the cluster was
// unhealthy, because the gap may then count toward a later timeout. An update is a log entry that reports
// cluster activity.

import { formatDuration } from '../../../cluster/api/formats/duration.ts'
import { LIMITS } from '../../../session/input/limits.ts'
import type { RecordedAction, SessionRecording } from './recording.ts'

export const SECOND = 1_000_000
/**
 * An update that follows a pause longer than this is attributed to a timer instead of the preceding action.
 */
const MAX_UPDATE_PAUSE_MICROS = 15 * SECOND
/** The maximum duration of an action's direct consequences. */
const MAX_SETTLE_MICROS = 60 * SECOND

/** The interval between an action and the next one. All times are in microseconds of virtual time. */
export interface Gap {
  readonly action: RecordedAction
  /** True if the command was still running at the end of the gap. */
  readonly isBackground: boolean
  /** The end time of the action, or the start time of a background command. */
  readonly from: number
  /** The time at which the action's direct consequences ended. */
  readonly settledAt: number
  /** The end times of later segments of the gap that should become separate steps. */
  readonly splitTimes: readonly number[]
  /** The start of the next action, or the end of the recording. */
  readonly until: number
  /** True if the duration of the gap may count toward a timer. */
  readonly isTimeSensitive: boolean
}

function findSettleTime(from: number, until: number, updateTimes: readonly number[]): number {
  const latestUpdateTime = Math.min(until - 1, from + MAX_SETTLE_MICROS)
  let settledAt = from
  for (const at of updateTimes)
    if (at > settledAt && at <= latestUpdateTime && at - settledAt <= MAX_UPDATE_PAUSE_MICROS) settledAt = at
  return Math.min(until, settledAt + SECOND)
}

/**
 * Returns the times at which to split a gap, based on the user's time skips. A skip without updates is merged
 * into the next skip. A long final skip is kept, because a lesson may intend to show that nothing happens.
 */
function findSplitTimes(
  settledAt: number,
  until: number,
  { skipTimes, updateTimes }: SessionRecording,
): readonly number[] {
  const splitTimes: number[] = []
  const hasUpdatesUntil = (at: number): boolean =>
    updateTimes.some(
      (updatedAt) => updatedAt > (splitTimes.at(-1) ?? settledAt) && updatedAt <= Math.min(at, until - 1),
    )
  const skipsInGap = skipTimes.filter((at) => at > settledAt + SECOND && at <= until)
  for (const at of skipsInGap) if (hasUpdatesUntil(at)) splitTimes.push(at)
  const lastSkip = skipsInGap.at(-1) ?? settledAt
  if (hasUpdatesUntil(until)) splitTimes.push(until)
  else if (lastSkip - (splitTimes.at(-1) ?? settledAt) >= MAX_UPDATE_PAUSE_MICROS) splitTimes.push(lastSkip)
  return splitTimes
}

export function computeGaps(recording: SessionRecording): readonly Gap[] {
  const { actions, end, updateTimes, isUnhealthyAt } = recording
  const gaps = actions.map((action, index) => {
    const until = actions[index + 1]?.at ?? end
    const endsAtNextAction = action.end === until && action.end > action.at && index + 1 < actions.length
    const isBackground = action.end > until || endsAtNextAction
    const from = isBackground ? action.at : action.end
    const settledAt = findSettleTime(from, until, updateTimes)
    return {
      action,
      isBackground,
      from,
      settledAt,
      splitTimes: isBackground ? [] : findSplitTimes(settledAt, until, recording),
      until,
    }
  })
  const lastSplitGapIndex = gaps.findLastIndex(({ splitTimes }) => splitTimes.length > 0)
  return gaps.map((gap, index) => ({
    ...gap,
    isTimeSensitive: gap.isBackground || (index <= lastSplitGapIndex && isUnhealthyAt(gap.until - 1)),
  }))
}

/**
 * Formats an interval as durations such as `5m40s`, each no longer than `LIMITS.waitMicros`. Rounding the
 * endpoints instead of the length keeps rounding errors from accumulating.
 * @param unit The rounding unit, in microseconds.
 */
export function formatWaitDurations(from: number, until: number, unit: number): readonly string[] {
  const durations: string[] = []
  const totalMicros = (Math.round(until / unit) - Math.round(from / unit)) * unit
  for (let remainingMicros = totalMicros; remainingMicros > 0; remainingMicros -= LIMITS.waitMicros)
    durations.push(formatCompactDuration(Math.min(remainingMicros, LIMITS.waitMicros)))
  return durations
}

/** Drops trailing zero units (`1h0m0s` becomes `1h`), and writes microseconds as milliseconds. */
const formatCompactDuration = (durationMicros: number): string =>
  formatDuration(durationMicros)
    .replace(/(?<=[hm])0s$/, '')
    .replace(/h0m$/, 'h')
    .replace(/^(\d+)µs$/, (_, micros) => `${micros / 1_000}ms`)

// The time between two actions of a recording. Most of it is the user's time to think, which a lesson or a test can leave out. Some of
// it matters: a skip, a timer that fires, or the time that a broken cluster had until such a timer fired.

import { formatDuration } from '../../../cluster/api/formats/duration.ts'
import { LIMITS } from '../../../session/input/limits.ts'
import type { Action, SessionRecording } from './recording.ts'

export const SECOND = 1_000_000
/** News after a longer pause comes from a timer, and is no direct consequence of the action. */
const PAUSE_MICROS = 15 * SECOND
/** The longest time that the direct consequences of an action take. */
const CONSEQUENCES_MICROS = 60 * SECOND

/** Times are microseconds of virtual time. */
export interface Gap {
  readonly action: Action
  /** True if the command line still ran at the end of the gap. */
  readonly isBackground: boolean
  /** The end of the action; for a line in the background, its start. */
  readonly from: number
  /** The end of its direct consequences. */
  readonly quiet: number
  /** The ends of the later parts that are worth a step of their own. */
  readonly cuts: readonly number[]
  /** The next action, or the end of the recording. */
  readonly until: number
  /** True if a timer may count this time. */
  readonly isTimed: boolean
}

function quietAfter(from: number, until: number, news: readonly number[]): number {
  let quiet = from
  for (const at of news)
    if (at > quiet && at <= Math.min(until - 1, from + CONSEQUENCES_MICROS) && at - quiet <= PAUSE_MICROS)
      quiet = at
  return Math.min(until, quiet + SECOND)
}

/** A skip that brings no news joins the next one. The last one stays if it is long: "and nothing happens" can be the point. */
function cutsIn(quiet: number, until: number, { skips, news }: SessionRecording): readonly number[] {
  const cuts: number[] = []
  const hasNews = (at: number): boolean =>
    news.some((one) => one > (cuts.at(-1) ?? quiet) && one <= Math.min(at, until - 1))
  const own = skips.filter((at) => at > quiet + SECOND && at <= until)
  for (const at of own) if (hasNews(at)) cuts.push(at)
  const last = own.at(-1) ?? quiet
  if (hasNews(until)) cuts.push(until)
  else if (last - (cuts.at(-1) ?? quiet) >= PAUSE_MICROS) cuts.push(last)
  return cuts
}

export function gapsOf(recording: SessionRecording): readonly Gap[] {
  const { actions, end, news, hasTrouble } = recording
  const gaps = actions.map((action, index) => {
    const until = actions[index + 1]?.at ?? end
    const isBackground =
      action.end > until || (action.end === until && action.end > action.at && index + 1 < actions.length)
    const from = isBackground ? action.at : action.end
    const quiet = quietAfter(from, until, news)
    return {
      action,
      isBackground,
      from,
      quiet,
      cuts: isBackground ? [] : cutsIn(quiet, until, recording),
      until,
    }
  })
  const lastCut = gaps.findLastIndex(({ cuts }) => cuts.length > 0)
  return gaps.map((gap, index) => ({
    ...gap,
    isTimed: gap.isBackground || (index <= lastCut && hasTrouble(gap.until - 1)),
  }))
}

/**
 * Durations such as `5m40s` for the time between two moments, each at most as long as one wait may be. Both moments are rounded, so
 * that errors don't add up.
 * @param unit in microseconds
 */
export function durationsOf(from: number, until: number, unit: number): readonly string[] {
  const durations: string[] = []
  for (
    let left = (Math.round(until / unit) - Math.round(from / unit)) * unit;
    left > 0;
    left -= LIMITS.waitMicros
  )
    durations.push(
      formatDuration(Math.min(left, LIMITS.waitMicros))
        .replace(/(?<=[hm])0s$/, '')
        .replace(/h0m$/, 'h')
        .replace(/^(\d+)µs$/, (_, micros) => `${micros / 1_000}ms`),
    )
  return durations
}

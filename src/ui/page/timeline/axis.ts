// The scrubber's axis measures playback time, so each span is as long as it takes to watch, regardless of its
// virtual duration. The backend provides [virtual microseconds, playback milliseconds] pairs, which are
// interpolated linearly.

import type { TimelineView } from '../../../session/protocol/frame.ts'

export type Axis = TimelineView['axis']

/** The indexes of the two times in a pair. */
const VIRTUAL = 0
const PLAYBACK = 1
type TimeIndex = typeof VIRTUAL | typeof PLAYBACK

/**
 * The scale of the timeline's horizontal line. `span` is the playback milliseconds that its full width
 * represents.
 */
export interface Rail {
  readonly axis: Axis
  readonly span: number
}

/** Converts virtual time to playback time, clamping to the ends of the axis. */
export const toPlaybackTime = (axis: Axis, at: number): number => interpolate(axis, at, VIRTUAL, PLAYBACK)
/** Converts playback time to virtual time. */
export const toVirtualTime = (axis: Axis, playbackMillis: number): number =>
  Math.round(interpolate(axis, playbackMillis, PLAYBACK, VIRTUAL))

const startMillisOf = (axis: Axis): number => axis[0]?.[PLAYBACK] ?? 0
const lengthOf = (axis: Axis): number => (axis.at(-1)?.[PLAYBACK] ?? 0) - startMillisOf(axis)

const MIN_SPAN_MILLIS = 24_000
const GROWTH_FACTOR = 1.25

/**
 * Sizes the rail to fit all branches. It grows in steps and leaves space ahead, because a rail that grew
 * continuously would pin the cursor to its end.
 */
export function buildRail({ axis, branches }: Pick<TimelineView, 'axis' | 'branches'>): Rail {
  const origin = startMillisOf(axis)
  let length = lengthOf(axis)
  for (const { current, sharedUntil, divergedMillis } of branches)
    if (!current) length = Math.max(length, toPlaybackTime(axis, sharedUntil) - origin + divergedMillis)
  let span = MIN_SPAN_MILLIS
  while (span < length) span *= GROWTH_FACTOR
  return { axis, span }
}

/** The position of a virtual time on the rail: 0 at its start, 1 at its end. The end may lie ahead of the simulated time. */
export const timeToFraction = ({ axis, span }: Rail, at: number): number =>
  axis.length === 0 ? 0 : (toPlaybackTime(axis, at) - startMillisOf(axis)) / span

/** Returns the virtual time at a fraction of the rail, clamped to the range that has been simulated. */
export const fractionToTime = ({ axis, span }: Rail, fraction: number): number =>
  toVirtualTime(axis, startMillisOf(axis) + Math.min(1, Math.max(0, fraction)) * span)

function interpolate(axis: Axis, value: number, from: TimeIndex, to: TimeIndex): number {
  const first = axis[0]
  const last = axis.at(-1)
  if (first === undefined || last === undefined) return 0
  if (value <= first[from]) return first[to]
  if (value >= last[from]) return last[to]
  let low = 0
  let high = axis.length - 1
  while (high - low > 1) {
    const middle = (low + high) >> 1
    if ((axis[middle]?.[from] ?? 0) <= value) low = middle
    else high = middle
  }
  const a = axis[low] ?? first
  const b = axis[high] ?? last
  const span = b[from] - a[from]
  return span === 0 ? b[to] : a[to] + ((value - a[from]) / span) * (b[to] - a[to])
}

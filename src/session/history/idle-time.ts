// Keeps the memory of an idle page constant. Once a cluster has had no news for longer than any story lasts, the
// events behind the cursor are dropped, along with most checkpoints. A rewind simulates them again, whereas a reader
// that looks for news passes over them.

import { seconds } from '../../simulator/micros.ts'
import { thinCheckpoints } from './checkpoints.ts'
import type { Recording } from './recording.ts'
import type { Segment } from './segment.ts'
import type { SegmentCache } from './segment-cache.ts'

/** Longer than a walkthrough's story. */
const IDLE_AFTER_MICROS = seconds(700)
/** The time right after the news is kept, because users rewind there, and a walkthrough reads it. */
const AFTERMATH_MICROS = seconds(120)
/** The views read this far behind the cursor. */
const RECENT_MICROS = seconds(60)
/** An old checkpoint shares little with its neighbors, and few users rewind into idle time. */
const IDLE_CHECKPOINTS = { maxCheckpoints: 10, typicalSeekDistance: Number.POSITIVE_INFINITY }

function listIdle(segments: readonly Segment[]): readonly Segment[] {
  const silences: { readonly since: number; readonly segments: Segment[] }[] = []
  for (const segment of segments)
    if (segment.hasNews) silences.push({ since: segment.lastAt, segments: [] })
    else silences.at(-1)?.segments.push(segment)
  return silences.flatMap(({ since, segments: quiet }) =>
    (quiet.at(-1)?.lastAt ?? 0) > since + IDLE_AFTER_MICROS
      ? quiet.filter(({ before }) => before.now > since + AFTERMATH_MICROS)
      : [],
  )
}

/** Drops the events of the idle segments well before `viewedUntil`. Returns the segments that may have lost something. */
export function dropIdleTime(
  segments: readonly Segment[],
  viewedUntil: number,
  cache: SegmentCache,
): readonly Segment[] {
  const past = segments.slice(0, -1).filter(({ lastAt }) => lastAt < viewedUntil - RECENT_MICROS)
  const affected = listIdle(past).filter(({ body, checkpoint }) => body !== null || checkpoint !== null)
  for (const segment of affected) {
    segment.isIdle = true
    cache.evict(segment)
  }
  thinCheckpoints(affected, IDLE_CHECKPOINTS, () => {})
  return affected
}

const isSkipped = ({ isIdle, body }: Segment): boolean => isIdle && body === null

/** Returns the first index from `index` on that isn't in dropped idle time. */
export function skipIdle(recording: Recording, index: number): number {
  let position = index
  for (let segment = recording.segmentAt(index); isSkipped(segment); segment = recording.segmentAt(position))
    position = segment.end
  return position
}

/** Returns the index from which all events up to `length` are in memory, except for those of idle time. */
export function findNewsStart({ segments }: Recording, length: number): number {
  const dropped = segments.findLast(
    ({ before, body, isIdle }) => before.length <= length && body === null && !isIdle,
  )
  return Math.min(length, dropped?.end ?? 0)
}

/** Counts the events before `length` that `listNewsIndexes` omits. */
export function countOmitted(recording: Recording, length: number): number {
  const start = findNewsStart(recording, length)
  return recording.segments
    .filter((segment) => isSkipped(segment) && segment.before.length >= start && segment.end <= length)
    .reduce((sum, segment) => sum + segment.length, start)
}

/** Like `findNewsStart`, for the events from `length` on. */
export function findNewsEnd(recording: Recording, length: number): number {
  const dropped = recording.segments.find(({ end, body, isIdle }) => end > length && body === null && !isIdle)
  return dropped === undefined ? recording.length : Math.max(length, dropped.before.length)
}

/** Yields the indexes of the events in memory from `findNewsStart`, or `since` if that is later, up to `length`. */
export function* listNewsIndexes(
  recording: Recording,
  length: number,
  order: 'oldest' | 'newest' = 'oldest',
  since = 0,
): Generator<number> {
  const start = Math.max(since, findNewsStart(recording, length))
  const segments = recording.segments.filter((segment) => segment.end > start && !isSkipped(segment))
  for (const { before, end } of order === 'oldest' ? segments : segments.toReversed()) {
    const [first, last] = [Math.max(start, before.length), Math.min(end, length) - 1]
    if (order === 'oldest') for (let index = first; index <= last; index++) yield index
    else for (let index = last; index >= first; index--) yield index
  }
}

// Queries on a recorded trace: which events are still in memory, and the response to a request. The trace is
// divided at checkpoints into segments, whose events may have been dropped and must then be replayed.

import type { Delivery } from '../../simulator/process.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { TraceLookup } from '../projections/lookup.ts'
import type { RecordingView } from '../protocol/frame.ts'
import type { Branch } from './branch.ts'
import { findNewsStart } from './idle-time.ts'
import type { Recording } from './recording.ts'
import type { Segment } from './segment.ts'

/** Returns the index at which the contiguous range of in-memory events that ends at `length` starts. */
export function findRetainedStart(recording: Recording, length: number): number {
  const { segments } = recording
  let from = Math.min(length, recording.length)
  for (let index = segments.indexOf(recording.segmentAt(from)); index >= 0; index--) {
    const segment = segments[index]
    if (segment === undefined || segment.body === null) break
    from = Math.min(from, segment.before.length)
  }
  return from
}

/** Like `findRetainedStart`, for a reader of every event. It simulates idle time again, within the limit on events. */
export function findCompleteStart({ recording, world }: Branch, length: number): number {
  const replayable = Math.max(findNewsStart(recording, length), length - world.scale.maxEvents)
  return Math.min(replayable, findRetainedStart(recording, length))
}

/** Returns the index at which the contiguous range of in-memory events that starts at `length` ends. */
export function findRetainedEnd(recording: Recording, length: number): number {
  const { segments } = recording
  let until = Math.min(length, recording.length)
  for (let index = segments.indexOf(recording.segmentAt(until)); index < segments.length; index++) {
    const segment = segments[index]
    if (segment === undefined || segment.body === null) break
    until = segment.end
  }
  return until
}

export interface BoundedLookup extends TraceLookup {
  /**
   * Returns true if the segment is in memory or can be replayed within the remaining budget, from which its
   * cost is then deducted.
   */
  canLoad(segment: Segment): boolean
}

/**
 * Creates a lookup with the replay budget for one query. It returns undefined for events that would exceed
 * the budget.
 */
export function createBoundedLookup({ recording, world: { scale } }: Branch): BoundedLookup {
  let remainingBudget = scale.maxReplayDeliveries
  const canLoad = (segment: Segment): boolean => {
    if (segment.body !== null) return true
    const cost = computeReplayCost(recording, segment)
    if (cost > remainingBudget) return false
    remainingBudget -= cost
    return true
  }
  return {
    canLoad,
    find(seq) {
      const segment = recording.segmentOf(seq)
      return segment !== undefined && canLoad(segment) ? recording.find(seq) : undefined
    },
  }
}

/** The number of deliveries to replay for a dropped segment. */
function computeReplayCost({ segments }: Recording, segment: Segment): number {
  const index = segments.indexOf(segment)
  const start = segments.findLast(
    ({ checkpoint }, candidateIndex) => candidateIndex <= index && checkpoint !== null,
  )
  return (segments[index + 1]?.before.delivered ?? 0) - (start?.before.delivered ?? 0)
}

/** The number of dropped events by type. */
export function countDroppedByType({ segments }: Recording): Readonly<Record<string, number>> {
  const types: Record<string, number> = {}
  for (const segment of segments) {
    if (segment.body !== null) continue
    for (const [type, count] of Object.entries(segment.countsByType ?? {}))
      types[type] = (types[type] ?? 0) + count
  }
  return types
}

/** The state of the recording for the page. */
export const recordingView = ({ recording, world: { scale } }: Branch): RecordingView => ({
  dropped: countDroppedByType(recording),
  checksEnabled: scale.checksInvariants,
})

/**
 * When searching for a response, dropped segments are replayed only within this many segments of the request.
 */
const MAX_RESPONSE_SEARCH_SEGMENTS = 3

/** Returns the response to a request, or undefined if none was sent or it is too expensive to replay. */
export function findResponse(recording: Recording, seq: number, lookup: BoundedLookup): Delivery | undefined {
  const { segments } = recording
  const segment = recording.segmentOf(seq)
  const first = segment === undefined ? segments.length : segments.indexOf(segment)
  for (let index = first; index < segments.length; index++) {
    const candidate = segments[index]
    if (candidate === undefined) continue
    const isTooFarToReplay = candidate.body === null && index >= first + MAX_RESPONSE_SEARCH_SEGMENTS
    if (isTooFarToReplay || !lookup.canLoad(candidate)) continue
    const responseSeq = recording.loadBody(candidate).responseByRequest.get(seq)
    const response = responseSeq === undefined ? undefined : recording.find(responseSeq)
    if (response !== undefined && isMessage(response)) return response
  }
  return undefined
}

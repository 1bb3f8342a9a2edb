// The indexed trace of one branch, which the simulation writes and all views read. It is divided at
// checkpoints into segments, whose events may be dropped to save memory and are replayed on demand. Each
// event is classified by importance, from `story` (highest) to `noise` (background activity), and is
// "tracked" if it results from a user action, a fault or a condition that a component detected.

import type { Checkpoint } from '../../simulator/checkpoint.ts'
import type { CowMap } from '../../simulator/collections/cow-map.ts'
import { cowMap } from '../../simulator/collections/cow-map.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import type { Classification } from '../projections/levels.ts'
import { classifyDuplicate, classifyEvent, ROOT_CLASSIFICATION } from '../projections/levels.ts'
import type { CauseLookup, TraceLookup } from '../projections/lookup.ts'
import type { SegmentStart } from './segment.ts'
import { getRestorePoint, Segment } from './segment.ts'
import type { SegmentBody } from './segment-body.ts'
import { appendToBody, emptyBody, isSlowRequest, isWatchRequest, pairMessage } from './segment-body.ts'
import { SegmentCache } from './segment-cache.ts'
import type { TeachingSnapshot } from './teaching-time.ts'
import { TEACHING_START } from './teaching-time.ts'

const MAX_CACHED_REPLAYED_EVENTS = 1_000

const INITIAL_SEGMENT_START: SegmentStart = {
  length: 0,
  noiseCount: 0,
  now: 0,
  seq: 0,
  delivered: 0,
  digest: 0,
  newestRevision: { revision: 0, process: '' },
  lastFollowedAt: 0,
  longestFlight: 0,
  teaching: TEACHING_START,
}

export class Recording implements CauseLookup {
  readonly segments: Segment[]
  /** Replays a dropped segment to restore its events. */
  replaySegment: (segment: Segment) => void = () => {}
  private readonly segmentCache: SegmentCache
  /** The segment that receives new events. */
  current: Segment
  /** The segment of the last lookup. */
  private lastAccessed: Segment
  /**
   * The `seq` of each request that awaits a response, keyed by `client>server/id`. It is negated for a watch.
   */
  private readonly openRequests: CowMap<number>
  private newestRevision: SegmentStart['newestRevision']
  private lastDigest: number
  private noiseCount: number
  /**
   * Requests that are needed long after they were sent, by `seq`: watches and requests with slow responses.
   * They are stored separately because their segments may have been dropped by then.
   */
  private readonly longLivedRequests = new Map<number, Delivery>()
  /**
   * Events that were looked up in replayed segments, by `seq`. They are cached because events with a common
   * cause all look up the same event.
   */
  private readonly replayedEventCache = new Map<number, TraceEvent>()
  /** Maps the `seq` of a lost message to the `seq` of the event that reported the loss. */
  private readonly lossSeqByMessage = new Map<number, number>()
  /**
   * The time of the last tracked `story` event, or of its delivery if it is a message. Playback follows these
   * events.
   */
  lastFollowedAt: number
  /** The longest time that a message was in flight. A search for messages in flight goes back this far. */
  longestFlight: number

  constructor(
    segmentCache: SegmentCache = new SegmentCache(Number.MAX_SAFE_INTEGER),
    from?: { readonly parent: Recording; readonly segment: Segment },
  ) {
    this.segmentCache = segmentCache
    const before = from?.segment.before ?? INITIAL_SEGMENT_START
    const sharedSegments =
      from === undefined ? [] : from.parent.segments.slice(0, from.parent.segments.indexOf(from.segment))
    const { checkpoint, openRequests } =
      from === undefined
        ? { checkpoint: null, openRequests: cowMap<number>() }
        : getRestorePoint(from.segment)
    this.openRequests = openRequests.clone()
    this.current = new Segment(before, checkpoint, openRequests)
    this.segments = [...sharedSegments, this.current]
    this.lastAccessed = this.current
    this.newestRevision = before.newestRevision
    this.lastDigest = before.digest
    this.noiseCount = before.noiseCount
    this.lastFollowedAt = before.lastFollowedAt
    this.longestFlight = before.longestFlight
    for (const [seq, request] of from?.parent.longLivedRequests ?? [])
      if (seq <= before.seq) this.longLivedRequests.set(seq, request)
    for (const [message, lossSeq] of from?.parent.lossSeqByMessage ?? [])
      if (lossSeq <= before.seq) this.lossSeqByMessage.set(message, lossSeq)
  }

  get length(): number {
    return this.current.end
  }

  // ── writing ───────────────────────────────────────────────────────────────────────────────────────────────────

  /** @param digest The simulator's digest of all events up to and including this one. */
  append(event: TraceEvent, digest: number): void {
    const baseClassification = classifyEvent(event, this.classificationBySeq(this.parentOf(event)))
    const classification = this.isDuplicateStorageEvent(event)
      ? classifyDuplicate(baseClassification)
      : baseClassification
    const { current } = this
    current.indexEvent(event, classification)
    if (classification.level === 'noise') this.noiseCount++
    this.lastDigest = digest
    if (classification.isTracked && classification.level === 'story') {
      const at = isMessage(event) ? event.deliveredAt : event.at
      this.lastFollowedAt = Math.max(this.lastFollowedAt, at)
    }
    if (current.body !== null) appendToBody(current.body, event, digest, this.noiseCount)
    if (isMessage(event)) {
      this.longestFlight = Math.max(this.longestFlight, event.deliveredAt - event.sentAt)
      if (isWatchRequest(event) || isSlowRequest(event)) this.longLivedRequests.set(event.seq, event)
      pairMessage(this.openRequests, current.body, event)
    } else if (event.type === 'lost') this.lossSeqByMessage.set(event.message, event.seq)
  }

  /** Starts a new segment at a checkpoint. */
  startSegment(checkpoint: Checkpoint, teaching: TeachingSnapshot): void {
    const { current } = this
    current.seal()
    this.current = new Segment(
      {
        length: this.length,
        noiseCount: this.noiseCount,
        now: checkpoint.now,
        seq: checkpoint.seq,
        delivered: checkpoint.delivered,
        digest: this.lastDigest,
        newestRevision: this.newestRevision,
        lastFollowedAt: this.lastFollowedAt,
        longestFlight: this.longestFlight,
        teaching,
      },
      checkpoint,
      this.openRequests.clone(),
    )
    this.segments.push(this.current)
    // The events before the first checkpoint can't be simulated again, so they are never dropped.
    if (current.checkpoint !== null) this.segmentCache.add(current)
  }

  /** Puts the events back into a dropped segment. */
  restore(segment: Segment, body: SegmentBody): void {
    segment.body = body
    segment.isReplayed = true
    this.segmentCache.add(segment)
  }

  evict(segment: Segment): void {
    this.segmentCache.evict(segment)
  }

  // ── reading ───────────────────────────────────────────────────────────────────────────────────────────────────

  event(index: number): TraceEvent | undefined {
    if (index < 0 || index >= this.length) return undefined
    const segment = this.segmentAt(index)
    return this.loadBody(segment).events[index - segment.before.length]
  }

  /** All events. Simulates every dropped segment again, so use it only for short recordings. */
  all(): readonly TraceEvent[] {
    return this.segments.flatMap((segment) => this.loadBody(segment).events)
  }

  find(seq: number): TraceEvent | undefined {
    const cached = this.replayedEventCache.get(seq)
    if (cached !== undefined) return cached
    const index = this.indexOf(seq)
    const event = index < 0 ? undefined : this.event(index)
    if (event !== undefined && this.segmentAt(index).isReplayed) this.cacheReplayedEvent(event)
    return event
  }

  private cacheReplayedEvent(event: TraceEvent): void {
    const { replayedEventCache } = this
    for (const oldest of replayedEventCache.keys()) {
      if (replayedEventCache.size < MAX_CACHED_REPLAYED_EVENTS) break
      replayedEventCache.delete(oldest)
    }
    replayedEventCache.set(event.seq, event)
  }

  /** True if an event has this `seq`. The `seq` of a timer has no event. */
  has(seq: number): boolean {
    return this.classificationBySeq(seq) !== ROOT_CLASSIFICATION
  }

  indexOf(seq: number): number {
    const segment = this.segmentOf(seq)
    if (segment === undefined || !this.has(seq)) return -1
    const { events } = this.loadBody(segment)
    const position = binarySearch(events.length, (i) => (events[i]?.seq ?? 0) >= seq)
    return events[position]?.seq === seq ? segment.before.length + position : -1
  }

  classificationAt(index: number): Classification {
    if (index < 0 || index >= this.length) return ROOT_CLASSIFICATION
    const segment = this.segmentAt(index)
    const event = this.loadBody(segment).events[index - segment.before.length]
    return event === undefined ? ROOT_CLASSIFICATION : segment.classificationOf(event.seq)
  }

  classificationBySeq(seq: number): Classification {
    return this.segmentOf(seq)?.classificationOf(seq) ?? ROOT_CLASSIFICATION
  }

  /** The `seq` of an event's cause; 0 if it has none. Works for dropped events, too. */
  causeOf(seq: number): number {
    return this.segmentOf(seq)?.causeOf(seq) ?? 0
  }

  /** The number of noise events among the first `length`. */
  countNoise(length: number): number {
    if (length <= 0) return 0
    if (length >= this.length) return this.noiseCount
    const segment = this.segmentAt(length)
    const offset = length - segment.before.length
    return offset === 0 ? segment.before.noiseCount : (this.loadBody(segment).noiseCounts[offset - 1] ?? 0)
  }

  /** The digest of the first `length` events, as 8 hexadecimal digits. Equal digests mean equal histories. */
  digestAt(length: number): string {
    return (this.digestNumber(length) >>> 0).toString(16).padStart(8, '0')
  }

  private digestNumber(length: number): number {
    if (length <= 0) return 0
    if (length >= this.length) return this.lastDigest
    const segment = this.segmentAt(length)
    const offset = length - segment.before.length
    return offset === 0 ? segment.before.digest : (this.loadBody(segment).digests[offset - 1] ?? 0)
  }

  isLost(seq: number): boolean {
    return this.lossSeqByMessage.has(seq)
  }

  /** The number of events up to the moment `at`, inclusive. */
  lengthAt(at: number): number {
    if (at >= this.current.lastAt) return this.length
    const { segments } = this
    const segmentIndex = binarySearch(segments.length, (position) => (segments[position]?.lastAt ?? at) > at)
    const segment = segments[segmentIndex]
    if (segment === undefined) return this.length
    if (at < segment.before.now) return segment.before.length
    const { events } = this.loadBody(segment)
    return segment.before.length + binarySearch(events.length, (position) => (events[position]?.at ?? 0) > at)
  }

  /** The request that a response or a watch event is for. */
  readonly findRequest = (event: Delivery, lookup: TraceLookup = this): Delivery | undefined => {
    const segment = this.segmentOf(event.seq)
    const seq = segment === undefined ? undefined : this.loadBody(segment).requestByResponse.get(event.seq)
    const request = seq === undefined ? undefined : (this.longLivedRequests.get(seq) ?? lookup.find(seq))
    return request !== undefined && isMessage(request) ? request : undefined
  }

  /**
   * Returns the segment that contains the event at `index`, or the last segment if that event does not exist
   * yet.
   */
  segmentAt(index: number): Segment {
    const { lastAccessed, segments } = this
    if (index >= lastAccessed.before.length && index < lastAccessed.end) return lastAccessed
    const position = binarySearch(segments.length, (i) => (segments[i]?.end ?? 0) > index)
    return segments[position] ?? this.current
  }

  segmentOf(seq: number): Segment | undefined {
    const { lastAccessed, current, segments } = this
    if (seq > current.before.seq) return current
    if (seq > lastAccessed.before.seq && seq <= lastAccessed.lastSeq) return lastAccessed
    const position = binarySearch(segments.length, (i) => (segments[i]?.before.seq ?? 0) >= seq)
    return segments[position - 1]
  }

  loadBody(segment: Segment): SegmentBody {
    if (segment !== this.lastAccessed) {
      this.lastAccessed = segment
      this.segmentCache.touch(segment)
    }
    if (segment.body === null) this.replaySegment(segment)
    return segment.body ?? emptyBody()
  }

  /** True if another etcd member has already reported this storage change. */
  private isDuplicateStorageEvent(event: TraceEvent): boolean {
    if (event.type === 'restored') this.newestRevision = { revision: 0, process: '' }
    if (event.type !== 'storage' || !('revision' in event)) return false
    const { revision, process } = event
    const isDuplicate =
      revision < this.newestRevision.revision ||
      (revision === this.newestRevision.revision && process !== this.newestRevision.process)
    if (!isDuplicate) this.newestRevision = { revision, process }
    return isDuplicate
  }

  /**
   * Returns the `seq` of the event whose classification this event inherits. A response inherits from its
   * request, because its direct cause may only be a heartbeat that confirmed a read.
   */
  private parentOf(event: TraceEvent): number {
    if (!isMessage(event) || (event.type !== 'response' && event.type !== 'etcd-response')) return event.cause
    const { id } = event.message as { type: string; id?: number }
    const requestSeq = this.openRequests.get(`${event.to}>${event.from}/${id}`)
    return requestSeq === undefined ? event.cause : Math.abs(requestSeq)
  }
}

/**
 * Returns the lowest index below `count` for which `predicate` is true, or `count` if there is none. The
 * predicate must stay true for all higher indexes.
 */
function binarySearch(count: number, predicate: (index: number) => boolean): number {
  let low = 0
  let high = count
  while (low < high) {
    const middle = (low + high) >> 1
    if (predicate(middle)) high = middle
    else low = middle + 1
  }
  return low
}

// Decides whether to create an Event, increment the count of an existing one, or drop it. Models
// client-go/tools/record/events_cache.go (EventAggregator, eventLogger and the spam filter). Its LRU caches
// are approximated by a table with two generations.

import type { CowMap } from '../../simulator/collections/cow-map.ts'
import { cowMap } from '../../simulator/collections/cow-map.ts'
import { shallowMerge } from '../../simulator/json.ts'
import type { Draft, Event } from '../api/objects.ts'

/** An Event as built by the reporting component. */
export type EventObject = Draft<Event> & {
  readonly metadata: { readonly name: string; readonly namespace: string }
}

/**
 * The latest version of an Event, as a node in a linked list of Events about one object. The head also holds
 * the per-object state, which saves memory because nearly every object has such a list.
 */
interface RecentEvent {
  readonly type: string
  readonly reason: string
  /** The `involvedObject.fieldPath`, or null for an aggregated Event. */
  readonly fieldPath: string | null
  readonly message: string
  readonly name: string
  readonly count: number
  readonly firstTimestamp: string
  readonly lastAt: number
  /**
   * The aggregation records, one per type and reason. A pair with only one distinct message needs no record,
   * because its newest Event holds that message.
   */
  readonly aggregates: readonly AggregateRecord[]
  /** The time at which the spam filter's bucket for this type is full again. */
  readonly fullAt: number
  readonly earlier: RecentEvent | null
  /** The length of the list that starts at this node. */
  readonly size: number
}

/** The distinct messages seen for one type and reason. */
interface AggregateRecord {
  readonly type: string
  readonly reason: string
  readonly lastAt: number
  readonly messages: readonly string[]
}

/**
 * The Event history of one reporting component, keyed by object. When `recent` is full, it replaces `older`,
 * so an unused entry is evicted after `recent` has filled up twice.
 */
export interface CorrelatorState {
  /**
   * The key of the last Event's object. Its history is in `newest` instead of a table, because the next Event
   * is usually about the same object.
   */
  key: string
  newest: RecentEvent | null
  recent: CowMap<RecentEvent>
  older: CowMap<RecentEvent>
}

/** `count` means that an existing Event is patched with a higher count. */
export type CorrelationResult =
  | { readonly action: 'create'; readonly event: EventObject }
  | { readonly action: 'count'; readonly event: EventObject }
  | { readonly action: 'drop' }

/** The number of objects in one generation of the table. */
const TABLE_SIZE = 2048
/** The maximum number of distinct Events tracked per object. */
const MAX_RECENT_EVENTS = 64
const AGGREGATE_MAX_EVENTS = 10
const AGGREGATE_INTERVAL_MICROS = 600_000_000
const SPAM_BURST = 25
const SPAM_REFILL_MICROS = 300_000_000

const NO_AGGREGATES: readonly AggregateRecord[] = Object.freeze([])
export const createCorrelatorState = (): CorrelatorState => ({
  key: '',
  newest: null,
  recent: cowMap(),
  older: cowMap(),
})

/** Records an Event and decides whether to create it, count it or drop it. `now` is in microseconds. */
export function correlate(state: CorrelatorState, event: EventObject, now: number): CorrelationResult {
  const history = switchToObject(state, objectKeyOf(event))
  const { type = '', reason = '' } = event
  const originalMessage = event.message ?? ''
  const messages = collectDistinctMessages(history, type, reason, originalMessage, now)
  const isAggregated = messages !== null && messages.length >= AGGREGATE_MAX_EVENTS
  const message = isAggregated ? `(combined from similar events): ${originalMessage}` : originalMessage
  // Events about different containers of a Pod are counted separately, but share the spam filter and
  // aggregation.
  const fieldPath = isAggregated ? null : (event.involvedObject.fieldPath ?? '')
  const duplicate = findRecent(history, type, reason, fieldPath, isAggregated ? null : message)
  const { metadata } = event
  const name = duplicate?.name ?? metadata.name
  const count = (duplicate?.count ?? 0) + 1
  const firstTimestamp = duplicate?.firstTimestamp ?? event.firstTimestamp ?? ''
  const previousFullAt = findBucketFullTime(history, type)
  const fullAt = Math.max(previousFullAt, now)
  // Each Event postpones `fullAt` by one refill interval, so the time until then measures the tokens in use.
  const isSpam = fullAt - now > (SPAM_BURST - 1) * SPAM_REFILL_MICROS
  const earlier =
    duplicate === null ? evictOldest(history, MAX_RECENT_EVENTS - 1) : removeEvent(history, duplicate)
  const recent: RecentEvent = {
    type,
    reason,
    fieldPath,
    message,
    name,
    count,
    firstTimestamp,
    lastAt: now,
    aggregates: updateAggregates(history?.aggregates ?? NO_AGGREGATES, type, reason, messages, now),
    fullAt: isSpam ? previousFullAt : fullAt + SPAM_REFILL_MICROS,
    earlier,
    size: earlier === null ? 1 : earlier.size + 1,
  }
  state.newest = Object.freeze(recent)
  if (isSpam) return { action: 'drop' }
  // The first occurrence can be sent unchanged.
  if (count === 1 && !isAggregated && event.count === 1) return { action: 'create', event }
  const eventMetadata = name === metadata.name ? metadata : { ...metadata, name }
  const countedEvent: EventObject = shallowMerge(event, {
    metadata: eventMetadata,
    message,
    count,
    firstTimestamp,
  })
  return { action: count > 1 ? 'count' : 'create', event: countedEvent }
}

/**
 * Returns when the spam filter's token bucket will be full. Warning and Normal Events have separate buckets.
 */
function findBucketFullTime(newest: RecentEvent | null, type: string): number {
  for (let recent = newest; recent !== null; recent = recent.earlier)
    if (recent.type === type) return recent.fullAt
  return 0
}

/**
 * Finds the latest Event with this type, reason, field path and message, or returns null. A null `message`
 * matches any message.
 */
function findRecent(
  newest: RecentEvent | null,
  type: string,
  reason: string,
  fieldPath: string | null,
  message: string | null,
): RecentEvent | null {
  for (let recent = newest; recent !== null; recent = recent.earlier) {
    if (recent.reason !== reason || recent.fieldPath !== fieldPath || recent.type !== type) continue
    if (message === null || recent.message === message) return recent
  }
  return null
}

/**
 * Returns up to ten recent distinct messages for this type and reason, including `message`. Returns null if
 * the aggregation interval has passed or, in the common case, if there is no other message.
 */
function collectDistinctMessages(
  history: RecentEvent | null,
  type: string,
  reason: string,
  message: string,
  now: number,
): readonly string[] | null {
  if (history === null) return null
  for (const aggregate of history.aggregates)
    if (aggregate.reason === reason && aggregate.type === type) {
      if (now - aggregate.lastAt > AGGREGATE_INTERVAL_MICROS) return null
      const recentMessages = aggregate.messages.slice(1 - AGGREGATE_MAX_EVENTS)
      return recentMessages.includes(message) ? recentMessages : [...recentMessages, message]
    }
  for (let other: RecentEvent | null = history; other !== null; other = other.earlier) {
    if (other.reason !== reason || other.type !== type) continue
    const isOnlyMessage = other.message === message || now - other.lastAt > AGGREGATE_INTERVAL_MICROS
    return isOnlyMessage ? null : [other.message, message]
  }
  return null
}

/** Replaces the record for this type and reason, or removes it if `messages` is null. */
function updateAggregates(
  aggregates: readonly AggregateRecord[],
  type: string,
  reason: string,
  messages: readonly string[] | null,
  now: number,
): readonly AggregateRecord[] {
  if (aggregates.length === 0 && messages === null) return aggregates
  const others = aggregates.filter((aggregate) => aggregate.reason !== reason || aggregate.type !== type)
  if (messages === null) return others.length === 0 ? NO_AGGREGATES : Object.freeze(others)
  return Object.freeze([
    ...others,
    Object.freeze({ type, reason, lastAt: now, messages: Object.freeze(messages) }),
  ])
}

/** Returns the list without its oldest Event if it is longer than `size`. */
function evictOldest(newest: RecentEvent | null, size: number): RecentEvent | null {
  if (newest === null || newest.size <= size) return newest
  let oldest = newest
  while (oldest.earlier !== null) oldest = oldest.earlier
  return removeEvent(newest, oldest)
}

/** Returns a copy of the list without `target`. */
function removeEvent(newest: RecentEvent | null, target: RecentEvent): RecentEvent | null {
  if (newest === target) return target.earlier
  if (newest === null) return null
  const earlier = removeEvent(newest.earlier, target)
  return Object.freeze({ ...newest, earlier, size: newest.size - 1 })
}

/** Identifies the involved object by UID, or by kind, namespace and name if it has no UID. */
function objectKeyOf({ involvedObject: { kind = '', namespace = '', name = '', uid } }: EventObject): string {
  return uid ?? `${kind}/${namespace}/${name}`
}

/** Makes `key` the current object and returns its Event history. */
function switchToObject(state: CorrelatorState, key: string): RecentEvent | null {
  if (state.key === key) return state.newest
  if (state.newest !== null) storeHistory(state, state.key, state.newest)
  state.key = key
  return state.recent.get(key) ?? (state.older.size === 0 ? null : (state.older.get(key) ?? null))
}

function storeHistory(state: CorrelatorState, key: string, recent: RecentEvent): void {
  if (state.recent.size >= TABLE_SIZE && !state.recent.has(key)) {
    state.older = state.recent
    state.recent = cowMap()
  }
  state.recent.set(key, recent)
}

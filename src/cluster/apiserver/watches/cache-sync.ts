// Keeps the watch caches in sync with etcd. A watch stays on one member until its stream breaks, and then resumes on the next.
// The cache relists if its revision was compacted, or if its watch has failed for 30 s. Models the reflector inside cacher.go.

import { prefixEnd } from '../../../simulator/collections/cow-map.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, milliseconds } from '../../../simulator/micros.ts'
import type { Context, ProcessId } from '../../../simulator/process.ts'
import type { Token } from '../../../simulator/task.ts'
import type {
  EtcdProgressRequest,
  EtcdWatchCreate,
  EtcdWatchResponse,
  KeyValue,
} from '../../etcd/messages.ts'
import { nextEtcdId } from '../etcd/etcd-client.ts'
import { pickMember } from '../etcd/etcd-connections.ts'
import { getServedKind } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { claimServiceAddresses, releaseServiceAddresses } from '../services/service-addresses.ts'
import type { CachedEvent } from '../watch-cache/event-history.ts'
import type { WatchCache } from '../watch-cache/watch-cache.ts'
import { applyEvent, INITIAL_REWATCH_DELAY_MICROS, replaceAll } from '../watch-cache/watch-cache.ts'
import { dispatchEvent } from '../watch-cache/watchers.ts'
import { endAllWatches } from './open-watches.ts'

const MAX_REWATCH_BACKOFF_MICROS = milliseconds(5_000)
/** `MaxInternalErrorRetryDuration` in cacher.go. */
const MAX_WATCH_RETRY_MICROS = milliseconds(30_000)
/** The reflector resets its error history after this long without an error. */
const ERROR_RESET_MICROS = milliseconds(60_000)
/** The maximum time that a read waits for the cache to catch up. */
const FRESHNESS_TIMEOUT_MICROS = milliseconds(3_000)
const PROGRESS_REQUEST_PERIOD_MICROS = milliseconds(100)

export type SyncTimer =
  | { readonly type: 'rewatch'; readonly kind: string }
  | { readonly type: 'freshness'; readonly kind: string }

/** Resumes a waiting task with a value. */
export type ResumeTask = (token: Token, value: unknown) => void

/** Replaces the cache's contents with a list result and starts watching from its revision. */
export function installList(
  state: ServerState,
  kind: string,
  kvs: readonly KeyValue[],
  revision: number,
  context: Context,
  resumeTask: ResumeTask,
): void {
  const cache = cacheOf(state, kind)
  // Release only the cached Services, so that Services that are still being created keep their allocations.
  if (kind === 'services')
    cache.objects.forEachPair((_key, { object }) => releaseServiceAddresses(state.addresses, object, null))
  replaceAll(cache, kvs, revision)
  if (kind === 'services')
    cache.objects.forEachPair((_key, { object }) => claimServiceAddresses(state.addresses, object))
  cache.reinitializingSince = null
  if (!cache.ready) state.unreadyCacheCount--
  cache.ready = true
  startWatch(state, cache, context)
  const waitingTokens = cache.readyWaiters
  cache.readyWaiters = []
  for (const token of waitingTokens) resumeTask(token, null)
}

function startWatch(state: ServerState, cache: WatchCache, context: Context): void {
  if (cache.watch !== null) delete state.watchKinds[cache.watch.id]
  cache.watch = null
  if (!cache.ready || cache.reinitializingSince !== null) return
  const member = pickMember(state.etcd, cache.prefix)
  if (member === undefined) return
  const id = nextEtcdId(state.etcd)
  const end = prefixEnd(cache.prefix)
  const request: EtcdWatchCreate = {
    type: 'etcd-watch-create',
    id,
    key: cache.prefix,
    ...(end === undefined ? {} : { end }),
    startRevision: cache.revision + 1,
  }
  state.watchKinds[id] = cache.kind
  cache.watch = { id, member }
  context.send(member, request)
  if (cache.freshnessWaiters.length > 0) requestProgress(cache, context)
}

function scheduleRewatch(cache: WatchCache, context: Context): void {
  const timer: SyncTimer = { type: 'rewatch', kind: cache.kind }
  context.timer(cache.rewatchMicros, timer)
  cache.rewatchMicros = micros(Math.min(MAX_REWATCH_BACKOFF_MICROS, cache.rewatchMicros * 2))
}

/**
 * Reopens the watches that were connected to `member`, which has disconnected. If `member` is null, opens the
 * watches that are waiting for a connection.
 */
export function resumeCacheWatches(state: ServerState, member: ProcessId | null, context: Context): void {
  for (const cache of Object.values(state.caches))
    if ((cache.watch?.member ?? null) === member) startWatch(state, cache, context)
}

/** Records a watch error and returns how long watches have been failing, in microseconds. */
function recordWatchError(cache: WatchCache, now: Micros): number {
  const previous = cache.watchErrors
  const firstAt = previous !== null && now - previous.lastAt < ERROR_RESET_MICROS ? previous.firstAt : now
  cache.watchErrors = { firstAt, lastAt: now }
  return now - firstAt
}

/**
 * Applies an etcd watch response to its cache. Calls `relist` if the watch cannot resume from its last
 * revision.
 */
export function handleCacheWatchResponse(
  state: ServerState,
  message: EtcdWatchResponse,
  context: Context,
  resumeTask: ResumeTask,
  relist: (kind: string) => void,
): void {
  // A response with a negative ID applies to all watches on the connection.
  if (message.id < 0) {
    for (const kind of Object.keys(state.caches))
      advanceRevision(cacheOf(state, kind), message.revision, context, resumeTask)
    return
  }
  const kind = state.watchKinds[message.id]
  if (kind === undefined) return
  const cache = cacheOf(state, kind)
  if (message.cancelled !== null) {
    delete state.watchKinds[message.id]
    cache.watch = null
    const isCompacted = message.compactRevision > cache.revision
    if (!isCompacted && recordWatchError(cache, context.now) < MAX_WATCH_RETRY_MICROS)
      return scheduleRewatch(cache, context)
    cache.watchErrors = null
    cache.rewatchMicros = INITIAL_REWATCH_DELAY_MICROS
    cache.reinitializingSince = context.now
    endAllWatches(state, cache, context)
    relist(cache.kind)
    return
  }
  cache.rewatchMicros = INITIAL_REWATCH_DELAY_MICROS
  if (message.events.length === 0) {
    advanceRevision(cache, message.revision, context, resumeTask)
    return
  }
  processEvents(state, cache, message, context)
  // The events have already advanced the revision, so this call only serves the waiting reads.
  advanceRevision(cache, cache.revision, context, resumeTask)
}

function processEvents(
  state: ServerState,
  cache: WatchCache,
  message: EtcdWatchResponse,
  context: Context,
): void {
  const served = getServedKind(cache.kind)
  const previousRevision = cache.revision
  for (const event of message.events) {
    if (event.kv.modRevision <= previousRevision) continue
    const cached = applyEvent(cache, event, context.now)
    if (cached === undefined) continue
    if (cache.kind === 'services') syncServiceAllocations(state, cached)
    dispatchEvent(cache, served, cached, context)
  }
}

function syncServiceAllocations(state: ServerState, event: CachedEvent): void {
  const { addresses } = state
  if (event.type === 'DELETED') return releaseServiceAddresses(addresses, event.object, null)
  if (event.previous !== null) releaseServiceAddresses(addresses, event.previous, event.object)
  claimServiceAddresses(addresses, event.object)
}

/**
 * Records that the cache is up to date through `revision`, and resumes the reads that were waiting for it.
 */
function advanceRevision(
  cache: WatchCache,
  revision: number,
  context: Context,
  resumeTask: ResumeTask,
): void {
  if (revision > cache.revision) cache.revision = revision
  if (cache.freshnessWaiters.length === 0) return
  const satisfiedWaiters = cache.freshnessWaiters.filter((waiter) => waiter.revision <= cache.revision)
  if (satisfiedWaiters.length === 0) return
  cache.freshnessWaiters = cache.freshnessWaiters.filter((waiter) => waiter.revision > cache.revision)
  for (const { token } of satisfiedWaiters) resumeTask(token, cache.revision)
  if (cache.freshnessWaiters.length > 0) requestProgress(cache, context)
}

/** Registers a read that must wait for `revision`. Returns false if the cache has already reached it. */
export function waitForRevision(
  cache: WatchCache,
  revision: number,
  token: Token,
  context: Context,
): boolean {
  if (cache.revision >= revision) return false
  const deadline = (context.now + FRESHNESS_TIMEOUT_MICROS) as Micros
  const isFirstWaiter = cache.freshnessWaiters.length === 0
  cache.freshnessWaiters = [...cache.freshnessWaiters, Object.freeze({ revision, token, deadline })]
  if (isFirstWaiter) {
    requestProgress(cache, context)
    scheduleFreshnessCheck(cache, context)
  }
  return true
}

function requestProgress(cache: WatchCache, context: Context): void {
  const request: EtcdProgressRequest = { type: 'etcd-progress' }
  if (cache.watch !== null) context.send(cache.watch.member, request)
}

function scheduleFreshnessCheck(cache: WatchCache, context: Context): void {
  const timer: SyncTimer = { type: 'freshness', kind: cache.kind }
  context.timer(PROGRESS_REQUEST_PERIOD_MICROS, timer, { continues: true })
}

/**
 * Resumes the reads that have timed out, and requests another progress notification if others are still
 * waiting.
 */
export function checkFreshness(
  state: ServerState,
  kind: string,
  context: Context,
  resumeTask: ResumeTask,
): void {
  const cache = cacheOf(state, kind)
  const expiredWaiters = cache.freshnessWaiters.filter((waiter) => waiter.deadline <= context.now)
  cache.freshnessWaiters = cache.freshnessWaiters.filter((waiter) => waiter.deadline > context.now)
  if (cache.freshnessWaiters.length > 0) {
    requestProgress(cache, context)
    scheduleFreshnessCheck(cache, context)
  }
  for (const { token } of expiredWaiters) resumeTask(token, cache.revision)
}

export function rewatch(state: ServerState, kind: string, context: Context): void {
  const cache = cacheOf(state, kind)
  if (cache.watch === null) startWatch(state, cache, context)
}

// Events expire after an hour through an etcd lease. Events written within a short window share one lease, as
// in apiserver/pkg/storage/etcd3/lease_manager.go.
import type { Micros } from '../../../simulator/micros.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Task } from '../../../simulator/task.ts'
import { callEtcdStore, step } from '../effects.ts'
import type { EventLease, ServerState } from '../server-state.ts'

const EVENT_TTL_SECONDS = 3600
/** How long a lease is reused for new keys. Its TTL is extended by the same amount. */
const LEASE_REUSE_SECONDS = 60
const LEASE_REUSE_MICROS = LEASE_REUSE_SECONDS * 1_000_000
const MAX_KEYS_PER_LEASE = 1000
/** A lease grant that is still pending after this time is assumed to have failed. */
const GRANT_TIMEOUT_MICROS = 1_000_000

/**
 * While one request obtains the next lease, other requests keep using the current lease. Upstream, they wait
 * on a lock instead. If each request obtained a separate lease, grants would make up one in twenty entries of
 * a busy etcd's log.
 */
function canReuseLease({ keys, reusableUntil, nextRequestedAt }: EventLease, now: Micros): boolean {
  if (now < reusableUntil && keys < MAX_KEYS_PER_LEASE) return true
  const isNextLeaseRequested = nextRequestedAt !== 0
  const isGrantPending = isNextLeaseRequested && now - nextRequestedAt < GRANT_TIMEOUT_MICROS
  return isGrantPending && now < reusableUntil + LEASE_REUSE_MICROS
}

/** Returns the ID of a reusable lease, or 0 if the caller must call `grantEventLease`. */
export function tryReuseEventLease(state: ServerState, context: Context): number {
  const { eventLease } = state
  if (eventLease === null) return 0
  if (!canReuseLease(eventLease, context.now)) {
    eventLease.nextRequestedAt = context.now
    return 0
  }
  eventLease.keys++
  return eventLease.lease
}

/**
 * Returns a lease ID for an updated Event, which restarts the Event's one-hour TTL, or 0 if the grant fails.
 */
export function* acquireEventLease(): Task<number> {
  const reusedLease = yield* step(tryReuseEventLease)
  return reusedLease !== 0 ? reusedLease : yield* grantEventLease()
}

/**
 * Obtains a new lease and saves it for reuse. Returns 0 if the grant fails, in which case the Event never
 * expires, which is harmless.
 */
export function* grantEventLease(): Task<number> {
  const response = yield* callEtcdStore({
    op: 'lease-grant',
    ttlSeconds: EVENT_TTL_SECONDS + LEASE_REUSE_SECONDS,
  })
  if (!response.ok || response.result.op !== 'lease-grant') return 0
  const { lease } = response.result
  yield* step((state, context) => {
    const reusableUntil = (context.now + LEASE_REUSE_MICROS) as Micros
    state.eventLease = { lease, reusableUntil, keys: 1, nextRequestedAt: 0 }
  })
  return lease
}

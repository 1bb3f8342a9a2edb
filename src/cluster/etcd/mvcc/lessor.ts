// Tracks lease expiry on the leader. This state is not replicated, so a new leader resets every lease to its
// full TTL, as etcd does when lease checkpointing is disabled. Models etcd's primary lessor.
import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import type { Leases } from './leases.ts'
import { leaseKey, parseLeaseKey } from './leases.ts'

export interface Lessor {
  readonly deadlines: CowMap<Micros>
  /** The time at which to retry each revocation that has not been applied yet. */
  readonly retries: CowMap<Micros>
  /** No lease expires before this time, which lets most checks return early. */
  earliestDeadline: Micros
}

/** etcd revokes at most 1000 leases per second and checks every 500 ms. */
const MAX_REVOKES_PER_CHECK = 500
const REVOKE_RETRY_MICROS = seconds(3)

/** A lease shorter than 1.5 election timeouts could expire during a leader election. */
export const minLeaseTTLSeconds = 2

const NO_DEADLINE = micros(Number.MAX_SAFE_INTEGER)

/**
 * Call this on becoming leader. `extend` (one election timeout) gives clients time to find the new leader.
 */
export function newLessor(leases: Leases, now: Micros, extend: Micros): Lessor {
  const lessor: Lessor = {
    deadlines: cowMap<Micros>(),
    retries: cowMap<Micros>(),
    earliestDeadline: NO_DEADLINE,
  }
  leases.ttls.forEachPair((key, ttlSeconds) => setDeadline(lessor, key, now + extend, ttlSeconds))
  return lessor
}

function setDeadline(lessor: Lessor, key: string, from: number, ttlSeconds: number): void {
  const deadline = micros(from + seconds(Math.max(ttlSeconds, minLeaseTTLSeconds)))
  lessor.deadlines.set(key, deadline)
  if (deadline < lessor.earliestDeadline) lessor.earliestDeadline = deadline
}

/** Starts tracking a lease after its grant has been applied. */
export function startLease(lessor: Lessor, lease: number, ttlSeconds: number, now: Micros): void {
  setDeadline(lessor, leaseKey(lease), now, ttlSeconds)
}

/** Handles a keepalive. Returns false if the lease does not exist or has already expired. */
export function renewLease(lessor: Lessor, lease: number, ttlSeconds: number, now: Micros): boolean {
  const deadline = lessor.deadlines.get(leaseKey(lease))
  if (deadline === undefined || deadline <= now) return false
  setDeadline(lessor, leaseKey(lease), now, ttlSeconds)
  return true
}

/** Stops tracking a lease after its revocation has been applied. */
export function forgetLease(lessor: Lessor, lease: number): void {
  lessor.deadlines.delete(leaseKey(lease))
  lessor.retries.delete(leaseKey(lease))
}

/**
 * Returns the leases to revoke now, sorted by ID. Each is returned again every 3 s until `forgetLease` is
 * called.
 */
export function expiredLeases(lessor: Lessor, now: Micros): number[] {
  if (now < lessor.earliestDeadline) return []
  const expiredKeys: string[] = []
  let earliestDeadline = NO_DEADLINE
  lessor.deadlines.forEachPair((key, deadline) => {
    const dueAt = lessor.retries.get(key) ?? deadline
    if (dueAt <= now && expiredKeys.length < MAX_REVOKES_PER_CHECK) expiredKeys.push(key)
    else if (dueAt < earliestDeadline) earliestDeadline = dueAt
  })
  const retryAt = micros(now + REVOKE_RETRY_MICROS)
  for (const key of expiredKeys) lessor.retries.set(key, retryAt)
  lessor.earliestDeadline = expiredKeys.length > 0 && retryAt < earliestDeadline ? retryAt : earliestDeadline
  return expiredKeys.map(parseLeaseKey)
}

// Granting and revoking leases, as applied by every member. Models the replicated half of etcd's lessor.
import type { Result } from './errors.ts'
import { failure, success } from './errors.ts'
import { hasLease, leaseKey, listKeysEverAttached, removeLease } from './leases.ts'
import { minLeaseTTLSeconds } from './lessor.ts'
import type { Store } from './store.ts'
import { beginWrite, deleteRange, endWrite } from './store.ts'

const MAX_LEASE_TTL_SECONDS = 9_000_000_000

/**
 * Returns the granted TTL in seconds. The proposer chooses the `lease` ID, because all members must use the
 * same one.
 */
export function grantLease(store: Store, lease: number, ttlSeconds: number): Result<number> {
  if (ttlSeconds > MAX_LEASE_TTL_SECONDS) return failure('leaseTTLTooLarge')
  if (hasLease(store.leases, lease)) return failure('leaseExists')
  const grantedTTLSeconds = Math.max(ttlSeconds, minLeaseTTLSeconds)
  store.leases.ttls.set(leaseKey(lease), grantedTTLSeconds)
  return success(grantedTTLSeconds)
}

/** Returns the keys attached to a lease, sorted. */
export const attachedKeys = ({ live, leases }: Store, lease: number): string[] =>
  listKeysEverAttached(leases, lease).filter((key) => live.get(key)?.lease === lease)

/** Removes the lease and deletes its keys in a single revision. */
export function revokeLease(store: Store, lease: number): Result<null> {
  if (!hasLease(store.leases, lease)) return failure('leaseNotFound')
  const write = beginWrite(store)
  for (const key of attachedKeys(store, lease)) deleteRange(write, { key })
  endWrite(write)
  removeLease(store.leases, lease)
  return success(null)
}

export function leaseTTLSeconds(store: Store, lease: number): Result<number> {
  const ttl = store.leases.ttls.get(leaseKey(lease))
  return ttl === undefined ? failure('leaseNotFound') : success(ttl)
}

// etcd's MVCC store: the current keys and their changes since the last compaction. Models mvcc's kvstore with
// its index and lease attachments, but not the bbolt file (`quota.ts` estimates its size). The state must
// depend only on the sequence of operations, so that all members stay identical.
import type { SharedMap } from '../../../simulator/collections/shared-map.ts'
import { sharedMap } from '../../../simulator/collections/shared-map.ts'
import type { EtcdEvent, KeyValue, PutOp } from '../messages.ts'
import type { Result } from './errors.ts'
import { failure, success } from './errors.ts'
import type { History } from './history.ts'
import {
  cloneHistory,
  discardChangesBefore,
  eventsSince,
  newestRevision,
  newHistory,
  onlyChangeAfter,
  recordChange,
} from './history.ts'
import type { KeyRange } from './key-range.ts'
import { noUpperBound } from './key-range.ts'
import type { Leases } from './leases.ts'
import { attach, cloneLeases, leaseKey, newLeases } from './leases.ts'

export interface Store {
  /** The revision of the last change, or 1 for a new store. */
  revision: number
  /** Earlier revisions cannot be read. 0 before the first compaction. */
  compactRevision: number
  /** The current keys. Members that have applied the same operations share the underlying data. */
  live: SharedMap<KeyValue>
  history: History
  leases: Leases
  /** Members that are out of space. */
  alarms: readonly string[]
}

export const newStore = (): Store => ({
  revision: 1,
  compactRevision: 0,
  live: sharedMap<KeyValue>(),
  history: newHistory(),
  leases: newLeases(),
  alarms: [],
})

/** Creates a store that contains `kvs` and has no history, as if it had been compacted at `revision`. */
export function createStoreFromKeyValues(
  kvs: readonly KeyValue[],
  revision: number,
  leaseTTLSeconds: number,
): Store {
  const store = newStore()
  for (const kv of kvs) {
    store.live.set(kv.key, kv)
    if (kv.lease === 0) continue
    store.leases.ttls.set(leaseKey(kv.lease), leaseTTLSeconds)
    attach(store.leases, kv.lease, kv.key)
  }
  store.revision = revision
  store.compactRevision = revision
  return store
}

/** Returns an independent copy with structural sharing. Used for checkpoints and Raft snapshots. */
export const cloneStore = (store: Store): Store => ({
  revision: store.revision,
  compactRevision: store.compactRevision,
  live: store.live.clone(),
  history: cloneHistory(store.history),
  leases: cloneLeases(store.leases),
  alarms: store.alarms,
})

/** A transaction in progress. Its changes share one revision and are visible to its later operations. */
export interface WriteTxn {
  readonly store: Store
  readonly revision: number
}

export const beginWrite = (store: Store): WriteTxn => ({ store, revision: store.revision + 1 })

/** Commits the transaction. The revision only advances if something changed. */
export function endWrite({ store }: WriteTxn): void {
  store.revision = Math.max(store.revision, newestRevision(store.history))
}

/** Puts a key. A nonzero lease must exist. `previous` is the key's current value. */
export function put(
  { store, revision }: WriteTxn,
  { key, value, lease = 0 }: PutOp,
  previous: KeyValue | null,
): void {
  const kv = internKeyValue(key, value, previous, revision, lease)
  store.live.set(key, kv)
  recordPut(store, kv, previous)
}

/** Fast path for a transaction that consists of one put. It needs only one lookup. */
export function applySinglePut(
  store: Store,
  { key, value, lease = 0 }: Omit<PutOp, 'op'>,
  previous: KeyValue | null,
): KeyValue {
  const kv = internKeyValue(key, value, previous, store.revision + 1, lease)
  store.live.put(kv, previous ?? undefined)
  finishPut(store, kv, previous)
  return kv
}

/**
 * Adopts the result of a put that a store with equal contents has already applied. `mapVersion` is that
 * store's `live.version` after the put. Returns false if that version is no longer cached.
 */
export function adoptPut(store: Store, kv: KeyValue, previous: KeyValue | null, mapVersion: object): boolean {
  if (!store.live.adoptVersion(mapVersion)) return false
  finishPut(store, kv, previous)
  return true
}

function finishPut(store: Store, kv: KeyValue, previous: KeyValue | null): void {
  recordPut(store, kv, previous)
  store.revision = kv.modRevision
}

/** Records a put in the history and attaches the key to its lease. */
function recordPut({ leases, history }: Store, kv: KeyValue, previous: KeyValue | null): void {
  if (kv.lease !== 0 && previous?.lease !== kv.lease) attach(leases, kv.lease, kv.key)
  recordChange(history, kv, previous)
}

/**
 * A class rather than an object literal, as a V8 optimization. If one object created by a literal holds a
 * number as large as a lease ID, V8 boxes that field in all of them, even when it is 0.
 */
class StoredKeyValue implements KeyValue {
  readonly key: string
  readonly value: unknown
  readonly createRevision: number
  readonly modRevision: number
  readonly version: number
  readonly lease: number

  constructor(
    key: string,
    value: unknown,
    createRevision: number,
    modRevision: number,
    version: number,
    lease: number,
  ) {
    this.key = key
    this.value = value
    this.createRevision = createRevision
    this.modRevision = modRevision
    this.version = version
    this.lease = lease
  }
}

const KEY_VALUE_CACHE_SIZE = 1024
// cache: recent put results, at most KEY_VALUE_CACHE_SIZE, indexed by the low bits of the revision.
const recentKeyValues: KeyValue[] = []

/** Releases the cached values of a previous cluster. */
export const clearKeyValueCache = (): void => {
  recentKeyValues.length = 0
}

/**
 * Builds the `KeyValue` for a put. All members compute the same one, usually within milliseconds, so they
 * share the first member's object.
 */
function internKeyValue(
  key: string,
  value: unknown,
  previous: KeyValue | null,
  revision: number,
  lease: number,
): KeyValue {
  const slot = revision % KEY_VALUE_CACHE_SIZE
  const cached = recentKeyValues[slot]
  const createRevision = previous === null ? revision : previous.createRevision
  const version = previous === null ? 1 : previous.version + 1
  if (
    cached !== undefined &&
    cached.value === value &&
    cached.modRevision === revision &&
    cached.key === key &&
    cached.lease === lease &&
    cached.createRevision === createRevision &&
    cached.version === version
  )
    return cached
  // Reuse the existing key string to save memory, because each request carries its own copy.
  const sharedKey = previous === null ? key : previous.key
  const kv = Object.freeze(new StoredKeyValue(sharedKey, value, createRevision, revision, version, lease))
  recentKeyValues[slot] = kv
  return kv
}

/** Compares two versions of one key. Values are compared by identity. */
export function isSameKeyValue(a: KeyValue | null, b: KeyValue | null): boolean {
  if (a === b) return true
  if (a === null || b === null) return false
  return (
    a.value === b.value &&
    a.modRevision === b.modRevision &&
    a.createRevision === b.createRevision &&
    a.version === b.version &&
    a.lease === b.lease
  )
}

/** Returns the deleted keys and values, in the order of the keys. */
export function deleteRange(write: WriteTxn, range: KeyRange): KeyValue[] {
  const { store, revision } = write
  const deleted: KeyValue[] = []
  visitLive(store, range, (kv) => {
    deleted.push(kv)
    return true
  })
  for (const previous of deleted) {
    const { key } = previous
    store.live.delete(key)
    const tombstone = Object.freeze({
      key,
      value: null,
      createRevision: 0,
      modRevision: revision,
      version: 0,
      lease: 0,
    })
    recordChange(store.history, tombstone, previous)
  }
  return deleted
}

/** Calls `visit` for each key in the range, in order, until it returns false. */
export function visitLive({ live }: Store, { key, end }: KeyRange, visit: (kv: KeyValue) => boolean): void {
  if (end === undefined) {
    const kv = live.get(key)
    if (kv !== undefined) visit(kv)
    return
  }
  const high = end === noUpperBound ? live.maxKey() : end
  if (high === undefined || high < key) return
  live.forRange(key, high, end === noUpperBound, (_key, kv) => (visit(kv) ? undefined : { break: 0 }))
}

/** Counts the keys in the range without visiting their values. */
export function countLive({ live }: Store, { key, end }: KeyRange): number {
  if (end === undefined) return live.has(key) ? 1 : 0
  const high = end === noUpperBound ? live.maxKey() : end
  return high === undefined || high < key ? 0 : live.forRange(key, high, end === noUpperBound)
}

/** Fails if `revision` is compacted or in the future. */
export function checkRevision(store: Store, revision: number): Result<number> {
  if (revision > store.revision) return failure('futureRevision')
  if (revision < store.compactRevision) return failure('compacted')
  return success(revision)
}

/** Makes all earlier revisions unreadable. Values that are still current at `revision` are retained. */
export function compact(store: Store, revision: number): Result<null> {
  if (revision <= store.compactRevision) return failure('compacted')
  if (revision > store.revision) return failure('futureRevision')
  store.compactRevision = revision
  discardChangesBefore(store.history, revision)
  return success(null)
}

/**
 * Counts the changes after `revision`, which must not be compacted. Called on every write, so it has a fast
 * path for a single change.
 */
export const countChangesSince = ({ history }: Store, revision: number): number =>
  onlyChangeAfter(history, revision) === null ? eventsSince(history, revision).length : 1

/** Returns the changes after `revision`, which must not be compacted. */
export function changesSince({ history }: Store, revision: number): readonly EtcdEvent[] {
  return eventsSince(history, revision)
}

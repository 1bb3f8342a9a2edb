// Reads objects from etcd and writes them conditionally, which makes concurrent writers safe. Models
// apiserver/pkg/storage/etcd3/store.go. A write is sent at most once, so after an error it may or may not
// have been stored.

import { prefixEnd } from '../../../simulator/collections/cow-map.ts'
import { hasOwn, shallowCopyWithout } from '../../../simulator/json.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Task } from '../../../simulator/task.ts'
import type { KubeObject, ObjectMeta } from '../../api/objects.ts'
import { isCoreObject } from '../../api/objects.ts'
import type { Status } from '../../api/status.ts'
import { internalServerError, resourceExpired } from '../../api/status.ts'
import type { EtcdOp, KeyValue, OpResult, OptimisticPutOp, TxnOp } from '../../etcd/messages.ts'
import { callEtcdStore, step } from '../effects.ts'
import type { ObjectVersion } from '../etcd/versioned.ts'
import { objectOf, withMetadata, withResourceVersion } from '../etcd/versioned.ts'
import { etcdFailure } from '../http/failures.ts'
import {
  ALLOCATION_CONFLICT,
  getObservedAllocationRevision,
  putWithAllocations,
  readAllocationRevision,
} from './allocations.ts'
import { encodeContinue } from './continue-token.ts'

export type StorageResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly status: Status; readonly conflictRevision?: number }

export const storageOk = <T>(value: T): StorageResult<T> => ({ ok: true, value })
export const storageError = (status: Status): { readonly ok: false; readonly status: Status } => ({
  ok: false,
  status,
})

/** The result of one conditional write. */
export type CommitResult =
  | { readonly outcome: 'done'; readonly revision: number; readonly value: KubeObject | null }
  /**
   * The write conflicted, because the key's mod revision has changed. `kv` is its current value, or null if
   * the key doesn't exist.
   */
  | { readonly outcome: 'changed'; readonly kv: KeyValue | null }
  /** Another apiserver allocated Service addresses up to this revision, which this server hasn't seen yet. */
  | { readonly outcome: 'overtaken'; readonly revision: number }
  | { readonly outcome: 'failed'; readonly status: Status }

/**
 * Writes `value`, or deletes the key if `value` is null, provided that the key's mod revision equals
 * `expectedRevision`. Revision 0 means that the key must not exist.
 */
export function* commit(
  key: string,
  expectedRevision: number,
  value: KubeObject | null,
  lease = 0,
): Task<CommitResult> {
  const observedRevision =
    value !== null && isCoreObject(value, 'Service') ? yield* step(getObservedAllocationRevision) : null
  const response = yield* callEtcdStore(
    buildWriteOp(key, expectedRevision, value, { lease, observedRevision }),
  )
  if (!response.ok) return { outcome: 'failed', status: etcdFailure(response.error) }
  const result = parseWriteResult(response.result)
  if (result === undefined)
    return { outcome: 'failed', status: internalServerError('unexpected answer from etcd') }
  if (result.succeeded) return { outcome: 'done', revision: response.revision, value }
  const { kv } = result
  const isObjectUnchanged = (kv?.modRevision ?? 0) === expectedRevision
  if (observedRevision !== null && isObjectUnchanged) {
    const allocationRevision = readAllocationRevision(response.result)
    if (allocationRevision > observedRevision) return { outcome: 'overtaken', revision: allocationRevision }
  }
  return { outcome: 'changed', kv }
}

interface WriteOptions {
  readonly lease: number
  readonly observedRevision: number | null
}

function buildWriteOp(
  key: string,
  expectedRevision: number,
  value: KubeObject | null,
  options: WriteOptions,
): EtcdOp {
  if (value === null) return conditionalDelete(key, expectedRevision)
  if (options.observedRevision !== null)
    return putWithAllocations(key, expectedRevision, value, options.observedRevision)
  return optimisticPut(key, expectedRevision, value, options.lease)
}

/**
 * Builds a conditional put. It is frozen here, like its value, so that a later `deepFreeze` needn't traverse
 * it.
 * @param expectedRevision the key's mod revision, or 0 if the key must not exist
 * @param value the result of `prepareForStorage`
 * @param lease the lease ID, or 0 for none
 */
function optimisticPut(
  key: string,
  expectedRevision: number,
  value: KubeObject,
  lease: number,
): OptimisticPutOp {
  return lease === 0
    ? freeze({ op: 'optimistic-put', key, value, expectedRevision })
    : freeze({ op: 'optimistic-put', key, value, expectedRevision, lease })
}

const { freeze } = Object

const conditionalDelete = (key: string, expectedRevision: number): TxnOp => ({
  op: 'txn',
  compare: [{ key, target: 'mod', result: '=', value: expectedRevision }],
  success: [{ op: 'delete', key }],
  failure: [{ op: 'range', key }],
})

/** Extracts the outcome of a write. Returns undefined if the result is for another type of operation. */
function parseWriteResult(
  result: OpResult,
): { readonly succeeded: boolean; readonly kv: KeyValue | null } | undefined {
  if (result.op === 'optimistic-put') return result
  return result.op === 'txn'
    ? { succeeded: result.succeeded, kv: firstKeyValue(result.responses[0]) }
    : undefined
}

function firstKeyValue(result: OpResult | undefined): KeyValue | null {
  return result?.op === 'range' ? (result.kvs[0] ?? null) : null
}

/**
 * Returns the object as it is stored in etcd: frozen, and without `resourceVersion`, which is derived from
 * the revision of the write.
 * @param previous the previous version, whose stored metadata is reused if the metadata is unchanged
 */
export function prepareForStorage(object: KubeObject, previous?: ObjectVersion): KubeObject {
  if (!hasOwn(object.metadata, 'resourceVersion')) return deepFreeze(object)
  // The cast is safe, because an ObjectMeta has no `resourceVersion` before it is stored.
  const metadata =
    object.metadata === previous?.object.metadata
      ? previous.stored.metadata
      : (shallowCopyWithout(object.metadata, 'resourceVersion') as ObjectMeta)
  const stored = withMetadata(object, metadata)
  if (!Object.isFrozen(object)) return deepFreeze(stored)
  // Everything that `stored` and `metadata` share with a frozen object is already frozen, so a shallow freeze
  // is enough.
  freeze(metadata)
  return freeze(stored)
}

/**
 * Creates an object. The result value is null if the key already exists. `value` must come from
 * `prepareForStorage`.
 */
export function* createObject(
  key: string,
  value: KubeObject,
  lease = 0,
): Task<StorageResult<KubeObject | null>> {
  const result = yield* commit(key, 0, value, lease)
  if (result.outcome === 'failed') return storageError(result.status)
  if (result.outcome === 'overtaken')
    return { ...storageError(ALLOCATION_CONFLICT), conflictRevision: result.revision }
  if (result.outcome === 'changed' || result.value === null) return storageOk(null)
  return storageOk(withResourceVersion(result.value, result.revision))
}

/** Reads an object with a quorum read. The result value is null if the key does not exist. */
export function* readObject(key: string): Task<StorageResult<KubeObject | null>> {
  const response = yield* callEtcdStore({ op: 'range', key })
  if (!response.ok) return storageError(etcdFailure(response.error))
  const kv = firstKeyValue(response.result)
  return storageOk(kv === null ? null : objectOf(kv))
}

/** As a `limit`, requests all objects. */
export const NO_LIMIT = 0
/** As a `revision`, requests the latest state. */
export const LATEST_REVISION = 0

export interface StoredPage {
  readonly kvs: readonly KeyValue[]
  readonly revision: number
  readonly more: boolean
  readonly count: number
}

/**
 * Reads one page of the keys under `prefix + subPrefix`.
 * @param afterKey the last key of the previous page, relative to `prefix`, or empty for the first page
 * @param revision the revision to read at, or 0 for the latest
 */
export function* readPage(
  prefix: string,
  subPrefix: string,
  afterKey: string,
  limit: number,
  revision: number,
): Task<StorageResult<StoredPage>> {
  const end = prefixEnd(prefix + subPrefix)
  const response = yield* callEtcdStore({
    op: 'range',
    key: afterKey === '' ? prefix + subPrefix : `${prefix}${afterKey}\u0000`,
    ...(end === undefined ? {} : { end }),
    limit,
    revision,
  })
  if (!response.ok)
    return storageError(
      afterKey !== '' && response.error.includes('compacted')
        ? continueExpiredError(afterKey)
        : etcdFailure(response.error),
    )
  if (response.result.op !== 'range') return storageError(internalServerError('unexpected answer from etcd'))
  const { kvs, more, count } = response.result
  const pageRevision = revision === LATEST_REVISION ? response.revision : revision
  return storageOk({ kvs, more, count, revision: pageRevision })
}

/** The error includes a token that continues the list at the latest revision. */
function continueExpiredError(afterKey: string): Status {
  const status = resourceExpired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  )
  return { ...status, metadata: { continue: encodeContinue({ revision: LATEST_REVISION, start: afterKey }) } }
}

/** Gets the current etcd revision with a quorum read. */
export function* readCurrentRevision(prefix: string): Task<StorageResult<number>> {
  const end = prefixEnd(prefix)
  const response = yield* callEtcdStore({
    op: 'range',
    key: prefix,
    ...(end === undefined ? {} : { end }),
    limit: 1,
    countOnly: true,
  })
  return response.ok ? storageOk(response.revision) : storageError(etcdFailure(response.error))
}

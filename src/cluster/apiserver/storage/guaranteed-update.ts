// Updates an object with optimistic concurrency: reads it, computes the update, and writes it only if it has
// not changed since. Models GuaranteedUpdate of apiserver/pkg/storage/etcd3/store.go.

import { deepEqual } from '../../../simulator/json.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Task } from '../../../simulator/task.ts'
import type { ManagedFieldsEntries } from '../../api/managed-fields/managers.ts'
import { getRecordedManagers, managersOf, setManagers } from '../../api/managed-fields/managers.ts'
import type { KubeObject, ObjectMeta } from '../../api/objects.ts'
import { isCoreKind } from '../../api/objects.ts'
import type { Status } from '../../api/status.ts'
import { step, waitUntilFresh } from '../effects.ts'
import { objectOf, withResourceVersion } from '../etcd/versioned.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import type { ServerState } from '../server-state.ts'
import { cacheOf } from '../server-state.ts'
import { getCachedObject } from '../watch-cache/watch-cache.ts'
import { acquireEventLease } from './event-leases.ts'
import type { CommitResult, StorageResult } from './storage.ts'
import { commit, prepareForStorage, readObject, storageError, storageOk } from './storage.ts'

/** An object's etcd key, and its kind, which identifies the watch cache. */
export interface ObjectLocation {
  readonly served: ServedKind
  readonly etcdKey: string
}

interface PendingValidation {
  /** The object that validating admission must accept before the write. */
  readonly objectToValidate?: KubeObject
}

/** The result of one attempt to update the current object. */
export type AttemptResult =
  | (PendingValidation & { readonly next: 'put'; readonly object: KubeObject })
  | (PendingValidation & { readonly next: 'delete' })
  /** `rehearse` is a dry run: nothing is written. */
  | (PendingValidation & { readonly next: 'rehearse'; readonly object: KubeObject })
  | { readonly next: 'fail'; readonly status: Status }
  /** `ask` requests a lookup: read this etcd key, then retry with the object in `LookupResults`. */
  | { readonly next: 'ask'; readonly key: string }
  /**
   * `change` requests mutation: run the mutating webhooks on the object, then retry with the result in
   * `LookupResults` under this key.
   */
  | { readonly next: 'change'; readonly object: KubeObject; readonly key: string }

/** Runs user-defined admission policies and webhooks for an update. */
export interface UpdateAdmission {
  /** Returns the error status if the update is rejected, or null. */
  validate(object: KubeObject, current: KubeObject | null): Task<Status | null>
  mutate(object: KubeObject, current: KubeObject | null): Task<StorageResult<KubeObject>>
}

/** The objects that earlier attempts requested, by key. */
export type LookupResults = ReadonlyMap<string, StorageResult<KubeObject | null>>

export const NO_LOOKUP_RESULTS: ReadonlyMap<string, StorageResult<KubeObject | null>> = new Map()

export const withLookupResult = (
  lookupResults: LookupResults,
  key: string,
  result: StorageResult<KubeObject | null>,
): LookupResults => new Map([...lookupResults, [key, result]])

/** Formats the storage error for a failed UID precondition. */
export const formatUidMismatch = (key: string, expectedUid: string, { metadata }: KubeObject): string =>
  `StorageError: invalid object, Code: 4, Key: ${key}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: ${expectedUid}, UID in object meta: ${metadata.uid}`

/** Computes one update attempt. It runs synchronously, within a single task step. */
export type TryUpdate = (
  state: ServerState,
  context: Context,
  current: KubeObject | null,
  lookupResults: LookupResults,
) => AttemptResult

export type UpdateResult =
  | { readonly change: 'put' | 'created' | 'none'; readonly object: KubeObject }
  | { readonly change: 'deleted'; readonly object: KubeObject }

/** The object that an attempt was based on, and the attempt's result. */
export interface CompletedAttempt {
  readonly current: KubeObject | null
  readonly result: AttemptResult
}

/**
 * Retries a read-modify-write until it commits without a conflict, fails, or needs no write. To save a read,
 * the first attempt uses `cachedExisting` or the watch cache. If that object turns out to be stale, the
 * attempt is repeated on the latest state.
 * @param onAttempt called with the resulting object of each put or dry-run attempt
 */
export function* guaranteedUpdate(
  location: ObjectLocation,
  cachedExisting: KubeObject | null,
  tryUpdate: TryUpdate,
  onAttempt?: (object: KubeObject, current: KubeObject | null) => void,
  admission?: UpdateAdmission,
): Task<StorageResult<UpdateResult>> {
  const key = location.etcdKey
  let current = cachedExisting
  let isUpToDate = false
  let lookupResults = NO_LOOKUP_RESULTS
  for (;;) {
    const attempt: CompletedAttempt | null = yield* tryOnce(
      location,
      current,
      isUpToDate,
      lookupResults,
      tryUpdate,
    )
    if (attempt === null) {
      const readResult = yield* readObject(key)
      if (!readResult.ok) return readResult
      current = readResult.value
      isUpToDate = true
      continue
    }
    current = attempt.current
    const { result } = attempt
    if (result.next === 'ask') {
      lookupResults = withLookupResult(lookupResults, result.key, yield* readObject(result.key))
      continue
    }
    if (result.next === 'change') {
      const mutated =
        admission === undefined ? storageOk(result.object) : yield* admission.mutate(result.object, current)
      if (!mutated.ok) return mutated
      lookupResults = withLookupResult(lookupResults, result.key, mutated)
      continue
    }
    if (result.next === 'put' || result.next === 'rehearse') onAttempt?.(result.object, current)
    if (admission !== undefined && 'objectToValidate' in result && result.objectToValidate !== undefined) {
      const rejection = yield* admission.validate(result.objectToValidate, current)
      if (rejection !== null) return storageError(rejection)
    }
    if (result.next === 'rehearse') return storageOk({ change: 'none', object: result.object })
    const skipsWrite =
      result.next === 'fail' ||
      (result.next === 'put' &&
        current !== null &&
        !isAlwaysRewritten(key) &&
        isNoOpUpdate(result.object, current))
    if (skipsWrite) {
      // Without a write, etcd can't detect that the attempt used a stale object, so check with a read.
      if (!isUpToDate) {
        const readResult = yield* readObject(key)
        if (!readResult.ok) return readResult
        isUpToDate = true
        if (readResult.value?.metadata.resourceVersion !== current?.metadata.resourceVersion) {
          current = readResult.value
          continue
        }
      }
      if (result.next === 'fail') return storageError(result.status)
      if (current !== null) return storageOk({ change: 'none', object: current })
    }
    const commitResult = yield* write(location, key, current, result)
    if (commitResult.outcome === 'failed') return storageError(commitResult.status)
    // Another apiserver has allocated Service addresses that this one hasn't seen yet.
    if (commitResult.outcome === 'overtaken') {
      yield* waitUntilFresh(location.served.id, commitResult.revision)
      continue
    }
    // The write conflicted with a concurrent change to the object.
    if (commitResult.outcome === 'changed') {
      current = commitResult.kv === null ? null : objectOf(commitResult.kv)
      isUpToDate = true
      continue
    }
    if (commitResult.value !== null) {
      return storageOk({
        change: current === null ? 'created' : 'put',
        object: withResourceVersion(commitResult.value, commitResult.revision),
      })
    }
    if (current !== null)
      return storageOk({ change: 'deleted', object: withResourceVersion(current, commitResult.revision) })
  }
}

/**
 * Secrets are written even if unchanged, because administrators rewrite them with identical content after
 * enabling encryption at rest.
 */
const isAlwaysRewritten = (key: string): boolean => key.startsWith('/registry/secrets/')

/** Runs one attempt. Returns null if the object is not cached and must first be read from etcd. */
function tryOnce(
  { served, etcdKey }: ObjectLocation,
  current: KubeObject | null,
  isUpToDate: boolean,
  lookupResults: LookupResults,
  tryUpdate: TryUpdate,
): Task<CompletedAttempt | null> {
  return step((state, context) => {
    const base = current ?? (isUpToDate ? null : getCachedObject(cacheOf(state, served.id), etcdKey))
    if (base === null && !isUpToDate) return null
    return { current: base, result: tryUpdate(state, context, base, lookupResults) }
  })
}

function* write(
  { served }: ObjectLocation,
  key: string,
  current: KubeObject | null,
  attempt: AttemptResult,
): Task<CommitResult> {
  const expectedRevision = current === null ? 0 : revisionOf(current)
  if (attempt.next !== 'put') return yield* commit(key, expectedRevision, null)
  const lease = isCoreKind(served.definition, 'Event') ? yield* acquireEventLease() : 0
  // Changes to unmanaged fields, such as `deletionTimestamp`, keep the existing managers.
  const managers = getRecordedManagers(attempt.object) ?? (current === null ? undefined : managersOf(current))
  return yield* commit(key, expectedRevision, prepareForStorage(setManagers(attempt.object, managers)), lease)
}

function revisionOf(object: KubeObject): number {
  return Number(object.metadata.resourceVersion)
}

/** Reports whether an update changes nothing, ignoring `resourceVersion`. */
function isNoOpUpdate(object: KubeObject, current: KubeObject): boolean {
  if (object === current) return true
  return (
    equalMembers(object, current, 'metadata', equalMetadata) &&
    equalManagers(getRecordedManagers(object), managersOf(current))
  )
}

/** Compares two lists of managers, ignoring their timestamps. */
function equalManagers(managers: ManagedFieldsEntries | undefined, current: ManagedFieldsEntries): boolean {
  if (managers === undefined || managers === current) return true
  const withoutTime = (entries: ManagedFieldsEntries): readonly unknown[] =>
    entries.map(({ time: _time, ...entry }) => entry)
  return deepEqual(withoutTime(managers), withoutTime(current))
}

const equalMetadata = (metadata: unknown, current: unknown): boolean =>
  metadata === current ||
  equalMembers(metadata as ObjectMeta, current as ObjectMeta, 'resourceVersion', () => true)

/** Compares two objects deeply, except that the values of `specialKey` are compared with `equal`. */
function equalMembers(
  a: object,
  b: object,
  specialKey: string,
  equal: (a: unknown, b: unknown) => boolean,
): boolean {
  const left = a as Readonly<Record<string, unknown>>
  const right = b as Readonly<Record<string, unknown>>
  for (const key in left) {
    const other = Object.hasOwn(right, key) ? right[key] : undefined
    if (key !== specialKey && !deepEqual(left[key], other)) return false
  }
  for (const key in right)
    if (!Object.hasOwn(left, key) && right[key] !== undefined && key !== specialKey) return false
  return equal(left[specialKey], right[specialKey])
}

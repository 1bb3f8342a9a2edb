// Objects in etcd: conditional writes and reads, each safe against others who write at the same time. Models
// apiserver/pkg/storage/etcd3/store.go. Departure: a transaction whose answer was lost with a member is tried again on the
// next one, and recognised if it had been applied; the real client reports the error. A repeated creation has another uid,
// as when a real client sends it again: the first object may be deleted by then.

import { prefixEnd } from '../../../kernel/collections/cow-map.ts'
import { copiedWithout, deepEqual, has } from '../../../kernel/json.ts'
import { milliseconds } from '../../../kernel/micros.ts'
import { deepFreeze } from '../../../kernel/plain-data.ts'
import type { Task } from '../../../kernel/task.ts'
import type { KubeObject, ObjectMeta, Uid } from '../../api/objects.ts'
import { isCore } from '../../api/objects.ts'
import type { Status } from '../../api/status.ts'
import { internalServerError, resourceExpired } from '../../api/status.ts'
import type { EtcdOp, KeyValue, OpResult, OptimisticPutOp, TxnOp } from '../../etcd/messages.ts'
import { callEtcdStore, currentTime, sleep, step } from '../effects.ts'
import type { EtcdAnswer } from '../etcd/etcd-client.ts'
import type { Version } from '../etcd/versioned.ts'
import { objectOf, withMetadata, withResourceVersion } from '../etcd/versioned.ts'
import { etcdFailure, NO_LEADER } from '../http/failures.ts'
import { allocationsSeen, knownAllocations, OVERTAKEN, putWithAllocations } from './allocations.ts'
import { encodeContinue } from './continue-token.ts'
import { newUid } from './object-identity.ts'

const MAX_TRANSACTION_ATTEMPTS = 8
const RETRY_MICROS = milliseconds(250)
/** The longest time that a write may take, with all its webhooks: `requestTimeoutUpperBound` in endpoints/handlers/rest.go. */
export const WRITE_MICROS = milliseconds(34_000)

export type Stored<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly status: Status; readonly overtakenAt?: number }

export const done = <T>(value: T): Stored<T> => ({ ok: true, value })
export const failed = (status: Status): { readonly ok: false; readonly status: Status } => ({
  ok: false,
  status,
})

/** The result of one conditional write. */
export type Commit =
  | { readonly outcome: 'done'; readonly revision: number; readonly value: KubeObject | null }
  | { readonly outcome: 'changed'; readonly kv: KeyValue | null }
  /** Another apiserver allocated Service addresses up to this revision, which this server hasn't seen yet. */
  | { readonly outcome: 'overtaken'; readonly revision: number }
  | { readonly outcome: 'failed'; readonly status: Status }

/** Writes this value, or deletes (null), if the key's last change is the expected one (0: it must not exist). */
export function* commit(key: string, expected: number, value: KubeObject | null, lease = 0): Task<Commit> {
  let written = value
  /** Values whose writes got no answer. */
  const doubtful: (KubeObject | null)[] = []
  let failure: Status | null = null
  const known = value !== null && isCore(value, 'Service') ? yield* step(knownAllocations) : null
  const deadline = (yield* currentTime()) + WRITE_MICROS
  for (let attempt = 0; attempt < MAX_TRANSACTION_ATTEMPTS; attempt++) {
    if (attempt > 1) yield* sleep(RETRY_MICROS)
    if (attempt > 0 && expected === 0 && value !== null)
      written = withUid(value, yield* step((_state, context) => newUid(() => context.random())))
    const op = operation(key, expected, written, { lease, known })
    const answer = yield* writeWhenLed(op, deadline)
    if (!answer.ok) {
      failure = etcdFailure(answer.error)
      if (answer.error === NO_LEADER || (!answer.ambiguous && doubtful.length === 0)) break
      doubtful.push(written)
      continue
    }
    const result = writtenBy(answer.result)
    if (result === undefined) break
    if (result.succeeded) return { outcome: 'done', revision: answer.revision, value: written }
    const { kv } = result
    const allocatedAt = known === null ? 0 : allocationsSeen(answer.result)
    if (known !== null && allocatedAt > known && (kv?.modRevision ?? 0) === expected)
      return { outcome: 'overtaken', revision: allocatedAt }
    const applied = doubtful.find((tried) => isWritten(expected, kv, tried))
    if (applied === undefined) return { outcome: 'changed', kv }
    const revision = expected === 0 ? kv?.createRevision : kv?.modRevision
    return { outcome: 'done', revision: revision ?? answer.revision, value: applied }
  }
  return { outcome: 'failed', status: failure ?? internalServerError('unexpected answer from etcd') }
}

/** Asks again while etcd has no leader, because then it has proposed nothing. Upstream's client of etcd does the same. */
function* writeWhenLed(op: EtcdOp, deadline: number): Task<EtcdAnswer> {
  for (;;) {
    const left = deadline - (yield* currentTime())
    if (left <= 0) return { ok: false, error: NO_LEADER, ambiguous: false }
    const answer = yield* callEtcdStore(op, left < WRITE_MICROS ? left : undefined)
    if (answer.ok || answer.error !== NO_LEADER) return answer
  }
}

interface Terms {
  readonly lease: number
  readonly known: number | null
}

function operation(key: string, expected: number, value: KubeObject | null, terms: Terms): EtcdOp {
  if (value === null) return deletion(key, expected)
  if (terms.known !== null) return putWithAllocations(key, expected, value, terms.known)
  return optimisticPut(key, expected, value, terms.lease)
}

/**
 * Frozen right away, like its value: later, each part would have to be checked.
 * @param expected the revision of the key's last change; 0: it must not exist
 * @param value as `toStore` made it
 * @param lease 0: none
 */
function optimisticPut(key: string, expected: number, value: KubeObject, lease: number): OptimisticPutOp {
  return lease === 0
    ? freeze({ op: 'optimistic-put', key, value, expectedRevision: expected })
    : freeze({ op: 'optimistic-put', key, value, expectedRevision: expected, lease })
}

const { freeze } = Object

const deletion = (key: string, expected: number): TxnOp => ({
  op: 'txn',
  compare: [{ key, target: 'mod', result: '=', value: expected }],
  success: [{ op: 'delete', key }],
  failure: [{ op: 'range', key }],
})

/** The result of a write; undefined: the answer belongs to another kind of call. */
function writtenBy(
  result: OpResult,
): { readonly succeeded: boolean; readonly kv: KeyValue | null } | undefined {
  if (result.op === 'optimistic-put') return result
  return result.op === 'txn' ? { succeeded: result.succeeded, kv: firstOf(result.responses[0]) } : undefined
}

const withUid = (object: KubeObject, uid: Uid): KubeObject =>
  deepFreeze({ ...object, metadata: { ...object.metadata, uid } })

/** True if a write whose answer was lost had been applied. A created object may have changed since. */
function isWritten(expected: number, kv: KeyValue | null, value: KubeObject | null): boolean {
  if (value === null || kv === null) return value === null && kv === null
  return expected === 0 ? uidOf(kv.value) === value.metadata.uid : deepEqual(kv.value, value)
}

const uidOf = (value: unknown): unknown => (value as KubeObject).metadata.uid

function firstOf(result: OpResult | undefined): KeyValue | null {
  return result?.op === 'range' ? (result.kvs[0] ?? null) : null
}

/**
 * An object as etcd holds it: without resourceVersion, which the revision of the write is.
 * @param before the previous version; its metadata is nearly always the same, and is then shared in etcd
 */
export function toStore(object: KubeObject, before?: Version): KubeObject {
  if (!has(object.metadata, 'resourceVersion')) return deepFreeze(object)
  // Without it the rest is as much as an ObjectMeta that has not been stored yet.
  const metadata =
    object.metadata === before?.object.metadata
      ? before.stored.metadata
      : (copiedWithout(object.metadata, 'resourceVersion') as ObjectMeta)
  const stored = withMetadata(object, metadata)
  if (!Object.isFrozen(object)) return deepFreeze(stored)
  // Then all that the copies share with it is frozen, too.
  freeze(metadata)
  return freeze(stored)
}

/** Creates an object; null: the key exists already. `value` comes from `toStore`. */
export function* createObject(key: string, value: KubeObject, lease = 0): Task<Stored<KubeObject | null>> {
  const result = yield* commit(key, 0, value, lease)
  if (result.outcome === 'failed') return failed(result.status)
  if (result.outcome === 'overtaken') return { ...failed(OVERTAKEN), overtakenAt: result.revision }
  if (result.outcome === 'changed' || result.value === null) return done(null)
  return done(withResourceVersion(result.value, result.revision))
}

/** The newest state, agreed on by a quorum; null: there is none. */
export function* readObject(key: string): Task<Stored<KubeObject | null>> {
  const answer = yield* callEtcdStore({ op: 'range', key })
  if (!answer.ok) return failed(etcdFailure(answer.error))
  const kv = firstOf(answer.result)
  return done(kv === null ? null : objectOf(kv))
}

export interface StoredPage {
  readonly kvs: readonly KeyValue[]
  readonly revision: number
  readonly more: boolean
  readonly count: number
}

/** Reads one page of a list at a revision, after a key. */
export function* readPage(
  prefix: string,
  under: string,
  after: string,
  limit: number,
  revision: number,
): Task<Stored<StoredPage>> {
  const end = prefixEnd(prefix + under)
  const answer = yield* callEtcdStore({
    op: 'range',
    key: after === '' ? prefix + under : `${prefix}${after}\u0000`,
    ...(end === undefined ? {} : { end }),
    limit,
    revision,
  })
  if (!answer.ok)
    return failed(
      after !== '' && answer.error.includes('compacted') ? expiredContinue(after) : etcdFailure(answer.error),
    )
  if (answer.result.op !== 'range') return failed(internalServerError('unexpected answer from etcd'))
  const { kvs, more, count } = answer.result
  return done({ kvs, more, count, revision: revision === 0 ? answer.revision : revision })
}

/** The rest of the list can be had as it is now. */
function expiredContinue(after: string): Status {
  const status = resourceExpired(
    'The provided continue parameter is too old to display a consistent list result. You can start a new list without the continue parameter, or use the continue token in this response to retrieve the remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were created, modified, or deleted between the time the first chunk was returned and now may show up in the list.',
  )
  return { ...status, metadata: { continue: encodeContinue({ revision: 0, start: after }) } }
}

/** etcd's present revision, agreed on by a quorum. */
export function* currentRevision(prefix: string): Task<Stored<number>> {
  const end = prefixEnd(prefix)
  const answer = yield* callEtcdStore({
    op: 'range',
    key: prefix,
    ...(end === undefined ? {} : { end }),
    limit: 1,
    countOnly: true,
  })
  return answer.ok ? done(answer.revision) : failed(etcdFailure(answer.error))
}

// etcd stores a custom object in whichever version was the storage version when it was written, while clients
// see the version they request. Like upstream's codec, this module converts at the etcd boundary, so the verb
// handlers deal with only one version.

import { isJsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { perform } from '../../../simulator/task.ts'
import type { HttpResponse } from '../../api/http.ts'
import type { KubeObject } from '../../api/objects.ts'
import { asApiObject } from '../../api/objects.ts'
import type { EtcdEvent, EtcdOp, KeyValue, OpResult } from '../../etcd/messages.ts'
import type { ServerEffect } from '../effects.ts'
import { step } from '../effects.ts'
import type { EtcdCallResult } from '../etcd/etcd-client.ts'
import { withResourceVersion } from '../etcd/versioned.ts'
import { plainFailure } from '../http/failures.ts'
import { reject } from '../http/rejection.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import { getServedKind } from '../served-kinds/served-kinds.ts'
import { convertObjects } from './conversion.ts'
import { findCrd } from './custom-routes.ts'

/** Maps original objects to converted ones. Objects that needed no conversion are omitted. */
type Conversions = ReadonlyMap<unknown, KubeObject>

/**
 * Converts objects to the version that the client requested (`'served'`) or to the storage version. Returns
 * an error message on failure.
 */
function* convert(
  { definition }: ServedKind,
  objects: readonly KubeObject[],
  to: 'served' | 'storage',
): Task<Conversions | string> {
  const conversions = new Map<unknown, KubeObject>()
  const spec = yield* step((state) => findCrd(state, definition)?.spec ?? null)
  if (spec === null) return conversions
  const storageVersion = spec.versions.find(({ storage }) => storage)
  const version = to === 'storage' && storageVersion !== undefined ? storageVersion.name : definition.version
  for (const from of new Set(objects.map(({ apiVersion }) => apiVersion))) {
    if (from === `${spec.group}/${version}`) continue
    const originals = objects.filter(({ apiVersion }) => apiVersion === from)
    const results = yield* convertObjects(spec, originals, version)
    if (typeof results === 'string') return results
    for (const [i, result] of results.entries()) conversions.set(originals[i], result)
  }
  return conversions
}

const objectsOf = (kvs: readonly (KeyValue | null)[]): readonly KubeObject[] =>
  kvs.flatMap((kv) => (kv === null || !isJsonObject(kv.value) ? [] : [asApiObject(kv.value)]))

const convertKeyValue = (kv: KeyValue, conversions: Conversions): KeyValue => ({
  ...kv,
  value: conversions.get(kv.value) ?? kv.value,
})

function collectKeyValues(result: OpResult): readonly (KeyValue | null)[] {
  if (result.op === 'txn') return result.responses.flatMap(collectKeyValues)
  if (result.op === 'range') return result.kvs
  return result.op === 'optimistic-put' ? [result.kv] : []
}

function convertResult(result: OpResult, conversions: Conversions): OpResult {
  if (result.op === 'txn')
    return { ...result, responses: result.responses.map((response) => convertResult(response, conversions)) }
  if (result.op === 'range')
    return { ...result, kvs: result.kvs.map((kv) => convertKeyValue(kv, conversions)) }
  if (result.op !== 'optimistic-put' || result.kv === null) return result
  return { ...result, kv: convertKeyValue(result.kv, conversions) }
}

function keyOf(op: EtcdOp): string {
  if (op.op === 'txn') return op.compare[0]?.key ?? ''
  return 'key' in op ? op.key : ''
}

type EtcdEffect = Extract<ServerEffect, { readonly effect: 'etcd' }>

/**
 * Performs an etcd call and returns its result in the requested version. After a successful write that needed
 * conversion, also returns the stored object.
 */
function* callEtcdWithConversion(
  served: ServedKind,
  effect: EtcdEffect,
): Task<readonly [EtcdCallResult, KubeObject?]> {
  const failure = (error: string) => [{ ok: false, error, ambiguous: false }] as const
  const { op } = effect
  const objectsToStore = op.op === 'optimistic-put' ? [op.value as KubeObject] : []
  const storageConversions = yield* convert(served, objectsToStore, 'storage')
  if (typeof storageConversions === 'string') return failure(storageConversions)
  // Undefined unless the operation writes an object that needed conversion.
  const [value] = storageConversions.values()
  const convertedEffect = value === undefined ? effect : { ...effect, op: { ...op, value } }
  const etcdResult = yield* perform<EtcdCallResult>(convertedEffect)
  if (!etcdResult.ok) return [etcdResult]
  const conversions = yield* convert(served, objectsOf(collectKeyValues(etcdResult.result)), 'served')
  if (typeof conversions === 'string') return failure(conversions)
  const convertedResult = { ...etcdResult, result: convertResult(etcdResult.result, conversions) }
  const isWritten = etcdResult.result.op === 'optimistic-put' && etcdResult.result.succeeded
  return isWritten && value !== undefined
    ? [convertedResult, withResourceVersion(value, etcdResult.revision)]
    : [convertedResult]
}

/**
 * Runs the request handler for a custom kind, converting the objects that it reads from and writes to etcd.
 */
export function* serveInRequestedVersion(
  served: ServedKind,
  handler: Task<HttpResponse | null>,
): Task<HttpResponse | null> {
  let storedObject: KubeObject | undefined
  let next = handler.next()
  while (next.done !== true) {
    const effect = next.value as ServerEffect
    if (effect.effect === 'etcd' && keyOf(effect.op).startsWith(served.prefix)) {
      const [etcdResult, stored] = yield* callEtcdWithConversion(served, effect)
      storedObject = stored ?? storedObject
      next = handler.next(etcdResult)
    } else next = handler.next(yield effect)
  }
  const response = next.value
  if (storedObject === undefined || !isJsonObject(response?.body) || response.body.kind !== storedObject.kind)
    return response
  // Conversion can be lossy, so convert the stored object back to respond with what later reads will return.
  const conversions = yield* convert(served, [storedObject], 'served')
  return typeof conversions === 'string'
    ? reject(plainFailure(conversions))
    : { ...response, body: conversions.get(storedObject) }
}

/**
 * Converts etcd watch events to the version that the client requested. Returns an error message on failure.
 */
export function* convertEvents(
  kindId: string,
  events: readonly EtcdEvent[],
): Task<readonly EtcdEvent[] | string> {
  const objects = objectsOf(events.flatMap(({ kv, previous }) => [kv, previous]))
  const conversions = yield* convert(getServedKind(kindId), objects, 'served')
  if (typeof conversions === 'string') return conversions
  return events.map(({ type, kv, previous }) => ({
    type,
    kv: convertKeyValue(kv, conversions),
    previous: previous === null ? null : convertKeyValue(previous, conversions),
  }))
}

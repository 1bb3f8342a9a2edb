// Questions of several patterns: the author of an event, the current state of an object, and the state of components.

import { registryKeyOf } from '../../projections/facts.ts'
import type { TraceLookup } from '../../projections/lookup.ts'
import { causesOf } from '../../projections/lookup.ts'
import type { StorageEvent } from '../../projections/newest-writes.ts'
import type { PodView } from '../../projections/stage-view.ts'
import { allOf, works } from '../../projections/standstill.ts'
import { SERVICE_NAME_LABEL } from '../../sim/api/labels.ts'
import { isRequest } from '../../sim/api/messages.ts'
import type { Endpoint, EndpointSlice, KubeObject, OwnerReference } from '../../sim/api/objects.ts'
import type { Delivery } from '../../sim/kernel/process.ts'
import type { TraceEvent } from '../../sim/kernel/trace.ts'
import { isMessage } from '../../sim/kernel/trace.ts'
import type { Scene, Story } from './story.ts'

/** The most steps from a write back to its author. */
const STEPS_BACK = 40

export const timeOf = (event: TraceEvent): number => (isMessage(event) ? event.deliveredAt : event.at)

/** The current object. `key` is like `pods/default/web`. */
export function objectAt<T extends KubeObject>({ objects }: Story, key: string): T | undefined {
  const write = objects.get(registryKeyOf(key))
  return write?.op === 'put' ? (write.object as T) : undefined
}

/** The stored objects, with the newest write to each. */
export type Stored = Pick<Story, 'objects'>

/** All objects of a resource. */
export function objectsOf<T extends KubeObject>({ objects }: Stored, resource: string): readonly T[] {
  const prefix = registryKeyOf(`${resource}/`)
  return objects
    .values()
    .flatMap(({ key, op, object }) => (op === 'put' && key.startsWith(prefix) ? [object as T] : []))
}

/** Pods that are on record for a node. */
export const podsOn = ({ stage }: Story, node: string): readonly PodView[] =>
  stage.pods.values().filter((pod) => pod.recorded && pod.node === node)

export type ServiceName = Pick<KubeObject['metadata'], 'namespace' | 'name'>

/** A slice holds at most a hundred endpoints, so a Service can have several. */
export const slicesOf = (story: Stored, { namespace, name }: ServiceName): readonly EndpointSlice[] =>
  objectsOf<EndpointSlice>(story, 'endpointslices').filter(
    ({ metadata }) => metadata.namespace === namespace && metadata.labels?.[SERVICE_NAME_LABEL] === name,
  )

/** The ready endpoints of a Service. */
export const readyBehind = (story: Stored, service: ServiceName): readonly Endpoint[] =>
  slicesOf(story, service)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready === true)

/** @param service `namespace/name` */
export function isListed(stored: Stored, service: string, address: string): boolean {
  const [namespace = '', name = ''] = service.split('/')
  return readyBehind(stored, { namespace, name }).some(({ addresses }) => addresses.includes(address))
}

export const ownerOf = ({ metadata }: KubeObject): OwnerReference | undefined =>
  metadata.ownerReferences?.find(({ controller }) => controller === true)

export interface Author {
  /** The client that asked for it: `kubectl`, `node-1/kubelet`. */
  readonly client: string
  /** The controller inside the client; empty if the client has none. */
  readonly controller: string
}

/** Finds the author of a write. */
export function authorOf({ events }: Scene, write: TraceEvent): Author {
  let client = ''
  let steps = 0
  for (const event of causesOf(events, write)) {
    if (++steps > STEPS_BACK) break
    if (client === '' && isRequest(event) && !isRead(event.message.request.method)) client = event.from
    else if (client !== '' && event.type === 'reconcile' && 'controller' in event)
      return { client, controller: event.process === client ? event.controller : '' }
    else if (client !== '' && event.type === 'command') break
  }
  return { client, controller: '' }
}

const isRead = (method: string): boolean => method === 'GET'

/** True if the cluster has this kind of component, but none of them works. */
export function isGone({ stage }: Pick<Story, 'stage'>, kind: string): boolean {
  const all = allOf(stage, kind)
  return all.length > 0 && !all.some(works)
}

export function doesNotRun({ stage }: Story, id: string): boolean {
  const process = stage.processes.get(id)
  return process !== undefined && !works(process)
}

export const hostOf = ({ stage }: Story, process: string): string =>
  stage.processes.get(process)?.host ?? process

/** Finds the request for an answer, if it is close enough in the trace. */
export function requestBehind(events: TraceLookup, answer: Delivery): Delivery | undefined {
  const { id } = answer.message as { readonly id?: number }
  let steps = 0
  for (const event of causesOf(events, answer)) {
    if (++steps > STEPS_BACK) return undefined
    const isAsked = isMessage(event) && event.from === answer.to && event.to === answer.from
    if (isAsked && (event.message as { readonly id?: number }).id === id) return event
  }
  return undefined
}

/** The flag that kubectl needs for an object outside the default namespace. */
export const scopeOf = (namespace: string | undefined): string =>
  namespace === 'default' ? '' : ` -n ${namespace}`

const isLeaving = (object: unknown): boolean =>
  object == null || (object as KubeObject).metadata.deletionTimestamp !== undefined

/** True for the write that marks an object for deletion, or removes it without such a mark. */
export const beginsDeletion = ({ op, object, previous }: StorageEvent): boolean =>
  !isLeaving(previous) && (op !== 'put' || isLeaving(object))

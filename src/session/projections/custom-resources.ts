// Tracks recently written custom resources, and how far each one's latest change has progressed: a client
// writes it, etcd stores it, an operator is notified, and the operator acts. The last two steps need an
// operator running in a Pod, because built-in controllers don't handle custom kinds.

import type { ApiMessage } from '../../cluster/api/messages.ts'
import type { KubeObject } from '../../cluster/api/objects.ts'
import { objectKey } from '../../cluster/api/objects.ts'
import { isPodProcess } from '../../cluster/api/pod-processes.ts'
import { isJsonObject } from '../../simulator/json.ts'
import type { LocalizedText } from '../../simulator/localized-text.ts'
import type { Delivery } from '../../simulator/process.ts'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { parseApiPath, parseRegistryKey } from './facts.ts'
import { describeFactBriefly } from './phrases/index.ts'
import type { View } from './view.ts'

export interface CustomKindView {
  /** For example `shops.example.com`, which is also the name of the CustomResourceDefinition. */
  readonly resource: string
  readonly kind: string
}

export interface CustomWrite {
  readonly client: string
  readonly method: string
}

export interface CustomResourceView {
  /** For example `shops.example.com/default/bakery`. */
  readonly key: string
  readonly resource: string
  readonly kind: string
  readonly name: string
  readonly uid: string
  readonly generation: number
  /** The first scalar field of the spec, such as `size: small`, or empty if there is none. */
  readonly spec: string
  /** `status.phase`, which is empty if the status has no phase and null if there is no status. */
  readonly phase: string | null
  /**
   * The request that produced this generation, or null if none was observed (after a restore, for example).
   */
  readonly write: CustomWrite | null
  /** The first Pod process that received this generation, through a watch or a list. */
  readonly notification: { readonly client: string; readonly isList: boolean } | null
  /** What that process observed when it reconciled. */
  readonly reconcileSummary: LocalizedText | null
  /** The HTTP method of that process's first write afterward. */
  readonly operatorWriteMethod: string | null
}

export interface CustomResourcesView {
  readonly kinds: readonly CustomKindView[]
  /** Ordered by the time of the last spec change, oldest first. */
  readonly resources: readonly CustomResourceView[]
}

interface State extends CustomResourcesView {
  readonly revision: number
  /** The newest request that writes a custom resource. */
  readonly write: (CustomWrite & { readonly resource: string }) | null
}

const MAX_RESOURCES = 8
const CRD_KEY_PREFIX = '/registry/customresourcedefinitions/'

export const customResourcesView: View<State, CustomResourcesView> = {
  initial: { kinds: [], resources: [], revision: 0, write: null },
  reduce,
  show: ({ kinds, resources }) => ({ kinds, resources }),
}

function reduce(state: State, event: TraceEvent): State {
  if (isMessage(event)) return state.kinds.length === 0 ? state : reduceMessage(state, event)
  if (event.type === 'restored') return { ...state, revision: 0 }
  if (event.type === 'storage') return reduceStorage(state, event)
  if (event.type !== 'reconcile' || event.step !== 'start') return state
  return updateResources(state, (entry) =>
    entry.notification?.client === event.process &&
    entry.reconcileSummary === null &&
    entry.key === `${entry.resource}/${event.key}`
      ? { reconcileSummary: describeFactBriefly(event.fact) }
      : null,
  )
}

/** Returns the same state if `change` returns null for all resources. */
function updateResources(
  state: State,
  change: (entry: CustomResourceView) => Partial<CustomResourceView> | null,
): State {
  const changes = state.resources.map(change)
  if (changes.every((update) => update === null)) return state
  return { ...state, resources: state.resources.map((entry, index) => ({ ...entry, ...changes[index] })) }
}

function reduceMessage(state: State, { from, to, message: rawMessage }: Delivery): State {
  const message = rawMessage as ApiMessage
  if (message.type === 'request') {
    const { method, path } = message.request
    if (method === 'GET') return state
    const group = path.split('/')[2] // /apis/GROUP/VERSION/…
    const resource = `${parseApiPath(path).resource}.${group}`
    const isCustom = state.kinds.some((kind) => kind.resource === resource)
    return updateResources(
      isCustom ? { ...state, write: { client: from, method, resource } } : state,
      (entry) =>
        entry.notification?.client === from &&
        entry.reconcileSummary !== null &&
        entry.operatorWriteMethod === null
          ? { operatorWriteMethod: method }
          : null,
    )
  }
  if (!isPodProcess(to) || (message.type !== 'watch' && message.type !== 'response')) return state
  const isList = message.type === 'response'
  const objects = (
    isList ? ((message.response.body as { items?: unknown } | null)?.items ?? []) : [message.event.object]
  ) as readonly Partial<KubeObject>[]
  return updateResources(state, ({ uid, generation, notification }) =>
    notification === null &&
    objects.some(({ metadata }) => metadata?.uid === uid && metadata.generation === generation)
      ? { notification: { client: to, isList } }
      : null,
  )
}

interface StoredObject extends KubeObject {
  readonly spec?: unknown
  readonly status?: unknown
}

function reduceStorage(previousState: State, event: RecordedEvent & { readonly type: 'storage' }): State {
  const isCrd = event.key.startsWith(CRD_KEY_PREFIX)
  // Ignore older revisions, because the other etcd members report the same write later.
  if (event.revision < previousState.revision || (!isCrd && previousState.kinds.length === 0))
    return previousState
  const state = { ...previousState, revision: event.revision }
  const { resource, object: name } = parseRegistryKey(event.key)
  const object = event.op === 'put' ? (event.object as StoredObject) : null
  if (isCrd) {
    const others = state.kinds.filter((kind) => kind.resource !== name)
    if (object === null) return { ...state, kinds: others }
    const { kind } = (object.spec as { readonly names: { readonly kind: string } }).names
    const isRegistered = others.length < state.kinds.length
    return isRegistered ? state : { ...state, kinds: [...others, { resource: name, kind }] }
  }
  if (!state.kinds.some((kind) => kind.resource === resource)) return previousState
  const key = `${resource}/${name}`
  const others = state.resources.filter((entry) => entry.key !== key)
  if (object === null) return { ...state, resources: others }
  const view = buildResourceView(resource, object, state.write?.resource === resource ? state.write : null)
  const existing = state.resources.find((entry) => entry.key === key)
  const isSameGeneration = existing?.uid === view.uid && existing.generation === view.generation
  return isSameGeneration
    ? updateResources(state, (entry) => (entry === existing ? { phase: view.phase } : null))
    : { ...state, resources: [...others.slice(1 - MAX_RESOURCES), view] }
}

function getPhase(status: unknown): string | null {
  if (!isJsonObject(status)) return null
  return typeof status.phase === 'string' ? status.phase : ''
}

function buildResourceView(
  resource: string,
  object: StoredObject,
  write: CustomWrite | null,
): CustomResourceView {
  const { kind, spec, status, metadata } = object
  const { name, uid, generation = 0 } = metadata
  const field = Object.entries(isJsonObject(spec) ? spec : {}).find(([, value]) => typeof value !== 'object')
  return {
    key: `${resource}/${objectKey(object)}`,
    resource,
    kind,
    name,
    uid,
    generation,
    spec: field?.join(': ') ?? '',
    phase: getPhase(status),
    write: write && { client: write.client, method: write.method },
    notification: null,
    reconcileSummary: null,
    operatorWriteMethod: null,
  }
}

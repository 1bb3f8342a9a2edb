// Tracks the backends of each Service, both in its EndpointSlices and in each machine's forwarding rules. The
// two differ until kube-proxy has synced.

import { SERVICE_NAME_LABEL } from '../../cluster/api/labels.ts'
import type { EndpointSlice, Pod, Service } from '../../cluster/api/objects.ts'
import { getControllerOf } from '../../cluster/api/owner-references.ts'
import type { RecordedEvent, TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { parseRegistryKey } from './facts.ts'
import type { ServiceBackends } from './inspection.ts'
import type { View } from './view.ts'

/** The fields of a kube-proxy rule that the projections read. */
export interface VirtualServer {
  /** `namespace/name:port`. */
  readonly name: string
  readonly kind: string
  readonly realServers: readonly { readonly pod: string; readonly address: string; readonly port: number }[]
}

/** Pods as `namespace/name`. */
type PodKeys = readonly string[]

export interface ServiceView {
  readonly type: string
  /** `None` for a headless Service, and empty for an ExternalName Service. */
  readonly clusterIP: string
  /** Ready Pods of its EndpointSlices. */
  readonly endpointPods: PodKeys
  /** The Pods to which at least one running machine routes requests. */
  readonly routedPods: PodKeys
  /** The backends of each machine whose rules differ from `endpointPods`. */
  readonly staleRules: Readonly<Record<string, PodKeys>>
  /** The endpoint address of each Pod in `endpointPods` or `staleRules`. */
  readonly addresses: Readonly<Record<string, string>>
  /** The node of each Pod in `addresses`. It comes from the EndpointSlice, so it outlives the Pod. */
  readonly nodeNames: Readonly<Record<string, string>>
  /** The controller's name for each recently deleted Pod in `addresses` that had one. */
  readonly deletedPodOwners: Readonly<Record<string, string>>
}

/** Keyed by `namespace/name`. */
export type ServiceViews = Readonly<Record<string, ServiceView>>

/** Keyed by the Pod's `namespace/name`. */
type PodAddresses = Readonly<Record<string, { readonly ip: string; readonly nodeName: string }>>

interface Slice {
  readonly service: string
  /** The addresses of its ready Pods. */
  readonly addresses: PodAddresses
}

/** Rules sync quickly, so stale rules refer only to recently removed Pods. */
const MAX_OLD_ADDRESSES = 16

export interface ServicesState {
  readonly types: Readonly<Record<string, string>>
  readonly clusterIPs: Readonly<Record<string, string>>
  /** Keyed by the slice's `namespace/name`. */
  readonly slices: Readonly<Record<string, Slice>>
  /** The Services that have had a ready endpoint since they were created. */
  readonly hadEndpoints: Readonly<Record<string, true>>
  /** The addresses of the Pods most recently removed from a slice. */
  readonly oldAddresses: PodAddresses
  /** The controller's name for the most recently deleted Pods that were endpoints. */
  readonly deletedPodOwners: Readonly<Record<string, string>>
  /**
   * Keyed by machine, then by Service. The Linux kernel keeps the rules while kube-proxy is down, but loses
   * them on a power failure.
   */
  readonly rules: Readonly<Record<string, Readonly<Record<string, PodKeys>>>>
}

export const servicesView: View<ServicesState, ServiceViews> = {
  initial: {
    types: {},
    clusterIPs: {},
    slices: {},
    rules: {},
    oldAddresses: {},
    deletedPodOwners: {},
    hadEndpoints: {},
  },
  reduce: reduceServices,
  show: buildServiceViews,
}

function reduceServices(state: ServicesState, event: TraceEvent): ServicesState {
  if (isMessage(event)) return state
  switch (event.type) {
    case 'storage':
      return reduceStorage(state, event)
    case 'network':
      return event.rules === undefined
        ? state
        : applyRuleSync(state, event.process, event.rules as readonly VirtualServer[])
    case 'host':
      return event.step === 'down' && event.target in state.rules
        ? { ...state, rules: omitKey(state.rules, event.target) }
        : state
    default:
      return state
  }
}

function reduceStorage(state: ServicesState, event: RecordedEvent & { type: 'storage' }): ServicesState {
  const { resource, object: key } = parseRegistryKey(event.key)
  if (resource === 'services') {
    if (event.op !== 'put') {
      if (!(key in state.types)) return state
      const types = omitKey(state.types, key)
      const clusterIPs = omitKey(state.clusterIPs, key)
      return { ...state, types, clusterIPs, hadEndpoints: omitKey(state.hadEndpoints, key) }
    }
    const { type = 'ClusterIP', clusterIP = '' } = (event.object as Service).spec
    if (type === state.types[key] && clusterIP === state.clusterIPs[key]) return state
    return {
      ...state,
      types: { ...state.types, [key]: type },
      clusterIPs: { ...state.clusterIPs, [key]: clusterIP },
    }
  }
  if (resource === 'pods' && event.op === 'delete')
    return recordDeletedPod(state, key, event.previous as Pod | null)
  if (resource !== 'endpointslices') return state
  const slices =
    event.op === 'put' ? { ...state.slices, [key]: parseSlice(event.object) } : omitKey(state.slices, key)
  const { service = '', addresses = {} } = slices[key] ?? {}
  const isFirstEndpoint = !(service in state.hadEndpoints) && Object.keys(addresses).length > 0
  return {
    ...state,
    slices,
    oldAddresses: updateOldAddresses(state, state.slices[key], slices[key]),
    ...(isFirstEndpoint && { hadEndpoints: { ...state.hadEndpoints, [service]: true } }),
  }
}

function recordDeletedPod(state: ServicesState, key: string, pod: Pod | null): ServicesState {
  const owner = pod === null ? undefined : getControllerOf(pod)
  if (owner === undefined || state.deletedPodOwners[key] === owner.name) return state
  const wasEndpoint =
    key in state.oldAddresses || Object.values(state.slices).some(({ addresses }) => key in addresses)
  if (!wasEndpoint) return state
  const recentOwners = Object.entries(state.deletedPodOwners).slice(1 - MAX_OLD_ADDRESSES)
  return { ...state, deletedPodOwners: { ...Object.fromEntries(recentOwners), [key]: owner.name } }
}

function updateOldAddresses(
  { oldAddresses }: ServicesState,
  before: Slice | undefined,
  after: Slice | undefined,
): ServicesState['oldAddresses'] {
  const removedEndpoints = Object.entries(before?.addresses ?? {}).filter(
    ([pod]) => after?.addresses[pod] === undefined,
  )
  return removedEndpoints.length === 0
    ? oldAddresses
    : Object.fromEntries([...Object.entries(oldAddresses), ...removedEndpoints].slice(-MAX_OLD_ADDRESSES))
}

function parseSlice(object: unknown): Slice {
  const { metadata, endpoints } = object as EndpointSlice
  const readyEndpoints = endpoints.flatMap(({ addresses, conditions, targetRef, nodeName }) => {
    if (conditions?.ready === false || targetRef === undefined) return []
    const podKey = `${targetRef.namespace ?? metadata.namespace}/${targetRef.name ?? ''}`
    return [[podKey, { ip: addresses[0] ?? '', nodeName: nodeName ?? '' }] as const]
  })
  return {
    service: `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME_LABEL] ?? ''}`,
    addresses: Object.fromEntries(readyEndpoints),
  }
}

/** Merges a kube-proxy sync, which reports only the Services whose rules changed. */
function applyRuleSync(
  state: ServicesState,
  process: string,
  servers: readonly VirtualServer[],
): ServicesState {
  const machine = process.slice(0, process.indexOf('/'))
  const changedRules: Record<string, PodKeys> = {}
  for (const { name, kind, realServers } of servers) {
    const service = name.split(':')[0] ?? ''
    if (kind === 'ClusterIP')
      changedRules[service] = [
        ...new Set([...(changedRules[service] ?? []), ...realServers.map(({ pod }) => pod)]),
      ].sort()
  }
  return { ...state, rules: { ...state.rules, [machine]: { ...state.rules[machine], ...changedRules } } }
}

function omitKey<T>(table: Readonly<Record<string, T>>, key: string): Readonly<Record<string, T>> {
  const { [key]: _, ...others } = table
  return others
}

/** Returns the ready Pods according to the EndpointSlices. */
function getReadyPodsByService({ slices }: ServicesState): ReadonlyMap<string, PodKeys> {
  const podsByService = new Map<string, PodKeys>()
  for (const { service, addresses } of Object.values(slices))
    podsByService.set(
      service,
      [...new Set([...(podsByService.get(service) ?? []), ...Object.keys(addresses)])].sort(),
    )
  return podsByService
}

export function buildServiceViews(state: ServicesState): ServiceViews {
  const podsByService = getReadyPodsByService(state)
  return Object.fromEntries(
    Object.entries(state.types).map(([key, type]) => {
      const endpointPods = podsByService.get(key) ?? []
      const routedPods = new Set<string>()
      const staleRules: Record<string, PodKeys> = {}
      for (const [machine, { [key]: pods }] of Object.entries(state.rules)) {
        if (pods === undefined) continue
        for (const pod of pods) routedPods.add(pod)
        if (!areListsEqual(endpointPods, pods)) staleRules[machine] = pods
      }
      const staleRulePods = new Set(Object.values(staleRules).flat())
      const addresses = [
        ...Object.entries(state.oldAddresses).filter(([pod]) => staleRulePods.has(pod)),
        ...Object.values(state.slices).flatMap((slice) =>
          slice.service === key ? Object.entries(slice.addresses) : [],
        ),
      ]
      const ipByPod = Object.fromEntries(addresses.map(([pod, { ip }]) => [pod, ip]))
      const owners = Object.entries(state.deletedPodOwners).filter(([pod]) => pod in ipByPod)
      return [
        key,
        {
          type,
          clusterIP: state.clusterIPs[key] ?? '',
          endpointPods,
          routedPods: [...routedPods].sort(),
          staleRules,
          addresses: ipByPod,
          nodeNames: Object.fromEntries(addresses.map(([pod, { nodeName }]) => [pod, nodeName])),
          deletedPodOwners: Object.fromEntries(owners),
        },
      ]
    }),
  )
}

/** Returns a Service's endpoints and each machine's backends, as Pod names without the namespace. */
export function getServiceBackends(
  state: ServicesState,
  service: string,
  machines: readonly string[],
): ServiceBackends {
  const names = (pods: PodKeys = []): PodKeys => pods.map((pod) => pod.slice(pod.indexOf('/') + 1))
  return {
    endpointPods: names(getReadyPodsByService(state).get(service)),
    rules: machines.map((node) => ({ node, pods: names(state.rules[node]?.[service]) })),
  }
}

const areListsEqual = (a: PodKeys, b: PodKeys): boolean =>
  a.length === b.length && a.every((pod, index) => pod === b[index])

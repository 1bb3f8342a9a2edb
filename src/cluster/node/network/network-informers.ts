// The informers of a node's network programs: CoreDNS, the ingress controller and the NetworkPolicy agent.
// They share one API client, and each group of watches starts when a packet first needs it.

import type { Address } from '../../../simulator/address.ts'
import { INGRESS_CLASSES, INGRESSES, NETWORK_POLICIES } from '../../api/groups/networking.ts'
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import { ENDPOINT_SLICES, NAMESPACES, PODS, SECRETS, SERVICES } from '../../api/resources.ts'
import type { ClientState, InformerSpec, TransportOptions } from '../../client/index.ts'
import { Client } from '../../client/index.ts'
import type { ServiceLister } from './dns.ts'
import type {
  DeliveredPacket,
  NetworkState,
  NodeNetwork,
  PacketToRoute,
  WatchGroup,
} from './network-state.ts'

const CLIENT_OPTIONS: TransportOptions = Object.freeze({ userAgent: 'coredns/1.13.1 (linux/amd64)' })
const USER = 'system:serviceaccount:kube-system:coredns'

const BY_SERVICE = 'service'
const indexByService = (slice: KubeObject): readonly string[] => {
  const name = slice.metadata.labels?.[SERVICE_NAME_LABEL]
  return name === undefined ? [] : [`${slice.metadata.namespace ?? ''}/${name}`]
}

const BY_ADDRESS = 'address'
const indexByAddress = (object: KubeObject): readonly string[] => {
  const { spec, status } = object as Pod
  return spec.hostNetwork === true || status.podIP === undefined ? [] : [status.podIP]
}

/** The informers of each watch group. The `names` group provides the data for DNS. */
const INFORMERS: Readonly<Record<WatchGroup, readonly InformerSpec[]>> = {
  names: [{ ref: SERVICES }, { ref: ENDPOINT_SLICES, indexes: { [BY_SERVICE]: indexByService } }],
  ingresses: [{ ref: INGRESSES }, { ref: INGRESS_CLASSES }],
  secrets: [{ ref: SECRETS }],
  policies: [{ ref: NETWORK_POLICIES }],
  pods: [{ ref: NAMESPACES }, { ref: PODS, indexes: { [BY_ADDRESS]: indexByAddress } }],
}

export const client: Client<NetworkState> = new Client<NetworkState>({
  state: (state) => state.client,
  informers: [],
  extraInformers: ({ watches }) => watches.flatMap((group) => INFORMERS[group]),
  onChange() {},
  onSynced() {},
  onResolved() {},
})

export const createNetworkClient = (apiserver: Address): ClientState =>
  client.init(apiserver, USER, CLIENT_OPTIONS)

/** Starts a group's watches if they aren't running. Returns true once their initial lists have arrived. */
export function ensureWatching({ state, context }: NodeNetwork, group: WatchGroup): boolean {
  if (state.watches.includes(group)) return INFORMERS[group].every(({ ref }) => client.hasListed(state, ref))
  state.watches = [...state.watches, group]
  // The real programs start watching at startup, so the trace must not show the packet as the cause.
  const { cause } = context
  context.cause = 0
  if (state.client.started) client.startNewInformers(state, context)
  else client.start(state, context)
  context.cause = cause
  return false
}

/** Queues a packet until an informer's initial list arrives. */
export function holdPacket({ state, context }: NodeNetwork, packet: PacketToRoute | DeliveredPacket): void {
  state.heldPackets = [...state.heldPackets, { cause: context.cause, packet }]
}

export const createServiceLister = (state: NetworkState): ServiceLister => ({
  service: (key) => client.get(state, SERVICES, key),
  services: () => client.list(state, SERVICES),
  slices: (key) => client.byIndex(state, ENDPOINT_SLICES, BY_SERVICE, key),
})

/**
 * Returns the Pod with this IP address. Terminated Pods are skipped, because their address may have been
 * reused.
 */
export const findPodByAddress = (state: NetworkState, address: string): Pod | undefined =>
  client
    .byIndex(state, PODS, BY_ADDRESS, address)
    .find(({ status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed')

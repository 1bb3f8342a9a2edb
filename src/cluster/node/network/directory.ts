// Each node keeps a directory of the cluster's names. It watches Services, their endpoints, nodes and Ingresses from
// the first question on. A Pod of CoreDNS answers from the directory of its node.

import type { Address } from '../../../kernel/address.ts'
import type { Context, Delivery } from '../../../kernel/process.ts'
import { isOutside } from '../../../linux/sockets/internet.ts'
import type { DnsAnswer, DnsQuestion, DnsRecord } from '../../../linux/sockets/requests.ts'
import type { Resolver } from '../../../linux/sockets/resolv-conf.ts'
import { namesToTry } from '../../../linux/sockets/resolv-conf.ts'
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { EndpointSlice, KubeObject, Labels, Pod, Secret, Service } from '../../api/objects.ts'
import { clusterResolver, routerOf } from '../../api/pod-resolver.ts'
import { ENDPOINT_SLICES, NAMESPACES, NODES, PODS, SECRETS, SERVICES } from '../../api/resources.ts'
import type { Ingress, NetworkPolicy } from '../../apiserver/kinds/index.ts'
import { INGRESSES, NETWORK_POLICIES } from '../../apiserver/kinds/index.ts'
import type { ClientState, InformerSpec, TransportOptions } from '../../client/index.ts'
import { Client } from '../../client/index.ts'
import type { Asker } from '../../network/traffic.ts'
import type { Corefile } from './corefile.ts'
import { NO_COREFILE, UPSTREAM } from './corefile.ts'
import type { Directory } from './dns.ts'
import { lookUp } from './dns.ts'
import type { Held, NetworkState } from './network-state.ts'

const CLIENT_OPTIONS: TransportOptions = Object.freeze({ userAgent: 'coredns/1.13.1 (linux/amd64)' })
const USER = 'system:serviceaccount:kube-system:coredns'
const BY_SERVICE = 'service'

const serviceOf = (slice: KubeObject): readonly string[] => {
  const name = slice.metadata.labels?.[SERVICE_NAME_LABEL]
  return name === undefined ? [] : [`${slice.metadata.namespace ?? ''}/${name}`]
}

const BY_ADDRESS = 'address'
const addressOf = (object: KubeObject): readonly string[] => {
  const { spec, status } = object as Pod
  return spec.hostNetwork === true || status.podIP === undefined ? [] : [status.podIP]
}

/** The objects that decide about NetworkPolicies. */
const POLICY_INFORMERS: readonly InformerSpec[] = [
  { ref: NETWORK_POLICIES },
  { ref: NAMESPACES },
  { ref: PODS, indexes: { [BY_ADDRESS]: addressOf } },
]
const NO_INFORMERS: readonly InformerSpec[] = []
const SECRET_INFORMER: InformerSpec = { ref: SECRETS }

const client: Client<NetworkState> = new Client<NetworkState>({
  state: (state) => state.client,
  informers: [
    { ref: SERVICES },
    { ref: ENDPOINT_SLICES, indexes: { [BY_SERVICE]: serviceOf } },
    { ref: NODES },
    { ref: INGRESSES },
  ],
  ownInformers: ({ policyState, readsSecrets }) => {
    const policies = policyState === 'nothing' ? NO_INFORMERS : POLICY_INFORMERS
    return readsSecrets ? [...policies, SECRET_INFORMER] : policies
  },
  onChange() {},
  onSynced() {},
  onResolved() {},
})

export const directoryClient = (apiserver: Address): ClientState =>
  client.init(apiserver, USER, CLIENT_OPTIONS)

export function openDirectory(state: NetworkState, context: Context): void {
  if (!state.client.started) client.start(state, context)
}

/** To be called once `policyState` or `readsSecrets` asks for more kinds. */
export function watchMore(state: NetworkState, context: Context): void {
  if (state.client.started) client.extend(state, context)
  else client.start(state, context)
}

export function watchSecrets(state: NetworkState, context: Context): void {
  if (state.readsSecrets) return
  state.readsSecrets = true
  watchMore(state, context)
}

export const secretAt = (state: NetworkState, key: string): Secret | undefined =>
  state.readsSecrets ? client.get(state, SECRETS, key) : undefined

export const policiesOf = (state: NetworkState): readonly NetworkPolicy[] =>
  client.list(state, NETWORK_POLICIES)

export const podNamed = (state: NetworkState, key: string): Pod | undefined => client.get(state, PODS, key)

/** The Pod with this address. A finished Pod doesn't count, since another may have its address now. */
export const podAt = (state: NetworkState, address: string): Pod | undefined =>
  client
    .byIndex(state, PODS, BY_ADDRESS, address)
    .find(({ status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed')

export const labelsOfNamespace = (state: NetworkState, name: string): Labels | undefined =>
  client.get(state, NAMESPACES, name)?.metadata.labels

/** True if the cluster's names are known. Otherwise the message waits until they are. */
export function knowsNames(state: NetworkState, held: Held, context: Context): boolean {
  if (client.synced(state)) return true
  state.held = [...state.held, held]
  openDirectory(state, context)
  return false
}

/** Handles an answer of the apiserver. Returns the messages that waited for it. */
export function readDirectory(state: NetworkState, delivery: Delivery, context: Context): readonly Held[] {
  client.handle(state, delivery, context)
  const { held } = state
  if (held.length === 0 || !client.synced(state)) return []
  state.held = []
  return held
}

const resolverOf = ({ pod, resolver }: Asker): Resolver =>
  resolver ?? clusterResolver(pod.slice(0, pod.indexOf('/')))

/** The first name server of a client. Further ones are left out. */
export const nameserverOf = (asker: Asker): string => resolverOf(asker).nameservers[0] ?? ''

/** True for a name server outside the cluster. */
export const isUpstream = ({ node }: NetworkState, server: string): boolean =>
  server === routerOf(node) || isOutside(server)

/** @param onQuery is called for each full name that the resolver asks for */
export function answerQuestion(
  state: NetworkState,
  question: DnsQuestion,
  asker: Asker,
  corefile?: Corefile,
  onQuery?: (name: string, records: readonly DnsRecord[]) => void,
): DnsAnswer {
  const directory: Directory = {
    service: (key) => serviceAt(state, key),
    slices: (key): readonly EndpointSlice[] => client.byIndex(state, ENDPOINT_SLICES, BY_SERVICE, key),
  }
  const server = nameserverOf(asker)
  const known = corefile ?? (isUpstream(state, server) ? UPSTREAM : NO_COREFILE)
  const names = namesToTry(question, resolverOf(asker))
  for (const name of names) {
    const records = lookUp(name, question.type, directory, known)
    onQuery?.(name, records)
    if (records.length > 0) return { kind: 'records', server, records }
  }
  return { kind: 'no-such-name', server, name: names.at(-1) ?? question.name }
}

export const serviceAt = (state: NetworkState, key: string): Service | undefined =>
  client.get(state, SERVICES, key)

export const ingressesOf = (state: NetworkState): readonly Ingress[] => client.list(state, INGRESSES)

/** Each node has the addresses of one range: the first three numbers. */
export function nodeOfPod(state: NetworkState, address: string): string | null {
  const range = `${address.slice(0, address.lastIndexOf('.'))}.`
  const node = client.list(state, NODES).find(({ spec }) => spec.podCIDR?.startsWith(range) === true)
  return node?.metadata.name ?? null
}

// Each node keeps a directory of the cluster's names. It watches Services, their endpoints, nodes and Ingresses from
// the first question on. A Pod of CoreDNS answers from the directory of its node.

import type { Address } from '../../../kernel/address.ts'
import type { Context, Delivery } from '../../../kernel/process.ts'
import type { DnsAnswer, DnsQuestion } from '../../../linux/sockets/requests.ts'
import { DNS_ADDRESS } from '../../api/kubelet-config.ts'
import { SERVICE_NAME_LABEL } from '../../api/labels.ts'
import type { EndpointSlice, KubeObject, Labels, Pod, Secret, Service } from '../../api/objects.ts'
import { ENDPOINT_SLICES, NAMESPACES, NODES, PODS, SECRETS, SERVICES } from '../../api/resources.ts'
import type { Ingress, NetworkPolicy } from '../../apiserver/kinds/index.ts'
import { INGRESSES, NETWORK_POLICIES } from '../../apiserver/kinds/index.ts'
import type { ClientState, InformerSpec, TransportOptions } from '../../client/index.ts'
import { Client } from '../../client/index.ts'
import type { Asker } from '../../network/traffic.ts'
import type { Corefile } from './corefile.ts'
import { NO_COREFILE } from './corefile.ts'
import type { Directory } from './dns.ts'
import { lookUp, namesToTry } from './dns.ts'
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

/** A node has names of its own, and asks no DNS of the cluster. */
const namespaceOf = ({ pod }: Asker): string => pod.slice(0, pod.indexOf('/'))

export function answerQuestion(
  state: NetworkState,
  question: DnsQuestion,
  asker: Asker,
  corefile: Corefile = NO_COREFILE,
): DnsAnswer {
  const directory: Directory = {
    service: (key) => serviceAt(state, key),
    slices: (key): readonly EndpointSlice[] => client.byIndex(state, ENDPOINT_SLICES, BY_SERVICE, key),
  }
  const names = namesToTry(question, namespaceOf(asker))
  for (const name of names) {
    const records = lookUp(name, question.type, directory, corefile)
    if (records.length > 0) return { kind: 'records', server: DNS_ADDRESS, records }
  }
  return { kind: 'no-such-name', server: DNS_ADDRESS, name: names.at(-1) ?? question.name }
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

// Pure functions that decide whether NetworkPolicies allow a connection. A Pod that no policy selects allows
// all traffic. For a selected Pod, at least one rule must allow the connection.

import { isInCidr } from '../../../linux/network/routes.ts'
import type { NetworkPolicy } from '../../api/groups/networking.ts'
import type { Labels, Pod } from '../../api/objects.ts'
import { buildObjectKey, objectKey } from '../../api/objects.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { PolicyVerdict } from '../../network/datapath/hops.ts'

type Rule = NonNullable<NetworkPolicy['spec']['ingress']>[number]
type Peer = NonNullable<Rule['from']>[number]
type Port = NonNullable<Rule['ports']>[number]

/** The parts of a Pod that a policy can select. */
interface PolicyPod {
  readonly metadata: Pick<Pod['metadata'], 'name' | 'namespace' | 'labels'>
  readonly spec: Pick<Pod['spec'], 'hostNetwork'> & {
    readonly containers: readonly Pick<Pod['spec']['containers'][number], 'ports'>[]
  }
}

/** One side of a connection. */
export interface ConnectionEndpoint {
  readonly address: string
  /** Null if the address doesn't belong to a Pod. */
  readonly pod: PolicyPod | null
  /** The labels of the Pod's namespace. */
  readonly namespaceLabels: Labels | undefined
}

export interface Connection {
  readonly from: ConnectionEndpoint
  readonly to: ConnectionEndpoint
  /** The port on which the Pod listens. The Service's port may differ. */
  readonly port: number
  readonly protocol: string
}

const CORE_DNS_POD: PolicyPod = {
  metadata: { name: 'coredns', namespace: 'kube-system', labels: { 'k8s-app': 'kube-dns' } },
  spec: { containers: [{ ports: [{ name: 'dns', containerPort: 53 }] }] },
}

/**
 * Stands in for CoreDNS where each node answers DNS queries itself, so that policies work as in a real cluster.
 * @param clientAddress An `ipBlock` that covers the Pod network covers both Pods.
 */
export const toCoreDnsEndpoint = (
  clientAddress: string,
  namespaceLabels: Labels | undefined,
): ConnectionEndpoint => ({
  address: clientAddress,
  pod: CORE_DNS_POD,
  namespaceLabels,
})

/**
 * Returns the verdict for the client (`Egress`) or the server (`Ingress`), or undefined if no policy selects
 * that side.
 */
export function evaluatePolicies(
  policies: readonly NetworkPolicy[],
  direction: PolicyVerdict['direction'],
  connection: Connection,
): PolicyVerdict | undefined {
  const { from, to } = connection
  const { pod } = direction === 'Egress' ? from : to
  if (pod === null) return undefined
  const selectingPolicies = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === pod.metadata.namespace &&
      (spec.policyTypes ?? ['Ingress']).includes(direction) &&
      selectorMatches(selectorFromObject(spec.podSelector ?? {}), pod.metadata.labels),
  )
  if (selectingPolicies.length === 0) return undefined
  const allowingPolicy = selectingPolicies.find((policy) =>
    direction === 'Egress'
      ? policy.spec.egress?.some((rule) => matchesRule(policy, rule.to, rule.ports, to, connection))
      : policy.spec.ingress?.some((rule) => matchesRule(policy, rule.from, rule.ports, from, connection)),
  )
  const allowedBy = allowingPolicy === undefined ? null : objectKey(allowingPolicy)
  const podKey = buildObjectKey(pod.metadata.namespace, pod.metadata.name)
  return { direction, pod: podKey, policies: selectingPolicies.map(objectKey), allowedBy }
}

/** An empty list of peers or ports matches everything. */
const matchesRule = (
  policy: NetworkPolicy,
  peers: readonly Peer[] = [],
  ports: readonly Port[] = [],
  remote: ConnectionEndpoint,
  connection: Connection,
): boolean =>
  (peers.length === 0 || peers.some((peer) => matchesPeer(policy, peer, remote))) &&
  (ports.length === 0 || ports.some((port) => matchesPort(port, connection)))

function matchesPeer(
  policy: NetworkPolicy,
  peer: Peer,
  { address, pod, namespaceLabels }: ConnectionEndpoint,
): boolean {
  const { ipBlock, podSelector, namespaceSelector } = peer
  if (ipBlock !== undefined)
    return (
      isInCidr(address, ipBlock.cidr) && !(ipBlock.except ?? []).some((block) => isInCidr(address, block))
    )
  if (pod === null) return false
  const matchesNamespace =
    namespaceSelector === undefined
      ? pod.metadata.namespace === policy.metadata.namespace
      : selectorMatches(selectorFromObject(namespaceSelector), namespaceLabels)
  return matchesNamespace && selectorMatches(selectorFromObject(podSelector ?? {}), pod.metadata.labels)
}

function matchesPort(
  { port, endPort, protocol = 'TCP' }: Port,
  { to, port: targetPort, protocol: connectionProtocol }: Connection,
) {
  if (protocol !== connectionProtocol) return false
  if (port === undefined) return true
  if (typeof port === 'number') return targetPort >= port && targetPort <= (endPort ?? port)
  const ports = to.pod?.spec.containers.flatMap((container) => container.ports ?? []) ?? []
  return ports.some(({ name, containerPort }) => name === port && containerPort === targetPort)
}

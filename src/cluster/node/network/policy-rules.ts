// Decides whether NetworkPolicies allow a connection. Pure. A Pod that no policy selects accepts and opens every connection.
// For a selected Pod, at least one rule must allow it.

import { numberOfIPv4 } from '../../api/formats/ip-formats.ts'
import type { Labels, Pod } from '../../api/objects.ts'
import { selectorFromObject, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { NetworkPolicy } from '../../apiserver/kinds/index.ts'

type Rule = NonNullable<NetworkPolicy['spec']['ingress']>[number]
type Peer = NonNullable<Rule['from']>[number]
type Port = NonNullable<Rule['ports']>[number]

/** One side of a connection. */
export interface Party {
  readonly address: string
  /** Null: it is none of the cluster's Pods. */
  readonly pod: Pod | null
  /** The labels of the Pod's namespace. */
  readonly namespaceLabels: Labels | undefined
}

export interface Connection {
  readonly from: Party
  readonly to: Party
  /** The port on which the Pod listens. The Service's port may differ. */
  readonly port: number
  readonly protocol: string
}

export function isAllowed(policies: readonly NetworkPolicy[], connection: Connection): boolean {
  const { from, to } = connection
  return (
    passes(policies, 'Egress', from, (policy) =>
      (policy.spec.egress ?? []).some((rule) => fits(policy, rule.to, rule.ports, to, connection)),
    ) &&
    passes(policies, 'Ingress', to, (policy) =>
      (policy.spec.ingress ?? []).some((rule) => fits(policy, rule.from, rule.ports, from, connection)),
    )
  )
}

function passes(
  policies: readonly NetworkPolicy[],
  direction: 'Ingress' | 'Egress',
  { pod }: Party,
  allows: (policy: NetworkPolicy) => boolean,
): boolean {
  if (pod === null) return true
  const own = policies.filter(
    ({ metadata, spec }) =>
      metadata.namespace === pod.metadata.namespace &&
      (spec.policyTypes ?? ['Ingress']).includes(direction) &&
      selectorMatches(selectorFromObject(spec.podSelector ?? {}), pod.metadata.labels),
  )
  return own.length === 0 || own.some(allows)
}

/** Without peers or ports a rule means all of them. */
const fits = (
  policy: NetworkPolicy,
  peers: readonly Peer[] = [],
  ports: readonly Port[] = [],
  other: Party,
  connection: Connection,
): boolean =>
  (peers.length === 0 || peers.some((peer) => isPeer(policy, peer, other))) &&
  (ports.length === 0 || ports.some((port) => isPort(port, connection)))

function isPeer(policy: NetworkPolicy, peer: Peer, { address, pod, namespaceLabels }: Party): boolean {
  const { ipBlock, podSelector, namespaceSelector } = peer
  if (ipBlock !== undefined)
    return inBlock(address, ipBlock.cidr) && !(ipBlock.except ?? []).some((block) => inBlock(address, block))
  if (pod === null) return false
  const isNear =
    namespaceSelector === undefined
      ? pod.metadata.namespace === policy.metadata.namespace
      : selectorMatches(selectorFromObject(namespaceSelector), namespaceLabels)
  return isNear && selectorMatches(selectorFromObject(podSelector ?? {}), pod.metadata.labels)
}

function isPort({ port, endPort, protocol = 'TCP' }: Port, { to, port: asked, protocol: by }: Connection) {
  if (protocol !== by) return false
  if (port === undefined) return true
  if (typeof port === 'number') return asked >= port && asked <= (endPort ?? port)
  const ports = to.pod?.spec.containers.flatMap((container) => container.ports ?? []) ?? []
  return ports.some(({ name, containerPort }) => name === port && containerPort === asked)
}

/** `10.0.0.0/8`. An address that is none is in no block. */
export function inBlock(address: string, block: string): boolean {
  const [base = '', bits = '32'] = block.split('/')
  if (!/^[\d.]+$/.test(address) || !/^[\d.]+$/.test(base)) return false
  const size = 2 ** (32 - Number(bits))
  return Math.floor(numberOfIPv4(address) / size) === Math.floor(numberOfIPv4(base) / size)
}

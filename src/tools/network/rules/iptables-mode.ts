// Builds the chains that kube-proxy writes in iptables mode. Models syncProxyRules in pkg/proxy/iptables of
// Kubernetes 1.34, and a differential test compares the result with the real rules. Source ranges, health
// check ports and counters are not modeled.

import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base32 } from '@scure/base'
import { CLUSTER_CIDR } from '../../../cluster/network/datapath/tables.ts'
import type { RealServer, VirtualServer } from '../../../cluster/network/datapath/virtual-servers.ts'
import { addressAndPortOf } from '../../../cluster/network/datapath/virtual-servers.ts'
import { KUBE_FORWARD } from './forwarding.ts'
import type { Chains, Match, Rule } from './rule.ts'
import {
  comment,
  conntrackStateMatch,
  destinationPortMatch,
  localAddressMatch,
  MARK_MASQ_CHAIN,
  match,
  RANDOM_FULLY,
  REJECT_PORT_UNREACHABLE,
  toDestination,
} from './rule.ts'

/** Linux stores a probability as a fraction of 2^31, so one third is printed as 0.33333333349. */
function probabilityMatch(endpointCount: number): Match {
  const requestedProbability = Number((1 / endpointCount).toFixed(10))
  const text = (Math.round(requestedProbability * 2 ** 31) / 2 ** 31).toFixed(11)
  return match(
    `-m statistic --mode random --probability ${text}`,
    `statistic mode random probability ${text}`,
  )
}

/** The `recent` match tracks the clients of an endpoint chain, which implements session affinity. */
const recentMatch = (chain: string, saveFormat: string, listFormat: string): Match =>
  match(
    `-m recent ${saveFormat} --name ${chain} --mask 255.255.255.255 --rsource`,
    `recent: ${listFormat} name: ${chain} side: source mask: 255.255.255.255`,
  )

const protocolOf = ({ protocol }: VirtualServer): string => protocol.toLowerCase()

/**
 * Returns the hashed chain name, as kube-proxy computes it. `SVC` is the chain for the Cluster traffic
 * policy, `SVL` for the Local policy, `EXT` for external traffic, and `SEP` for a single endpoint.
 */
export function getServiceChainName(
  kind: 'SVC' | 'SVL' | 'EXT' | 'SEP',
  servicePort: VirtualServer,
  endpoint = '',
): string {
  const hash = sha256(utf8ToBytes(servicePort.name + protocolOf(servicePort) + endpoint))
  return `KUBE-${kind}-${base32.encode(hash).slice(0, 16)}`
}

/** The part of a rule that matches the address and the port of a virtual server. */
function matchVirtualServer(
  server: VirtualServer,
  text: string,
  ...extraMatches: Match[]
): Omit<Rule, 'chain' | 'target'> {
  const protocol = protocolOf(server)
  const port = destinationPortMatch(protocol, server.port)
  const destinationMatch = server.kind === 'NodePort' ? {} : { destination: `${server.address}/32` }
  return { ...destinationMatch, protocol, matches: [comment(text), ...extraMatches, port] }
}

/**
 * Builds the rules that select an endpoint. Session affinity rules come first, followed by random selection.
 */
function buildServiceToEndpointRules(
  chain: string,
  servicePort: VirtualServer,
  backends: readonly RealServer[],
): Rule[] {
  const endpoints = backends.map(addressAndPortOf).sort()
  const jump = (endpoint: string, ...extraMatches: Match[]): Rule => ({
    chain,
    matches: [comment(`${servicePort.name} -> ${endpoint}`), ...extraMatches],
    target: getServiceChainName('SEP', servicePort, endpoint),
  })
  const seconds = servicePort.affinitySeconds
  const affinityMatch = (endpoint: string): Match =>
    recentMatch(
      getServiceChainName('SEP', servicePort, endpoint),
      `--rcheck --seconds ${seconds} --reap`,
      `CHECK seconds: ${seconds} reap`,
    )
  return [
    ...(seconds === null ? [] : endpoints.map((endpoint) => jump(endpoint, affinityMatch(endpoint)))),
    ...endpoints.map((endpoint, index) =>
      index === endpoints.length - 1
        ? jump(endpoint)
        : jump(endpoint, probabilityMatch(endpoints.length - index)),
    ),
  ]
}

function buildEndpointRules(servicePort: VirtualServer, backend: RealServer): Rule[] {
  const endpoint = addressAndPortOf(backend)
  const chain = getServiceChainName('SEP', servicePort, endpoint)
  const protocol = protocolOf(servicePort)
  const affinityMatches = servicePort.affinitySeconds === null ? [] : [recentMatch(chain, '--set', 'SET')]
  return [
    { chain, source: `${backend.address}/32`, matches: [comment(servicePort.name)], target: MARK_MASQ_CHAIN },
    {
      chain,
      protocol,
      matches: [comment(servicePort.name), ...affinityMatches, match(`-m ${protocol}`, protocol)],
      target: 'DNAT',
      options: toDestination(endpoint),
    },
  ]
}

/** The chain for connections to a NodePort, an external address or a load balancer. */
function buildExternalRules(server: VirtualServer): Rule[] {
  const chain = getServiceChainName('EXT', server)
  const clusterPolicyChain = getServiceChainName('SVC', server)
  const externalComment = (text: string): Match => comment(`${text} for ${server.name} external destinations`)
  // `everywhere` lists the endpoints on all nodes. It is set only for a virtual server with the Local traffic
  // policy, whose `realServers` are the endpoints on this node.
  if (server.everywhere === undefined)
    return [
      { chain, matches: [externalComment('masquerade traffic')], target: MARK_MASQ_CHAIN },
      { chain, matches: [], target: clusterPolicyChain },
    ]
  return [
    { chain, source: CLUSTER_CIDR, matches: [externalComment('pod traffic')], target: clusterPolicyChain },
    {
      chain,
      matches: [externalComment('masquerade LOCAL traffic'), localAddressMatch('src')],
      target: MARK_MASQ_CHAIN,
    },
    {
      chain,
      matches: [externalComment('route LOCAL traffic'), localAddressMatch('src')],
      target: clusterPolicyChain,
    },
    ...(server.realServers.length === 0
      ? []
      : [{ chain, matches: [], target: getServiceChainName('SVL', server) }]),
  ]
}

const COMMENT_SUFFIXES = {
  ClusterIP: ' cluster IP',
  ExternalIP: ' external IP',
  LoadBalancer: ' loadbalancer IP',
  NodePort: '',
}

const buildEntryMatch = (server: VirtualServer): Omit<Rule, 'chain' | 'target'> =>
  matchVirtualServer(server, server.name + COMMENT_SUFFIXES[server.kind])

function buildClusterIpRules(server: VirtualServer): Rule[] {
  if (server.realServers.length === 0) return []
  const hasLocalPolicy = server.everywhere !== undefined
  const chain = getServiceChainName(hasLocalPolicy ? 'SVL' : 'SVC', server)
  return [
    { ...buildEntryMatch(server), chain: 'KUBE-SERVICES', target: chain },
    { ...buildEntryMatch(server), chain, source: `!${CLUSTER_CIDR}`, target: MARK_MASQ_CHAIN },
  ]
}

/**
 * Builds the nat rules for one Service port. `servers` are the port's virtual servers, starting with the
 * cluster IP.
 */
function buildNatRules(servers: readonly VirtualServer[]): Rule[] {
  const [clusterIpServer, ...externalServers] = servers
  const [firstExternalServer] = externalServers
  if (clusterIpServer === undefined) return []
  const allEndpoints = clusterIpServer.everywhere ?? clusterIpServer.realServers
  if (allEndpoints.length === 0) return []
  // The `EXT` chain jumps to the `SVC` chain even with the Local traffic policy.
  const usesClusterPolicyChain = clusterIpServer.everywhere === undefined || firstExternalServer !== undefined
  const clusterEndpoints = usesClusterPolicyChain ? allEndpoints : []
  const localEndpoints = servers.find(({ everywhere }) => everywhere !== undefined)?.realServers ?? []
  const endpoints = new Map(
    [...clusterEndpoints, ...localEndpoints].map((backend) => [addressAndPortOf(backend), backend]),
  )
  return [
    ...buildClusterIpRules(clusterIpServer),
    ...externalServers.map((server) => ({
      ...buildEntryMatch(server),
      chain: server.kind === 'NodePort' ? 'KUBE-NODEPORTS' : 'KUBE-SERVICES',
      target: getServiceChainName('EXT', server),
    })),
    ...(firstExternalServer === undefined ? [] : buildExternalRules(firstExternalServer)),
    ...buildServiceToEndpointRules(
      getServiceChainName('SVC', clusterIpServer),
      clusterIpServer,
      clusterEndpoints,
    ),
    ...buildServiceToEndpointRules(
      getServiceChainName('SVL', clusterIpServer),
      clusterIpServer,
      localEndpoints,
    ),
    ...[...endpoints.values()].flatMap((backend) => buildEndpointRules(clusterIpServer, backend)),
  ]
}

/**
 * Builds the filter rule for a virtual server without usable endpoints. Connections are dropped if other
 * nodes have endpoints, and rejected otherwise.
 */
function buildFilterRules(server: VirtualServer): Rule[] {
  if (server.realServers.length > 0) return []
  const hasRemoteEndpoints = (server.everywhere ?? []).length > 0
  const text = `${server.name} has no ${hasRemoteEndpoints ? 'local ' : ''}endpoints`
  return [
    {
      chain: server.kind === 'ClusterIP' ? 'KUBE-SERVICES' : 'KUBE-EXTERNAL-SERVICES',
      ...matchVirtualServer(server, text, ...(server.kind === 'NodePort' ? [localAddressMatch('dst')] : [])),
      ...(hasRemoteEndpoints ? { target: 'DROP' } : { target: 'REJECT', options: REJECT_PORT_UNREACHABLE }),
    },
  ]
}

const PORTALS = comment('kubernetes service portals')
const EXTERNAL_PORTALS = comment('kubernetes externally-visible service portals')

/** The nat rules that kube-proxy writes in both iptables and IPVS mode. */
export const NAT_BASE: readonly Rule[] = [
  { chain: 'PREROUTING', matches: [PORTALS], target: 'KUBE-SERVICES' },
  { chain: 'OUTPUT', matches: [PORTALS], target: 'KUBE-SERVICES' },
  { chain: 'POSTROUTING', matches: [comment('kubernetes postrouting rules')], target: 'KUBE-POSTROUTING' },
  {
    chain: MARK_MASQ_CHAIN,
    matches: [],
    target: 'MARK',
    options: match('--set-xmark 0x4000/0x4000', 'MARK or 0x4000'),
  },
  {
    chain: 'KUBE-POSTROUTING',
    matches: [match('-m mark ! --mark 0x4000/0x4000', 'mark match ! 0x4000/0x4000')],
    target: 'RETURN',
  },
  {
    chain: 'KUBE-POSTROUTING',
    matches: [],
    target: 'MARK',
    options: match('--set-xmark 0x4000/0x0', 'MARK xor 0x4000'),
  },
  {
    chain: 'KUBE-POSTROUTING',
    matches: [comment('kubernetes service traffic requiring SNAT')],
    target: 'MASQUERADE',
    options: RANDOM_FULLY,
  },
]

const TO_NODE_PORTS: Rule = {
  chain: 'KUBE-SERVICES',
  matches: [
    comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain'),
    localAddressMatch('dst'),
  ],
  target: 'KUBE-NODEPORTS',
}

const FILTER_BASE: readonly Rule[] = [
  { chain: 'KUBE-FORWARD', matches: [conntrackStateMatch('INVALID')], target: 'DROP' },
  ...KUBE_FORWARD,
  {
    chain: 'INPUT',
    matches: [conntrackStateMatch('NEW'), EXTERNAL_PORTALS],
    target: 'KUBE-EXTERNAL-SERVICES',
  },
  { chain: 'FORWARD', matches: [conntrackStateMatch('NEW'), PORTALS], target: 'KUBE-SERVICES' },
  {
    chain: 'FORWARD',
    matches: [conntrackStateMatch('NEW'), EXTERNAL_PORTALS],
    target: 'KUBE-EXTERNAL-SERVICES',
  },
  { chain: 'OUTPUT', matches: [conntrackStateMatch('NEW'), PORTALS], target: 'KUBE-SERVICES' },
]

export function buildIptablesModeChains(servers: readonly VirtualServer[]): Chains {
  const serversByPortName = new Map<string, readonly VirtualServer[]>()
  for (const server of servers)
    serversByPortName.set(server.name, [...(serversByPortName.get(server.name) ?? []), server])
  return {
    filter: [...FILTER_BASE, ...servers.flatMap(buildFilterRules)],
    nat: [...[...serversByPortName.values()].flatMap(buildNatRules), ...NAT_BASE, TO_NODE_PORTS],
  }
}

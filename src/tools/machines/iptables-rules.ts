// The chains that kube-proxy writes in iptables mode, as data. Models syncProxyRules of pkg/proxy/iptables in Kubernetes 1.34; the
// differential test compares them with the real ones. Leaves out source ranges, health check ports and counters.

import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base32 } from '@scure/base'
import type { RealServer, VirtualServer } from '../../cluster/network/datapath/virtual-servers.ts'

/** One match extension of a rule, in the words of `iptables -S` and of `iptables -L`. */
interface Match {
  readonly saved: string
  readonly listed: string
}

export interface Rule {
  readonly chain: string
  /** A range of addresses; with `!` in front, all others. Absent: all. */
  readonly source?: string
  readonly destination?: string
  /** `tcp`. Absent: all. */
  readonly protocol?: string
  readonly matches: readonly Match[]
  /** Empty: the rule is only a comment. */
  readonly target: string
  readonly options?: Match
}

export interface Table {
  readonly builtIn: readonly string[]
  /** The other chains, by name. */
  readonly chains: readonly string[]
  readonly rules: readonly Rule[]
}

const CLUSTER_CIDR = '10.244.0.0/16'
const MARK = 'KUBE-MARK-MASQ'

const match = (saved: string, listed: string): Match => ({ saved, listed })
const comment = (text: string): Match => match(`-m comment --comment "${text}"`, `/* ${text} */`)
const local = (side: 'src' | 'dst'): Match =>
  match(`-m addrtype --${side}-type LOCAL`, `ADDRTYPE match ${side}-type LOCAL`)
const state = (states: string): Match => match(`-m conntrack --ctstate ${states}`, `ctstate ${states}`)
const REJECTED = match('--reject-with icmp-port-unreachable', 'reject-with icmp-port-unreachable')

/** The kernel keeps a probability as a fraction of 2^31, so a third comes back as 0.33333333349. */
function chance(servers: number): Match {
  const text = (Math.round(Number((1 / servers).toFixed(10)) * 2 ** 31) / 2 ** 31).toFixed(11)
  return match(
    `-m statistic --mode random --probability ${text}`,
    `statistic mode random probability ${text}`,
  )
}

/** The list of a chain's recent clients, which is how iptables does session affinity. */
const recent = (chain: string, saved: string, listed: string): Match =>
  match(
    `-m recent ${saved} --name ${chain} --mask 255.255.255.255 --rsource`,
    `recent: ${listed} name: ${chain} side: source mask: 255.255.255.255`,
  )

const placeOf = ({ address, port }: RealServer): string => `${address}:${port}`
const protocolOf = ({ protocol }: VirtualServer): string => protocol.toLowerCase()

function chainOf(kind: 'SVC' | 'SVL' | 'EXT' | 'SEP', port: VirtualServer, endpoint = ''): string {
  const hash = sha256(utf8ToBytes(port.name + protocolOf(port) + endpoint))
  return `KUBE-${kind}-${base32.encode(hash).slice(0, 16)}`
}

/** The part of a rule that matches the address and the port of a virtual server. */
function matching(server: VirtualServer, text: string, ...more: Match[]): Omit<Rule, 'chain' | 'target'> {
  const protocol = protocolOf(server)
  const port = match(`-m ${protocol} --dport ${server.port}`, `${protocol} dpt:${server.port}`)
  const to = server.kind === 'NodePort' ? {} : { destination: `${server.address}/32` }
  return { ...to, protocol, matches: [comment(text), ...more, port] }
}

/** The rules that pick one of a chain's endpoints: first for known clients, then by chance. */
function choiceRules(chain: string, port: VirtualServer, servers: readonly RealServer[]): Rule[] {
  const places = servers.map(placeOf).sort()
  const jump = (place: string, ...more: Match[]): Rule => ({
    chain,
    matches: [comment(`${port.name} -> ${place}`), ...more],
    target: chainOf('SEP', port, place),
  })
  const seconds = port.affinitySeconds
  const known = (place: string): Match =>
    recent(
      chainOf('SEP', port, place),
      `--rcheck --seconds ${seconds} --reap`,
      `CHECK seconds: ${seconds} reap`,
    )
  return [
    ...(seconds === null ? [] : places.map((place) => jump(place, known(place)))),
    ...places.map((place, index) =>
      index === places.length - 1 ? jump(place) : jump(place, chance(places.length - index)),
    ),
  ]
}

function endpointRules(port: VirtualServer, server: RealServer): Rule[] {
  const place = placeOf(server)
  const chain = chainOf('SEP', port, place)
  const protocol = protocolOf(port)
  const noted = port.affinitySeconds === null ? [] : [recent(chain, '--set', 'SET')]
  return [
    { chain, source: `${server.address}/32`, matches: [comment(port.name)], target: MARK },
    {
      ...{ chain, protocol, matches: [comment(port.name), ...noted, match(`-m ${protocol}`, protocol)] },
      ...{ target: 'DNAT', options: match(`--to-destination ${place}`, `to:${place}`) },
    },
  ]
}

/** The chain for connections to a NodePort, an external address or a load balancer. */
function externalRules(server: VirtualServer): Rule[] {
  const chain = chainOf('EXT', server)
  const all = chainOf('SVC', server)
  const about = (text: string): Match => comment(`${text} for ${server.name} external destinations`)
  if (server.everywhere === undefined)
    return [
      { chain, matches: [about('masquerade traffic')], target: MARK },
      { chain, matches: [], target: all },
    ]
  return [
    { chain, source: CLUSTER_CIDR, matches: [about('pod traffic')], target: all },
    { chain, matches: [about('masquerade LOCAL traffic'), local('src')], target: MARK },
    { chain, matches: [about('route LOCAL traffic'), local('src')], target: all },
    ...(server.realServers.length === 0 ? [] : [{ chain, matches: [], target: chainOf('SVL', server) }]),
  ]
}

const ENTRY_WORDS = {
  ClusterIP: ' cluster IP',
  ExternalIP: ' external IP',
  LoadBalancer: ' loadbalancer IP',
  NodePort: '',
}

const entryOf = (server: VirtualServer): Omit<Rule, 'chain' | 'target'> =>
  matching(server, server.name + ENTRY_WORDS[server.kind])

function clusterIpRules(server: VirtualServer): Rule[] {
  if (server.realServers.length === 0) return []
  const chain = chainOf(server.everywhere === undefined ? 'SVC' : 'SVL', server)
  return [
    { ...entryOf(server), chain: 'KUBE-SERVICES', target: chain },
    { ...entryOf(server), chain, source: `!${CLUSTER_CIDR}`, target: MARK },
  ]
}

/** The nat rules of one port of a Service. `servers` are its virtual servers. */
function natRules(servers: readonly VirtualServer[]): Rule[] {
  const [inside, ...outside] = servers
  const [external] = outside
  if (inside === undefined) return []
  const all = inside.everywhere ?? inside.realServers
  if (all.length === 0) return []
  const anywhere = inside.everywhere === undefined || external !== undefined ? all : []
  const here = servers.find(({ everywhere }) => everywhere !== undefined)?.realServers ?? []
  const endpoints = new Map([...anywhere, ...here].map((server) => [placeOf(server), server]))
  return [
    ...clusterIpRules(inside),
    ...outside.map((server) => ({
      ...entryOf(server),
      chain: server.kind === 'NodePort' ? 'KUBE-NODEPORTS' : 'KUBE-SERVICES',
      target: chainOf('EXT', server),
    })),
    ...(external === undefined ? [] : externalRules(external)),
    ...choiceRules(chainOf('SVC', inside), inside, anywhere),
    ...choiceRules(chainOf('SVL', inside), inside, here),
    ...[...endpoints.values()].flatMap((server) => endpointRules(inside, server)),
  ]
}

/** A virtual server without endpoints rejects connections. It drops them if only other nodes have endpoints. */
function filterRules(server: VirtualServer): Rule[] {
  if (server.realServers.length > 0) return []
  const isElsewhere = (server.everywhere ?? []).length > 0
  const text = `${server.name} has no ${isElsewhere ? 'local ' : ''}endpoints`
  return [
    {
      chain: server.kind === 'ClusterIP' ? 'KUBE-SERVICES' : 'KUBE-EXTERNAL-SERVICES',
      ...matching(server, text, ...(server.kind === 'NodePort' ? [local('dst')] : [])),
      ...(isElsewhere ? { target: 'DROP' } : { target: 'REJECT', options: REJECTED }),
    },
  ]
}

const PORTALS = comment('kubernetes service portals')
const EXTERNAL_PORTALS = comment('kubernetes externally-visible service portals')

const NAT_BASE: readonly Rule[] = [
  { chain: 'PREROUTING', matches: [PORTALS], target: 'KUBE-SERVICES' },
  { chain: 'OUTPUT', matches: [PORTALS], target: 'KUBE-SERVICES' },
  { chain: 'POSTROUTING', matches: [comment('kubernetes postrouting rules')], target: 'KUBE-POSTROUTING' },
  { chain: MARK, matches: [], target: 'MARK', options: match('--set-xmark 0x4000/0x4000', 'MARK or 0x4000') },
  {
    chain: 'KUBE-POSTROUTING',
    matches: [match('-m mark ! --mark 0x4000/0x4000', 'mark match ! 0x4000/0x4000')],
    target: 'RETURN',
  },
  {
    ...{ chain: 'KUBE-POSTROUTING', matches: [] },
    ...{ target: 'MARK', options: match('--set-xmark 0x4000/0x0', 'MARK xor 0x4000') },
  },
  {
    ...{ chain: 'KUBE-POSTROUTING', matches: [comment('kubernetes service traffic requiring SNAT')] },
    ...{ target: 'MASQUERADE', options: match('--random-fully', 'random-fully') },
  },
  {
    chain: 'KUBE-SERVICES',
    matches: [
      comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain'),
      local('dst'),
    ],
    target: 'KUBE-NODEPORTS',
  },
]

const FILTER_BASE: readonly Rule[] = [
  { chain: 'INPUT', matches: [state('NEW'), EXTERNAL_PORTALS], target: 'KUBE-EXTERNAL-SERVICES' },
  { chain: 'FORWARD', matches: [state('NEW'), PORTALS], target: 'KUBE-SERVICES' },
  { chain: 'FORWARD', matches: [state('NEW'), EXTERNAL_PORTALS], target: 'KUBE-EXTERNAL-SERVICES' },
  { chain: 'OUTPUT', matches: [state('NEW'), PORTALS], target: 'KUBE-SERVICES' },
]

function tableOf(builtIn: readonly string[], rules: readonly Rule[]): Table {
  const names = rules.flatMap(({ chain, target }) => [chain, target])
  const chains = [...new Set(names.filter((name) => name.startsWith('KUBE-')))].sort()
  const ranks = new Map([...builtIn, ...chains].map((chain, rank) => [chain, rank]))
  const rankOf = ({ chain }: Rule): number => ranks.get(chain) ?? 0
  return { builtIn, chains, rules: rules.toSorted((a, b) => rankOf(a) - rankOf(b)) }
}

/** The tables by name, for the virtual servers of a machine. A machine where kube-proxy has written nothing has empty ones. */
export function iptablesOf(servers: readonly VirtualServer[]): ReadonlyMap<string, Table> {
  const ports = new Map<string, readonly VirtualServer[]>()
  for (const server of servers) ports.set(server.name, [...(ports.get(server.name) ?? []), server])
  const isUsed = servers.length > 0
  const filter = isUsed ? [...FILTER_BASE, ...servers.flatMap(filterRules)] : []
  const nat = isUsed ? [...[...ports.values()].flatMap(natRules), ...NAT_BASE] : []
  return new Map([
    ['raw', tableOf(['PREROUTING', 'OUTPUT'], [])],
    ['mangle', tableOf(['PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING'], [])],
    ['filter', tableOf(['INPUT', 'FORWARD', 'OUTPUT'], filter)],
    ['nat', tableOf(['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'], nat)],
  ])
}

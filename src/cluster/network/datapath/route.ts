// Routes one packet through the tables of one machine in netfilter order: bridge, conntrack or DNAT, routing,
// filter, SNAT and egress. The code is pure, so the caller applies the state changes and forwards the packet
// to the next machine. ARP, fragmentation and IPv6 are not modeled.

import type { ConntrackEntry } from '../../../linux/network/conntrack.ts'
import { applyReply, hasNat, isReplyTo, newConntrackEntry } from '../../../linux/network/conntrack.ts'
import type { Packet, Tuple } from '../../../linux/network/packet.ts'
import { ephemeralPort, reverseTuple, tupleKey, tupleOf } from '../../../linux/network/packet.ts'
import type { Route } from '../../../linux/network/routes.ts'
import { findRoute, isInCidr } from '../../../linux/network/routes.ts'
import { assert } from '../../../simulator/assert.ts'
import { withFields } from '../../../simulator/plain-data.ts'
import { hashString } from '../../../simulator/random.ts'
import type { DropReason, Hop, MasqueradeReason, PolicyVerdict, SocketOwner } from './hops.ts'
import { MACHINE } from './hops.ts'
import type { BridgePort, MachineNetwork, Peer } from './tables.ts'
import {
  bridgeAddress,
  buildMachineRoutes,
  buildPodRoutes,
  CLUSTER_CIDR,
  VXLAN,
  vxlanAddress,
} from './tables.ts'
import type { BalancingState, RuleSet, VirtualServer } from './virtual-servers.ts'
import { chooseServer } from './virtual-servers.ts'

/** Read access to the network tables of a machine. */
export interface DatapathTables {
  readonly now: number
  readonly seed: number
  readonly machine: MachineNetwork
  /** True if a firewall in front of the machine drops VXLAN's port. */
  readonly isVxlanBlocked: boolean
  readonly balancing: BalancingState
  rules(): readonly RuleSet[]
  findPort(address: string): BridgePort | undefined
  /** Returns the remote node whose Pod CIDR contains this address. */
  findPeer(address: string): Peer | undefined
  /** Returns the unexpired conntrack entry that matches this tuple in either direction. */
  findConnection(tuple: Tuple): ConntrackEntry | undefined
  /** Returns undefined if no NetworkPolicy selects the Pod in this direction. */
  checkPolicies(
    direction: PolicyVerdict['direction'],
    port: BridgePort,
    packet: Packet,
  ): PolicyVerdict | undefined
}

/** The sender of a packet, or the wire if another simulated machine has sent it. */
export type PacketOrigin = SocketOwner | { readonly kind: 'wire' }

export interface RouteResult {
  /** The last hop delivers, transmits, drops or refuses the packet. */
  readonly hops: readonly Hop[]
  /** The conntrack entry to store. No entry is created for a packet that is dropped before it leaves. */
  readonly connection: ConntrackEntry | undefined
}

/** The mutable state of one `routePacket` call. */
interface RoutingState {
  readonly tables: DatapathTables
  readonly origin: PacketOrigin
  readonly hops: Hop[]
  packet: Packet
  connection: ConntrackEntry | undefined
  /** Set by a NAT rule. Corresponds to the packet mark 0x4000. */
  masquerade: MasqueradeReason | undefined
}

export function routePacket(packet: Packet, origin: PacketOrigin, tables: DatapathTables): RouteResult {
  const state: RoutingState = {
    tables,
    origin,
    hops: [],
    packet,
    connection: undefined,
    masquerade: undefined,
  }
  if (enterMachine(state)) traverseNetfilter(state)
  return { hops: state.hops, connection: state.connection }
}

/**
 * Appends a hop. Returns false if the packet is delivered or discarded (`failure` is set) at this hop. The
 * stages below also return false when processing ends.
 */
function addHop(state: RoutingState, hop: Hop): boolean {
  state.hops.push(hop)
  state.packet = hop.packet
  return hop.failure === undefined && hop.kind !== 'deliver'
}

const drop = (state: RoutingState, reason: DropReason, outcome: 'refused' | 'dropped' = 'dropped'): boolean =>
  addHop(state, { kind: 'drop', reason, failure: outcome, packet: state.packet })

const isLoopback = (address: string): boolean => address.startsWith('127.')

/** Adds the hops that precede netfilter. */
function enterMachine(state: RoutingState): boolean {
  const { origin, packet, tables } = state
  if (origin.kind === 'pod') return leavePod(state, origin)
  if (origin.kind !== 'wire') addHop(state, { kind: 'send', host: origin, packet })
  if (origin.kind === 'machine') return true
  if (packet.outer === undefined) return addHop(state, { kind: 'receive', packet })
  if (tables.isVxlanBlocked) return drop(state, 'vxlan-blocked')
  addHop(state, { kind: 'receive', packet })
  if (tables.machine.podNetwork !== 'vxlan') return drop(state, 'no-vxlan-device')
  const { outer: _outer, ...inner } = packet
  return addHop(state, { kind: 'decapsulate', packet: inner })
}

function leavePod(state: RoutingState, host: SocketOwner & { readonly kind: 'pod' }): boolean {
  const { packet, tables } = state
  const { port } = host
  if (isLoopback(packet.destination) || packet.destination === port.address) {
    addHop(state, { kind: 'send', host, packet })
    return addHop(state, { kind: 'deliver', host, packet })
  }
  const podRoute = lookUpRoute(buildPodRoutes(tables.machine, port.address), packet.destination)
  addHop(state, { kind: 'send', host, route: podRoute, packet })
  addHop(state, { kind: 'bridge', direction: 'in', port, packet })
  // Without br_netfilter, frames between two bridge ports bypass netfilter, so a reply keeps the Pod's source
  // address.
  const isSwitched = podRoute.via === undefined && !isLocalAddress(tables.machine, packet.destination)
  if (isSwitched && !tables.machine.filtersBridge) return enterPod(state)
  return true
}

function lookUpRoute(routes: readonly Route[], address: string): Route {
  const matchedRoute = findRoute(routes, address)
  assert(matchedRoute !== undefined, 'the routing table has no default route')
  return matchedRoute
}

function traverseNetfilter(state: RoutingState): boolean {
  const { tables, packet: originalPacket } = state
  const existingEntry = findExistingEntry(originalPacket, tables)
  const isNew = existingEntry === undefined && opensConnection(originalPacket)
  if (existingEntry !== undefined) applyConntrackNat(state, existingEntry, 'destination')
  else if (isNew && !translateDestination(state)) return false
  const isLocal = isLocalAddress(tables.machine, state.packet.destination)
  const egress = isLocal ? undefined : findEgressRoute(state.packet.destination, tables)
  if (egress !== undefined && !forward(state, egress)) return false
  if (isNew && !enforcePolicies(state)) return false
  if (existingEntry !== undefined) applyConntrackNat(state, existingEntry, 'source')
  else if (isNew) trackConnection(state, originalPacket, egress)
  if (existingEntry !== undefined && isReplyTo(existingEntry, originalPacket))
    state.connection = applyReply(existingEntry, originalPacket, tables.now)
  if (egress === undefined) return addHop(state, { kind: 'deliver', host: MACHINE, packet: state.packet })
  return egress.route.device === tables.machine.bridge ? enterPod(state) : transmit(state, egress)
}

const opensConnection = ({ type }: Packet): boolean =>
  type === 'syn' || type === 'data' || type === 'datagram' || type === 'echo-request'

/**
 * Returns the packet's conntrack entry, if any. A SYN that reuses the ports of a closed connection starts a
 * new connection.
 */
function findExistingEntry(packet: Packet, tables: DatapathTables): ConntrackEntry | undefined {
  const entry = tables.findConnection(packet)
  return packet.type === 'syn' && entry?.state !== 'UNREPLIED' ? undefined : entry
}

/** Rewrites the packet's source or destination according to its conntrack entry. */
function applyConntrackNat(state: RoutingState, entry: ConntrackEntry, side: 'source' | 'destination'): void {
  const { packet } = state
  // The source is rewritten last, so it still identifies the packet's direction.
  const isReply = packet.source === entry.reply.source && packet.sourcePort === entry.reply.sourcePort
  const { source, sourcePort, destination, destinationPort } = reverseTuple(
    isReply ? entry.original : entry.reply,
  )
  const isTranslated =
    side === 'source'
      ? packet.source !== source || packet.sourcePort !== sourcePort
      : packet.destination !== destination || packet.destinationPort !== destinationPort
  if (!isTranslated) return
  const rewrittenPacket =
    side === 'source'
      ? withFields(packet, { source, sourcePort })
      : withFields(packet, { destination, destinationPort })
  addHop(state, { kind: 'conntrack', use: isReply ? 'reply' : 'original', entry, packet: rewrittenPacket })
}

function isLocalAddress(machine: MachineNetwork, address: string): boolean {
  const { podCIDR, podNetwork } = machine
  if (address === machine.address || address === machine.localDns || isLoopback(address)) return true
  if (!isInCidr(address, podCIDR)) return false
  return address === bridgeAddress(podCIDR) || (podNetwork === 'vxlan' && address === vxlanAddress(podCIDR))
}

/**
 * Also checks the nodes' Pod CIDRs, because they extend beyond `CLUSTER_CIDR` in a cluster with more than 256
 * nodes.
 */
const isPodAddress = (address: string, tables: DatapathTables): boolean =>
  isInCidr(address, CLUSTER_CIDR) ||
  isInCidr(address, tables.machine.podCIDR) ||
  tables.findPeer(address) !== undefined

function matchesRule(
  rule: VirtualServer,
  { writer }: RuleSet,
  packet: Packet,
  machine: MachineNetwork,
): boolean {
  const { destination, destinationPort, protocol } = packet
  if (rule.port !== destinationPort || rule.protocol.toLowerCase() !== protocol) return false
  if (rule.kind !== 'NodePort') return rule.address === destination
  // IPVS has no virtual server for the loopback address.
  const isIpvsRule = writer === 'kube-proxy' && rule.scheduler === 'rr'
  if (isLoopback(destination)) return !isIpvsRule
  return destination !== machine.localDns && isLocalAddress(machine, destination)
}

function translateDestination(state: RoutingState): boolean {
  const { tables, packet } = state
  const ruleSets = tables.rules()
  for (const rules of ruleSets)
    for (const rule of rules.servers)
      if (matchesRule(rule, rules, packet, tables.machine)) return loadBalance(state, rules, rule)
  // IPVS mode assigns Service addresses to `kube-ipvs0`, so the machine itself refuses their other ports.
  const isOnIpvsDevice =
    tables.machine.proxyMode === 'ipvs' &&
    !isLocalAddress(tables.machine, packet.destination) &&
    ruleSets.some(({ servers }) => servers.some(({ address }) => address === packet.destination))
  return isOnIpvsDevice ? drop(state, 'no-service-port', 'refused') : true
}

function loadBalance(state: RoutingState, rules: RuleSet, rule: VirtualServer): boolean {
  const { tables, packet, origin } = state
  const isFromPod = isPodAddress(packet.source, tables)
  const isFromMachine = origin.kind === 'machine'
  // IPVS uses one server list for all clients. The list includes remote servers only if this node has no
  // local ones.
  const hasSharedServerList = rule.scheduler === 'rr' && rule.realServers.length > 0
  const usesClusterEndpoints =
    rule.kind !== 'ClusterIP' && !hasSharedServerList && (isFromPod || isFromMachine)
  // `everywhere` lists the endpoints on all nodes. It is set only if a `Local` traffic policy limits
  // `realServers` to this node.
  const candidates = (usesClusterEndpoints ? rule.everywhere : undefined) ?? rule.realServers
  const choice = chooseServer(rule, candidates, packet.source, tables)
  if (choice === undefined) {
    // If a `Local` traffic policy excludes all endpoints, the packet is dropped. If there are no endpoints at
    // all, it is refused.
    const outcome = (rule.everywhere ?? []).length > 0 ? 'dropped' : 'refused'
    return addHop(state, { kind: 'no-endpoints', rules, rule, failure: outcome, packet })
  }
  const { server, by } = choice
  const { address, port } = server
  if (rules.writer === 'kube-proxy') {
    if (rule.kind === 'ClusterIP') state.masquerade = isFromPod ? undefined : 'off-cluster'
    else if (rule.everywhere === undefined || (isFromMachine && usesClusterEndpoints))
      state.masquerade = 'external'
  }
  if (packet.source === address || isLoopback(packet.source)) state.masquerade ??= 'hairpin'
  const translatedPacket = withFields(packet, { destination: address, destinationPort: port })
  return addHop(state, { kind: 'dnat', rules, rule, candidates, server, by, packet: translatedPacket })
}

/** The route through which a packet leaves the machine's network stack. */
interface EgressRoute {
  readonly route: Route
  readonly peer?: Peer
}

// cache: the last route to each address, for as long as the machine's settings and the peer are the same objects.
const egressRoutes = new WeakMap<MachineNetwork, Map<string, EgressRoute>>()
const MAX_CACHED_ROUTES = 256

function findEgressRoute(address: string, tables: DatapathTables): EgressRoute {
  const { machine } = tables
  const peer = tables.findPeer(address)
  const routes = egressRoutes.get(machine) ?? new Map<string, EgressRoute>()
  const cached = routes.get(address)
  if (cached !== undefined && cached.peer === peer) return cached
  const route = lookUpRoute(buildMachineRoutes(machine, peer === undefined ? [] : [peer]), address)
  const egress = peer === undefined ? { route } : { route, peer }
  if (routes.size === MAX_CACHED_ROUTES) routes.clear()
  egressRoutes.set(machine, routes.set(address, egress))
  return egress
}

const toRouteHop = ({ route, peer }: EgressRoute, packet: Packet): Hop =>
  peer === undefined ? { kind: 'route', route, packet } : { kind: 'route', route, peer, packet }

/**
 * Returns the machine's address on the device that leads to `destination`. Locally generated and masqueraded
 * packets use it as their source.
 */
export function selectSourceAddress(destination: string, tables: DatapathTables): string {
  const { machine } = tables
  if (isLocalAddress(machine, destination)) return destination
  const { device, source } = findEgressRoute(destination, tables).route
  return source ?? (device === VXLAN.device ? vxlanAddress(machine.podCIDR) : machine.address)
}

function forward(state: RoutingState, egress: EgressRoute): boolean {
  const { origin, packet } = state
  const { bridge, filtersBridge, forwards, proxyMode } = state.tables.machine
  if (origin.kind === 'machine') return addHop(state, toRouteHop(egress, packet))
  // br_netfilter keeps a frame on the bridge even after an iptables DNAT, so its TTL is unchanged. IPVS
  // receives the packet locally and then routes it.
  const isHandledByIpvs = proxyMode === 'ipvs' && state.hops.some(({ kind }) => kind === 'dnat')
  if (origin.kind === 'pod' && egress.route.device === bridge && filtersBridge && !isHandledByIpvs)
    return true
  if (!forwards) return drop(state, 'forwarding-off')
  if (packet.ttl <= 1) return drop(state, 'ttl-exceeded', 'refused')
  return addHop(state, toRouteHop(egress, withFields(packet, { ttl: packet.ttl - 1 })))
}

/**
 * Evaluates NetworkPolicies after DNAT and before SNAT. Traffic from a node to its local Pods is always
 * allowed.
 */
function enforcePolicies(state: RoutingState): boolean {
  const { origin, tables, packet } = state
  if (origin.kind === 'machine') return true
  const isAllowed = (direction: PolicyVerdict['direction'], port: BridgePort | undefined): boolean => {
    const verdict = port && tables.checkPolicies(direction, port, packet)
    if (verdict === undefined) return true
    const outcome = verdict.allowedBy === null ? ({ failure: 'dropped' } as const) : {}
    return addHop(state, { kind: 'policy', ...verdict, ...outcome, packet })
  }
  return (
    isAllowed('Egress', origin.kind === 'pod' ? origin.port : undefined) &&
    isAllowed('Ingress', tables.findPort(packet.destination))
  )
}

/** Masquerades a new connection if a rule requires it, and creates its conntrack entry. */
function trackConnection(state: RoutingState, originalPacket: Packet, egress: EgressRoute | undefined): void {
  const { tables, origin } = state
  const leavesPodNetwork = origin.kind === 'pod' && !isPodAddress(state.packet.destination, tables)
  const reason = state.masquerade ?? (leavesPodNetwork ? 'egress' : undefined)
  if (egress !== undefined && reason !== undefined)
    addHop(state, { kind: 'snat', reason, packet: masqueradePacket(state.packet, tables) })
  const entry = newConntrackEntry(tupleOf(originalPacket), state.packet, tables.now)
  state.connection =
    tables.machine.proxyMode === 'ipvs' ? withFields(entry, { isIpvs: true as const }) : entry
  if (hasNat(entry)) addHop(state, { kind: 'conntrack', use: 'new', entry, packet: state.packet })
}

const FIRST_NAT_PORT = 1024
const NAT_PORT_COUNT = 64_512

/**
 * Rewrites the packet's source. As with `--random-fully`, the source port is a random one that no other
 * connection uses.
 */
function masqueradePacket(packet: Packet, tables: DatapathTables): Packet {
  const source = selectSourceAddress(packet.destination, tables)
  const hash = hashString(tupleKey(packet), tables.seed)
  for (let attempt = 0; ; attempt++) {
    const sourcePort = FIRST_NAT_PORT + ((hash + attempt) % NAT_PORT_COUNT)
    const candidate = withFields(packet, {
      source,
      sourcePort: packet.protocol === 'icmp' ? packet.sourcePort : sourcePort,
    })
    const isFree = packet.protocol === 'icmp' || tables.findConnection(reverseTuple(candidate)) === undefined
    if (isFree || attempt === NAT_PORT_COUNT) return candidate
  }
}

function enterPod(state: RoutingState): boolean {
  const { packet } = state
  const port = state.tables.findPort(packet.destination)
  if (port === undefined) return drop(state, 'no-neighbour')
  addHop(state, { kind: 'bridge', direction: 'out', port, packet })
  return addHop(state, { kind: 'deliver', host: { kind: 'pod', port }, packet })
}

function transmit(state: RoutingState, { route: { device, via }, peer }: EgressRoute): boolean {
  const { packet, tables } = state
  if (device !== VXLAN.device || peer === undefined)
    return addHop(state, { kind: 'transmit', nextHop: via ?? packet.destination, packet })
  // The outer source port is a hash of the inner flow, so that routers can spread flows over their links.
  const outer = {
    protocol: 'udp',
    source: tables.machine.address,
    sourcePort: ephemeralPort(hashString(tupleKey(packet))),
    destination: peer.address,
    destinationPort: VXLAN.port,
    vni: VXLAN.vni,
    mac: peer.mac,
  } as const
  addHop(state, { kind: 'encapsulate', peer, packet: withFields(packet, { outer }) })
  addHop(state, { kind: 'transmit', nextHop: peer.address, packet: state.packet })
  return tables.isVxlanBlocked ? drop(state, 'vxlan-blocked') : true
}

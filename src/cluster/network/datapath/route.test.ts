import { expect, test } from 'vitest'
import type { ConntrackEntry } from '../../../linux/network/conntrack.ts'
import type { Packet } from '../../../linux/network/packet.ts'
import { isSameTuple, reverseTuple } from '../../../linux/network/packet.ts'
import type { Hop } from './hops.ts'
import { MACHINE, OUTSIDE } from './hops.ts'
import type { DatapathTables, PacketOrigin } from './route.ts'
import { routePacket } from './route.ts'
import type { BridgePort, MachineNetwork } from './tables.ts'
import type { VirtualServer } from './virtual-servers.ts'
import { recordChoice } from './virtual-servers.ts'

const [CLIENT, LOCAL_POD, REMOTE_POD] = ['10.244.1.5', '10.244.1.6', '10.244.2.7']
const [NODE, CLUSTER_IP, LAPTOP] = ['172.18.0.11', '10.96.77.185', '192.168.1.20']
const PEER = {
  node: 'node-2',
  address: '172.18.0.12',
  podCIDR: '10.244.2.0/24',
  mac: '6e:3b:91:d4:07:c2',
  writtenAt: 0,
}

const makePort = (address: string): BridgePort => ({
  pod: `default/${address}`,
  address,
  veth: 'veth1',
  writtenAt: 0,
})
const makeServers = (...addresses: string[]) =>
  addresses.map((address) => ({ address, port: 8080, node: '', pod: '' }))
const withEndpoints = (...addresses: string[]): Partial<VirtualServer> => ({
  realServers: makeServers(...addresses),
})
const NODE_PORT = { kind: 'NodePort', address: NODE } as const

/**
 * Returns a function that routes a packet through a node with one Service rule. For a `Local` traffic policy,
 * `rule.everywhere` lists the endpoints on all nodes.
 */
function createNodeRouter(rule: Partial<VirtualServer> = {}, machine: Partial<MachineNetwork> = {}) {
  const entries: ConntrackEntry[] = []
  const server: VirtualServer = {
    name: 'default/web',
    kind: 'ClusterIP',
    address: CLUSTER_IP,
    port: 80,
    protocol: 'TCP',
    scheduler: 'rr',
    affinitySeconds: null,
    realServers: [],
    ...rule,
  }
  const tables: DatapathTables = {
    now: 0,
    seed: 1,
    isVxlanBlocked: false,
    balancing: { connectionCounts: {}, affinity: {} },
    machine: {
      name: 'node-1',
      device: 'eth0',
      address: NODE,
      gateway: '172.18.0.1',
      bridge: 'cni0',
      leasedAt: 0,
      podCIDR: '10.244.1.0/24',
      podNetwork: 'vxlan',
      proxyMode: 'iptables',
      localDns: null,
      filtersBridge: true,
      forwards: true,
      ...machine,
    },
    rules: () => [{ writer: 'kube-proxy', writtenAt: 0, servers: [server] }],
    findPort: (address) => ([CLIENT, LOCAL_POD].includes(address) ? makePort(address) : undefined),
    findPeer: (address) => (address === REMOTE_POD ? PEER : undefined),
    findConnection: (tuple) =>
      entries.findLast(({ original, reply }) => isSameTuple(original, tuple) || isSameTuple(reply, tuple)),
    checkPolicies: () => undefined,
  }
  return (packet: Packet): readonly Hop[] => {
    const port = tables.findPort(packet.source)
    const originsByAddress: Record<string, PacketOrigin> = { [NODE]: MACHINE, [LAPTOP]: OUTSIDE }
    const { hops, connection } = routePacket(
      packet,
      port ? { kind: 'pod', port } : (originsByAddress[packet.source] ?? { kind: 'wire' }),
      tables,
    )
    if (connection !== undefined) entries.push(connection)
    for (const hop of hops)
      if (hop.kind === 'dnat') recordChoice(tables.balancing, hop.rule, hop.server, packet.source, 0)
    return hops
  }
}

const syn = (source: string, destination: string, sourcePort = 43512): Packet => ({
  protocol: 'tcp',
  source,
  sourcePort,
  destination,
  destinationPort: 80,
  type: 'syn',
  ttl: 64,
  payloadBytes: 0,
})
const lastPacketOf = (hops: readonly Hop[]): Packet => (hops.at(-1) as Hop).packet
const synAck = (hops: readonly Hop[]): Packet => ({
  ...reverseTuple(lastPacketOf(hops)),
  type: 'syn-ack',
  ttl: 64,
  payloadBytes: 0,
})

function formatHops(hops: readonly Hop[]): string {
  const { source, destination, ttl } = lastPacketOf(hops)
  const kinds = hops.slice(1).map((hop) => ('reason' in hop ? hop.reason : hop.kind))
  return `${kinds.join(' ')}: ${hops.at(-1)?.failure ?? `${source} > ${destination} ttl ${ttl}`}`
}

test.each<[string, Partial<VirtualServer>, Partial<MachineNetwork>, Packet, string]>([
  [
    'a Pod on the bridge',
    {},
    {},
    syn(CLIENT, LOCAL_POD),
    `bridge bridge deliver: ${CLIENT} > ${LOCAL_POD} ttl 64`,
  ],
  [
    'VXLAN',
    {},
    {},
    syn(CLIENT, REMOTE_POD),
    `bridge route encapsulate transmit: ${CLIENT} > ${REMOTE_POD} ttl 63`,
  ],
  [
    'host-gw routing',
    {},
    { podNetwork: 'host-gw' },
    syn(CLIENT, REMOTE_POD),
    `bridge route transmit: ${CLIENT} > ${REMOTE_POD} ttl 63`,
  ],
  [
    'the internet',
    {},
    {},
    syn(CLIENT, '1.1.1.1'),
    `bridge route egress conntrack transmit: ${NODE} > 1.1.1.1 ttl 63`,
  ],
  [
    'a ClusterIP',
    withEndpoints(LOCAL_POD),
    {},
    syn(CLIENT, CLUSTER_IP),
    `bridge dnat conntrack bridge deliver: ${CLIENT} > ${LOCAL_POD} ttl 64`,
  ],
  [
    'hairpin traffic',
    withEndpoints(CLIENT),
    {},
    syn(CLIENT, CLUSTER_IP),
    `bridge dnat hairpin conntrack bridge deliver: 10.244.1.1 > ${CLIENT} ttl 64`,
  ],
  [
    'a ClusterIP from the node',
    withEndpoints(REMOTE_POD),
    {},
    syn(NODE, CLUSTER_IP),
    `dnat route off-cluster conntrack encapsulate transmit: 10.244.1.0 > ${REMOTE_POD} ttl 64`,
  ],
  [
    'a NodePort',
    { ...NODE_PORT, ...withEndpoints(REMOTE_POD) },
    { podNetwork: 'host-gw' },
    syn(LAPTOP, NODE),
    `receive dnat route external conntrack transmit: ${NODE} > ${REMOTE_POD} ttl 63`,
  ],
  [
    'a Local NodePort',
    { ...NODE_PORT, ...withEndpoints(LOCAL_POD), everywhere: makeServers(LOCAL_POD, REMOTE_POD) },
    {},
    syn(LAPTOP, NODE),
    `receive dnat route conntrack bridge deliver: ${LAPTOP} > ${LOCAL_POD} ttl 63`,
  ],
  [
    'no local endpoint',
    { ...NODE_PORT, everywhere: makeServers(REMOTE_POD) },
    {},
    syn(LAPTOP, NODE),
    'receive no-endpoints: dropped',
  ],
  ['no endpoint', {}, {}, syn(CLIENT, CLUSTER_IP), 'bridge no-endpoints: refused'],
  [
    'a non-Service port in IPVS mode',
    { port: 81 },
    { proxyMode: 'ipvs' },
    syn(CLIENT, CLUSTER_IP),
    'bridge no-service-port: refused',
  ],
  ['a deleted Pod', {}, {}, syn(REMOTE_POD, '10.244.1.9'), 'route no-neighbour: dropped'],
  ['no forwarding', {}, { forwards: false }, syn(CLIENT, REMOTE_POD), 'bridge forwarding-off: dropped'],
])(
  '%s: takes the expected hops, and any reply matches the client’s socket',
  (_, rule, machine, packet, expectedHops) => {
    const send = createNodeRouter(rule, machine)
    const hops = send(packet)
    expect(formatHops(hops)).toBe(expectedHops)
    if (hops.at(-1)?.failure === undefined)
      expect(lastPacketOf(send(synAck(hops)))).toMatchObject(reverseTuple(packet))
  },
)

test('without br_netfilter a reply across the bridge keeps the Pod’s address', () => {
  const send = createNodeRouter(withEndpoints(LOCAL_POD, REMOTE_POD), { filtersBridge: false })
  const sources = [1, 2].map((port) => lastPacketOf(send(synAck(send(syn(CLIENT, CLUSTER_IP, port))))).source)
  expect(sources).toEqual([LOCAL_POD, CLUSTER_IP])
})

test('selects a server once per connection', () => {
  const send = createNodeRouter(withEndpoints(LOCAL_POD, REMOTE_POD))
  const first = syn(CLIENT, CLUSTER_IP)
  const packets: Packet[] = [first, first, { ...first, type: 'data' }, syn(CLIENT, CLUSTER_IP, 2)]
  expect(packets.map((packet) => lastPacketOf(send(packet)).destination)).toEqual([
    LOCAL_POD,
    LOCAL_POD,
    LOCAL_POD,
    REMOTE_POD,
  ])
})

test('session affinity pins a client to one server', () => {
  const send = createNodeRouter({ ...withEndpoints(LOCAL_POD, REMOTE_POD), affinitySeconds: 60 })
  const destinations = [CLIENT, NODE, NODE, CLIENT].map(
    (client, port) => lastPacketOf(send(syn(client, CLUSTER_IP, port))).destination,
  )
  expect(destinations).toEqual([LOCAL_POD, REMOTE_POD, REMOTE_POD, LOCAL_POD])
})

test('iptables selects servers at random with equal probability', () => {
  const send = createNodeRouter({ ...withEndpoints(LOCAL_POD, REMOTE_POD), scheduler: 'random' })
  const picks = Array.from({ length: 400 }, (_, port) =>
    Number(lastPacketOf(send(syn(CLIENT, CLUSTER_IP, port))).destination === REMOTE_POD),
  )
  expect(Math.abs(picks.filter(Boolean).length - 200)).toBeLessThan(30)
  expect(Math.abs(picks.filter((pick, i) => pick === picks[i + 1]).length - 200)).toBeLessThan(30)
})

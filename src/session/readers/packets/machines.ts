// Describes the machines on a packet's path and locates each hop within them. The diagram shows two machines
// at a time, so a third replaces the one that the packet has already left.

import type { DropReason, SocketOwner } from '../../../cluster/network/datapath/hops.ts'
import type { MachineNetwork } from '../../../cluster/network/datapath/tables.ts'
import { VXLAN } from '../../../cluster/network/datapath/tables.ts'
import { isInCidr } from '../../../linux/network/routes.ts'
import type { NetworkElement, PacketLocation, PacketMachine } from '../../protocol/packet-view.ts'
import type { AddressBook } from './address-book.ts'
import { shortPodName, withoutNamespace } from './address-book.ts'
import type { TracedHop } from './traced-hops.ts'

const MAX_PODS = 3

const ELEMENT_BY_HOP_KIND = {
  receive: 'device',
  decapsulate: 'tunnel',
  encapsulate: 'tunnel',
  bridge: 'bridge',
  conntrack: 'conntrack',
  dnat: 'nat',
  snat: 'nat',
  'no-endpoints': 'nat',
  route: 'routes',
  policy: 'policy',
  transmit: 'wire',
} as const

/** `host` means the packet's destination socket. */
const ELEMENT_BY_DROP_REASON: Readonly<Record<DropReason, NetworkElement | 'wire' | 'host'>> = {
  'no-neighbour': 'bridge',
  'no-host': 'wire',
  'vxlan-blocked': 'wire',
  'no-vxlan-device': 'device',
  'forwarding-off': 'routes',
  'ttl-exceeded': 'routes',
  'no-service-port': 'nat',
  'port-closed': 'host',
  'backlog-full': 'host',
  'unexpected-source': 'host',
}

export function locateHop({ hop, index, traversal, previous }: TracedHop): PacketLocation {
  const machine = traversal.machine.name
  const elementLocation = (kind: NetworkElement | 'wire'): PacketLocation =>
    kind === 'wire' ? { kind } : { kind, machine }
  const socketLocation = (host: SocketOwner | undefined): PacketLocation => {
    if (host?.kind === 'pod') return { kind: 'pod', machine, address: host.port.address }
    return host?.kind === 'outside' ? host : elementLocation('socket')
  }
  switch (hop.kind) {
    case 'send':
    case 'deliver':
      return socketLocation(hop.host)
    case 'resolve':
    case 'proxy':
      return socketLocation(traversal.hops.slice(index).find((next) => next.kind === 'send')?.host)
    case 'drop': {
      const location = ELEMENT_BY_DROP_REASON[hop.reason]
      return location === 'host'
        ? socketLocation(previous?.kind === 'deliver' ? previous.host : undefined)
        : elementLocation(location)
    }
    default:
      return elementLocation(ELEMENT_BY_HOP_KIND[hop.kind])
  }
}

/** Returns the machines to show on the left and right for each hop. */
export function assignSides(
  hops: readonly TracedHop[],
  { owners, diagram }: AddressBook,
): readonly (readonly string[])[] {
  // A machine is shown as soon as the packet is routed toward it, even if the packet never arrives.
  const targets = hops.map(({ traversal }) => {
    const owner = owners.get(traversal.hops.find((hop) => hop.kind === 'transmit')?.nextHop ?? '')
    return owner?.kind === 'node' ? owner.name : undefined
  })
  const first = hops[0]?.traversal.machine.name ?? ''
  const workers = diagram.nodes
    .values()
    .flatMap(({ name, acceptedPods }) => (acceptedPods === 'any' ? [name] : []))
  const second = [...targets, ...workers].find((name) => name !== undefined && name !== first)
  let sides = second === undefined ? [first] : [first, second]
  const show = (name: string | undefined, beside: string): void => {
    if (name !== undefined && !sides.includes(name))
      sides = sides[0] === beside ? [beside, name] : [name, beside]
  }
  return hops.map((traced, index) => {
    const { name } = traced.traversal.machine
    show(name, hops[index - 1]?.traversal.machine.name ?? first)
    if (['dnat', 'route', 'transmit'].includes(traced.hop.kind)) show(targets[index], name)
    return sides
  })
}

/** @param templateNetwork The settings to assume if the packet doesn't pass through this machine. */
export function buildPacketMachine(
  name: string,
  hops: readonly TracedHop[],
  book: AddressBook,
  templateNetwork: MachineNetwork,
): PacketMachine {
  const localHops = hops.filter(({ traversal }) => traversal.machine.name === name)
  const network = localHops[0]?.traversal.machine ?? {
    ...templateNetwork,
    address: book.machines.get(name) ?? '',
    podCIDR: book.diagram.nodes.get(name)?.podCIDR ?? '',
  }
  const pods = new Map<string, string>()
  for (const { hop } of localHops)
    if ((hop.kind === 'send' || hop.kind === 'deliver') && hop.host.kind === 'pod')
      pods.set(hop.host.port.address, hop.host.port.pod)
  const destinations = new Set(hops.map(({ hop }) => hop.packet.destination))
  const otherPods = book.diagram.pods
    .values()
    .flatMap(({ node, sandboxIp, ip, name: pod, ended, namespace }) => {
      const address = sandboxIp ?? ip ?? ''
      // Spare places go to the packet's destinations first, then to application Pods, then to system Pods.
      const namespaceRank = namespace === 'kube-system' ? 2 : 1
      const rank = destinations.has(address) ? 0 : namespaceRank
      return node === name && !ended && isInCidr(address, network.podCIDR) ? [{ address, pod, rank }] : []
    })
  for (const { address, pod } of otherPods.sort((a, b) => a.rank - b.rank))
    if (pods.size < MAX_PODS) pods.set(address, pod)
  const usedElements = new Set(localHops.map((traced) => locateHop(traced).kind))
  if (book.hasPolicies) usedElements.add('policy')
  return {
    name,
    podCIDR: network.podCIDR,
    isUp: book.diagram.hosts.get(name)?.up ?? true,
    pods: [...pods].map(([address, pod]) => ({
      address,
      name: shortPodName(pod),
      fullName: withoutNamespace(pod),
    })),
    elements: listNetworkElements(network).filter(
      ({ kind }) => usedElements.has(kind) || (kind !== 'socket' && kind !== 'policy'),
    ),
    stoppedWriters: listStoppedWriters(name, book),
  }
}

/** Lists the stopped components that normally write the machine's routes and rules. */
function listStoppedWriters(machine: string, { diagram }: AddressBook): readonly string[] {
  if (diagram.hosts.get(machine)?.up === false) return []
  // flanneld is simulated as part of the `cni` process, so only an active fault indicates that it has
  // stopped.
  const lacksFlanneld = diagram.faults
    .values()
    .some(({ fault, target }) => fault === 'flanneld-down' && target === machine)
  const lacksProxy = diagram.processes.get(`${machine}/kube-proxy`)?.up === false
  return [...(lacksFlanneld ? ['flanneld'] : []), ...(lacksProxy ? ['kube-proxy'] : [])]
}

function listNetworkElements({
  bridge,
  device,
  address,
  proxyMode,
  podNetwork,
}: MachineNetwork): PacketMachine['elements'] {
  const isDocker = proxyMode === null
  return [
    { kind: 'bridge', name: bridge, writer: isDocker ? 'dockerd' : 'CNI' },
    { kind: 'socket' },
    {
      kind: 'nat',
      name: proxyMode === 'ipvs' ? 'IPVS' : 'iptables',
      writer: isDocker ? 'dockerd' : 'kube-proxy',
    },
    { kind: 'routes', ...(podNetwork !== null && { writer: 'flanneld' }) },
    { kind: 'policy' },
    { kind: 'conntrack', name: 'conntrack' },
    ...(podNetwork === 'vxlan' ? [{ kind: 'tunnel', name: VXLAN.device, writer: 'flanneld' } as const] : []),
    { kind: 'device', name: device, address },
  ]
}

// Defines the hops of a packet. Each hop identifies a stage of the datapath, the table entry that applied,
// and the packet as it left that stage. Hops that determine a request's outcome are recorded in the trace,
// where the Packet view, the diagnosis and tcpdump read them.

import type { ConntrackEntry } from '../../../linux/network/conntrack.ts'
import type { Packet } from '../../../linux/network/packet.ts'
import type { Route } from '../../../linux/network/routes.ts'
import type { Resolver } from '../../../linux/sockets/resolv-conf.ts'
import type { BridgePort, MachineNetwork, Peer } from './tables.ts'
import type { RealServer, RuleSet, ServerChoice, VirtualServer } from './virtual-servers.ts'

/** The owner of a socket. The sockets of a `hostNetwork` Pod belong to its machine. */
export type SocketOwner =
  | { readonly kind: 'pod'; readonly port: BridgePort }
  | { readonly kind: 'machine' }
  /**
   * A computer without simulated tables: the user's computer, a website, the router, or a control plane
   * machine that is not a node.
   */
  | { readonly kind: 'outside' }

export const MACHINE: SocketOwner = Object.freeze({ kind: 'machine' })
export const OUTSIDE: SocketOwner = Object.freeze({ kind: 'outside' })

/**
 * The server that receives a request. `pod` is empty until a rule identifies the Pod or the request reaches
 * it.
 */
export interface Target extends RealServer {
  /**
   * The Service that routed the request, as `namespace/name`. Empty if the client addressed the server
   * directly.
   */
  readonly service: string
}

export interface PolicyVerdict {
  readonly direction: 'Ingress' | 'Egress'
  /** The selected Pod, and the policies that select it in this direction, each as `namespace/name`. */
  readonly pod: string
  readonly policies: readonly string[]
  /** The first policy that allows the connection, or null if none does. */
  readonly allowedBy: string | null
}

export type MasqueradeReason =
  /**
   * kube-proxy masquerades traffic to a NodePort or another external address (`external`), to a ClusterIP
   * from outside the Pod CIDR (`off-cluster`), and from a Pod back to itself (`hairpin`).
   */
  | 'external'
  | 'off-cluster'
  | 'hairpin'
  /** flanneld or Docker masquerades packets that leave the Pod CIDR. */
  | 'egress'

export type DropReason =
  /** No Pod on the bridge has the address. */
  | 'no-neighbour'
  /** The packet left the machine, but no host has the destination address or responds on that port. */
  | 'no-host'
  /** A firewall between the nodes drops VXLAN's port. */
  | 'vxlan-blocked'
  /** A VXLAN packet has reached a machine without a VXLAN device. */
  | 'no-vxlan-device'
  | 'forwarding-off'
  | 'ttl-exceeded'
  /** In IPVS mode, a packet to a Service's address is rejected if it matches none of the Service's ports. */
  | 'no-service-port'
  /** No program listens on the port. */
  | 'port-closed'
  /** The server has too many requests waiting. */
  | 'backlog-full'
  /** A reply came from a different address than the one that the client connected to. */
  | 'unexpected-source'

/** The hops inside the Linux kernel, in the order in which a packet can pass through them. */
type KernelHop =
  /** A program sends the packet. `route` is set only if a Pod sends to a destination other than itself. */
  | { readonly kind: 'send'; readonly host: SocketOwner; readonly route?: Route }
  /** The packet arrives on the machine's device. */
  | { readonly kind: 'receive' }
  | { readonly kind: 'decapsulate' }
  /** The packet enters the bridge from a Pod's veth, or leaves it towards a Pod. */
  | { readonly kind: 'bridge'; readonly direction: 'in' | 'out'; readonly port: BridgePort }
  /**
   * A conntrack entry with NAT. If `use` is `new`, the kernel creates the entry after DNAT and SNAT. If it is
   * `original` or `reply`, an existing entry rewrites the packet, and `entry` is the state before this
   * packet. A reply's destination is restored before routing, and its source after routing.
   */
  | { readonly kind: 'conntrack'; readonly use: 'new' | 'original' | 'reply'; readonly entry: ConntrackEntry }
  | ({
      readonly kind: 'dnat'
      readonly rules: RuleSet
      readonly rule: VirtualServer
      readonly candidates: readonly RealServer[]
    } & ServerChoice)
  /** The rule has no endpoint for this packet. */
  | { readonly kind: 'no-endpoints'; readonly rules: RuleSet; readonly rule: VirtualServer }
  /** `peer` is present if flanneld has written the route. */
  | { readonly kind: 'route'; readonly route: Route; readonly peer?: Peer }
  /** Present only if a policy selects the Pod. */
  | ({ readonly kind: 'policy' } & PolicyVerdict)
  | { readonly kind: 'snat'; readonly reason: MasqueradeReason }
  | { readonly kind: 'encapsulate'; readonly peer: Peer }
  /** The packet leaves through the machine's device toward the neighbor at `nextHop`. */
  | { readonly kind: 'transmit'; readonly nextHop: string }
  | { readonly kind: 'deliver'; readonly host: SocketOwner }
  | { readonly kind: 'drop'; readonly reason: DropReason }

/**
 * Decisions made by programs. Each precedes the `send` hop of the resulting packet and carries that packet.
 */
type ProgramHop =
  /** The resolver queries `names[index]`. The earlier names returned NXDOMAIN. */
  | {
      readonly kind: 'resolve'
      readonly resolver: Resolver
      readonly names: readonly string[]
      readonly index: number
    }
  /** A proxy has read a request. It either connects to a backend or responds directly with `status`. */
  | ({ readonly kind: 'proxy'; readonly status?: number } & ProxyDecision)

export interface ProxyDecision {
  readonly by: 'Ingress' | 'HTTPRoute' | 'nginx.conf' | 'wp-config.php'
  /** The request's `Host` header and path. */
  readonly host: string
  readonly path: string
  /** The matching Ingress rule. `ingress` is `namespace/name`, and an empty host matches all hosts. */
  readonly rule?: { readonly ingress: string; readonly host: string; readonly path: string }
  /** The backend's Service, as `namespace/name`. */
  readonly service?: string
}

export type Hop = (KernelHop | ProgramHop) & {
  readonly packet: Packet
  /**
   * Set if the packet is discarded at this hop. If it is refused, the sender receives a TCP reset or an ICMP
   * error.
   */
  readonly failure?: 'refused' | 'dropped'
}

/**
 * The path of one packet through one machine, which is the payload of a `hops` event. A request's traversals
 * appear in trace order. If a packet passes the tables but then fails, for example at a closed port, the
 * failure is recorded as a separate traversal with one hop.
 */
export interface PacketTraversal {
  /** The `seq` of the request's first message, a `traffic-request` or a `dns-request`. */
  readonly request: number
  /** The ID of the request stream (continuous traffic to a Service), or 0 for a one-off request. */
  readonly stream: number
  /**
   * The connection that the packet belongs to: a DNS query, the client's connection, or a proxy's connection
   * to its backend.
   */
  readonly flow: 'dns' | 'client' | 'backend'
  readonly direction: 'request' | 'reply'
  readonly machine: MachineNetwork
  readonly hops: readonly Hop[]
  /** Present if these hops selected the server that receives the request. */
  readonly target?: Target
  /**
   * True if a retransmitted SYN got through after the request's previous traversal ended in a drop. This
   * traversal replaces the dropped one.
   */
  readonly isRetry?: true
}

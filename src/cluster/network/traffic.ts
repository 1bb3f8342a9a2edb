// The messages that carry requests and DNS queries through the simulated cluster. They travel from the sender
// to the machine where they enter the cluster network, then to the target Pod's machine, and back along the
// same path.

import type { Packet } from '../../linux/network/packet.ts'
import type {
  CertificateErrorReason,
  DnsQuestion,
  DnsResponse,
  NetworkRequest,
  NetworkResponse,
} from '../../linux/sockets/requests.ts'
import type { Resolver } from '../../linux/sockets/resolv-conf.ts'
import type { Micros } from '../../simulator/micros.ts'
import type { PacketTraversal, SocketOwner, Target } from './datapath/hops.ts'

/**
 * The sender of a request. A Pod sets both `address` and `pod`, a node sets only `address`, and an external
 * computer sets neither.
 */
export interface RequestSender {
  readonly address: string
  /** `namespace/name`. */
  readonly pod: string
  /** If absent, a Pod uses the cluster's resolver. */
  readonly resolver?: Resolver
}

export type { Target }

export interface TrafficRequest {
  readonly type: 'traffic-request'
  readonly id: number
  /** The client that sent the request. */
  readonly sender: RequestSender
  readonly request: NetworkRequest
  /** The time at which the sender stops waiting for a response. */
  readonly until: Micros
  /**
   * Identifies the request by the trace sequence number (`seq`) of its first message. It is 0 in that first
   * message.
   */
  readonly firstSeq: number
  /** The ID of the request stream (continuous traffic to a Service), or 0 for a one-off request. */
  readonly stream: number
  /** Null until a rule, a route or a proxy has selected the server. */
  readonly target: Target | null
}

export interface TrafficResponse {
  readonly type: 'traffic-answer'
  readonly id: number
  readonly answer: NetworkResponse
  /** The Pod or machine that the request reached, or null if it reached none. */
  readonly target: Target | null
}

export interface DnsRequest {
  readonly type: 'dns-request'
  readonly id: number
  /** The client that requested the lookup. */
  readonly sender: RequestSender
  readonly question: DnsQuestion
}

/** The resolver's query for one fully qualified name. */
export interface DnsQuery {
  readonly type: 'dns-query'
  readonly id: number
  /** The client that requested the lookup. */
  readonly sender: RequestSender
  readonly question: DnsQuestion
  /** The time at which the resolver stops waiting for a response. */
  readonly until: Micros
}

export interface DnsResponseMessage {
  readonly type: 'dns-response'
  readonly id: number
  readonly answer: DnsResponse
}

/** The packet that carries a message between the network processes of machines. */
interface PacketEnvelope extends Pick<PacketTraversal, 'request' | 'stream' | 'flow'> {
  readonly packet: Packet
  /** The owner of the destination socket. Set once the packet has passed the receiving machine's tables. */
  readonly host?: SocketOwner
}

export type InFlight<M> = M & { readonly flight: PacketEnvelope }
export type RequestPacket = InFlight<TrafficRequest | DnsQuery>
export type ReplyPacket = InFlight<TrafficResponse | DnsResponseMessage>
export type PacketMessage = RequestPacket | ReplyPacket

/** The result of a request, as its `packet` event reports it. */
export interface RequestResult {
  /** The `seq` of the request's first message, or 0 if nothing was sent. */
  readonly firstSeq: number
  readonly stream: number
  /** The client Pod as `namespace/name`, or empty if the client was not a Pod. */
  readonly sender: string
  readonly kind: NetworkResponse['kind']
  /** The HTTP status code, or 0 if there was no response. */
  readonly status: number
  /** The reason why the client rejected the server's certificate, if it did. */
  readonly distrust?: CertificateErrorReason
  /** The Pod that served the request. */
  readonly pod: string
  readonly service: string
}

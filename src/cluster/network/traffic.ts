// The messages that carry requests and DNS questions through the simulated cluster: from the sender to a first machine, from
// there to the machine of a Pod, and back the same way.
import type { Micros } from '../../kernel/micros.ts'
import type {
  Distrust,
  DnsAnswer,
  DnsQuestion,
  NetworkAnswer,
  NetworkRequest,
} from '../../linux/sockets/requests.ts'
import type { Resolver } from '../../linux/sockets/resolv-conf.ts'

/** The sender of a request: a Pod; a node, which has an address and no Pod; or a computer outside, which has neither. */
export interface Asker {
  readonly address: string
  /** `namespace/name`. */
  readonly pod: string
  /** Absent: a Pod has the cluster's resolver. */
  readonly resolver?: Resolver
}

/** The destination that the first machine's rules choose for a request. */
export interface Target {
  /** The address that was asked for: a Service's, or the same as the next one. */
  readonly asked: string
  readonly address: string
  readonly port: number
  readonly node: string
  /** `namespace/name`; empty where it was not found by way of a Service. */
  readonly pod: string
  /** The Service that was asked for, as `namespace/name`; empty: it was an address of its own. */
  readonly service: string
  /** The address that the server sees in place of the sender's. Absent: the request was not masqueraded. */
  readonly source?: string
}

export interface TrafficRequest {
  readonly type: 'traffic-request'
  readonly id: number
  readonly asker: Asker
  readonly request: NetworkRequest
  /** Afterwards nobody waits for an answer. */
  readonly until: Micros
  /** The `seq` of this message on its first way; 0 on that way itself. */
  readonly visit: number
  /** The number of the stream that it is one of; 0: somebody asks this once. */
  readonly stream: number
  /** Null on the first way. */
  readonly target: Target | null
  /** The objects or the file by whose rules a proxy has forwarded it. Absent: it comes from the asker itself. */
  readonly by?: 'Ingress' | 'HTTPRoute' | 'nginx.conf'
}

export interface TrafficAnswer {
  readonly type: 'traffic-answer'
  readonly id: number
  readonly answer: NetworkAnswer
  /** The Pod or machine that the request reached; null: none. */
  readonly target: Target | null
}

export interface DnsRequest {
  readonly type: 'dns-request'
  readonly id: number
  readonly asker: Asker
  readonly question: DnsQuestion
}

/** From the sender's machine to the machine of a CoreDNS Pod. */
export interface DnsQuery {
  readonly type: 'dns-query'
  readonly id: number
  readonly asker: Asker
  readonly question: DnsQuestion
  readonly target: Target
}

export interface DnsResponse {
  readonly type: 'dns-response'
  readonly id: number
  readonly answer: DnsAnswer
}

/** The result of a request, as its `packet` event reports it. */
export interface RequestResult {
  /** The `seq` of its first message; 0: none was sent. */
  readonly visit: number
  readonly stream: number
  /** The Pod that asked, as `namespace/name`; empty: it was none. */
  readonly asker: string
  readonly kind: NetworkAnswer['kind']
  /** The HTTP status; 0: there was no answer. */
  readonly status: number
  /** The asker has refused the server's certificate. */
  readonly distrust?: Distrust
  /** The Pod that answered. */
  readonly pod: string
  readonly service: string
}

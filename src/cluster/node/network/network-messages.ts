// The messages that a node's network handles, with those that it sends to itself.

import type { Micros } from '../../../kernel/micros.ts'
import type { Message, ProcessId } from '../../../kernel/process.ts'
import type {
  DnsQuery,
  DnsRequest,
  DnsResponse,
  TrafficAnswer,
  TrafficRequest,
} from '../../network/traffic.ts'
import type { AskAgainMessage } from './core-dns.ts'
import type { Held } from './network-state.ts'
import type { PoliciesLateMessage } from './policies.ts'

/** A server has done the work for a request. */
export interface ReadyMessage extends Message {
  readonly type: 'answer-ready'
  readonly to: ProcessId
  readonly answer: TrafficAnswer
}

/** The first packet of a connection was dropped, and is sent once more. */
export interface ConnectAgainMessage extends Message {
  readonly type: 'connect-again'
  readonly held: Held
  readonly request: TrafficRequest
  readonly address: string
  readonly wait: Micros
}

export type Incoming =
  | TrafficRequest
  | ConnectAgainMessage
  | TrafficAnswer
  | DnsRequest
  | DnsQuery
  | DnsResponse
  | AskAgainMessage
  | PoliciesLateMessage
  | ReadyMessage

// Recognizes the first message of a request in the trace, and the event with its result.

import type {
  DnsRequest,
  DnsResponseMessage,
  RequestResult,
  TrafficRequest,
} from '../../../cluster/network/traffic.ts'
import type { Message } from '../../../simulator/process.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'
import { isMessage } from '../../../simulator/trace.ts'

export interface RequestStart {
  /** Matches the `key` of the request's outcome. */
  readonly key: string
  readonly host: string
  readonly stream: number
  /** ping resolves the name separately, so its request contains only the IP address. */
  readonly isPing: boolean
}

export interface RequestOutcome {
  readonly key: string
  readonly kind: RequestResult['kind']
  /** The HTTP status, or 0 if there is none. */
  readonly status: number
}

export function parseRequestStart(event: TraceEvent | undefined): RequestStart | undefined {
  if (event === undefined || !isMessage(event)) return undefined
  if (event.type === 'dns-request') {
    const { id, question } = event.message as Message & DnsRequest
    return { key: `${event.from} ${id}`, host: question.name, stream: 0, isPing: false }
  }
  // Only count messages to a machine's network process, which has an ID such as `node-1/cni`.
  if (event.type !== 'traffic-request' || !event.to.includes('/')) return undefined
  // `firstSeq` is the `seq` of the request's first message, and is 0 in that first message.
  const { firstSeq, request, stream } = event.message as Message & TrafficRequest
  return firstSeq === 0
    ? {
        key: String(event.seq),
        host: request.headers?.host ?? request.host,
        stream,
        isPing: request.protocol === 'icmp',
      }
    : undefined
}

const DNS_OUTCOMES = {
  records: 'answered',
  'no-such-name': 'unknown-host',
  'timed-out': 'timed-out',
} as const

export function parseRequestOutcome(event: TraceEvent): RequestOutcome | undefined {
  if (isMessage(event)) {
    if (event.type !== 'dns-response') return undefined
    const { id, answer: result } = event.message as Message & DnsResponseMessage
    return { key: `${event.to} ${id}`, kind: DNS_OUTCOMES[result.kind], status: 0 }
  }
  if (event.type !== 'packet' || event.step === 'routed') return undefined
  const { firstSeq, kind, status } = event.packet as RequestResult
  return { key: String(firstSeq), kind, status }
}

export const isServed = ({ kind, status }: RequestOutcome): boolean => kind === 'answered' && status < 400

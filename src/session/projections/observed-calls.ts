// Tracks the network calls that Pods make, keeping the latest connection and outcome for each caller and
// callee. The Application view draws each pair as a connection.

import type { Hop, PacketTraversal, Target } from '../../cluster/network/datapath/hops.ts'
import type { RequestResult } from '../../cluster/network/traffic.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { Table } from './tables.ts'
import type { View } from './view.ts'

export interface ObservedCall {
  /**
   * The calling Pod. `service` and `pod` identify the callee and may be empty. All three have the form
   * `namespace/name`.
   */
  readonly from: string
  readonly service: string
  readonly pod: string
  readonly port: number
  readonly isDns: boolean
  /** The number of connections that the caller has attempted. */
  readonly count: number
  /** The times of the latest result and the latest failure, in microseconds. */
  readonly endedAt: number
  readonly failedAt: number | null
  readonly droppedBy: 'Ingress' | 'Egress' | null
}

export interface ObservedCalls {
  readonly calls: Table<ObservedCall>
  /** The keys of the calls of each request in flight, by the request's `seq`. A proxy's call comes after its client's. */
  readonly inFlight: Table<readonly string[]>
}

const MAX_CALLS = 400

export const observedCalls: View<ObservedCalls> = {
  initial: { calls: Table.of(), inFlight: Table.of() },
  reduce: reduceCalls,
}

function reduceCalls(state: ObservedCalls, event: TraceEvent): ObservedCalls {
  if (isMessage(event)) return state
  if (event.type === 'hops') return recordHops(state, event.passage as PacketTraversal, event.at)
  const hasEnded = event.type === 'packet' && event.step !== 'routed'
  return hasEnded ? recordResult(state, event.packet as RequestResult, event.at) : state
}

function putBounded<T>(table: Table<T>, key: string, value: T): Table<T> {
  if (table.size < MAX_CALLS || table.has(key)) return table.put(key, value)
  const [oldest] = table.firstKeys(1)
  return (oldest === undefined ? table : table.remove(oldest)).put(key, value)
}

/**
 * The trace has no target for a DNS query or for a request that finds no endpoint, so this derives one from
 * the matching rule.
 */
function inferTargetFromRule(hops: readonly Hop[]): Partial<Target> | undefined {
  const hop = hops.find((candidate) => candidate.kind === 'dnat' || candidate.kind === 'no-endpoints')
  if (hop === undefined) return undefined
  return { ...(hop.kind === 'dnat' && hop.candidates[0]), service: hop.rule.name.split(':')[0] ?? '' }
}

function recordHops(state: ObservedCalls, traversal: PacketTraversal, at: number): ObservedCalls {
  const { request, flow, direction, hops, target } = traversal
  if (direction === 'reply') return state
  const lastHop = hops.at(-1)
  const droppedBy = lastHop?.kind === 'policy' && lastHop.failure !== undefined ? lastHop.direction : null
  // Every Pod sends DNS queries, so only those that a NetworkPolicy drops are recorded.
  if (flow === 'dns' && droppedBy === null) return state
  const keys = state.inFlight.get(String(request)) ?? []
  const send = hops.find((hop) => hop.kind === 'send')
  if (send?.host.kind !== 'pod') {
    const key = keys.at(-1) ?? ''
    const call = droppedBy === null ? undefined : state.calls.get(key)
    return call === undefined ? state : { ...state, calls: state.calls.put(key, { ...call, droppedBy }) }
  }
  const from = send.host.port.pod
  const { service = '', pod = '', port = 0 } = target ?? inferTargetFromRule(hops) ?? {}
  if (service === '' && pod === '') return state
  const key = `${from} ${service || pod}`
  const { endedAt = at, failedAt = null, count = 0 } = state.calls.get(key) ?? {}
  const call = {
    from,
    service,
    pod,
    port,
    isDns: flow === 'dns',
    count: count + 1,
    endedAt,
    failedAt,
    droppedBy,
  }
  return {
    calls: putBounded(state.calls, key, call),
    inFlight: putBounded(state.inFlight, String(request), [...keys, key]),
  }
}

function recordResult(
  state: ObservedCalls,
  { firstSeq: request, kind, status }: RequestResult,
  at: number,
): ObservedCalls {
  const keys = state.inFlight.get(String(request))
  if (keys === undefined) return state
  const hasFailed = kind !== 'answered' || status >= 500
  let { calls } = state
  for (const key of keys) {
    const call = calls.get(key)
    if (call !== undefined)
      calls = calls.put(key, { ...call, endedAt: at, ...(hasFailed && { failedAt: at }) })
  }
  return { calls, inFlight: state.inFlight.remove(String(request)) }
}

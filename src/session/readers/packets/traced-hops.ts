// Reads a request's hops from the trace as a single list that spans all of its packets and machines.

import type { Hop, PacketTraversal } from '../../../cluster/network/datapath/hops.ts'
import type { Packet } from '../../../linux/network/packet.ts'
import type { Recording } from '../../history/recording.ts'
import { traversalOf } from '../../projections/traversal-facts.ts'
import type { HopRef } from '../../protocol/packet-view.ts'
import type { RequestOutcome } from './request-outcome.ts'
import { isServed, parseRequestOutcome, parseRequestStart } from './request-outcome.ts'

export interface TracedHop extends HopRef {
  readonly at: number
  readonly hop: Hop
  /** The packet's passage through one machine, which this hop is part of. */
  readonly traversal: PacketTraversal
  /** The packet as it arrived at this hop. */
  readonly before: Packet
  /** The preceding hop, which may belong to another traversal. */
  readonly previous: Hop | undefined
  /** The index of the hop at which a program sent this packet. */
  readonly sendHopIndex: number
}

export interface TracedRequest {
  readonly hops: readonly TracedHop[]
  /** Undefined if the client is still waiting. */
  readonly outcome: RequestOutcome | undefined
}

/** The longest time that any client waits. It bounds the search for a request whose sender has died. */
const MAX_WAIT_MICROS = 300_000_000

const isApplicationHop = (hop: Hop | undefined): boolean => hop?.kind === 'resolve' || hop?.kind === 'proxy'

/** Collects a request's hops and outcome from the first `length` events. */
export function traceRequest(recording: Recording, request: number, length: number): TracedRequest {
  const first = recording.find(request)
  const key = parseRequestStart(first)?.key
  let hops: TracedHop[] = []
  if (first === undefined || key === undefined) return { hops, outcome: undefined }
  for (let position = recording.indexOf(request); position < length; position++) {
    const event = recording.event(position)
    if (event === undefined || event.at > first.at + MAX_WAIT_MICROS) break
    const outcome = parseRequestOutcome(event)
    if (outcome?.key === key) return { hops, outcome }
    const traversal = traversalOf(event)
    if (traversal?.request !== request) continue
    // A retry replaces the previous attempt, so that the path shows it only once.
    if (traversal.isRetry) hops = hops.slice(0, -(hops.at(-1)?.traversal.hops.length ?? 0))
    for (const [index, hop] of traversal.hops.entries()) {
      const last = hops.at(-1)
      const startsNewPacket =
        last === undefined || ((isApplicationHop(hop) || hop.kind === 'send') && !isApplicationHop(last.hop))
      const before = startsNewPacket ? hop.packet : last.hop.packet
      const sendHopIndex = startsNewPacket ? hops.length : last.sendHopIndex
      hops.push({
        seq: event.seq,
        index,
        at: event.at,
        hop,
        traversal,
        before,
        previous: last?.hop,
        sendHopIndex,
      })
    }
  }
  return { hops, outcome: undefined }
}

/** Cuts a failed request's hops at the point of failure, omitting the error's path back to the client. */
export function truncateAtFailure({ hops, outcome }: TracedRequest): readonly TracedHop[] {
  if (outcome === undefined || isServed(outcome)) return hops
  const lastRequestStart =
    hops.findLast(({ traversal }) => traversal.direction === 'request')?.sendHopIndex ?? 0
  const failureIndex = hops.findIndex(
    ({ hop }, index) =>
      index >= lastRequestStart &&
      (hop.failure !== undefined || (hop.kind === 'proxy' && (hop.status ?? 0) >= 400)),
  )
  return failureIndex < 0 ? hops : hops.slice(0, failureIndex + 1)
}

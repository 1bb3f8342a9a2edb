// Builds a request's path for the Packet view. The animated packet passes through every hop, but stops only
// where a decision is made.

import { machineSubnet } from '../../../cluster/network/datapath/tables.ts'
import { hopName, traversalOf } from '../../projections/traversal-facts.ts'
import type { HopRef, PacketPath, PacketStep, PacketStop } from '../../protocol/packet-view.ts'
import type { Session } from '../../session.ts'
import type { AddressBook } from './address-book.ts'
import { buildAddressBook } from './address-book.ts'
import { buildAddressHistory, describeAddressChange, describePacket } from './addresses.ts'
import { buildHopEvidence } from './evidence.ts'
import { buildFigure, findConnectionService } from './figures.ts'
import { assignSides, buildPacketMachine, locateHop } from './machines.ts'
import type { RequestOutcome } from './request-outcome.ts'
import { describeTimeout } from './texts/failures.ts'
import { describeHop } from './texts/hops.ts'
import type { TracedHop } from './traced-hops.ts'
import { traceRequest, truncateAtFailure } from './traced-hops.ts'
import { buildUnreachableEntryPath } from './unreachable-entry-node.ts'

/**
 * Builds the full path for a request's `seq`, or the path up to a lesson's `PacketStop` so that later hops
 * aren't revealed. Returns null if there is nothing to draw.
 */
export function buildPacketPath({ branch, length }: Session, target: number | PacketStop): PacketPath | null {
  const { recording } = branch
  const isFullPath = typeof target === 'number'
  const request = isFullPath ? target : (traversalOf(recording.find(target.to.seq))?.request ?? 0)
  const traced = traceRequest(recording, request, isFullPath ? length : recording.indexOf(target.to.seq) + 1)
  const findHopIndex = (ref: HopRef | null): number =>
    traced.hops.findIndex(({ seq, index }) => seq === ref?.seq && index === ref.index)
  const hops = isFullPath ? truncateAtFailure(traced) : traced.hops.slice(0, findHopIndex(target.to) + 1)
  const [first] = hops
  if (first === undefined)
    return isFullPath && traced.outcome?.kind === 'timed-out'
      ? buildUnreachableEntryPath(branch, request, length)
      : null
  const book = buildAddressBook(branch, recording.indexOf(first.seq) + 1, hops)
  const sides = assignSides(hops, book)
  const last = hops.length - 1
  const steps: PacketStep[] = []
  for (const [to, hop] of hops.entries()) {
    const endsStep = to === last || (isFullPath && isStop(hop, hops))
    if (!endsStep) continue
    const previous = isFullPath ? (steps.at(-1)?.to ?? 0) : findHopIndex(target.from)
    const from = previous < 0 ? hop.sendHopIndex : previous
    steps.push({
      from,
      to,
      ...buildStep(hop, hops.slice(0, to + 1), book, to === last ? traced.outcome : undefined),
    })
  }
  return {
    request,
    at: first.at,
    network: machineSubnet(first.traversal.machine),
    machines: [...new Set(sides.flat())].map((name) =>
      buildPacketMachine(name, traced.hops, book, first.traversal.machine),
    ),
    hops: hops.map((tracedHop, index) => ({
      location: locateHop(tracedHop),
      machines: sides[index] ?? [],
      sendHopIndex: tracedHop.sendHopIndex,
      packet: describePacket(tracedHop.hop.packet, book),
      service: findConnectionService(hops, tracedHop, book),
    })),
    steps,
  }
}

/**
 * The hops to stop at, by flow and direction. Null means nearly every hop, which applies to the client's
 * first packet. The other packets follow similar paths, so they have fewer stops.
 */
const STOPS = {
  dns: { request: ['resolve', 'dnat', 'deliver'], reply: ['deliver'] },
  backend: {
    request: ['proxy', 'dnat', 'policy-ingress', 'policy-egress', 'transmit', 'deliver'],
    reply: ['deliver'],
  },
  client: { request: null, reply: ['proxy', 'send', 'conntrack-reply', 'transmit', 'deliver'] },
}

function isStop({ hop, traversal, sendHopIndex }: TracedHop, hops: readonly TracedHop[]): boolean {
  if (hop.failure !== undefined) return true
  const { flow, direction } = traversal
  // Skip a delivery that is followed by a drop, which has the same location and is more informative.
  if (hop.kind === 'deliver' && hops.some((next) => next.previous === hop && next.hop.kind === 'drop'))
    return false
  const firstHop = hops[sendHopIndex]?.hop
  const isLaterDnsQuery = direction === 'request' && firstHop?.kind === 'resolve' && sendHopIndex > 0
  if (isLaterDnsQuery) return false
  const name = hopName(hop)
  return STOPS[flow][direction]?.includes(name) ?? (name !== 'receive' && name !== 'bridge-out')
}

/** @param outcome the request's result, if it ends at this hop */
function buildStep(
  traced: TracedHop,
  hopsSoFar: readonly TracedHop[],
  book: AddressBook,
  outcome: RequestOutcome | undefined,
): Omit<PacketStep, 'from' | 'to'> {
  const { hop, traversal, before, at } = traced
  const { flow, direction } = traversal
  const context = { traversal, before, owners: book.owners, outcome }
  const isSilentTimeout = outcome?.kind === 'timed-out' && hop.failure === undefined
  const isSeparatePart = flow === 'dns' || (flow === 'backend' && direction === 'request')
  return {
    part: isSeparatePart ? flow : direction,
    ...(isSilentTimeout ? describeTimeout(hop, context) : describeHop(hop, context)),
    ...describeAddressChange(traced),
    failure: isSilentTimeout ? 'dropped' : (hop.failure ?? null),
    figure: buildFigure(hopsSoFar),
    history: buildAddressHistory(hopsSoFar, book),
    evidence: buildHopEvidence(hop, traversal, at, book.list),
  }
}

// A `hops` event records the steps (hops) of a packet through one machine's network stack, in its `passage`
// field. This file flattens such an event into facts (strings that milestones match), and defines the names
// that milestones use to select a hop.

import type { Hop, PacketTraversal } from '../../cluster/network/datapath/hops.ts'
import type { TraceEvent } from '../../simulator/trace.ts'

/** A hop in the trace: the `seq` of its `hops` event, and its index there. */
export interface HopRef {
  readonly seq: number
  readonly index: number
}

export const traversalOf = (event: TraceEvent | undefined): PacketTraversal | undefined =>
  event !== undefined && 'passage' in event ? (event.passage as PacketTraversal) : undefined

/** Returns the hop's kind, with a suffix if that kind can occur twice in a `PacketTraversal`. */
export function hopName(hop: Hop): string {
  if (hop.kind === 'conntrack') return `conntrack-${hop.use}`
  return 'direction' in hop ? `${hop.kind}-${hop.direction.toLowerCase()}` : hop.kind
}

/** Returns the index of the first hop past index `after` with this name or kind, or -1 if there is none. */
export const findHop = (traversal: PacketTraversal | undefined, name: string, after: number): number =>
  traversal?.hops.findIndex((hop, index) => index > after && (hop.kind === name || hopName(hop) === name)) ??
  -1

function getFailureReason(hop: Hop | undefined): string {
  if (hop?.kind === 'drop') return hop.reason
  return hop?.failure === undefined ? '' : hop.kind
}

/**
 * `source` and `destination` are the packet's addresses on entering the machine, before the machine's rules
 * are applied. `failure` is empty unless the packet was dropped or rejected.
 */
export function traversalFacts({ request, stream, flow, direction, machine, hops }: PacketTraversal) {
  const packet = hops[0]?.packet
  const lastHop = hops.at(-1)
  const records = packet?.dns?.records
  return {
    request: String(request),
    stream: String(stream),
    flow,
    direction,
    machine: machine.name,
    hops: hops.map(hopName).join(' '),
    packet: packet?.type ?? '',
    source: packet?.source ?? '',
    destination: packet?.destination ?? '',
    name: packet?.dns?.name ?? '',
    answer: records === undefined ? '' : (records.at(-1)?.value ?? 'NXDOMAIN'),
    pod: lastHop?.kind === 'deliver' && lastHop.host.kind === 'pod' ? lastHop.host.port.pod : '',
    failure: lastHop?.failure ?? '',
    reason: getFailureReason(lastHop),
  }
}

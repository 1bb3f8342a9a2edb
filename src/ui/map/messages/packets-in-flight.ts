// Selects the packets to draw at a moment, and computes their places from the frame's flights and the virtual time. Pure.

import type { Language } from '../../../kernel/localized-text.ts'
import type { Flight } from '../../../session/protocol/frame.ts'
import type { Path, Point } from '../layout/geometry.ts'
import { pointAlong } from '../layout/geometry.ts'

export interface Packet {
  /** The flight's `seq`. If several flights travel as one, it is that of the first. */
  readonly seq: number
  readonly at: Point
  readonly kind: 'followed' | 'story' | 'noise'
  /** The number of messages that travel as one packet. */
  readonly count: number
  /** True if the message is lost. The packet breaks apart at this point of its route. */
  readonly lost: boolean
  readonly flight: Flight
}

/** The fraction of the route at which a lost message starts to break apart. */
export const breaksAt = 0.55
/** More than these on one line, in one direction, travel as one with a count. */
const aloneUpTo = 3

export const shareGone = (flight: Flight, now: number): number => {
  const way = flight.deliveredAt - flight.sentAt
  return way <= 0 ? 1 : Math.min(1, Math.max(0, (now - flight.sentAt) / way))
}

const kindOf = (flight: Flight): Packet['kind'] =>
  flight.followed ? 'followed' : flight.level === 'noise' ? 'noise' : 'story'

export interface Scene {
  readonly flights: readonly Flight[]
  readonly now: number
  readonly showNoise: boolean
  /** For people who asked for less motion: packets wait in the middle of their line. */
  readonly still: boolean
  readonly pathOf: (from: string, to: string) => Path | null
}

export function packetsAt({ flights, now, showNoise, still, pathOf }: Scene): readonly Packet[] {
  const packets: Packet[] = []
  const crowds = new Map<string, Flight[]>()
  for (const flight of flights) {
    if (now < flight.sentAt || now > flight.deliveredAt) continue
    if (flight.level === 'noise' && !flight.followed && !showNoise) continue
    if (flight.followed || flight.lost) {
      const packet = packetOf(flight, [flight])
      if (packet !== null) packets.push(packet)
      continue
    }
    const key = `${flight.from}\t${flight.to}`
    const crowd = crowds.get(key)
    if (crowd === undefined) crowds.set(key, [flight])
    else crowd.push(flight)
  }
  for (const crowd of crowds.values()) {
    const groups = crowd.length > aloneUpTo ? [crowd] : crowd.map((flight) => [flight])
    for (const group of groups) {
      const [first] = group
      const packet = first === undefined ? null : packetOf(first, group)
      if (packet !== null) packets.push(packet)
    }
  }
  // The followed message comes last, so it is drawn above the others.
  return packets.sort(
    (a, b) => Number(a.kind === 'followed') - Number(b.kind === 'followed') || a.seq - b.seq,
  )

  function packetOf(flight: Flight, group: readonly Flight[]): Packet | null {
    const path = pathOf(flight.from, flight.to)
    if (path === null) return null
    const share = still ? 0.5 : group.reduce((sum, each) => sum + shareGone(each, now), 0) / group.length
    const lost = flight.lost && (still || share >= breaksAt)
    return {
      seq: flight.seq,
      at: pointAlong(path, lost ? breaksAt : share),
      kind: kindOf(flight),
      count: group.length,
      lost,
      flight,
    }
  }
}

export interface Label {
  /** The message's id. If several messages say the same, it is the id of the first. */
  readonly seq: number
  readonly text: string
  readonly at: Point
}

/**
 * Returns at most `limit` labels, for the newest messages. Messages with the same text, such as a leader's to each follower,
 * share one label.
 */
export function labelsOf(
  packets: readonly Packet[],
  limit: number,
  language: Language,
): readonly (Label & { readonly lost: boolean })[] {
  const said = new Map<string, { seq: number; at: Point; times: number; sentAt: number; lost: boolean }>()
  for (const { kind, flight, at, lost } of packets) {
    if (kind !== 'followed' && !lost) continue
    const text = flight.words[language]
    const known = said.get(text)
    if (known === undefined) said.set(text, { seq: flight.seq, at, times: 1, sentAt: flight.sentAt, lost })
    else known.times++
  }
  return [...said]
    .sort(([, a], [, b]) => b.sentAt - a.sentAt)
    .slice(0, limit)
    .map(([text, { seq, at, times, lost }]) => ({
      seq,
      text: times > 1 ? `${text} ×${times}` : text,
      at,
      lost,
    }))
}

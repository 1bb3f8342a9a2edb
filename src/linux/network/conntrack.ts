// The entries of netfilter's connection tracking. An entry holds both directions of a connection, so it also holds its address
// translation. The time-outs are Linux's, with kube-proxy's for established connections.

import type { Packet, Tuple } from './packet.ts'
import { isIcmpError, isSameTuple, reversed } from './packet.ts'

export interface ConntrackEntry {
  /** The first packet as it arrived. */
  readonly original: Tuple
  /** The reply as it is expected to arrive. */
  readonly reply: Tuple
  /** `UNREPLIED` is TCP's `SYN_SENT`. Only UDP and ICMP are `REPLIED`. */
  readonly state: 'UNREPLIED' | 'REPLIED' | 'ESTABLISHED' | 'TIME_WAIT' | 'CLOSE'
  /** True if the connection began in IPVS mode. IPVS knows no others. */
  readonly isIpvs?: true
  /** Microseconds of virtual time. */
  readonly createdAt: number
  readonly expiresAt: number
}

const TCP_SECONDS = { UNREPLIED: 120, REPLIED: 120, ESTABLISHED: 86_400, TIME_WAIT: 120, CLOSE: 10 }
const DATAGRAM_SECONDS = 30

const expiry = ({ protocol }: Tuple, state: ConntrackEntry['state'], now: number): number =>
  now + (protocol === 'tcp' ? TCP_SECONDS[state] : DATAGRAM_SECONDS) * 1_000_000

/** @param sent the first packet as it leaves, after all translations */
export const newEntry = (original: Tuple, sent: Tuple, now: number): ConntrackEntry => ({
  original,
  reply: reversed(sent),
  state: 'UNREPLIED',
  createdAt: now,
  expiresAt: expiry(original, 'UNREPLIED', now),
})

export const isReplyTo = (entry: ConntrackEntry, packet: Tuple): boolean => isSameTuple(entry.reply, packet)

/** True if the entry changes an address or a port. */
export const translates = ({ original, reply }: ConntrackEntry): boolean =>
  !isSameTuple(reversed(original), reply)

/** The entry once the exchange that this reply stands for is over. An ICMP error leaves it as it is. */
export function afterReply(entry: ConntrackEntry, reply: Packet, now: number): ConntrackEntry {
  if (isIcmpError(reply.type)) return entry
  const ofTcp = reply.type === 'reset' ? 'CLOSE' : reply.keepsAlive === true ? 'ESTABLISHED' : 'TIME_WAIT'
  const state = reply.protocol === 'tcp' ? ofTcp : 'REPLIED'
  return { ...entry, state, expiresAt: expiry(reply, state, now) }
}

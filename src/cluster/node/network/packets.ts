// The entry point of a node's network. A program's request goes through the resolver to a socket, and every
// packet passes through `transport`. A delivered packet is handed to a server or to the socket that is
// waiting for it. Bandwidth is not modeled.

import { isSameTuple, reverseTuple } from '../../../linux/network/packet.ts'
import type { Address } from '../../../simulator/address.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Context, Delivery } from '../../../simulator/process.ts'
import type { ResponseMessage } from '../../api/messages.ts'
import type { DnsRequest, PacketMessage, ReplyPacket, TrafficRequest } from '../../network/traffic.ts'
import { cancelExpiredApiRequests, relayFromApiserver } from './api-relay.ts'
import { client, createNetworkClient } from './network-informers.ts'
import type { DeliveredPacket, NetworkState, NodeNetwork, PacketToRoute } from './network-state.ts'
import type { QueryTimeoutMessage } from './resolver.ts'
import { continueLookup, startNetworkCall } from './resolver.ts'
import { acceptQuery, acceptRequest } from './servers.ts'
import { completeCall } from './sockets.ts'
import type { DepartureMessage } from './transport.ts'
import { isRequest, recordTraversal, transportPacket } from './transport.ts'

const SWEEP_INTERVAL_MICROS = seconds(30)

export function createNetworkState(apiserver: Address, context: Context): NetworkState {
  const seed = Math.floor(context.random() * 2 ** 29)
  return {
    client: createNetworkClient(apiserver),
    watches: [],
    policyDeadline: 0,
    heldPackets: [],
    seed,
    // A packet carries its socket's ID across machines, so each machine starts at a random ID to avoid
    // collisions.
    nextId: seed,
    sockets: new Map(),
    apiRequests: new Map(),
    balancing: { connectionCounts: {}, affinity: {} },
    rangeOwners: new Map(),
    machine: null,
    sweptAt: context.now,
    roundRobinCounters: new Map(),
  }
}

const TRAFFIC_TYPES: ReadonlySet<string> = new Set([
  'traffic-request',
  'traffic-answer',
  'dns-request',
  'dns-query',
  'dns-response',
])

/** True if a message is a program's request, or a packet. */
export const isTraffic = ({ type }: Delivery): boolean => TRAFFIC_TYPES.has(type)

type IncomingMessage =
  | PacketMessage
  | TrafficRequest
  | DnsRequest
  | DepartureMessage
  | QueryTimeoutMessage
  | ResponseMessage

export function handleNetworkMessage(node: NodeNetwork, delivery: Delivery): void {
  const { state, context } = node
  const message = delivery.message as IncomingMessage
  if (context.now - state.sweptAt > SWEEP_INTERVAL_MICROS) sweep(node)
  // Only packets have `flight`. Its `host` is the owner of the destination socket, and is absent if the
  // packet still has to be routed.
  if ('flight' in message) {
    const { host } = message.flight
    context.cause = delivery.seq
    return processPacket(node, host === undefined ? { message, origin: { kind: 'wire' } } : { message, host })
  }
  if (message.type === 'traffic-request' || message.type === 'dns-request')
    return startNetworkCall(node, { message, seq: delivery.seq, caller: delivery.from })
  if (message.type === 'departure') return processPacket(node, message.departure)
  if (message.type === 'query-timeout') return handleQueryTimeout(node, message.id)
  if (relayFromApiserver(node, delivery)) return
  if (state.client.started) client.handle(state, delivery, context)
  // The message may have completed an initial list. Packets that still have to wait are held again.
  const { heldPackets } = state
  state.heldPackets = []
  for (const { cause, packet } of heldPackets) {
    context.cause = cause
    processPacket(node, packet)
  }
}

function processPacket(node: NodeNetwork, packet: PacketToRoute | DeliveredPacket): void {
  const deliveredPacket = 'origin' in packet ? transportPacket(node, packet) : packet
  if (deliveredPacket === undefined) return
  const { message, host } = deliveredPacket
  if (!isRequest(message)) return receiveReply(node, message)
  // Ignore a request whose deadline has passed.
  if (message.until < node.context.now) return
  if (message.type === 'dns-query') acceptQuery(node, { message, host })
  else acceptRequest(node, { message, host })
}

function receiveReply(node: NodeNetwork, message: ReplyPacket): void {
  const { packet } = message.flight
  const socket = node.state.sockets.get(message.id)
  if (socket === undefined) return
  const { call, sentPacket, lookup } = socket
  if (!isSameTuple(reverseTuple(packet), sentPacket))
    return recordTraversal(node, message, [
      { kind: 'drop', reason: 'unexpected-source', failure: 'dropped', packet },
    ])
  node.state.sockets.delete(message.id)
  if (message.type === 'dns-response') {
    if (lookup !== undefined)
      continueLookup(node, call, lookup, { ...message.answer, server: sentPacket.destination })
    return
  }
  const socketDetails = {
    address: sentPacket.destination,
    ...(packet.type === 'echo-reply' && { ttl: packet.ttl }),
    ...(packet.keepsAlive && { localPort: sentPacket.sourcePort }),
    ...(packet.type === 'time-exceeded' && { expiredAt: packet.reporter ?? '' }),
    ...(packet.type === 'host-unreachable' && { errno: 'No route to host' }),
  }
  completeCall(node, call, { ...message.answer, ...socketDetails }, message.target)
}

function handleQueryTimeout(node: NodeNetwork, id: number): void {
  const socket = node.state.sockets.get(id)
  if (socket?.lookup === undefined) return
  node.state.sockets.delete(id)
  continueLookup(node, socket.call, socket.lookup, {
    kind: 'timed-out',
    server: socket.sentPacket.destination,
  })
}

/** Removes expired sockets, apiserver requests and conntrack entries. */
function sweep(node: NodeNetwork): void {
  const { state, disk } = node
  const { now } = node.context
  state.sweptAt = now
  for (const [id, { deadline }] of state.sockets) if (deadline < now) state.sockets.delete(id)
  cancelExpiredApiRequests(node)
  for (const [key, { expiresAt }] of disk.conntrack?.toArray() ?? [])
    if (expiresAt <= now) disk.conntrack?.delete(key)
}

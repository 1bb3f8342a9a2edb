// Relays requests from programs to the apiserver, and its responses back. A streamed body, such as a watch, is
// buffered here until the program reads the next chunk (see `NetworkRequest.readsStream`).

import type { NetworkResponse } from '../../../linux/sockets/requests.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Delivery, ProcessId, SimulatorMessage } from '../../../simulator/process.ts'
import { formatBody, startsWatch, toStreamMessage } from '../../api/http-text.ts'
import type { ApiMessage, CancelMessage, StreamMessage } from '../../api/messages.ts'
import { toApiRequest } from './api-requests.ts'
import type { DeliveredRequest, NodeNetwork, RelayedApiRequest } from './network-state.ts'
import { buildResponsePacket } from './sockets.ts'
import { refuse, transportPacket } from './transport.ts'

/** Closing a socket sends no packet here, so a program that hasn't read for this long is assumed to have exited. */
const READER_TIMEOUT_MICROS = seconds(300)

export function forwardToApiserver(node: NodeNetwork, reader: DeliveredRequest, apiserver: ProcessId): void {
  const { state, context } = node
  const { request, until: expiresAt } = reader.message
  if (request.readsStream !== undefined) {
    const relayed = state.apiRequests.get(request.readsStream)
    if (relayed === undefined) return refuse(node, reader.message, reader.host, { type: 'reset' })
    return updateStream(node, request.readsStream, { ...relayed, reader, expiresAt })
  }
  // The informers' API client shares this connection, so use its counter to keep request IDs unique.
  const id = state.client.nextId++
  const seq = context.send(apiserver, toApiRequest(id, request))
  state.apiRequests.set(id, { apiserver, seq, reader, expiresAt, unread: null, hasEnded: false })
}

/** Returns true if a relayed request consumed the delivery. A reset returns false, because the informers need it too. */
export function relayFromApiserver(node: NodeNetwork, delivery: Delivery): boolean {
  const { apiRequests } = node.state
  const message = delivery.message as
    | ApiMessage
    | StreamMessage
    | Extract<SimulatorMessage, { type: 'reset' }>
  if (message.type === 'reset') {
    for (const [id, { apiserver, seq, reader }] of apiRequests) {
      if (apiserver !== message.peer || seq > message.upTo) continue
      apiRequests.delete(id)
      if (reader !== null) refuse(node, reader.message, reader.host, { type: 'reset' })
    }
    return false
  }
  const relayed = apiRequests.get(message.id)
  if (relayed === undefined) return false
  switch (message.type) {
    case 'response': {
      const { id, response } = message
      const { status, headers, body } = response
      if (startsWatch(response)) respond(node, id, relayed, { status, headers, body: '', stream: id })
      else respond(node, id, relayed, { status, headers, body: formatBody(body, 2) })
      return true
    }
    case 'watch':
    case 'watch-end':
    case 'stream': {
      const { id, stdout = '', exitCode, error } = toStreamMessage(message)
      const hasEnded = exitCode !== undefined || error !== undefined
      updateStream(node, id, { ...relayed, unread: (relayed.unread ?? '') + stdout, hasEnded })
      return true
    }
    default:
      return false
  }
}

function updateStream(node: NodeNetwork, id: number, relayed: RelayedApiRequest): void {
  const { unread, hasEnded } = relayed
  node.state.apiRequests.set(id, relayed)
  if (unread !== null)
    respond(node, id, relayed, { status: 200, headers: {}, body: unread, ...(!hasEnded && { stream: id }) })
}

type ResponseFields = Omit<Extract<NetworkResponse, { kind: 'answered' }>, 'kind' | 'address'>

/** Does nothing unless the program is waiting for a response. */
function respond(node: NodeNetwork, id: number, relayed: RelayedApiRequest, fields: ResponseFields): void {
  const { reader } = relayed
  if (reader === null) return
  const { state, context } = node
  const expiresAt = context.now + READER_TIMEOUT_MICROS
  if (fields.stream === undefined) state.apiRequests.delete(id)
  else state.apiRequests.set(id, { ...relayed, reader: null, unread: null, expiresAt })
  const { flight, target } = reader.message
  const response = { kind: 'answered', ...fields, address: flight.packet.destination } as const
  transportPacket(node, buildResponsePacket(node, reader, response, target))
}

export function cancelExpiredApiRequests({ state, context }: NodeNetwork): void {
  for (const [id, { apiserver, expiresAt }] of state.apiRequests) {
    if (expiresAt >= context.now) continue
    state.apiRequests.delete(id)
    const message: CancelMessage = { type: 'cancel', id }
    context.send(apiserver, message)
  }
}

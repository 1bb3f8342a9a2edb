// Counts each apiserver client's requests and watch events, so that list-watch can be compared with polling.
import type { ApiMessage } from '../../cluster/api/messages.ts'
import type { TraceEvent } from '../../simulator/trace.ts'
import { isMessage } from '../../simulator/trace.ts'
import { parseApiPath, processKind } from './facts.ts'
import { Table } from './tables.ts'
import type { View } from './view.ts'

export interface ClientTraffic {
  readonly lists: number
  readonly gets: number
  readonly writes: number
  readonly watches: number
  /** The number of events received on watches. */
  readonly events: number
  /** The number of error responses. */
  readonly failures: number
}

/** Keyed by the client's process ID. In a large cluster, clients on nodes are aggregated as `kind ×count`. */
export type Traffic = Readonly<Record<string, ClientTraffic>>

const ZERO_TRAFFIC: ClientTraffic = {
  lists: 0,
  gets: 0,
  writes: 0,
  watches: 0,
  events: 0,
  failures: 0,
}

export const trafficView: View<Table<ClientTraffic>, Traffic> = {
  initial: Table.of(),
  reduce: reduceTraffic,
  show: (traffic) => Object.fromEntries(traffic.entries()),
}

function reduceTraffic(traffic: Table<ClientTraffic>, event: TraceEvent): Table<ClientTraffic> {
  if (!isMessage(event)) return traffic
  const message = event.message as ApiMessage
  switch (message.type) {
    case 'request':
      return increment(traffic, event.from, classifyRequest(message))
    case 'watch':
      return message.event.type === 'BOOKMARK' ? traffic : increment(traffic, event.to, 'events')
    case 'response':
      return message.response.status >= 400 ? increment(traffic, event.to, 'failures') : traffic
    default:
      return traffic
  }
}

function classifyRequest({ request }: ApiMessage & { type: 'request' }): keyof ClientTraffic {
  if (request.method !== 'GET') return 'writes'
  if (request.query.watch === 'true' || request.query.watch === '1') return 'watches'
  return parseApiPath(request.path).name === '' ? 'lists' : 'gets'
}

function increment(
  traffic: Table<ClientTraffic>,
  client: string,
  kind: keyof ClientTraffic,
): Table<ClientTraffic> {
  const counts = traffic.get(client) ?? ZERO_TRAFFIC
  return traffic.put(client, { ...counts, [kind]: counts[kind] + 1 })
}

/**
 * Sums the clients on nodes by process kind, under keys such as `kubelet ×100`, because a list of thousands
 * would be unreadable.
 */
export function aggregateNodeTraffic(traffic: Table<ClientTraffic>): Traffic {
  const result: Record<string, ClientTraffic> = {}
  const sums = new Map<string, { clients: number; sum: ClientTraffic }>()
  for (const [client, counts] of traffic.entries()) {
    if (!client.includes('/')) {
      result[client] = counts
      continue
    }
    const kind = processKind(client)
    const { clients, sum } = sums.get(kind) ?? { clients: 0, sum: ZERO_TRAFFIC }
    sums.set(kind, { clients: clients + 1, sum: addTraffic(sum, counts) })
  }
  for (const [kind, { clients, sum }] of sums) result[`${kind} ×${clients}`] = sum
  return result
}

const addTraffic = (a: ClientTraffic, b: ClientTraffic): ClientTraffic => ({
  lists: a.lists + b.lists,
  gets: a.gets + b.gets,
  writes: a.writes + b.writes,
  watches: a.watches + b.watches,
  events: a.events + b.events,
  failures: a.failures + b.failures,
})

// Derives the state of each client's watches, which the page shows on its watch wire and in its status line.

import type { OpenRequestView, ProcessView, WatchView } from '../../projections/diagram-state.ts'
import type { DiagramTables } from '../../projections/diagram-tables.ts'
import { createPartitionCheck } from '../../projections/partitions.ts'
import type { EtcdStatus, WatchState, WatchStates } from '../../protocol/status-view.ts'

/** The processes to describe, with their watches and open requests. */
export interface Clients {
  readonly processes: readonly ProcessView[]
  readonly watches: readonly WatchView[]
  readonly requests: readonly OpenRequestView[]
}

export const listAllClients = ({ processes, watches, requests }: DiagramTables): Clients => ({
  processes: processes.values(),
  watches: watches.values(),
  requests: requests.values(),
})

/** This runs for every frame, so a large cluster must pass only the clients that the page has. */
export function readWatchStates(
  diagram: DiagramTables,
  etcd: EtcdStatus,
  { processes, watches, requests }: Clients,
): WatchStates {
  const isPartitioned = createPartitionCheck(diagram)
  // Events stop as soon as the server goes down or is partitioned, although the client detects this only
  // later.
  const isConnected = ({ client, server }: WatchView | OpenRequestView): boolean =>
    diagram.processes.get(server)?.up === true && !isPartitioned(client, server)
  const watching = collectClients(watches)
  const receiving = collectClients(watches.filter(isConnected))
  const listing = collectClients(
    requests.filter((request) => request.method === 'GET' && isConnected(request)),
  )
  const getState = ({ id, kind, up, leader }: ProcessView): WatchState => {
    if (!up) return 'none'
    if (kind === 'kube-apiserver') return etcd.leader === null ? 'broken' : 'open'
    if (receiving.has(id)) return 'open'
    if (leader === false && !watching.has(id)) return 'none'
    return listing.has(id) ? 'listing' : 'broken'
  }
  return Object.fromEntries(processes.map((process) => [process.id, getState(process)]))
}

const collectClients = (connections: readonly { readonly client: string }[]): ReadonlySet<string> =>
  new Set(connections.map(({ client }) => client))

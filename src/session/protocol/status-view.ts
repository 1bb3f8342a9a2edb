// The status of etcd and of each client's watches, which the backend derives from the diagram for each frame.

/** Based on which members are up. Unlike `EtcdLogView`, it counts frozen and partitioned members. */
export interface EtcdStatus {
  readonly upCount: number
  readonly quorum: number
  readonly lacksQuorum: boolean
  readonly leader: string | null
  /** True if a quorum of members is up but no leader has been elected yet. */
  readonly isElecting: boolean
  /** The votes that the candidate with the highest term has received. Votes in flight don't count. */
  readonly voteCount: number
}

/**
 * - `none`: the client is down, or is on standby and has no watches.
 * - `broken`: the client is running but receives no events.
 * - `listing`: the client has sent a list request and will watch afterward.
 */
export type WatchState = 'open' | 'none' | 'broken' | 'listing'

/** Keyed by process ID. In a large cluster, it covers only the control plane and the nodes in focus. */
export type WatchStates = Readonly<Record<string, WatchState>>

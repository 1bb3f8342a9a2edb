// The status of the cluster, etcd and each client's watches, which the backend derives for each frame.

export interface EtcdStatus {
  /** The number of members that are up and not frozen. */
  readonly upCount: number
  /** The largest number of those members that one of them can reach, including itself. */
  readonly connectedCount: number
  readonly quorum: number
  readonly lacksQuorum: boolean
  readonly leader: string | null
  /** True if a quorum of members is connected but no leader has been elected yet. */
  readonly isElecting: boolean
  /** The highest term of any candidate, or null if there is no candidate. */
  readonly electionTerm: number | null
  /** The votes that the candidate with the highest term has received. Votes in flight don't count. */
  readonly voteCount: number
}

/**
 * `waiting` means queued behind an earlier disk write. The last three states all mean that the entry is on
 * this member's disk: before the commit, in time for it, or only after it.
 */
export type ReplicationState =
  | 'absent'
  | 'waiting'
  | 'writing'
  | 'uncommitted'
  | 'persisted'
  | 'persistedLater'

/** Keyed by member ID. Empty before the first write. */
export type ReplicationStates = Readonly<Record<string, ReplicationState>>

/**
 * - `none`: the client is down, or is on standby and has no watches.
 * - `broken`: the client is running but receives no events.
 * - `listing`: the client has sent a list request and will watch afterward.
 */
export type WatchState = 'open' | 'none' | 'broken' | 'listing'

/** Keyed by process ID. In a large cluster, it covers only the control plane and the nodes in focus. */
export type WatchStates = Readonly<Record<string, WatchState>>

/**
 * A change in progress. `losing` means that requests are failing, and `resuming` that the scheduler or
 * controller manager is down or acquiring its Lease. `starting` and `stopping` refer to the user's Pods.
 */
export type Transition = 'losing' | 'resuming' | 'starting' | 'stopping'

/** A program in a Pod that is a client of kube-apiserver. */
export interface OperatorStatus {
  /** Each kind has a separate list and watch. The state is `open` only once all of the watches are open. */
  readonly watchState: WatchState
  /** The custom kind that it watches, or else the kind of its first watch. Empty if it has no watch. */
  readonly primaryKind: string
  /** The custom resources that it watches or is about to watch, each as `plural.group`. */
  readonly customResources: readonly string[]
}

/** Keyed by process ID. In a large cluster, it covers only the nodes in focus. */
export type OperatorStatuses = Readonly<Record<string, OperatorStatus>>

// Data about a large cluster that a page gets beside the stage's tables.

/** The nodes and Pods of a large cluster that the user looks at. Only these are complete in the stage's tables. */
export interface FleetFocus {
  readonly nodes: readonly string[]
  /** Uids. Their nodes are in focus, too. */
  readonly pods: readonly string[]
}

/** An overview of a large cluster: a few bytes for each node. The stage's tables have only the nodes in focus (`focus`). */
export interface FleetPatch {
  /** The names of the nodes, in the order of their places. Only the first frame has them. */
  readonly names?: readonly string[]
  /** The places of the nodes that changed. The next three fields describe these nodes. */
  readonly places: Uint16Array
  /** Flags of each node: has power (1), the Ready condition (0 not recorded, 2 True, 4 False, 6 Unknown), cordoned (8). */
  readonly states: Uint8Array
  /** The number of Pods on each node. */
  readonly counts: Uint16Array
  /** The looks of all these Pods, one after the other (see `PodLook`). */
  readonly looks: Uint8Array
  /** Totals of the cluster: Pods, ready Pods, and open watches of the nodes. */
  readonly pods: number
  readonly ready: number
  readonly watches: number
}

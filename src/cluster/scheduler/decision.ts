// A complete scheduling decision as plain data: the `decision` field of the trace's `schedule` event. Tables
// are stored by column, so entry i of every column describes `nodes[i]`. The UI renders a decision as a grid
// of nodes × plugins.

/** The maximum number of nodes that a decision describes individually. */
export const MAX_DETAILED_NODES = 100

/** `PASSED` and `NOT_EVALUATED` are the special values of `Decision.rejectedBy`. */
export const PASSED = -1
export const NOT_EVALUATED = -2

export interface ScoreColumn {
  readonly plugin: string
  readonly weight: number
  /** The plugin's score before normalization, or null for a node that was not scored. */
  readonly raw: readonly (number | null)[]
  /** The score normalized to the range 0 to 100. */
  readonly normalized: readonly (number | null)[]
}

export interface Decision {
  /** The attempt number, starting at 1. */
  readonly attempt: number
  /** The event that brought the Pod into the queue this time: "PodAdd", "NodeAdd", "AssignedPodDelete", "BackoffComplete", … */
  readonly trigger: string
  /** The time since the Pod was added to the queue or last failed. */
  readonly queuedMicros: number
  /** The number of nodes in the cluster. */
  readonly allNodes: number
  /** The number of nodes that the search visited. `feasible` is the number that passed all filters. */
  readonly evaluated: number
  readonly feasible: number
  /** The first node evaluated. Each search starts where the previous one ended. */
  readonly startNode: string | null
  readonly nodes: readonly string[]
  /** The number of evaluated nodes that are omitted from `nodes`. */
  readonly moreNodes: number
  /** The filter plugins in execution order. Filtering a node stops at the first rejection. */
  readonly filters: readonly string[]
  /** Filter plugins that don't apply to this Pod. */
  readonly skippedFilters: readonly string[]
  /**
   * For each node, the index in `filters` of the plugin that rejected it, -1 if it passed, or -2 if it wasn't
   * evaluated.
   */
  readonly rejectedBy: readonly number[]
  /** For each node, the reasons for its rejection. Empty if no listed node was rejected. */
  readonly reasons: readonly (readonly string[])[]
  /** Empty if fewer than two nodes were feasible, because scoring is skipped. */
  readonly scores: readonly ScoreColumn[]
  readonly skippedScores: readonly string[]
  /** The sum of normalized × weight; null for a node that was not scored. */
  readonly totals: readonly (number | null)[]
  /** The number of nodes with the highest total. One of them is selected at random. */
  readonly ties: number
  /** The selected node, or null if no node is feasible. */
  readonly chosen: string | null
  /** The failure message, or an empty string on success. */
  readonly message: string
}

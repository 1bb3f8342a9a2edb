// The cluster at one moment: the tables of `StageView`, and a few that only other projections read. Tables share all rows that
// did not change, so that a reducer costs the same in a cluster of any size.
import type { StageView } from './stage-view.ts'
import type { Table } from './tables.ts'

/** The newest leader of a component that has only one active replica. It stays after the leader is lost. */
export interface Leader {
  readonly id: string
  /** The term of an etcd leader; 0 for a leader by Lease. */
  readonly term: number
  /** The moment at which the leader stopped working; null: it works. */
  readonly lostAt: number | null
}

export type StageState = {
  readonly [Name in keyof StageView]: Table<StageView[Name][string]>
} & {
  /** Pods without a node, by uid, in the order in which they came. */
  readonly waiting: Table<true>
  /** Keyed by the component's kind: `etcd`, `kube-scheduler`. */
  readonly leaders: Table<Leader>
}

/** Replaces one table. Returns the same state object if nothing changed. */
export const change = <Name extends keyof StageState>(
  state: StageState,
  name: Name,
  table: StageState[Name],
): StageState => (state[name] === table ? state : { ...state, [name]: table })

// The extension points, as pkg/scheduler/framework has them. A plugin is an object of pure functions; what it works out
// for a Pod once (PreFilter, PreScore) is handed to its Filter and Score as `prepared`.

import type { KubeObject, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { VolumePlan } from '../volumes.ts'
import type { ClusterEvent, QueueingHint } from './cluster-event.ts'
import type { SchedulableNode } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'
import type { Status } from './status.ts'

/** The cluster around the node at hand, as far as plugins may know it. */
export interface Snapshot {
  readonly nodes: readonly SchedulableNode[]
  /** On how many nodes an image of this name is. */
  imageNodes(image: string): number
  /** True where a Pod of lower priority than this has a place on the node. */
  hasLowerPriorityPods(node: string, priority: number): boolean
  /** All Pods that are on nodes, or about to be: to go through them is for rare cases. */
  allPods(): readonly PlacedPod[]
  /** The Pods on nodes that want to be beside other Pods or away from them. */
  podsWithAffinity(): readonly PlacedPod[]
  readonly objects: ObjectView
}

/** Volumes, their claims and classes, Services and workloads, as the informers have them. */
export interface ObjectView {
  get<T extends KubeObject>(ref: ResourceRef<T>, key: string): T | undefined
  list<T extends KubeObject>(ref: ResourceRef<T>): readonly T[]
  /** The volumes that claims are about to get, by the uid of a Pod. The informers may not show them yet. */
  readonly volumePlans: ReadonlyMap<string, VolumePlan>
  /** True if a class that nobody has defined gives a network disk. */
  readonly hasNetworkDisks: boolean
}

export interface PlacedPod {
  readonly pod: Pod
  readonly node: string
}

export interface Prepared<State> {
  /** A rejection of the Pod as a whole, or Skip. */
  readonly status?: Status
  readonly state?: State
  /** The only nodes that can do, where that is known at once; null is every node. */
  readonly nodeNames?: readonly string[] | null
}

export interface QueuedBefore {
  readonly pod: Pod
  /** The time when the Pod came, or failed last. */
  readonly timestamp: number
}

export interface PostFilterInput {
  readonly pod: PodInfo
  readonly snapshot: Snapshot
  /** Each node that was rejected by a Filter, with the reason. Nodes that are absent were ruled out before. */
  readonly statuses: ReadonlyMap<string, Status>
  /** False if a PreFilter rejected the Pod, so that the later ones have not run. */
  readonly isPrepared: boolean
  /** The node on which room was made for the Pod before. */
  readonly nominated: string | null
  /** The node as it is, to try how it would be. */
  dryRun(node: SchedulableNode): DryRun
}

export interface DryRun {
  /** The verdict of the Filters. */
  check(): Status | null
  /** The same with a Pod more or less on the node. */
  with(other: Pod, sign: 1 | -1): DryRun
}

/** Room for a Pod: on this node, once these are gone. */
export interface Nomination {
  readonly node: string
  readonly victims: readonly Pod[]
}

export interface PostFilterResult {
  /** Null: it helps. */
  readonly status: Status | null
  /** Null: what was made room before is given up. Undefined: it stays as it is. */
  readonly nomination?: Nomination | null
}

/** The Bind plugin's order to the scheduler. */
export interface BindingRequest {
  readonly pod: Pod
  readonly node: string
}

/** A task of the scheduler: writes, and waits, that have to come before the Pod is bound. */
export interface PreBindWork {
  readonly task: string
  readonly argument: unknown
}

export interface Plugin<FilterState = unknown, ScoreState = unknown> {
  readonly name: string
  /** The verdict on whether a Pod may enter the active queue at all. */
  preEnqueue?(pod: Pod): Status | null
  /** Text that sorts as the Pods shall be tried; the queue is an ordered map, so order is a key and no comparison. */
  queueSortKey?(queued: QueuedBefore): string
  preFilter?(pod: PodInfo, snapshot: Snapshot): Prepared<FilterState>
  /** The findings of `preFilter` if there were another Pod more or less on this node. Absent: the same. */
  recount?(pod: PodInfo, prepared: FilterState, other: Pod, node: SchedulableNode, sign: 1 | -1): FilterState
  filter?(pod: PodInfo, node: SchedulableNode, prepared: FilterState): Status | null
  /** Runs when no node is left, and may make room. The text goes at the end of the message. */
  postFilter?(input: PostFilterInput): PostFilterResult
  /** @param nodes those that passed the filters */
  preScore?(pod: PodInfo, snapshot: Snapshot, nodes: readonly SchedulableNode[]): Prepared<ScoreState>
  score?(pod: PodInfo, node: SchedulableNode, prepared: ScoreState): number
  /** Brings raw scores into 0 to 100; equal ones stay equal. Without it, raw scores are in that range already. */
  normalizeScores?(scores: readonly number[]): readonly number[]
  reserve?(pod: PodInfo, node: string): Status | null
  /** Takes back what `reserve` took, and bears being called without it. */
  unreserve?(pod: PodInfo, node: string): void
  permit?(pod: PodInfo, node: string): Status | null
  /** At most one plugin has work for a Pod. */
  preBind?(pod: PodInfo, node: string, snapshot: Snapshot): Status | PreBindWork | null
  bind?(pod: PodInfo, node: string): BindingRequest
  /** Says which events may help a Pod that this plugin rejected. */
  queueingHint?(pod: Pod, event: ClusterEvent): QueueingHint
}

export const MAX_NODE_SCORE = 100

/** Scales so that the highest score is 100; `reverse` makes the lowest the best. */
export function defaultNormalize(scores: readonly number[], reverse: boolean): readonly number[] {
  let highest = 0
  for (const score of scores) if (score > highest) highest = score
  if (highest === 0) return reverse ? scores.map(() => MAX_NODE_SCORE) : scores
  return scores.map((score) => {
    const scaled = Math.trunc((MAX_NODE_SCORE * score) / highest)
    return reverse ? MAX_NODE_SCORE - scaled : scaled
  })
}

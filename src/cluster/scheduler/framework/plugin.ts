// The extension points of pkg/scheduler/framework. A plugin is an object of pure functions. The `state` that
// it computes once per Pod in PreFilter or PreScore is passed to its Filter or Score.

import type { KubeObject, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import type { VolumePlan } from '../volumes.ts'
import type { ClusterEvent, QueueingHint } from './cluster-event.ts'
import type { SchedulableNode } from './node-info.ts'
import type { PodInfo } from './pod-info.ts'
import type { Status } from './status.ts'

/** The view of the cluster that is available to plugins. */
export interface Snapshot {
  readonly nodes: readonly SchedulableNode[]
  countNodesWithImage(image: string): number
  /** Returns true if the node has a Pod with a priority below `priority`. */
  hasLowerPriorityPods(node: string, priority: number): boolean
  /** Lists all bound and assumed Pods. This is expensive, so avoid it on common paths. */
  allPods(): readonly AssignedPod[]
  /** Lists the assigned Pods that have inter-Pod affinity or anti-affinity. */
  podsWithAffinity(): readonly AssignedPod[]
  readonly objects: ObjectLister
}

/** Reads volumes, claims, StorageClasses, Services, workloads and budgets from the informer caches. */
export interface ObjectLister {
  get<T extends KubeObject>(ref: ResourceRef<T>, key: string): T | undefined
  list<T extends KubeObject>(ref: ResourceRef<T>): readonly T[]
  /** Volume bindings in progress, keyed by Pod UID. The informers may not reflect them yet. */
  readonly volumePlans: ReadonlyMap<string, VolumePlan>
  /** True if a claim whose StorageClass doesn't exist is provisioned as a network disk. */
  readonly hasNetworkDisks: boolean
}

export interface AssignedPod {
  readonly pod: Pod
  readonly node: string
}

/** The result of PreFilter or PreScore. */
export interface PrepareResult<State> {
  /** Skip, or a rejection that applies to all nodes. */
  readonly status?: Status
  readonly state?: State
  /** Restricts filtering to these nodes. Null means all nodes. */
  readonly nodeNames?: readonly string[] | null
}

export interface QueueSortInput {
  readonly pod: Pod
  /** When the Pod was added to the queue or last failed. */
  readonly timestamp: number
}

export interface PostFilterInput {
  readonly pod: PodInfo
  readonly snapshot: Snapshot
  /** The status of each node that a Filter rejected. Missing nodes were ruled out by PreFilter. */
  readonly statuses: ReadonlyMap<string, Status>
  /** False if a PreFilter plugin rejected the Pod, in which case the later ones didn't run. */
  readonly preFilterPassed: boolean
  /** The node nominated by an earlier preemption, if any. */
  readonly nominatedNodeName: string | null
  /** Starts a dry run from the node's current state. */
  dryRun(node: SchedulableNode): DryRun
}

/** A node with Pods hypothetically added or removed, on which preemption tests its choice of victims. */
export interface DryRun {
  /** Returns the first Filter rejection, or null if the Pod fits. */
  runFilters(): Status | null
  /** Returns a dry run with `other` added to (1) or removed from (-1) the node. */
  withPod(other: Pod, sign: 1 | -1): DryRun
}

/** A node on which the Pod fits once the victims are evicted. */
export interface Nomination {
  readonly node: string
  readonly victims: readonly Pod[]
}

export interface PostFilterResult {
  /** Null on success. */
  readonly status: Status | null
  /** Null clears the existing nomination, and undefined keeps it. */
  readonly nomination?: Nomination | null
}

/** The binding that the Bind plugin tells the scheduler to send. */
export interface BindingRequest {
  readonly pod: Pod
  readonly node: string
}

/** A scheduler task that must complete before the Pod is bound. */
export interface PreBindTask {
  readonly task: string
  readonly argument: unknown
}

export interface Plugin<FilterState = unknown, ScoreState = unknown> {
  readonly name: string
  /** Decides whether a Pod may enter the active queue. */
  preEnqueue?(pod: Pod): Status | null
  /**
   * Returns a key that sorts Pods in scheduling order. The queue is an ordered map, so it needs a key instead
   * of a comparator.
   */
  queueSortKey?(input: QueueSortInput): string
  preFilter?(pod: PodInfo, snapshot: Snapshot): PrepareResult<FilterState>
  /**
   * Returns the `preFilter` state with `other` added to (1) or removed from (-1) the node. If omitted, the
   * state is unchanged.
   */
  updatePreFilterState?(
    pod: PodInfo,
    state: FilterState,
    other: Pod,
    node: SchedulableNode,
    sign: 1 | -1,
  ): FilterState
  filter?(pod: PodInfo, node: SchedulableNode, state: FilterState): Status | null
  /** Runs when no node is feasible, and may nominate one. Its reasons are appended to the failure message. */
  postFilter?(input: PostFilterInput): PostFilterResult
  /** @param nodes the nodes that passed the filters */
  preScore?(pod: PodInfo, snapshot: Snapshot, nodes: readonly SchedulableNode[]): PrepareResult<ScoreState>
  score?(pod: PodInfo, node: SchedulableNode, state: ScoreState): number
  /**
   * Scales raw scores to the range 0 to 100, preserving ties. If omitted, raw scores must already be in that
   * range.
   */
  normalizeScores?(scores: readonly number[]): readonly number[]
  reserve?(pod: PodInfo, node: string): Status | null
  /** Undoes `reserve`. Must be safe to call even if `reserve` didn't run. */
  unreserve?(pod: PodInfo, node: string): void
  permit?(pod: PodInfo, node: string): Status | null
  /** At most one plugin may return a task for a given Pod. */
  preBind?(pod: PodInfo, node: string, snapshot: Snapshot): Status | PreBindTask | null
  bind?(pod: PodInfo, node: string): BindingRequest
  /** Decides whether an event may make a Pod that this plugin rejected schedulable. */
  queueingHint?(pod: Pod, event: ClusterEvent): QueueingHint
}

export const MAX_NODE_SCORE = 100

/** Scales so that the highest score is 100; `reverse` makes the lowest the best. */
export function defaultNormalizeScore(scores: readonly number[], reverse: boolean): readonly number[] {
  let maxScore = 0
  for (const score of scores) if (score > maxScore) maxScore = score
  if (maxScore === 0) return reverse ? scores.map(() => MAX_NODE_SCORE) : scores
  return scores.map((score) => {
    const scaled = Math.trunc((MAX_NODE_SCORE * score) / maxScore)
    return reverse ? MAX_NODE_SCORE - scaled : scaled
  })
}

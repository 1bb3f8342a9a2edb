// The scheduler's configuration, state and informers.

import type { Address } from '../../simulator/address.ts'
import type { CowMap } from '../../simulator/collections/cow-map.ts'
import type { Context } from '../../simulator/process.ts'
import type { Effect, TaskTable, Token } from '../../simulator/task.ts'
import { REPLICATION_CONTROLLERS, STATEFUL_SETS } from '../api/groups/apps.ts'
import { DISRUPTION_BUDGETS } from '../api/groups/policy.ts'
import type { KubeObject, Pod } from '../api/objects.ts'
import type { ResourceRef } from '../api/resources.ts'
import { NAMESPACES, NODES, PODS, REPLICA_SETS, SERVICES } from '../api/resources.ts'
import { PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES, STORAGE_CLASSES } from '../api/volumes/objects.ts'
import type { EventRecorderState } from '../client/event-recorder.ts'
import type { ClientState, InformerSpec } from '../client/index.ts'
import type { LeaderElectionState } from '../client/leader-election.ts'
import type { Cache } from './cache/cache.ts'
import type { Snapshot } from './framework/plugin.ts'
import type { PodInfo } from './framework/pod-info.ts'
import type { Framework } from './framework/registry.ts'
import { createFramework } from './framework/registry.ts'
import { defaultPlugins } from './plugins/index.ts'
import type { QueuedPod } from './queue/queued-pod.ts'
import type { SchedulingQueue } from './queue/scheduling-queue.ts'
import type { VolumePlan } from './volumes.ts'

export interface SchedulerConfig {
  readonly apiserver: Address
  /** The apiserver request rate limit. Upstream's default is 50 per second, with a burst of 100. */
  readonly qps?: number
  readonly burst?: number
  /** If null or absent, the percentage adapts to the cluster size. */
  readonly percentageOfNodesToScore?: number | null
  /** Copied from the cluster profile. */
  readonly hasNetworkDisks?: boolean
}

export interface Attempt {
  readonly queuedPod: QueuedPod
  readonly uid: string
  /** The latest version of the Pod, or null if it has been deleted. */
  pod: Pod | null
}

export interface NominatedPod {
  readonly info: PodInfo
  readonly node: string
}

export interface SchedulerState {
  readonly client: ClientState
  readonly tasks: TaskTable
  readonly recorder: EventRecorderState
  readonly percentageOfNodesToScore: number | null
  readonly hasNetworkDisks: boolean
  election: LeaderElectionState
  queue: SchedulingQueue
  cache: Cache
  /** Pods that are waiting for preemption to free up their nominated node, keyed by UID. */
  readonly nominations: CowMap<NominatedPod>
  /** Volume bindings in progress, keyed by the UID of the waiting Pod. */
  readonly volumePlans: Map<string, VolumePlan>
  /** Set once a Pod's affinity selects Namespaces. Upstream watches them from the start. */
  watchesNamespaces: boolean
  currentAttempt: Attempt | null
  /** The index at which the next search for feasible nodes starts. */
  nextStartNodeIndex: number
  /** When the queue's flush timer fires, or 0 if it isn't set. */
  flushAt: number
}

/** The interface through which the scheduling and binding cycles use the scheduler process. */
export interface SchedulerHost {
  readonly framework: Framework
  getLatestPod(state: SchedulerState, key: string): Pod | undefined
  /** Returns the view of the cluster for one scheduling cycle. */
  snapshot(state: SchedulerState): Snapshot
  /** Sends a request without a task. The token identifies the handler of the response. */
  send(state: SchedulerState, request: Effect, token: Token, context: Context): void
  startTask(state: SchedulerState, name: string, args: readonly unknown[], context: Context): void
  recordEvent(
    state: SchedulerState,
    pod: Pod,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
    context: Context,
  ): void
}

export const SCHEDULER_NAME = 'default-scheduler'

export const framework = createFramework(defaultPlugins)

/** Resources whose changes may unblock Pods that are waiting for volumes. */
const storageInformers: readonly InformerSpec[] = [
  { ref: PERSISTENT_VOLUME_CLAIMS },
  { ref: PERSISTENT_VOLUMES },
  { ref: STORAGE_CLASSES },
]

export const isStorageResource = (ref: ResourceRef<KubeObject>): boolean =>
  storageInformers.some((informer) => informer.ref === ref)

export const informers: readonly InformerSpec[] = [
  // Completed Pods use no resources, so the scheduler doesn't watch them.
  { ref: PODS, fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed' },
  { ref: NODES },
  ...storageInformers,
  // The selectors of these resources identify the Pods of one workload, for default topology spreading.
  { ref: SERVICES },
  { ref: REPLICA_SETS },
  { ref: STATEFUL_SETS },
  { ref: REPLICATION_CONTROLLERS },
  // Preemption prefers victims whose budget allows a disruption.
  { ref: DISRUPTION_BUDGETS },
]

const NAMESPACE_INFORMERS: readonly InformerSpec[] = [{ ref: NAMESPACES }]
const NO_INFORMERS: readonly InformerSpec[] = []

export const getExtraInformers = ({ watchesNamespaces }: SchedulerState): readonly InformerSpec[] =>
  watchesNamespaces ? NAMESPACE_INFORMERS : NO_INFORMERS

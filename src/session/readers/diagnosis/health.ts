// Determines whether the cluster has converged to its desired state. The diagnosis ignores work in progress,
// so a cluster without problems may still be in the middle of a rollout.

import type { KubeObject } from '../../../cluster/api/objects.ts'
import type { PodView } from '../../projections/diagram-state.ts'
import type { ClusterView } from './cluster-view.ts'
import { diagnose } from './diagnose.ts'
import { listStoredObjects } from './inventory.ts'

/** The fields of replicated workloads. The names of the status counters vary by kind. */
interface Workload extends KubeObject {
  readonly spec?: {
    readonly replicas?: number
    readonly paused?: boolean
    readonly updateStrategy?: {
      readonly type?: string
      readonly rollingUpdate?: { readonly partition?: number }
    }
  }
  readonly status?: Readonly<Record<string, number | undefined>>
}

/** The kinds that keep a number of Pods ready. */
export const REPLICATED_KINDS: readonly string[] = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
]

export const subjectOf = ({ kind, metadata: { namespace, name } }: KubeObject): string =>
  [kind, ...(namespace === undefined ? [] : [namespace]), name].join('/')

/** Returns the Pods of a workload, or the Pod itself if the object is a Pod. */
export function listPods({ diagram }: ClusterView, { kind, metadata }: KubeObject): readonly PodView[] {
  const ownerKey = `${kind}/${metadata.name}`
  const children = diagram.workloads
    .values()
    .filter(({ namespace, owner }) => namespace === metadata.namespace && owner === ownerKey)
  const owners = new Set([ownerKey, ...children.map((child) => `${child.kind}/${child.name}`)])
  return diagram.pods
    .values()
    .filter(({ existsInApi, namespace }) => existsInApi && namespace === metadata.namespace)
    .filter(({ name, owner }) => (kind === 'Pod' ? name === metadata.name : owners.has(owner ?? '')))
}

export interface Readiness {
  /** The number of ready Pods according to the object's status. */
  readonly recorded: number
  /**
   * The number of ready Pods that are actually running. The API keeps reporting Ready for about a minute
   * after a node fails.
   */
  readonly running: number
}

/** @param object a Pod, or an object of one of the `REPLICATED_KINDS` */
export function getReadiness(cluster: ClusterView, object: KubeObject): Readiness {
  const { status } = object as Workload
  const ready = listPods(cluster, object).filter((pod) => pod.ready && !pod.deleting)
  const isRunning = ({ node, containers }: PodView): boolean =>
    cluster.diagram.hosts.get(node ?? '')?.up === true && containers.some(({ state }) => state === 'running')
  return {
    recorded: object.kind === 'Pod' ? ready.length : (status?.readyReplicas ?? status?.numberReady ?? 0),
    running: ready.filter(isRunning).length,
  }
}

/**
 * Describes what the rollout is waiting for. Returns undefined if all desired Pods are ready and up to date.
 * Old Pods are accepted if the update is paused, partitioned or `OnDelete`.
 */
export function describeIncompleteRollout(workload: Workload): string | undefined {
  const { kind, metadata, spec = {}, status = {} } = workload
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0))
    return 'its controller has not seen its last change'
  const desired = spec.replicas ?? status.desiredNumberScheduled ?? 0
  const ready = status.readyReplicas ?? status.numberReady ?? 0
  if (ready !== desired) return `${ready} of ${desired} Pods are ready`
  const { type, rollingUpdate } = spec.updateStrategy ?? {}
  const isUpdateSuspended = spec.paused === true || type === 'OnDelete' || (rollingUpdate?.partition ?? 0) > 0
  const updated = status.updatedReplicas ?? status.updatedNumberScheduled ?? 0
  const hasRollouts = kind !== 'ReplicaSet' && kind !== 'ReplicationController'
  if (isUpdateSuspended || !hasRollouts) return undefined
  if (updated !== desired) return `${updated} of ${desired} Pods are updated`
  // The counts above also match if all ready Pods are old and an equal number of new Pods never start.
  const oldReplicas = kind === 'Deployment' ? (status.replicas ?? 0) - updated : 0
  return oldReplicas > 0 ? `${oldReplicas} of its Pods are still old` : undefined
}

/** Returns a message for each incomplete rollout and for each Pod that is unready or terminating. */
export function listPendingWork(cluster: ClusterView): readonly string[] {
  const workloads = REPLICATED_KINDS.flatMap((kind) => listStoredObjects(cluster.objects, kind)).flatMap(
    (workload) => {
      const reason =
        workload.metadata.ownerReferences === undefined ? describeIncompleteRollout(workload) : undefined
      return reason === undefined ? [] : [`${subjectOf(workload)}: ${reason}`]
    },
  )
  const pods = cluster.diagram.pods
    .values()
    .filter(({ existsInApi, ended, ready, deleting }) => existsInApi && !ended && (deleting || !ready))
    .map(({ namespace, name, status }) => `Pod/${namespace}/${name}: not ready (${status})`)
  return [...workloads, ...pods]
}

export const isHealthy = (cluster: ClusterView): boolean =>
  listPendingWork(cluster).length === 0 && diagnose(cluster).every(({ isUnknown }) => isUnknown)

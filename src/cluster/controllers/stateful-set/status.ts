// The status of a StatefulSet, computed from its Pods. Models computeReplicaStatus and completeRollingUpdate.
import type { Mutable } from '../../../simulator/json.ts'
import type { StatefulSetStatus } from '../../api/groups/apps.ts'
import { isReady } from '../shared/pod-state.ts'
import { revisionOf } from './identity.ts'
import type { SyncInput } from './plan.ts'
import { isAvailable, isBeingDeleted } from './plan.ts'

/** @param currentRevision The name of the revision used by Pods that have not been updated yet. */
export function calculateStatus(
  input: SyncInput,
  currentRevision: string,
  collisionCount: number,
): StatefulSetStatus {
  const { set, pods, updateRevision } = input
  const countAtRevision = (revision: string): number =>
    pods.filter((pod) => !isBeingDeleted(pod) && revisionOf(pod) === revision).length
  const readyReplicas = pods.filter((pod) => pod.status.phase === 'Running' && isReady(pod)).length
  const updatedReplicas = countAtRevision(updateRevision)
  const isRolling = set.spec.updateStrategy?.type === 'RollingUpdate'
  // Compare with `spec.replicas`, because the update is not complete while a Pod is missing.
  const isComplete =
    isRolling &&
    [pods.length, updatedReplicas, readyReplicas].every((count) => count === (set.spec.replicas ?? 1))
  const currentReplicas = isComplete ? updatedReplicas : countAtRevision(currentRevision)
  const status: Mutable<StatefulSetStatus> = {
    replicas: pods.length,
    availableReplicas: pods.filter((pod) => isAvailable(pod, input)).length,
    collisionCount,
    currentRevision: isComplete ? updateRevision : currentRevision,
    updateRevision,
  }
  // Go omits zero values.
  if (set.metadata.generation !== undefined) status.observedGeneration = set.metadata.generation
  if (readyReplicas > 0) status.readyReplicas = readyReplicas
  if (currentReplicas > 0) status.currentReplicas = currentReplicas
  if (updatedReplicas > 0) status.updatedReplicas = updatedReplicas
  return status
}

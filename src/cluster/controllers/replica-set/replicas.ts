// Creates or deletes Pods to reach a ReplicaSet's desired replica count. Models manageReplicas in
// pkg/controller/replicaset/replica_set.go.

import type { Task } from '../../../simulator/task.ts'
import type { ReplicaSetLike } from '../../api/groups/apps.ts'
import type { Pod } from '../../api/objects.ts'
import { getControllerOf } from '../../api/owner-references.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { PODS } from '../../api/resources.ts'
import { cache, explain, wallClock } from '../shared/effects.ts'
import { BY_CONTROLLER } from '../shared/informers.ts'
import { isActive } from '../shared/pod-state.ts'
import { getPodsToDelete } from '../workload/deletion-order.ts'
import type { PodFailure } from '../workload/pods.ts'
import { BURST_REPLICAS, createPods, deletePods, podFromTemplate } from '../workload/pods.ts'

/** @param activePods the ReplicaSet's active Pods, which are needed only when scaling down */
export function* manageReplicas(
  ref: ResourceRef<ReplicaSetLike>,
  replicaSet: ReplicaSetLike,
  currentReplicas: number,
  activePods: readonly Pod[],
): Task<PodFailure | null> {
  const desiredReplicas = replicaSet.spec.replicas ?? 1
  const missing = desiredReplicas - currentReplicas
  if (missing === 0) return null
  const count = Math.min(Math.abs(missing), BURST_REPLICAS)
  if (missing > 0) {
    yield* explain({
      action: 'create-pods',
      current: currentReplicas,
      desired: desiredReplicas,
      toCreate: count,
    })
    const pod = podFromTemplate(replicaSet, replicaSet.spec.template)
    return yield* createPods(replicaSet, new Array(count).fill(pod))
  }
  yield* explain({
    action: 'delete-pods',
    current: currentReplicas,
    desired: desiredReplicas,
    toDelete: count,
  })
  const related = count < activePods.length ? yield* getIndirectlyRelatedPods(ref, replicaSet) : activePods
  return yield* deletePods(replicaSet, getPodsToDelete(activePods, related, count, yield* wallClock()))
}

/**
 * Returns the active Pods of all ReplicaSets with the same owner, such as the revisions of a Deployment. The
 * result is empty if there is no owner.
 */
function* getIndirectlyRelatedPods(
  ref: ResourceRef<ReplicaSetLike>,
  replicaSet: ReplicaSetLike,
): Task<readonly Pod[]> {
  const owner = getControllerOf(replicaSet)
  if (owner === undefined) return []
  const siblings = yield* cache.byIndex(ref, BY_CONTROLLER, owner.uid)
  const pods: Pod[] = []
  for (const sibling of siblings) {
    for (const pod of yield* cache.byIndex(PODS, BY_CONTROLLER, sibling.metadata.uid))
      if (isActive(pod)) pods.push(pod)
  }
  return pods
}

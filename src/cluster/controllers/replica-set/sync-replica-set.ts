// Reconciles a ReplicaSet: creates or deletes Pods, then updates the replica counts in its status. Models
// syncReplicaSet.

import type { Task } from '../../../simulator/task.ts'
import type { ReplicaSetLike } from '../../api/groups/apps.ts'
import type { Labels, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { PODS } from '../../api/resources.ts'
import { getPodSelector, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { SyncResult } from '../shared/controller.ts'
import { cache, expectations, explain, memory, wallClock } from '../shared/effects.ts'
import { BY_CONTROLLER, ORPHANS } from '../shared/informers.ts'
import { isActive } from '../shared/pod-state.ts'
import { claimObjects } from '../workload/claim.ts'
import type { PodFailure } from '../workload/pods.ts'
import { writeStatus } from '../workload/status.ts'
import { manageReplicas } from './replicas.ts'
import type { StatusCalculation } from './status.ts'
import { calculateStatus, isSameStatus } from './status.ts'
import type { PodTally } from './tally.ts'
import { countPods, isReplica, toReplicaGroup } from './tally.ts'

export function* syncReplicaSet(ref: ResourceRef<ReplicaSetLike>, key: string): Task<SyncResult> {
  const replicaSet = yield* cache.get(ref, key)
  if (replicaSet === undefined) {
    yield* expectations.forget(key)
    return undefined
  }
  // Check the expectations before reading the Pods. Otherwise an informer event between the two could satisfy
  // the expectations while the Pod counts are stale.
  const expectationsSatisfied = yield* expectations.satisfied(key)
  const canManage = expectationsSatisfied && replicaSet.metadata.deletionTimestamp === undefined
  const { tally, activePods, error } = yield* claimReplicas(ref, replicaSet, canManage)
  if (error !== null) return { error }
  const currentReplicas = countPods(tally.filter(isReplica))
  const failure = canManage ? yield* manageReplicas(ref, replicaSet, currentReplicas, activePods) : null
  const calculation = calculateStatus(replicaSet, tally, activePods, failure, yield* wallClock())
  return yield* updateStatus(ref, replicaSet, calculation, failure)
}

interface ClaimedReplicas {
  /** The counts of the Pods that the selector matches, after adoption and release. */
  readonly tally: PodTally
  /** The active Pods. Empty if this sync only needs the counts in `tally`. */
  readonly activePods: readonly Pod[]
  readonly error: string | null
}

/**
 * Adopts and releases Pods. Lists the owned Pods only if some must be adopted, released or deleted, or if
 * `minReadySeconds` is set.
 */
function* claimReplicas(
  ref: ResourceRef<ReplicaSetLike>,
  replicaSet: ReplicaSetLike,
  canManage: boolean,
): Task<ClaimedReplicas> {
  const { uid, namespace = '' } = replicaSet.metadata
  const { replicas: desiredReplicas = 1, minReadySeconds = 0 } = replicaSet.spec
  const selector = getPodSelector(replicaSet)
  const isSelected = ({ labels }: { readonly labels?: Labels | undefined }) =>
    selectorMatches(selector, labels)
  // Finished and terminating Pods are neither claimed nor released.
  const orphans = (yield* cache.byIndex(PODS, ORPHANS, namespace)).filter(isActive)
  const tally = (yield* memory.get<PodTally>(uid)) ?? []
  const replicas = tally.filter(isReplica)
  const needsPods =
    orphans.some(({ metadata }) => isSelected(metadata)) ||
    !replicas.every(isSelected) ||
    (canManage && countPods(replicas) > desiredReplicas) ||
    minReadySeconds > 0
  if (!needsPods) return { tally: tally.filter(isSelected), activePods: [], error: null }
  const ownedPods = (yield* cache.byIndex(PODS, BY_CONTROLLER, uid)).filter(isActive)
  const claimant = { ref, object: replicaSet, selector }
  const { claimed, error } = yield* claimObjects(claimant, PODS, [...ownedPods, ...orphans])
  const terminating = tally.filter((group) => !isReplica(group) && isSelected(group))
  return { tally: [...claimed.map(toReplicaGroup), ...terminating], activePods: claimed, error }
}

function* updateStatus(
  ref: ResourceRef<ReplicaSetLike>,
  replicaSet: ReplicaSetLike,
  calculation: StatusCalculation,
  failure: PodFailure | null,
): Task<SyncResult> {
  const { status, nextAvailableMicros } = calculation
  if (!isSameStatus(replicaSet.status, status)) {
    const { replicas: currentReplicas, readyReplicas: ready = 0 } = status
    yield* explain({
      action: 'report-replicas',
      current: currentReplicas,
      desired: replicaSet.spec.replicas ?? 1,
      ready,
    })
    const error = yield* writeStatus(ref, replicaSet, status)
    if (error !== null) return { error }
  }
  if (failure !== null) return { error: failure.message }
  return nextAvailableMicros === null ? undefined : { requeueAfterMicros: nextAvailableMicros }
}

// One pass over a ReplicaSet: it creates or deletes Pods, and updates the counts in the status. Models syncReplicaSet.

import type { Task } from '../../../kernel/task.ts'
import type { Pod } from '../../api/objects.ts'
import { asObjectKey, splitKey } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { PODS } from '../../api/resources.ts'
import { podSelectorOf, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { Replicated } from '../../apiserver/kinds/shared/replicated.ts'
import type { SyncResult } from '../shared/controller.ts'
import { cache, expectations, explain, wallClock } from '../shared/effects.ts'
import { BY_CONTROLLER, ORPHANS } from '../shared/informers.ts'
import { isActive, isTerminating } from '../shared/pod-state.ts'
import { claimObjects } from '../workload/claim.ts'
import type { PodFailure } from '../workload/pods.ts'
import { writeStatus } from '../workload/status.ts'
import { manageReplicas } from './replicas.ts'
import type { Counted } from './status.ts'
import { countStatus, sameStatus } from './status.ts'

export function* syncReplicaSet(ref: ResourceRef<Replicated>, key: string): Task<SyncResult> {
  const replicaSet = yield* cache.get(ref, key)
  if (replicaSet === undefined) {
    yield* expectations.forget(key)
    return undefined
  }
  // This must come before the Pods are read: a change that the informer learns in between must not count twice.
  const satisfied = yield* expectations.satisfied(key)
  const mayManage = satisfied && replicaSet.metadata.deletionTimestamp === undefined
  const orphans = (yield* cache.byIndex(PODS, ORPHANS, splitKey(asObjectKey(key)).namespace)).filter(isActive)
  const owned = yield* cache.byIndex(PODS, BY_CONTROLLER, replicaSet.metadata.uid)
  const selector = podSelectorOf(replicaSet)
  const claimant = { ref, object: replicaSet, selector }
  // Finished and terminating Pods are neither claimed nor released.
  const candidates: Pod[] = []
  let terminating = 0
  for (const pod of owned) {
    if (isActive(pod)) candidates.push(pod)
    else if (isTerminating(pod) && selectorMatches(selector, pod.metadata.labels)) terminating++
  }
  const { claimed: active, error } = yield* claimObjects(claimant, PODS, candidates.concat(orphans))
  if (error !== null) return { error }
  const failure = mayManage ? yield* manageReplicas(ref, replicaSet, active) : null
  const counted = countStatus(replicaSet, active, terminating, failure, yield* wallClock())
  return yield* updateStatus(ref, replicaSet, counted, failure)
}

function* updateStatus(
  ref: ResourceRef<Replicated>,
  replicaSet: Replicated,
  counted: Counted,
  failure: PodFailure | null,
): Task<SyncResult> {
  const { status, nextAvailable } = counted
  if (!sameStatus(replicaSet.status, status)) {
    const { replicas: have, readyReplicas: ready = 0 } = status
    yield* explain({ did: 'report-replicas', have, want: replicaSet.spec.replicas ?? 1, ready })
    const error = yield* writeStatus(ref, replicaSet, status)
    if (error !== null) return { error }
  }
  if (failure !== null) return { error: failure.message }
  return nextAvailable === null ? undefined : { requeueAfterMicros: nextAvailable }
}

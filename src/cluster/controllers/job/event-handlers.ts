// The Job controller's informer event handlers. Pod changes and Job status changes are batched for one
// second, while a spec change is synced immediately. Models the event handlers in
// pkg/controller/job/job_controller.go.

import type { Job } from '../../api/groups/batch.ts'
import { JOBS } from '../../api/groups/batch.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { PODS } from '../../api/resources.ts'
import { getReplacedObject } from '../../client/index.ts'
import type { Change, ChangeTools } from '../shared/controller.ts'
import { creationObserved, deletionObserved, forgetExpectations } from '../shared/expectations.ts'
import { BY_CONTROLLER } from '../shared/informers.ts'
import { ownerOf } from '../shared/owner.ts'
import { labelsOrControllerChanged } from '../workload/claim.ts'
import { enqueueAdopters, resolveControllerRef } from '../workload/owners.ts'
import { finalizerRemovalObserved, orphanKey } from './finalizers.ts'
import { hasJobTrackingFinalizer, isFinished } from './job-state.ts'

/** Batching lets one status write cover many Pods that change at about the same time. */
export const SYNC_BATCH_PERIOD_MICROS = 1_000_000

export function onJobChange(change: Change, tools: ChangeTools): void {
  const job = change.object as Job
  const key = objectKey(job)
  const deletedJob = change.type === 'delete' ? job : getReplacedObject(change)
  if (deletedJob !== undefined) forgetExpectations(tools.expectations, key)
  const isSpecUnchanged =
    change.previous?.metadata.generation === job.metadata.generation && deletedJob === undefined
  if (isSpecUnchanged) tools.enqueueAfter(key, SYNC_BATCH_PERIOD_MICROS)
  else tools.enqueue(key)
  // `syncJob` skips deleted and finished Jobs, so any remaining finalizers would block their Pods forever.
  const inactiveJob = deletedJob ?? (isFinished(job) ? job : undefined)
  if (inactiveJob === undefined) return
  for (const pod of tools.byIndex(PODS, BY_CONTROLLER, inactiveJob.metadata.uid))
    if (hasJobTrackingFinalizer(pod)) tools.enqueue(orphanKey(pod))
}

const isOwnedByJob = (object: KubeObject | undefined): boolean =>
  object !== undefined && ownerOf(object)?.reference.kind === JOBS.kind

export function onPodChange({ type, object, previous }: Change, tools: ChangeTools): void {
  const pod = object as Pod
  // Fast path: most Pods belong to other controllers.
  if (!isOwnedByJob(pod) && !isOwnedByJob(previous) && ownerOf(pod) !== undefined) return
  const job = resolveControllerRef(JOBS, pod, tools)
  const isDeleted = type === 'delete'
  if (isDeleted || !hasJobTrackingFinalizer(pod)) finalizerRemovalObserved(pod, tools)
  // A graceful deletion counts as soon as it starts, so that the Job needn't wait out the grace period.
  if (isDeleted || pod.metadata.deletionTimestamp !== undefined) {
    if (job === undefined || isFinished(job)) {
      if (!isDeleted && hasJobTrackingFinalizer(pod)) tools.enqueue(orphanKey(pod))
      return
    }
    deletionObserved(tools.expectations, objectKey(job), pod.metadata.uid)
    tools.enqueueAfter(objectKey(job), SYNC_BATCH_PERIOD_MICROS)
    return
  }
  const mayChangeOwner = labelsOrControllerChanged(previous, pod)
  const oldOwner =
    previous !== undefined && mayChangeOwner ? resolveControllerRef(JOBS, previous, tools) : undefined
  if (oldOwner !== undefined && oldOwner !== job)
    tools.enqueueAfter(objectKey(oldOwner), SYNC_BATCH_PERIOD_MICROS)
  if (job !== undefined) {
    if (type === 'add') creationObserved(tools.expectations, objectKey(job))
    tools.enqueueAfter(objectKey(job), SYNC_BATCH_PERIOD_MICROS)
  } else if (ownerOf(pod) === undefined) {
    if (hasJobTrackingFinalizer(pod)) tools.enqueue(orphanKey(pod))
    if (mayChangeOwner) enqueueAdopters(JOBS, pod, tools)
  }
}

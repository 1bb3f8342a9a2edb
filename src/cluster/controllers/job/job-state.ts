// Reads a Job's spec and status, and the state of its Pods.
import { isConditionTrue } from '../../api/conditions.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'

/** Prevents a Pod from being removed until the Job controller has counted it. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking'
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'

export const isFinished = ({ status: { conditions } }: Job): boolean =>
  isConditionTrue(conditions, 'Complete') || isConditionTrue(conditions, 'Failed')

/** `managedBy` hands a Job over to another controller, which then owns its Pods and status. */
export const isManagedByExternalController = ({ spec: { managedBy } }: Job): boolean =>
  managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller'

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

export const hasJobTrackingFinalizer = ({ metadata }: Pod): boolean =>
  metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) === true

export const UNKNOWN_COMPLETION_INDEX = -1

export function getCompletionIndex({ metadata }: Pod): number {
  const text = metadata.annotations?.[COMPLETION_INDEX] ?? ''
  return /^[0-9]{1,10}$/.test(text) ? Number(text) : UNKNOWN_COMPLETION_INDEX
}

/**
 * True if the Job waits for a terminating Pod to stop before replacing it. A `podFailurePolicy` implies this,
 * because its rules need the Pod's exit codes.
 */
export const onlyReplaceFailedPods = ({ spec }: Job): boolean =>
  spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined

export function isPodFailed({ metadata, status }: Pod, job: Job): boolean {
  if (status.phase === 'Failed') return true
  if (onlyReplaceFailedPods(job)) return false
  // A terminating Pod counts as failed, because it may never reach that phase if its node is gone.
  return metadata.deletionTimestamp !== undefined && status.phase !== 'Succeeded'
}

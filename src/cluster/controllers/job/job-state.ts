// Reads a Job's spec and status, and the state of its Pods.
import { isConditionTrue } from '../../api/conditions.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'

/** Prevents a Pod from being removed until the Job controller has counted it. */
export const JOB_TRACKING_FINALIZER = 'batch.kubernetes.io/job-tracking'
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'

export const isFinished = ({ status: { conditions } }: Job): boolean =>
  isConditionTrue(conditions, 'Complete') || isConditionTrue(conditions, 'Failed')

/** True if another controller manages the Job. */
export const isManagedByExternalController = ({ spec: { managedBy } }: Job): boolean =>
  managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller'

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

export const hasJobTrackingFinalizer = ({ metadata }: Pod): boolean =>
  metadata.finalizers?.includes(JOB_TRACKING_FINALIZER) === true

/** Returns -1 if the Pod has no valid completion index. */
export function getCompletionIndex({ metadata }: Pod): number {
  const text = metadata.annotations?.[COMPLETION_INDEX] ?? ''
  return /^[0-9]{1,10}$/.test(text) ? Number(text) : -1
}

/**
 * A terminating Pod also counts as failed, unless the Job replaces Pods only once they reach the Failed
 * phase.
 */
export function isPodFailed({ metadata, status }: Pod, { spec }: Job): boolean {
  if (status.phase === 'Failed') return true
  const onlyReplaceFailedPods = spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined
  return !onlyReplaceFailedPods && metadata.deletionTimestamp !== undefined && status.phase !== 'Succeeded'
}

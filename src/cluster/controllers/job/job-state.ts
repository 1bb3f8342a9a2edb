// Reads a Job's spec and status, and the state of its Pods.
import { isConditionTrue } from '../../api/conditions.ts'
import type { Pod } from '../../api/objects.ts'
import type { Job } from '../../apiserver/kinds/job.ts'

/** Keeps a Pod until its end has been counted. */
export const TRACKING = 'batch.kubernetes.io/job-tracking'
export const COMPLETION_INDEX = 'batch.kubernetes.io/job-completion-index'

export const isFinished = ({ status: { conditions } }: Job): boolean =>
  isConditionTrue(conditions, 'Complete') || isConditionTrue(conditions, 'Failed')

/** True if another controller manages the Job. */
export const isManagedElsewhere = ({ spec: { managedBy } }: Job): boolean =>
  managedBy !== undefined && managedBy !== 'kubernetes.io/job-controller'

export const isIndexed = ({ spec }: Job): boolean => spec.completionMode === 'Indexed'

export const isTracked = ({ metadata }: Pod): boolean => metadata.finalizers?.includes(TRACKING) === true

/** -1 where it has none. */
export function indexOf({ metadata }: Pod): number {
  const text = metadata.annotations?.[COMPLETION_INDEX] ?? ''
  return /^[0-9]{1,10}$/.test(text) ? Number(text) : -1
}

/** A Pod that is being deleted has failed, too, unless only those that have ended are replaced. */
export function hasFailed({ metadata, status }: Pod, { spec }: Job): boolean {
  if (status.phase === 'Failed') return true
  const waits = spec.podReplacementPolicy === 'Failed' || spec.podFailurePolicy !== undefined
  return !waits && metadata.deletionTimestamp !== undefined && status.phase !== 'Succeeded'
}

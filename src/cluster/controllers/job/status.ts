// Updates a Job's status. A finished Pod's UID is first added to `uncountedTerminatedPods`, then its
// finalizer is removed, and only then is it counted. This order counts each Pod exactly once, even if the
// controller crashes between the steps. Models trackJobStatusAndRemoveFinalizers.

import { formatTime } from '../../../linux/encodings/time.ts'
import type { Mutable } from '../../../simulator/json.ts'
import { findCondition, isConditionTrue } from '../../api/conditions.ts'
import {
  countIndexes,
  formatRanges,
  hasIndex,
  parseRanges,
  withIndexes,
} from '../../api/formats/index-ranges.ts'
import type { Job, JobCondition, JobStatus } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'
import { matchFailurePolicy } from './failure-policy.ts'
import type { JobResult } from './job-result.ts'
import { getCompletionIndex, isIndexed, isPodFailed } from './job-state.ts'
import type { PodCounts } from './pods.ts'
import type { JobProgress } from './progress.ts'
import { hasValidIndex } from './progress.ts'

export type DraftStatus = Mutable<JobStatus>

/** Keeps `uncountedTerminatedPods` under 20 kB, and keeps a large Job from starving the others. */
const MAX_UNCOUNTED_PODS = 500

function setCondition(
  status: DraftStatus,
  type: string,
  isTrue: boolean,
  { reason, message }: Pick<JobResult, 'reason' | 'message'>,
  now: number,
): void {
  const { conditions = [] } = status
  const existing = findCondition(conditions, type)
  const value = isTrue ? 'True' : 'False'
  // A missing condition already means False.
  const isUpToDate =
    existing === undefined ? !isTrue : existing.status === value && existing.reason === reason
  if (isUpToDate) return
  const timestamp = formatTime(now)
  const condition: JobCondition = {
    type,
    status: value,
    lastProbeTime: timestamp,
    lastTransitionTime: timestamp,
    reason,
    message,
  }
  status.conditions =
    existing === undefined
      ? [...conditions, condition]
      : conditions.map((entry) => (entry === existing ? condition : entry))
}

/** Omits a zero count, as Go does for non-pointer fields. */
function setCount(status: DraftStatus, field: 'active' | 'succeeded' | 'failed', count: number): void {
  if (count > 0) status[field] = count
  else delete status[field]
}

export function setPodCounts(status: DraftStatus, { active, ready, terminating }: PodCounts): void {
  setCount(status, 'active', active)
  status.ready = ready
  status.terminating = terminating
}

/**
 * Records finished Pods in the status. Returns those whose finalizer can be removed once the status is
 * stored.
 */
export function recordFinishedPods(
  status: DraftStatus,
  progress: JobProgress,
  result: JobResult | null,
): readonly Pod[] {
  const { job, tracked, indexes } = progress
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  const uncounted = { succeeded: [...succeeded], failed: [...failed] }
  const completedIndexes = parseRanges(status.completedIndexes ?? '', job.spec.completions ?? 0)
  const newIndexes: number[] = []
  const podsToRemoveFinalizer: Pod[] = []
  for (const pod of [...tracked].sort((a, b) => getCompletionIndex(a) - getCompletionIndex(b))) {
    const { uid } = pod.metadata
    if (!canRemoveFinalizer(pod, progress, result)) continue
    podsToRemoveFinalizer.push(pod)
    if (!hasValidIndex(pod, job)) continue
    // A terminating Pod that was recorded as failed stays failed, even if it then exits with 0.
    if (uncounted.failed.includes(uid)) continue
    const hasSucceeded = pod.status.phase === 'Succeeded'
    if (hasSucceeded && isIndexed(job)) {
      // Recording an index twice is harmless, so the Pod's UID isn't needed.
      const index = getCompletionIndex(pod)
      if (!hasIndex(completedIndexes, index)) newIndexes.push(index)
    } else if (hasSucceeded) {
      if (!uncounted.succeeded.includes(uid)) uncounted.succeeded.push(uid)
    } else if (isPodFailed(pod, job) || result?.succeeded === false) {
      // Pods that still run when the Job fails count as failed, too.
      if (matchFailurePolicy(job, pod).action !== 'Ignore') uncounted.failed.push(uid)
    }
    if (newIndexes.length + uncounted.succeeded.length + uncounted.failed.length >= MAX_UNCOUNTED_PODS) break
  }
  setUncounted(status, uncounted)
  if (indexes !== null) {
    const allCompleted = withIndexes(completedIndexes, newIndexes)
    setCount(status, 'succeeded', countIndexes(allCompleted))
    if (allCompleted.length > 0) status.completedIndexes = formatRanges(allCompleted)
    else delete status.completedIndexes
    if (indexes.failed !== null) status.failedIndexes = formatRanges(indexes.failed)
  }
  return podsToRemoveFinalizer
}

function canRemoveFinalizer(pod: Pod, { job, indexes }: JobProgress, result: JobResult | null): boolean {
  const isJobEnding = job.metadata.deletionTimestamp !== undefined || result !== null
  if (isJobEnding || pod.status.phase === 'Succeeded') return true
  const isAwaitingReplacement = indexes?.awaitingReplacement.get(getCompletionIndex(pod)) === pod
  return isPodFailed(pod, job) && !isAwaitingReplacement
}

interface UncountedTerminatedPods {
  readonly succeeded: readonly string[]
  readonly failed: readonly string[]
}

function setUncounted(status: DraftStatus, { succeeded, failed }: UncountedTerminatedPods): void {
  status.uncountedTerminatedPods = {
    ...(succeeded.length === 0 ? {} : { succeeded }),
    ...(failed.length === 0 ? {} : { failed }),
  }
}

/** Moves Pods that no longer have the finalizer from `uncountedTerminatedPods` into the counters. */
export function flushUncountedPods(status: DraftStatus, tracked: ReadonlySet<string>): void {
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  const isStillTracked = (uid: string): boolean => tracked.has(uid)
  const remaining = { succeeded: succeeded.filter(isStillTracked), failed: failed.filter(isStillTracked) }
  setCount(status, 'succeeded', (status.succeeded ?? 0) + succeeded.length - remaining.succeeded.length)
  setCount(status, 'failed', (status.failed ?? 0) + failed.length - remaining.failed.length)
  setUncounted(status, remaining)
}

/** Sets SuccessCriteriaMet or FailureTarget, after which the Job creates no more Pods. */
export const setInterimCondition = (status: DraftStatus, result: JobResult, now: number): void =>
  setCondition(status, result.succeeded ? 'SuccessCriteriaMet' : 'FailureTarget', true, result, now)

/**
 * Sets Complete or Failed, and returns true if it did. A finished Job is never synced again, so this waits until
 * every Pod has terminated and been counted. Models enactJobFinished.
 */
export function setFinalCondition(status: DraftStatus, result: JobResult, now: number): boolean {
  const { succeeded = [], failed = [] } = status.uncountedTerminatedPods ?? {}
  if (succeeded.length + failed.length > 0 || (status.terminating ?? 0) > 0) return false
  setCondition(status, result.succeeded ? 'Complete' : 'Failed', true, result, now)
  if (result.succeeded) status.completionTime = formatTime(now)
  return true
}

/** Updates the Suspended condition. Returns the new state, or null if it is unchanged. */
export function setSuspension(
  status: DraftStatus,
  { spec }: Job,
  now: number,
): 'Suspended' | 'Resumed' | null {
  const shouldSuspend = spec.suspend === true
  const wasSuspended = isConditionTrue(status.conditions, 'Suspended')
  if (shouldSuspend === wasSuspended) return null
  const state = shouldSuspend ? 'Suspended' : 'Resumed'
  setCondition(
    status,
    'Suspended',
    shouldSuspend,
    { reason: `Job${state}`, message: `Job ${state.toLowerCase()}` },
    now,
  )
  // Resuming a Job restarts its `activeDeadlineSeconds` timer.
  if (!shouldSuspend) status.startTime = formatTime(now)
  return state
}

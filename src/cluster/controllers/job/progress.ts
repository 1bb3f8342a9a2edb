// Computes a Job's progress from the counts in its status and its uncounted Pods. Models getNewFinishedPods
// and the index calculations in indexed_job_utils.go.
import type { IndexRanges } from '../../api/formats/index-ranges.ts'
import { countIndexes, hasIndex, parseRanges, withIndexes } from '../../api/formats/index-ranges.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { Pod } from '../../api/objects.ts'
import { isActive, isTerminating } from '../shared/pod-state.ts'
import { getFinishedTime } from './backoff.ts'
import { matchFailurePolicy } from './failure-policy.ts'
import { getCompletionIndex, hasJobTrackingFinalizer, isIndexed, isPodFailed } from './job-state.ts'

export interface JobProgress {
  readonly job: Job
  readonly pods: readonly Pod[]
  readonly active: readonly Pod[]
  readonly terminating: readonly Pod[]
  /** The Pods that still have the tracking finalizer, and so are not fully counted yet. */
  readonly tracked: readonly Pod[]
  /** The Pods that have finished since the status was last written. */
  readonly newlySucceeded: readonly Pod[]
  readonly newlyFailed: readonly Pod[]
  /** The totals so far, including Pods that the counters in the status don't cover yet. */
  readonly succeeded: number
  readonly failed: number
  /** Set for an Indexed Job. */
  readonly indexes: IndexProgress | null
}

export interface IndexProgress {
  readonly succeeded: IndexRanges
  /** The failed indexes, or null if `backoffLimitPerIndex` is not set. */
  readonly failed: IndexRanges | null
  /**
   * The latest failed Pod of each index. It keeps its finalizer until a replacement exists to carry the
   * failure count. Upstream calls this `podsWithDelayedDeletionPerIndex`.
   */
  readonly awaitingReplacement: ReadonlyMap<number, Pod>
}

/**
 * @param expectedRemovals the UIDs of Pods whose finalizer was removed, even if the informer still shows it
 */
export function calculateProgress(
  job: Job,
  pods: readonly Pod[],
  expectedRemovals: ReadonlySet<string>,
): JobProgress {
  const { status } = job
  const tracked = pods.filter(
    (pod) => hasJobTrackingFinalizer(pod) && !expectedRemovals.has(pod.metadata.uid),
  )
  const uncounted = status.uncountedTerminatedPods
  const { succeeded: uncountedSucceeded = [], failed: uncountedFailed = [] } = uncounted ?? {}
  const validPods = tracked.filter((pod) => hasValidIndex(pod, job))
  const newlySucceeded = validPods.filter(
    (pod) => pod.status.phase === 'Succeeded' && !uncountedSucceeded.includes(pod.metadata.uid),
  )
  const newlyFailed = validPods.filter(
    (pod) => isPodFailed(pod, job) && !uncountedFailed.includes(pod.metadata.uid),
  )
  const countedFailures = newlyFailed.filter((pod) => matchFailurePolicy(job, pod).action !== 'Ignore')
  const active = pods.filter(isActive)
  const indexes = isIndexed(job) ? calculateIndexes(job, validPods, active) : null
  return {
    job,
    pods,
    active,
    terminating: pods.filter(isTerminating),
    tracked,
    newlySucceeded,
    newlyFailed,
    succeeded:
      indexes === null
        ? (status.succeeded ?? 0) + uncountedSucceeded.length + newlySucceeded.length
        : countIndexes(indexes.succeeded),
    failed: (status.failed ?? 0) + uncountedFailed.length + countedFailures.length,
    indexes,
  }
}

/** Returns false if the Job is Indexed and the Pod's completion index is missing or out of range. */
export function hasValidIndex(pod: Pod, job: Job): boolean {
  if (!isIndexed(job)) return true
  const index = getCompletionIndex(pod)
  return index >= 0 && index < (job.spec.completions ?? 0)
}

function calculateIndexes(job: Job, tracked: readonly Pod[], active: readonly Pod[]): IndexProgress {
  const { completions = 0, backoffLimitPerIndex } = job.spec
  const { completedIndexes = '', failedIndexes = '' } = job.status
  const succeeded = withIndexes(
    parseRanges(completedIndexes, completions),
    tracked.filter(({ status }) => status.phase === 'Succeeded').map(getCompletionIndex),
  )
  if (backoffLimitPerIndex === undefined) return { succeeded, failed: null, awaitingReplacement: new Map() }
  const failed = withIndexes(
    parseRanges(failedIndexes, completions),
    tracked.filter((pod) => hasIndexFailed(pod, job)).map(getCompletionIndex),
  )
  const activeIndexes = new Set(active.map(getCompletionIndex))
  const awaitingReplacement = new Map<number, Pod>()
  for (const pod of tracked) {
    const index = getCompletionIndex(pod)
    const isIndexFinished = hasIndex(succeeded, index) || hasIndex(failed, index)
    if (!isPodFailed(pod, job) || isIndexFinished || activeIndexes.has(index)) continue
    const other = awaitingReplacement.get(index)
    if (other === undefined || isLaterAttempt(pod, other)) awaitingReplacement.set(index, pod)
  }
  return { succeeded, failed, awaitingReplacement }
}

const isLaterAttempt = (pod: Pod, other: Pod): boolean =>
  getIndexAbsoluteFailureCount(pod) >= getIndexAbsoluteFailureCount(other) &&
  getFinishedTime(pod) >= getFinishedTime(other)

// The status has no room for a counter per index, so each Pod carries the counts of its predecessors.
const FAILURE_COUNT_ANNOTATION = 'batch.kubernetes.io/job-index-failure-count'
const IGNORED_COUNT_ANNOTATION = 'batch.kubernetes.io/job-index-ignored-failure-count'

function getIntAnnotation({ metadata }: Pod, name: string): number {
  const text = metadata.annotations?.[name] ?? ''
  return /^[0-9]{1,9}$/.test(text) ? Number(text) : 0
}

/** The number of Pods with the same index that failed before this one, including ignored failures. */
export const getIndexAbsoluteFailureCount = (pod: Pod): number =>
  getIntAnnotation(pod, FAILURE_COUNT_ANNOTATION) + getIntAnnotation(pod, IGNORED_COUNT_ANNOTATION)

function hasIndexFailed(pod: Pod, job: Job): boolean {
  if (!isPodFailed(pod, job)) return false
  const { action } = matchFailurePolicy(job, pod)
  if (action === 'FailIndex') return true
  if (action === 'Ignore') return false
  const earlierFailures = getIntAnnotation(pod, FAILURE_COUNT_ANNOTATION)
  return earlierFailures >= (job.spec.backoffLimitPerIndex ?? 0)
}

/** Builds the annotations that carry an index's failure counts over to a new Pod. */
export function buildFailureAnnotations(
  job: Job,
  replacedPod: Pod | undefined,
): Readonly<Record<string, string>> {
  if (job.spec.backoffLimitPerIndex === undefined) return {}
  if (replacedPod === undefined) return { [FAILURE_COUNT_ANNOTATION]: '0' }
  let failureCount = getIntAnnotation(replacedPod, FAILURE_COUNT_ANNOTATION)
  let ignoredCount = getIntAnnotation(replacedPod, IGNORED_COUNT_ANNOTATION)
  if (matchFailurePolicy(job, replacedPod).action === 'Ignore') ignoredCount++
  else failureCount++
  return {
    [FAILURE_COUNT_ANNOTATION]: String(failureCount),
    ...(ignoredCount === 0 ? {} : { [IGNORED_COUNT_ANNOTATION]: String(ignoredCount) }),
  }
}

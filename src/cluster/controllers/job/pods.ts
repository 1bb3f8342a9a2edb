// Creates and deletes the Pods of an unfinished Job. Models manageJob in
// pkg/controller/job/job_controller.go.

import type { Task } from '../../../simulator/task.ts'
import { findMissingIndexes, mergeRanges, withIndexes } from '../../api/formats/index-ranges.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { Draft, Pod } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { enqueue, explain } from '../shared/effects.ts'
import { isReady } from '../shared/pod-state.ts'
import { getPodsToDelete } from '../workload/deletion-order.ts'
import { BURST_REPLICAS, createPods, deletePods } from '../workload/pods.ts'
import type { BackoffRecord } from './backoff.ts'
import { getFinishedTime, getRemainingBackoff } from './backoff.ts'
import { SYNC_BATCH_PERIOD_MICROS } from './event-handlers.ts'
import { removeTrackingFinalizers } from './finalizers.ts'
import { getCompletionIndex, isIndexed } from './job-state.ts'
import type { JobProgress } from './progress.ts'
import { buildFailureAnnotations, getIndexAbsoluteFailureCount, hasValidIndex } from './progress.ts'
import { buildIndexedPod, buildJobPod } from './template.ts'

/** The number of a Job's Pods in each state. A sync adjusts the counts as it creates and deletes Pods. */
export interface PodCounts {
  active: number
  ready: number
  terminating: number
}

export const countPods = ({ active, terminating }: JobProgress): PodCounts => ({
  active: active.length,
  ready: active.filter(isReady).length,
  terminating: terminating.length,
})

/** Deletes Pods and updates `podCounts`. Returns an error message, or null on success. */
export function* deleteActivePods(job: Job, pods: readonly Pod[], podCounts: PodCounts): Task<string | null> {
  if (pods.length === 0) return null
  const failure = yield* deletePods(job, pods)
  if (failure !== null) return failure.message
  podCounts.active -= pods.length
  podCounts.ready -= pods.filter(isReady).length
  podCounts.terminating += pods.length
  return null
}

/** Removes the tracking finalizers before deleting the Pods, so that they don't count as failures. */
function* deleteExcessPods(job: Job, pods: readonly Pod[], podCounts: PodCounts): Task<string | null> {
  const { error } = yield* removeTrackingFinalizers(job.metadata.uid, pods)
  return error ?? (yield* deleteActivePods(job, pods, podCounts))
}

/**
 * Creates or deletes Pods to reach the desired number of active Pods, and updates `podCounts`. Returns an
 * error message, or null on success.
 */
export function* managePods(
  progress: JobProgress,
  backoffRecord: BackoffRecord,
  podCounts: PodCounts,
  now: number,
): Task<string | null> {
  const { job, active, terminating, succeeded } = progress
  const { suspend, parallelism = 1, completions, podReplacementPolicy, podFailurePolicy } = job.spec
  let wantActive = parallelism
  if (suspend === true) wantActive = 0
  else if (completions !== undefined) wantActive = Math.max(0, Math.min(parallelism, completions - succeeded))
  // In a work queue Job, no new Pods start once one has succeeded.
  else if (succeeded > 0) wantActive = active.length
  const surplus = activePodsForRemoval(progress, active.length - wantActive, now).slice(0, BURST_REPLICAS)
  if (surplus.length > 0) {
    yield* explain({
      action: 'delete-job-pods',
      active: active.length,
      desired: wantActive,
      toDelete: surplus.length,
    })
    return yield* deleteExcessPods(job, surplus, podCounts)
  }
  const onlyReplaceFailedPods = podReplacementPolicy === 'Failed' || podFailurePolicy !== undefined
  const missingCount = Math.min(
    BURST_REPLICAS,
    wantActive - active.length - (onlyReplaceFailedPods ? terminating.length : 0),
  )
  if (missingCount <= 0) return null
  const podsOrBackoff = buildNewPods(progress, backoffRecord, missingCount, now)
  if (typeof podsOrBackoff === 'number') {
    yield* enqueue(objectKey(job), Math.max(podsOrBackoff, SYNC_BATCH_PERIOD_MICROS))
    return null
  }
  if (podsOrBackoff.length === 0) return null
  const counts = { succeeded, desired: completions ?? 1, active: active.length }
  yield* explain({ action: 'create-job-pods', ...counts, toCreate: podsOrBackoff.length })
  const failure = yield* createPods(job, podsOrBackoff)
  if (failure !== null) return failure.message
  podCounts.active += podsOrBackoff.length
  return null
}

/**
 * Selects the active Pods to delete: those with an invalid or duplicate completion index, plus as many others
 * as are needed to reach `minCount`.
 */
function activePodsForRemoval({ job, active }: JobProgress, minCount: number, now: number): readonly Pod[] {
  const removed: Pod[] = []
  const podsByIndex = new Map<number, Pod>()
  if (isIndexed(job)) {
    for (const pod of active) {
      const duplicate = podsByIndex.get(getCompletionIndex(pod))
      if (!hasValidIndex(pod, job)) removed.push(pod)
      else if (duplicate === undefined) podsByIndex.set(getCompletionIndex(pod), pod)
      else {
        const [podToRemove = pod] = getPodsToDelete([duplicate, pod], [], 1, now)
        removed.push(podToRemove)
        podsByIndex.set(getCompletionIndex(pod), podToRemove === pod ? duplicate : pod)
      }
    }
  }
  const candidates = isIndexed(job) ? [...podsByIndex.values()] : active
  const additionalCount = minCount - removed.length
  return additionalCount > 0
    ? [...removed, ...getPodsToDelete(candidates, [], additionalCount, now)]
    : removed
}

/** Returns the Pods to create, or the remaining backoff in microseconds if none can start yet. */
function buildNewPods(
  { job, active, terminating, indexes }: JobProgress,
  backoffRecord: BackoffRecord,
  count: number,
  now: number,
): readonly Draft<Pod>[] | number {
  if (indexes === null) {
    const wait = getRemainingBackoff(backoffRecord, now)
    return wait > 0 ? wait : new Array(count).fill(buildJobPod(job))
  }
  const { completions = 0, backoffLimitPerIndex } = job.spec
  const onlyReplaceFailedPods =
    job.spec.podReplacementPolicy === 'Failed' || job.spec.podFailurePolicy !== undefined
  const occupiedIndexes = withIndexes(
    mergeRanges(indexes.succeeded, indexes.failed ?? []),
    [...active, ...(onlyReplaceFailedPods ? terminating : [])]
      .map(getCompletionIndex)
      .filter((index) => index >= 0),
  )
  const pendingIndexes = findMissingIndexes(occupiedIndexes, count, completions)
  const getIndexBackoff = (index: number): number => {
    const lastFailedPod = indexes.awaitingReplacement.get(index)
    if (backoffLimitPerIndex === undefined) return getRemainingBackoff(backoffRecord, now)
    if (lastFailedPod === undefined) return 0
    return getRemainingBackoff(
      {
        failureCount: getIndexAbsoluteFailureCount(lastFailedPod) + 1,
        lastFailureTime: getFinishedTime(lastFailedPod),
      },
      now,
    )
  }
  const readyIndexes = pendingIndexes.filter((index) => getIndexBackoff(index) === 0)
  if (readyIndexes.length === 0 && pendingIndexes.length > 0)
    return Math.min(...pendingIndexes.map(getIndexBackoff))
  return readyIndexes.map((index) =>
    buildIndexedPod(job, index, buildFailureAnnotations(job, indexes.awaitingReplacement.get(index))),
  )
}

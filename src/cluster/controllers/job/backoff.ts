// Computes the delay before a Job replaces a failed Pod. It starts at 10 s, doubles with each failure, and
// resets when a Pod succeeds. Models pkg/controller/job/backoff_utils.go.

import { parseTime } from '../../../linux/encodings/time.ts'
import { minutes, seconds } from '../../../simulator/micros.ts'
import type { Pod } from '../../api/objects.ts'
import { readyCondition } from '../shared/pod-state.ts'

const INITIAL_BACKOFF_MICROS = seconds(10)
const MAX_BACKOFF_MICROS = minutes(10)

/**
 * The number of failures since the last successful Pod, and the time of the latest one. The controller keeps it
 * in memory because counted Pods may be deleted, so a restart resets the backoff.
 */
export interface BackoffRecord {
  readonly failureCount: number
  readonly lastFailureTime: number
}

const NO_FAILURES: BackoffRecord = Object.freeze({ failureCount: 0, lastFailureTime: 0 })

/** Pass only newly finished Pods, or their failures count twice. Models newBackoffRecord. */
export function updateBackoffRecord(
  previous: BackoffRecord = NO_FAILURES,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): BackoffRecord {
  const lastSuccess = Math.max(Number.NEGATIVE_INFINITY, ...succeeded.map(getFinishedTime))
  const finishTimes = failed.map(getFinishedTime).filter((time) => time > lastSuccess)
  const base = succeeded.length > 0 ? NO_FAILURES : previous
  return finishTimes.length === 0
    ? base
    : { failureCount: base.failureCount + finishTimes.length, lastFailureTime: Math.max(...finishTimes) }
}

/** Returns the remaining delay in microseconds. */
export function getRemainingBackoff({ failureCount, lastFailureTime }: BackoffRecord, now: number): number {
  if (failureCount === 0) return 0
  const backoff = Math.min(MAX_BACKOFF_MICROS, INITIAL_BACKOFF_MICROS * 2 ** (failureCount - 1))
  return Math.max(0, lastFailureTime + backoff - now)
}

/**
 * Estimates when a Pod finished from its container statuses, Ready condition, deletion time or creation time,
 * in that order. The fallbacks cover Pods whose kubelet never reported a final status.
 */
export function getFinishedTime(pod: Pod): number {
  const { metadata, status } = pod
  const finishTimes = (status.containerStatuses ?? []).map(({ state }) =>
    parseTime(state?.terminated?.finishedAt ?? ''),
  )
  const validTimes = finishTimes.filter((time) => time !== undefined)
  if (validTimes.length > 0 && validTimes.length === finishTimes.length) return Math.max(...validTimes)
  const ready = readyCondition(pod)
  const unreadyAt = ready?.status === 'False' ? parseTime(ready.lastTransitionTime ?? '') : undefined
  if (unreadyAt !== undefined) return unreadyAt
  const { deletionTimestamp = '', deletionGracePeriodSeconds = 0, creationTimestamp } = metadata
  const deletionTime = parseTime(deletionTimestamp)
  // `deletionTimestamp` is the end of the grace period, not the time of the request.
  if (deletionTime !== undefined) return deletionTime - seconds(deletionGracePeriodSeconds)
  return parseTime(creationTimestamp) ?? 0
}

// Tells whether a Pod is active, ready or available. Models pkg/api/v1/pod/util.go.

import { parseTime } from '../../../linux/encodings/time.ts'
import { findCondition } from '../../api/conditions.ts'
import type { Pod, PodCondition } from '../../api/objects.ts'

export const isTerminal = (pod: Pod): boolean =>
  pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed'

/** Returns true if the Pod is neither terminal nor being deleted, so it counts as a replica. */
export const isActive = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp === undefined && !isTerminal(pod)

export const isTerminating = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp !== undefined && !isTerminal(pod)

export const readyCondition = (pod: Pod): PodCondition | undefined =>
  findCondition(pod.status.conditions, 'Ready')

export const isReady = (pod: Pod): boolean => readyCondition(pod)?.status === 'True'

/**
 * Returns when the Pod became ready, in virtual microseconds, or undefined if it is not ready or has no
 * transition time.
 */
export function readySince(pod: Pod): number | undefined {
  const condition = readyCondition(pod)
  if (condition?.status !== 'True') return undefined
  return parseTime(condition.lastTransitionTime ?? '')
}

/**
 * Returns the time until the Pod has been ready for `minReadySeconds`, or 0 if it is already available.
 * Returns null if it is not ready, or if `minReadySeconds` is set and the Ready condition has no transition
 * time.
 */
export function microsUntilAvailable(pod: Pod, minReadySeconds: number, now: number): number | null {
  if (!isReady(pod)) return null
  if (minReadySeconds === 0) return 0
  const since = readySince(pod)
  return since === undefined ? null : Math.max(0, since + minReadySeconds * 1_000_000 - now)
}

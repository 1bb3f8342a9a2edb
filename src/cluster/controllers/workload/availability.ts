// Schedules the sync in which a StatefulSet or DaemonSet notices that `minReadySeconds` has passed.

import type { Pod } from '../../api/objects.ts'
import type { SyncResult } from '../shared/controller.ts'
import { microsUntilAvailable } from '../shared/pod-state.ts'

/**
 * Requeues the workload for when its next ready Pod becomes available, which no watch event announces. The
 * timer that is set when a Pod becomes ready isn't enough: the queue keeps only the earliest timer of each
 * key, and `minReadySeconds` may have changed since.
 */
export function requeueForAvailability(
  pods: readonly Pod[],
  minReadySeconds: number,
  now: number,
): SyncResult {
  if (minReadySeconds === 0) return undefined
  const delays = pods
    .map((pod) => microsUntilAvailable(pod, minReadySeconds, now) ?? 0)
    .filter((delay) => delay > 0)
  return delays.length === 0 ? undefined : { requeueAfterMicros: Math.min(...delays) }
}

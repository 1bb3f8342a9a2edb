// Backs off replacing failed Pods, which avoids a hot loop when a node keeps rejecting them. Models
// failedPodsBackoff in daemon_controller.go.

import type { Task } from '../../../simulator/task.ts'
import type { Pod } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { enqueue, memory } from '../shared/effects.ts'
import { getTargetNodeName } from './placement.ts'
import type { DaemonSetSnapshot } from './plan.ts'

const INITIAL_BACKOFF_MICROS = 1_000_000
const MAX_BACKOFF_MICROS = 15 * 60 * 1_000_000

interface Backoff {
  readonly since: number
  readonly delay: number
}

/** Returns the Pods that can be deleted now. Failed Pods are subject to an exponential backoff per node. */
export function* applyFailedPodsBackoff(
  pods: readonly Pod[],
  { daemonSet, now }: DaemonSetSnapshot,
): Task<readonly Pod[]> {
  const deletable: Pod[] = []
  for (const pod of pods) {
    if (pod.status.phase === 'Failed') {
      // The key includes the generation so that a corrected template takes effect at once.
      const { observedGeneration = 0 } = daemonSet.status
      const key = `${daemonSet.metadata.uid}/${observedGeneration}/${getTargetNodeName(pod) ?? ''}`
      const lastBackoff = yield* memory.get<Backoff>(key)
      // A backoff is forgotten after twice the maximum delay, as in client-go.
      const activeBackoff =
        lastBackoff !== undefined && now - lastBackoff.since <= 2 * MAX_BACKOFF_MICROS
          ? lastBackoff
          : undefined
      const remaining = activeBackoff === undefined ? 0 : activeBackoff.since + activeBackoff.delay - now
      if (remaining > 0) {
        yield* enqueue(objectKey(daemonSet), remaining)
        continue
      }
      const delay =
        activeBackoff === undefined
          ? INITIAL_BACKOFF_MICROS
          : Math.min(activeBackoff.delay * 2, MAX_BACKOFF_MICROS)
      yield* memory.set(key, { since: now, delay })
    }
    deletable.push(pod)
  }
  return deletable
}

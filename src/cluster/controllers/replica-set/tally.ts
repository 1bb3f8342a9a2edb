// Keeps running counts of each ReplicaSet's Pods, unlike upstream. Every Pod change triggers a sync, so
// listing the Pods in each sync takes quadratic time, which is too slow here for a 150,000-Pod cluster.

import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { deepEqual } from '../../../simulator/json.ts'
import type { Labels, Pod } from '../../api/objects.ts'
import { getControllerOf } from '../../api/owner-references.ts'
import { isReady, isTerminal, isTerminating } from '../shared/pod-state.ts'

/** The Pods of a ReplicaSet that have the same labels and state. `count` is at least 1. */
interface PodGroup {
  readonly labels: Labels | undefined
  readonly state: 'ready' | 'not-ready' | 'terminating'
  readonly count: number
}

/** Counts of non-terminal Pods. The controller's memory holds one tally under each ReplicaSet's UID. */
export type PodTally = readonly PodGroup[]

function getState(pod: Pod): PodGroup['state'] {
  if (isTerminating(pod)) return 'terminating'
  return isReady(pod) ? 'ready' : 'not-ready'
}

export const toTally = (pods: readonly Pod[]): PodTally =>
  pods.map((pod) => ({ labels: pod.metadata.labels, state: getState(pod), count: 1 }))

export const isActiveGroup = ({ state }: PodGroup): boolean => state !== 'terminating'

export const countPods = (groups: PodTally): number => groups.reduce((sum, { count }) => sum + count, 0)

/**
 * Adds a Pod to its owner's tally if `sign` is 1, or removes it if `sign` is -1. Ignores terminal Pods and
 * Pods whose controlling owner is not of the given kind.
 */
export function tallyPod(memory: CowMap<unknown>, kind: string, pod: Pod, sign: 1 | -1): void {
  const owner = getControllerOf(pod)
  if (owner?.kind !== kind || isTerminal(pod)) return
  const { labels } = pod.metadata
  const state = getState(pod)
  const tally = (memory.get(owner.uid) ?? []) as PodTally
  const existing = tally.find((group) => group.state === state && deepEqual(group.labels, labels))
  const count = (existing?.count ?? 0) + sign
  const groups = tally.filter((group) => group !== existing)
  if (count > 0) groups.push(Object.freeze({ labels, state, count }))
  if (groups.length > 0) memory.set(owner.uid, Object.freeze(groups))
  else memory.delete(owner.uid)
}

// Reads the state of a Pod for controllers. Models pkg/api/v1/pod/util.go and the criteria of the deletion ranking.

import { parseTime } from '../../../linux/encodings/time.ts'
import { findCondition } from '../../api/conditions.ts'
import type { Pod, PodCondition } from '../../api/objects.ts'

export const isTerminal = (pod: Pod): boolean =>
  pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed'

/** True if the Pod runs or may yet run: it counts as a replica. */
export const isActive = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp === undefined && !isTerminal(pod)

export const isTerminating = (pod: Pod): boolean =>
  pod.metadata.deletionTimestamp !== undefined && !isTerminal(pod)

export const readyCondition = (pod: Pod): PodCondition | undefined =>
  findCondition(pod.status.conditions, 'Ready')

export const isReady = (pod: Pod): boolean => readyCondition(pod)?.status === 'True'

/** Since when it is ready, in virtual microseconds; undefined when it is not, or when its status does not say. */
export function readySince(pod: Pod): number | undefined {
  const condition = readyCondition(pod)
  if (condition?.status !== 'True') return undefined
  return parseTime(condition.lastTransitionTime ?? '')
}

/**
 * The time until the Pod has been ready for `minReadySeconds`, in microseconds; 0: it is available; null: it isn't ready.
 */
export function untilAvailable(pod: Pod, minReadySeconds: number, now: number): number | null {
  if (!isReady(pod)) return null
  if (minReadySeconds === 0) return 0
  const since = readySince(pod)
  return since === undefined ? null : Math.max(0, since + minReadySeconds * 1_000_000 - now)
}

/** The highest number of restarts of any container, and of any sidecar. */
export function maxRestarts({ spec, status }: Pod): readonly [number, number] {
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always')
  const ofSidecars = (status.initContainerStatuses ?? []).filter(({ name }) =>
    sidecars.some((sidecar) => sidecar.name === name),
  )
  return [mostOf(status.containerStatuses), mostOf(ofSidecars)]
}

const mostOf = (statuses: Pod['status']['containerStatuses'] = []): number =>
  statuses.reduce((most, { restartCount }) => Math.max(most, restartCount), 0)

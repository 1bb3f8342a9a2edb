// The status of a ReplicaSet, computed from its Pods. Models
// pkg/controller/replicaset/replica_set_utils.go.

import { formatTime } from '../../../linux/encodings/time.ts'
import type { Mutable } from '../../../simulator/json.ts'
import { deepEqual } from '../../../simulator/json.ts'
import { findCondition, removeCondition, setCondition } from '../../api/conditions.ts'
import type { ReplicaSetLike } from '../../api/groups/apps.ts'
import type { Pod, ReplicaSetCondition, ReplicaSetStatus } from '../../api/objects.ts'
import { selectorFromMap, selectorMatches } from '../../api/selectors/label-selector.ts'
import { microsUntilAvailable } from '../shared/pod-state.ts'
import type { PodFailure } from '../workload/pods.ts'
import type { PodTally } from './tally.ts'
import { countPods, isReplica } from './tally.ts'

export interface StatusCalculation {
  readonly status: ReplicaSetStatus
  /** The time until the next ready Pod satisfies `minReadySeconds`, or null if no Pod is waiting for that. */
  readonly nextAvailableMicros: number | null
}

/** @param activePods The active Pods. Only needed if the ReplicaSet sets `minReadySeconds`. */
export function calculateStatus(
  replicaSet: ReplicaSetLike,
  tally: PodTally,
  activePods: readonly Pod[],
  failure: PodFailure | null,
  now: number,
): StatusCalculation {
  const { template, minReadySeconds = 0 } = replicaSet.spec
  const templateLabels = selectorFromMap(template.metadata?.labels ?? {})
  const replicas = tally.filter(isReplica)
  const readyReplicas = countPods(tally.filter(({ state }) => state === 'ready'))
  const availabilityDelays = activePods
    .map((pod) => microsUntilAvailable(pod, minReadySeconds, now) ?? 0)
    .filter((delay) => delay > 0)
  const counts = {
    replicas: countPods(replicas),
    fullyLabeledReplicas: countPods(replicas.filter(({ labels }) => selectorMatches(templateLabels, labels))),
    readyReplicas,
    availableReplicas: readyReplicas - availabilityDelays.length,
    terminatingReplicas: countPods(tally) - countPods(replicas),
  }
  const nextAvailableMicros =
    availabilityDelays.length === 0 ? null : availabilityDelays.reduce((min, delay) => Math.min(min, delay))
  return { status: buildStatus(replicaSet, counts, failure, now), nextAvailableMicros }
}

interface StatusCounts {
  readonly replicas: number
  readonly fullyLabeledReplicas: number
  readonly readyReplicas: number
  readonly availableReplicas: number
  readonly terminatingReplicas: number
}

function buildStatus(
  replicaSet: ReplicaSetLike,
  counts: StatusCounts,
  failure: PodFailure | null,
  now: number,
): ReplicaSetStatus {
  const { fullyLabeledReplicas, readyReplicas, availableReplicas } = counts
  const conditions = calculateConditions(replicaSet, failure, now)
  const { generation } = replicaSet.metadata
  const status: Mutable<ReplicaSetStatus> = { replicas: counts.replicas }
  if (fullyLabeledReplicas !== 0) status.fullyLabeledReplicas = fullyLabeledReplicas
  if (readyReplicas !== 0) status.readyReplicas = readyReplicas
  if (availableReplicas !== 0) status.availableReplicas = availableReplicas
  // ReplicationController has no `terminatingReplicas` field.
  if (replicaSet.kind === 'ReplicaSet') status.terminatingReplicas = counts.terminatingReplicas
  if (generation !== undefined) status.observedGeneration = generation
  if (conditions.length > 0) status.conditions = conditions
  return status
}

function calculateConditions(
  { status }: ReplicaSetLike,
  failure: PodFailure | null,
  now: number,
): readonly ReplicaSetCondition[] {
  if (failure === null) return removeCondition(status.conditions, 'ReplicaFailure')
  if (findCondition(status.conditions, 'ReplicaFailure') !== undefined) return status.conditions ?? []
  const lastTransitionTime = formatTime(now)
  return setCondition(status.conditions, {
    type: 'ReplicaFailure',
    status: 'True',
    lastTransitionTime,
    ...failure,
  })
}

export function isSameStatus(a: ReplicaSetStatus, b: ReplicaSetStatus): boolean {
  return (
    a.replicas === b.replicas &&
    (a.fullyLabeledReplicas ?? 0) === (b.fullyLabeledReplicas ?? 0) &&
    (a.readyReplicas ?? 0) === (b.readyReplicas ?? 0) &&
    (a.availableReplicas ?? 0) === (b.availableReplicas ?? 0) &&
    (a.terminatingReplicas ?? 0) === (b.terminatingReplicas ?? 0) &&
    (a.observedGeneration ?? 0) === (b.observedGeneration ?? 0) &&
    deepEqual(a.conditions ?? [], b.conditions ?? [])
  )
}

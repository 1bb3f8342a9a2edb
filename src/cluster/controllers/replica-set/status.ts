// The status of a ReplicaSet, computed from its Pods. Models
// pkg/controller/replicaset/replica_set_utils.go.

import type { Open } from '../../../kernel/json.ts'
import { deepEqual } from '../../../kernel/json.ts'
import { formatTime } from '../../../linux/encodings/time.ts'
import { findCondition, removeCondition, setCondition } from '../../api/conditions.ts'
import type { Pod, ReplicaSetCondition, ReplicaSetStatus } from '../../api/objects.ts'
import { selectorFromMap, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { Replicated } from '../../apiserver/kinds/shared/replicated.ts'
import { isReady, untilAvailable } from '../shared/pod-state.ts'
import type { PodFailure } from '../workload/pods.ts'

export interface Counted {
  readonly status: ReplicaSetStatus
  /** The time until the next Pod becomes available by time alone; null: none will. */
  readonly nextAvailable: number | null
}

export function countStatus(
  replicaSet: Replicated,
  active: readonly Pod[],
  terminating: number,
  failure: PodFailure | null,
  now: number,
): Counted {
  const own = replicaSet.spec.template.metadata?.labels ?? {}
  const templateLabels = selectorFromMap(own)
  const minReadySeconds = replicaSet.spec.minReadySeconds ?? 0
  let fullyLabeledReplicas = 0
  let readyReplicas = 0
  let availableReplicas = 0
  let nextAvailable: number | null = null
  for (const pod of active) {
    const { labels } = pod.metadata
    // Most Pods share the very labels of their template.
    if (labels === own || selectorMatches(templateLabels, labels)) fullyLabeledReplicas++
    if (!isReady(pod)) continue
    readyReplicas++
    const wait = minReadySeconds === 0 ? 0 : (untilAvailable(pod, minReadySeconds, now) ?? 0)
    if (wait === 0) availableReplicas++
    else nextAvailable = nextAvailable === null ? wait : Math.min(nextAvailable, wait)
  }
  const counts = {
    replicas: active.length,
    fullyLabeledReplicas,
    readyReplicas,
    availableReplicas,
    terminatingReplicas: terminating,
  }
  return { status: statusOf(replicaSet, counts, failure, now), nextAvailable }
}

interface StatusCounts {
  readonly replicas: number
  readonly fullyLabeledReplicas: number
  readonly readyReplicas: number
  readonly availableReplicas: number
  readonly terminatingReplicas: number
}

function statusOf(
  replicaSet: Replicated,
  counts: StatusCounts,
  failure: PodFailure | null,
  now: number,
): ReplicaSetStatus {
  const { fullyLabeledReplicas, readyReplicas, availableReplicas } = counts
  const conditions = nextConditions(replicaSet, failure, now)
  const { generation } = replicaSet.metadata
  const status: Open<ReplicaSetStatus> = { replicas: counts.replicas }
  if (fullyLabeledReplicas !== 0) status.fullyLabeledReplicas = fullyLabeledReplicas
  if (readyReplicas !== 0) status.readyReplicas = readyReplicas
  if (availableReplicas !== 0) status.availableReplicas = availableReplicas
  // The older kind does not have this field.
  if (replicaSet.kind === 'ReplicaSet') status.terminatingReplicas = counts.terminatingReplicas
  if (generation !== undefined) status.observedGeneration = generation
  if (conditions.length > 0) status.conditions = conditions
  return status
}

function nextConditions(
  { status }: Replicated,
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

export function sameStatus(a: ReplicaSetStatus, b: ReplicaSetStatus): boolean {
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

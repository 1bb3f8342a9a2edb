// A Pod with precomputed data for the plugins. Models framework.PodInfo.

import { deepEqual } from '../../../simulator/json.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { HostPort } from '../../api/host-ports.ts'
import { getHostPorts } from '../../api/host-ports.ts'
import type { Labels, Pod } from '../../api/objects.ts'
import type { PodRequests } from './resources.ts'
import { computePodRequests, getEffectiveSpec } from './resources.ts'

/**
 * A Pod's namespace and labels, which are all that selectors match on. The Pods of one workload usually share
 * them.
 */
export interface PodLabelSet {
  readonly namespace: string
  readonly labels: Labels
  /** The namespace and labels as a canonical string, for comparing label sets. */
  readonly key: string
}

/** Everything that a Pod contributes to its node's `NodeInfo`. */
export interface PodFootprint extends PodRequests {
  readonly hostPorts: readonly HostPort[]
  readonly priority: number
  /** The Pod's label set. Null for a terminating Pod, which no longer counts toward topology spreading. */
  readonly looks: PodLabelSet | null
}

export interface PodInfo extends PodFootprint {
  readonly pod: Pod
}

export function newPodInfo(pod: Pod): PodInfo {
  const { requested, nonZero } = computePodRequests(getEffectiveSpec(pod))
  return deepFreeze({
    pod,
    requested,
    nonZero,
    hostPorts: getHostPorts(pod),
    priority: priorityOf(pod),
    looks: buildLabelSet(pod),
  })
}

/** Returns the `PodInfo` for a newer version of the Pod. Reuses the computed data if it is still valid. */
export function updatePodInfo(info: PodInfo, pod: Pod): PodInfo {
  const isReusable = pod.spec === info.pod.spec && hasSameLabelSet(pod, info.pod)
  return isReusable ? Object.freeze({ ...info, pod }) : newPodInfo(pod)
}

const NO_LABELS: Labels = Object.freeze({})

function buildLabelSet({
  metadata: { namespace, labels = NO_LABELS, deletionTimestamp },
}: Pod): PodLabelSet | null {
  if (deletionTimestamp !== undefined) return null
  let key = namespace
  for (const name of Object.keys(labels).sort()) key += `,${name}=${labels[name]}`
  return { namespace, labels, key }
}

/** Returns true if two versions of a Pod have equal labels and agree on whether it is terminating. */
export const hasSameLabelSet = ({ metadata: a }: Pod, { metadata: b }: Pod): boolean =>
  (a.deletionTimestamp === undefined) === (b.deletionTimestamp === undefined) &&
  (a.labels === b.labels || deepEqual(a.labels, b.labels))

/** The reason in the `DisruptionTarget` condition of a preempted Pod. */
export const REASON_PREEMPTION = 'PreemptionByScheduler'

export const priorityOf = (pod: Pod): number => pod.spec.priority ?? 0

export const isAssigned = (pod: Pod): boolean => (pod.spec.nodeName ?? '') !== ''

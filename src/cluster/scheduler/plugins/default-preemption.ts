// Makes a Pod schedulable by evicting a minimal set of lower-priority Pods, preferring the least important.
// Models plugins/defaultpreemption and framework/preemption. Ignores PodDisruptionBudgets.

import { parseTime } from '../../../linux/encodings/time.ts'
import { findCondition } from '../../api/conditions.ts'
import type { Pod } from '../../api/objects.ts'
import { formatFitError } from '../framework/fit-error.ts'
import type { SchedulableNode } from '../framework/node-info.ts'
import type { Nomination, Plugin, PostFilterInput } from '../framework/plugin.ts'
import { priorityOf, REASON_PREEMPTION } from '../framework/pod-info.ts'
import type { Status } from '../framework/status.ts'
import { unresolvable, unschedulable } from '../framework/status.ts'

const NOT_HELPFUL: Status = Object.freeze(unresolvable('Preemption is not helpful for scheduling'))
const NO_VICTIMS: Status = Object.freeze(unresolvable('No preemption victims found for incoming pod'))

export const defaultPreemption: Plugin = {
  name: 'DefaultPreemption',
  postFilter(input) {
    const { pod, snapshot, statuses } = input
    if (pod.pod.spec.preemptionPolicy === 'Never')
      return { status: unschedulable('preemption: not eligible due to preemptionPolicy=Never.') }
    const resolvableNodes = [...statuses.keys()].filter(
      (node) => statuses.get(node)?.code === 'Unschedulable',
    )
    // Listing all Pods is expensive, and most unschedulable Pods have nothing to preempt.
    const hasVictims = resolvableNodes.some((node) => snapshot.hasLowerPriorityPods(node, pod.priority))
    const potentialVictims = hasVictims ? groupLowerPriorityPods(input) : NO_PODS
    if (isWaitingForVictims(input, potentialVictims)) {
      const cause = 'not eligible due to a terminating pod on the nominated node.'
      return { status: unschedulable(`preemption: ${cause}`) }
    }
    const nodeStatuses = new Map(resolvableNodes.map((node) => [node, NO_VICTIMS]))
    let best: Nomination | null = null
    for (const node of snapshot.nodes) {
      const pods = potentialVictims.get(node.name)
      if (pods === undefined || !nodeStatuses.has(node.name)) continue
      const victimsOrRejection = selectVictimsOnNode(node, pods, input)
      if ('code' in victimsOrRejection) {
        nodeStatuses.set(node.name, victimsOrRejection)
        continue
      }
      const candidate: Nomination = { node: node.name, victims: victimsOrRejection }
      if (best === null || isBetterCandidate(candidate, best)) best = candidate
    }
    if (best !== null) return { status: null, nomination: best }
    const message = formatFitError({
      numAllNodes: snapshot.nodes.length,
      statuses: nodeStatuses,
      absentNodesStatus: NOT_HELPFUL,
      preFilterMessage: '',
    })
    return { status: unschedulable(`preemption: ${message}`), nomination: null }
  },
}

type PodsByNode = ReadonlyMap<string, readonly Pod[]>
const NO_PODS: ReadonlyMap<string, readonly Pod[]> = new Map()

function groupLowerPriorityPods({ pod: { priority }, snapshot }: PostFilterInput): PodsByNode {
  const byNode = new Map<string, Pod[]>()
  for (const { pod, node } of snapshot.allPods()) {
    if (priorityOf(pod) >= priority) continue
    const nodePods = byNode.get(node)
    if (nodePods === undefined) byNode.set(node, [pod])
    else nodePods.push(pod)
  }
  return byNode
}

/**
 * A Pod doesn't preempt again while its victims terminate, unless the nominated node has become unusable. On an
 * unreachable node, they may never finish. Models PodEligibleToPreemptOthers.
 */
function isWaitingForVictims(
  { nominatedNodeName, statuses }: PostFilterInput,
  potentialVictims: PodsByNode,
): boolean {
  if (nominatedNodeName === null || statuses.get(nominatedNodeName)?.code !== 'Unschedulable') return false
  return (potentialVictims.get(nominatedNodeName) ?? []).some(isTerminatingByPreemption)
}

const isTerminatingByPreemption = ({ metadata, status }: Pod): boolean =>
  metadata.deletionTimestamp !== undefined &&
  findCondition(status.conditions, 'DisruptionTarget')?.reason === REASON_PREEMPTION

/**
 * Checks that the preemptor fits with all of `pods` removed, then reprieves as many as possible, most
 * important first. Returns the victims, or the status if the preemptor can't fit.
 */
function selectVictimsOnNode(
  node: SchedulableNode,
  pods: readonly Pod[],
  { dryRun }: PostFilterInput,
): readonly Pod[] | Status {
  let nodeState = pods.reduce((state, pod) => state.withPod(pod, -1), dryRun(node))
  const rejection = nodeState.runFilters()
  if (rejection !== null) return rejection
  const victims: Pod[] = []
  for (const pod of [...pods].sort(byImportance)) {
    const reprievedState = nodeState.withPod(pod, 1)
    if (reprievedState.runFilters() === null) nodeState = reprievedState
    else victims.push(pod)
  }
  return victims
}

/** A Pod that hasn't started counts as the newest, because preempting it loses no work. */
const startTimeOf = ({ status }: Pod): number => parseTime(status.startTime ?? '') ?? Number.MAX_SAFE_INTEGER

/** Sorts by descending priority, then by earliest start time. */
const byImportance = (a: Pod, b: Pod): number =>
  priorityOf(b) - priorityOf(a) || startTimeOf(a) - startTimeOf(b)

/**
 * Returns true if the first nomination is preferable. The criteria, in order: lower maximum victim priority,
 * lower sum of priorities, fewer victims, and later start time of the most important victim. Victims must be
 * sorted by importance. Models pickOneNodeForPreemption.
 */
function isBetterCandidate({ victims: a }: Nomination, { victims: b }: Nomination): boolean {
  const [topVictimA, topVictimB] = [a[0], b[0]]
  if (topVictimA === undefined || topVictimB === undefined)
    return topVictimA === undefined && topVictimB !== undefined
  const sumPriorities = (pods: readonly Pod[]): number =>
    pods.reduce((total, pod) => total + priorityOf(pod) + PRIORITY_OFFSET, 0)
  const difference =
    priorityOf(topVictimA) - priorityOf(topVictimB) ||
    sumPriorities(a) - sumPriorities(b) ||
    a.length - b.length ||
    startTimeOf(topVictimB) - startTimeOf(topVictimA)
  return difference < 0
}

/** Makes every priority non-negative, so that an additional victim never lowers the sum. */
const PRIORITY_OFFSET = 2_147_483_648

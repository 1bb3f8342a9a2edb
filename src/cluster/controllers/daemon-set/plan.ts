// Finds the Pods of a DaemonSet to delete, and the nodes that need one. Models podsShouldBeOnNode of daemon_controller.go
// and rollingUpdate of pkg/controller/daemon/update.go.
import { getScaledValue } from '../../api/formats/int-or-string.ts'
import type { DaemonSet } from '../../api/groups/apps.ts'
import type { Node, Pod } from '../../api/objects.ts'
import { isReady, microsUntilAvailable } from '../shared/pod-state.ts'
import { createPlacementCheck, getTargetNodeName, REVISION_HASH } from './placement.ts'

export interface DaemonSetSnapshot {
  readonly daemonSet: DaemonSet
  readonly nodes: readonly Node[]
  /**
   * The Pods on each node, including terminating ones. Bound Pods come before unscheduled ones, and each
   * group is sorted oldest first.
   */
  readonly pods: ReadonlyMap<string, readonly Pod[]>
  /** The hash of the current template. */
  readonly hash: string
  readonly now: number
}

export interface Plan {
  readonly nodesNeedingPods: readonly string[]
  readonly podsToDelete: readonly Pod[]
}

const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)
/** A sort key: 0 for a bound Pod and 1 for an unscheduled one. */
const unscheduledRank = ({ spec }: Pod): number => ((spec.nodeName ?? '') === '' ? 1 : 0)

export function groupPodsByNode(pods: readonly Pod[]): ReadonlyMap<string, readonly Pod[]> {
  const podsByNode = new Map<string, Pod[]>()
  for (const pod of pods) {
    const node = getTargetNodeName(pod)
    if (node === undefined) continue
    const nodePods = podsByNode.get(node)
    if (nodePods === undefined) podsByNode.set(node, [pod])
    else nodePods.push(pod)
  }
  for (const nodePods of podsByNode.values())
    nodePods.sort(
      (a, b) =>
        unscheduledRank(a) - unscheduledRank(b) ||
        compareStrings(a.metadata.creationTimestamp, b.metadata.creationTimestamp) ||
        compareStrings(a.metadata.name, b.metadata.name),
    )
  return podsByNode
}

const isNotTerminating = ({ metadata }: Pod): boolean => metadata.deletionTimestamp === undefined
const isTerminalPhase = ({ status }: Pod): boolean =>
  status.phase === 'Failed' || status.phase === 'Succeeded'

export const isPodUpdated = ({ metadata }: Pod, hash: string): boolean =>
  metadata.labels?.[REVISION_HASH] === hash

export const isAvailable = (
  pod: Pod,
  { daemonSet, now }: Pick<DaemonSetSnapshot, 'daemonSet' | 'now'>,
): boolean => microsUntilAvailable(pod, daemonSet.spec.minReadySeconds ?? 0, now) === 0

/** Plans one Pod on each node that should have one, and none elsewhere. */
export function planPlacement(snapshot: DaemonSetSnapshot): Plan {
  const { daemonSet, nodes, pods } = snapshot
  const checkPlacement = createPlacementCheck(daemonSet)
  const nodesNeedingPods: string[] = []
  const podsToDelete: Pod[] = []
  for (const node of nodes) {
    const { name } = node.metadata
    const nodePods = pods.get(name) ?? []
    const { shouldRun, shouldContinueRunning } = checkPlacement(node)
    if (shouldRun && nodePods.length === 0) nodesNeedingPods.push(name)
    else if (shouldContinueRunning) {
      const remaining = nodePods.filter(isNotTerminating)
      const running = remaining.filter((pod) => !isTerminalPhase(pod))
      podsToDelete.push(...remaining.filter(isTerminalPhase), ...findExcessPods(running, snapshot))
      // With `maxSurge`, the replacement doesn't have to wait for the old Pod to finish terminating.
      if (shouldRun && running.length === 0 && computeUpdateLimits(snapshot).surge > 0)
        nodesNeedingPods.push(name)
    } else podsToDelete.push(...nodePods.filter(isNotTerminating))
  }
  // Delete unscheduled Pods that target a deleted node. They can never be bound, and no other controller
  // would delete them.
  const names = new Set(nodes.map(({ metadata }) => metadata.name))
  for (const [name, podsOnNode] of pods)
    if (!names.has(name))
      podsToDelete.push(...podsOnNode.filter((pod) => isNotTerminating(pod) && unscheduledRank(pod) === 1))
  return { nodesNeedingPods, podsToDelete }
}

/**
 * Returns all of a node's Pods except the oldest. With `maxSurge`, one old and one new Pod are kept until the
 * new one is available or the old one is no longer ready.
 */
function findExcessPods(running: readonly Pod[], snapshot: DaemonSetSnapshot): readonly Pod[] {
  if (running.length <= 1) return []
  if (computeUpdateLimits(snapshot).surge === 0) return running.slice(1)
  const newPod = running.find((pod) => isPodUpdated(pod, snapshot.hash))
  const oldPod = running.find((pod) => !isPodUpdated(pod, snapshot.hash))
  const duplicates = running.filter((pod) => pod !== newPod && pod !== oldPod)
  const canDeleteOld =
    newPod !== undefined && oldPod !== undefined && (!isReady(oldPod) || isAvailable(newPod, snapshot))
  return canDeleteOld ? [...duplicates, oldPod] : duplicates
}

function computeUpdateLimits({ daemonSet, nodes }: DaemonSetSnapshot): {
  readonly unavailable: number
  readonly surge: number
} {
  const { maxUnavailable = 1, maxSurge = 0 } = daemonSet.spec.updateStrategy?.rollingUpdate ?? {}
  const checkPlacement = createPlacementCheck(daemonSet)
  const desiredCount = nodes.filter((node) => checkPlacement(node).shouldRun).length
  const surge = getScaledValue(maxSurge, desiredCount, true) ?? 0
  const unavailable = getScaledValue(maxUnavailable, desiredCount, true) ?? 0
  return surge === 0 && unavailable === 0 ? { surge, unavailable: 1 } : { surge, unavailable }
}

/** Selects the next outdated Pods to replace without exceeding `maxUnavailable` or `maxSurge`. */
export function planRollingUpdate(snapshot: DaemonSetSnapshot): Plan {
  const { nodes, pods, hash } = snapshot
  const limits = computeUpdateLimits(snapshot)
  const checkPlacement = createPlacementCheck(snapshot.daemonSet)
  const unavailableOldPods: Pod[] = []
  const availableOldPods: Pod[] = []
  const replaced: Pod[] = []
  let budgetUsed = 0
  for (const node of nodes) {
    const nodePods = (pods.get(node.metadata.name) ?? []).filter(isNotTerminating)
    if (nodePods.length === 0 && !checkPlacement(node).shouldRun) continue
    const newPods = nodePods.filter((pod) => isPodUpdated(pod, hash))
    const [oldPod, ...extraOldPods] = nodePods.filter((pod) => !isPodUpdated(pod, hash))
    const hasDuplicates = newPods.length > 1 || extraOldPods.length > 0
    const [newPod] = newPods
    if (hasDuplicates) budgetUsed++
    else if (oldPod === undefined) {
      const needsNoBudget = limits.surge > 0 || (newPod !== undefined && isAvailable(newPod, snapshot))
      if (!needsNoBudget) budgetUsed++
    } else if (newPod === undefined) {
      if (isAvailable(oldPod, snapshot)) availableOldPods.push(oldPod)
      else unavailableOldPods.push(oldPod)
    } else if (limits.surge > 0 && isAvailable(newPod, snapshot)) replaced.push(oldPod)
    else budgetUsed++
  }
  if (limits.surge === 0) budgetUsed += unavailableOldPods.length
  const remainingBudget = Math.max(0, (limits.surge > 0 ? limits.surge : limits.unavailable) - budgetUsed)
  const toReplace = [...unavailableOldPods, ...availableOldPods.slice(0, remainingBudget)]
  return limits.surge > 0
    ? { nodesNeedingPods: toReplace.flatMap((pod) => getTargetNodeName(pod) ?? []), podsToDelete: replaced }
    : { nodesNeedingPods: [], podsToDelete: toReplace }
}

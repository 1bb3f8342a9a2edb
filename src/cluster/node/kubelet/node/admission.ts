// Pure checks that decide whether a node admits a Pod that is bound to it. Models
// pkg/kubelet/lifecycle/predicate.go, which checks resources, the node selector and affinity, NoExecute
// taints and host ports against the Node object. Preemption is not modeled.

import { unitValue } from '../../../api/formats/quantity.ts'
import { getHostPorts, hostPortsConflict, NO_FREE_PORTS } from '../../../api/host-ports.ts'
import type { Node, Pod } from '../../../api/objects.ts'
import type { ResourceAmounts } from '../../../api/quota/pod-requests.ts'
import { parseResourceAmounts, RESOURCE_NAMES } from '../../../api/quota/pod-requests.ts'
import type { NamedNode } from '../../../api/selectors/node-affinity.ts'
import { affinityMatches, getRequiredNodeAffinity } from '../../../api/selectors/node-affinity.ts'
import { findUntoleratedTaint } from '../../../api/selectors/tolerations.ts'
import type { KubeletState, NodeLoad } from '../kubelet-state.ts'
import { buildNodeLabels, computeAllocatable } from './node-status.ts'

/** The fields of a Node that admission reads. */
export interface AdmissionNode extends NamedNode {
  readonly spec: Pick<Node['spec'], 'taints'>
  readonly status: Pick<Node['status'], 'allocatable'>
}

export interface Rejection {
  readonly reason: string
  readonly message: string
}

export const NODE_AFFINITY_REJECTION: Rejection = {
  reason: 'NodeAffinity',
  message: "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector",
}

const TAINT_REJECTION: Rejection = {
  reason: 'TaintToleration',
  message: "Predicate TaintToleration failed: node(s) had taints that the pod didn't tolerate",
}

/**
 * Returns the reason for rejecting the Pod, or null if it is admitted. This repeats the scheduler's checks,
 * because a Pod with `nodeName` bypasses the scheduler, and the Node may have changed since.
 */
export function admitPod(
  pod: Pod,
  requests: ResourceAmounts,
  node: AdmissionNode,
  load: NodeLoad,
): Rejection | null {
  const rejection = checkResources(requests, node.status.allocatable, load)
  if (rejection !== null) return rejection
  const affinity = getRequiredNodeAffinity(pod.spec)
  if (affinity !== null && !affinityMatches(affinity, node)) return NODE_AFFINITY_REJECTION
  const taint = findUntoleratedTaint(node.spec.taints, pod.spec.tolerations, ['NoExecute'])
  return taint === undefined ? null : TAINT_REJECTION
}

/** Returns a rejection if another Pod on this node uses one of the Pod's host ports, or null otherwise. */
export function checkHostPorts(pod: Pod, { workers }: KubeletState): Rejection | null {
  for (const requestedPort of getHostPorts(pod)) {
    for (const worker of workers.values()) {
      if (worker.workState !== 'sync') continue
      if (getHostPorts(worker.pod).some((usedPort) => hostPortsConflict(requestedPort, usedPort)))
        return { reason: 'NodePorts', message: `Predicate NodePorts failed: ${NO_FREE_PORTS}` }
    }
  }
  return null
}

function checkResources(
  requests: ResourceAmounts,
  allocatable: Node['status']['allocatable'],
  load: NodeLoad,
): Rejection | null {
  const maxPods = unitValue(allocatable?.pods ?? '0')
  if (load.pods + 1 > maxPods) return insufficientResource('pods', 1, load.pods, maxPods)
  if (RESOURCE_NAMES.every((name) => requests[name] === 0)) return null
  const amounts = parseResourceAmounts(allocatable)
  for (const name of RESOURCE_NAMES) {
    const requested = requests[name]
    const used = load.requests[name]
    if (requested > 0 && used + requested > amounts[name])
      return insufficientResource(name, requested, used, amounts[name])
  }
  return null
}

const insufficientResource = (
  resource: string,
  requested: number,
  used: number,
  capacity: number,
): Rejection => ({
  reason: `OutOf${resource}`,
  message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
})

/**
 * Returns the cached Node, or the Node that this kubelet would register if none is cached. Named after the
 * upstream function.
 */
export function getNodeAnyWay({ apiNode, config }: KubeletState): AdmissionNode {
  if (apiNode !== null) return apiNode
  const { node: name, labels = {}, taints = [], capacity } = config
  return {
    metadata: { name, labels: buildNodeLabels({ name, labels }) },
    spec: { taints },
    status: { allocatable: computeAllocatable(capacity) },
  }
}

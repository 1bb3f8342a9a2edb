// Rejects nodes with insufficient resources for the Pod, and favors those with the most left over. Models Fit
// in plugins/noderesources, using the LeastAllocated strategy with a weight of 1 each for CPU and memory.
import type { Node, Pod } from '../../api/objects.ts'
import type { NodeInfo } from '../framework/node-info.ts'
import { emptyNodeInfo, withNode } from '../framework/node-info.ts'
import {
  findInsufficientResources,
  haveRequestedResourcesIncreased,
  leastAllocatedScore,
} from '../framework/node-resources.ts'
import type { Plugin } from '../framework/plugin.ts'
import { computePodRequests, getEffectiveSpec, mayBeResized } from '../framework/resources.ts'

export const nodeResourcesFit: Plugin = {
  name: 'NodeResourcesFit',
  filter(pod, node) {
    const insufficient = findInsufficientResources(pod, node)
    if (insufficient.length === 0) return null
    const isUnresolvable = insufficient.some((resource) => resource.unresolvable)
    return {
      code: isUnresolvable ? 'UnschedulableAndUnresolvable' : 'Unschedulable',
      reasons: insufficient.map((resource) => resource.reason),
    }
  },
  score: leastAllocatedScore,
  queueingHint(pod, event) {
    // Scaling down helps whether it affects an assigned Pod or the queued Pod itself.
    if (event.resource === 'assigned-pod' || event.resource === 'pod') {
      if (event.action !== 'update') return event.action === 'delete' ? 'queue' : 'skip'
      return mayBeResized(event.pod) && haveRequestsDecreased(event.pod, event.previous) ? 'queue' : 'skip'
    }
    if (event.resource !== 'node') return 'skip'
    if (event.action === 'update' && !event.changes.includes('allocatable')) return 'skip'
    const requests = computePodRequests(pod.spec)
    const node = toEmptyNodeInfo(event.node)
    if (findInsufficientResources(requests, node).length > 0) return 'skip'
    return event.action === 'add' ||
      haveRequestedResourcesIncreased(requests.requested, node, toEmptyNodeInfo(event.previous))
      ? 'queue'
      : 'skip'
  },
}

function haveRequestsDecreased(pod: Pod, previous: Pod): boolean {
  const [newRequests, oldRequests] = [pod, previous].map(
    (version) => computePodRequests(getEffectiveSpec(version)).requested,
  )
  return (
    newRequests !== undefined &&
    oldRequests !== undefined &&
    (newRequests.milliCpu < oldRequests.milliCpu || newRequests.memory < oldRequests.memory)
  )
}

const toEmptyNodeInfo = (node: Node): NodeInfo => withNode(emptyNodeInfo(node.metadata.name), node)

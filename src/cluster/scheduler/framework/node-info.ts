// A node with the totals of its Pods. Models framework.NodeInfo. Each NodeInfo is immutable and is replaced
// when a Pod is added or removed, so the list of them serves as the scheduler's snapshot and can be shared
// with checkpoints.

import { memoize } from '../../../simulator/collections/memoize.ts'
import { getOwn, setOwnProperty } from '../../../simulator/json.ts'
import { unitValue } from '../../api/formats/quantity.ts'
import type { HostPort } from '../../api/host-ports.ts'
import { isSamePort } from '../../api/host-ports.ts'
import type { ContainerImage, Node, Taint } from '../../api/objects.ts'
import { appendLabelSet } from './label-index.ts'
import type { PodFootprint, PodLabelSet } from './pod-info.ts'
import type { Resources } from './resources.ts'
import { addResources, parseResources, ZERO_RESOURCES } from './resources.ts'

export const HOSTNAME = 'kubernetes.io/hostname'
export const ZONE = 'topology.kubernetes.io/zone'

/**
 * Fields copied from the Node because every cycle reads them for hundreds of nodes. Node objects have many
 * different shapes, which makes property access slow.
 */
interface CachedNodeFields {
  readonly isUnschedulable: boolean
  /** Null if the node has no taints. */
  readonly taints: readonly Taint[] | null
  readonly hostname: string | undefined
  readonly zone: string | undefined
}

export interface NodeInfo extends CachedNodeFields {
  readonly name: string
  /** Null if Pods reference this node but its Node object isn't in the cache. */
  readonly node: Node | null
  readonly allocatable: Resources
  readonly allowedPodNumber: number
  /** Image sizes in bytes, keyed by each of the image's names. */
  readonly images: Readonly<Record<string, number>>
  /** The number of Pods on the node. */
  readonly pods: number
  readonly requested: Resources
  /** The sum of `PodRequests.nonZero`, which is used only for scoring. */
  readonly nonZeroRequested: Resources
  readonly usedPorts: readonly HostPort[]
  /**
   * The number of Pods per priority, in order of first appearance. Omits priority 0, which nearly all Pods
   * have.
   */
  readonly priorities: readonly PriorityCount[]
  /** The number of Pods per namespace and label set, excluding terminating Pods. */
  readonly groups: readonly PodGroup[]
  /** An index of the label sets in `groups`, in the same order. See `label-index.ts`. */
  readonly labelIndex: string
}

/** Pods with the same namespace and labels, which no selector can distinguish. */
export interface PodGroup {
  readonly labelSet: PodLabelSet
  readonly pods: number
}

export interface PriorityCount {
  readonly priority: number
  readonly pods: number
}

/** A `NodeInfo` whose Node object is present. Plugins only receive these. */
export interface SchedulableNode extends NodeInfo {
  readonly node: Node
}

export const hasNode = (info: NodeInfo): info is SchedulableNode => info.node !== null

const NO_IMAGES: NodeInfo['images'] = Object.freeze({})
const NO_PORTS: readonly HostPort[] = Object.freeze([])
const NO_PRIORITIES: readonly PriorityCount[] = Object.freeze([])
const NO_GROUPS: readonly PodGroup[] = Object.freeze([])

export const getNodeLabel = ({ hostname, zone, node }: SchedulableNode, key: string): string | undefined => {
  if (key === HOSTNAME) return hostname
  if (key === ZONE) return zone
  return getOwn(node.metadata.labels ?? {}, key)
}

type NodeFields = CachedNodeFields & Pick<NodeInfo, 'node' | 'allocatable' | 'allowedPodNumber' | 'images'>
type PodTotals = Omit<NodeInfo, 'name' | keyof NodeFields>

/** Every `NodeInfo` is created here, so that they all have the same object shape. */
const createNodeInfo = (name: string, nodeFields: NodeFields, podTotals: PodTotals): NodeInfo =>
  Object.freeze({
    name,
    node: nodeFields.node,
    isUnschedulable: nodeFields.isUnschedulable,
    taints: nodeFields.taints,
    hostname: nodeFields.hostname,
    zone: nodeFields.zone,
    allocatable: nodeFields.allocatable,
    allowedPodNumber: nodeFields.allowedPodNumber,
    images: nodeFields.images,
    pods: podTotals.pods,
    requested: podTotals.requested,
    nonZeroRequested: podTotals.nonZeroRequested,
    usedPorts: podTotals.usedPorts,
    priorities: podTotals.priorities,
    groups: podTotals.groups,
    labelIndex: podTotals.labelIndex,
  })

const NO_NODE: NodeFields = Object.freeze({
  node: null,
  isUnschedulable: false,
  taints: null,
  hostname: undefined,
  zone: undefined,
  allocatable: ZERO_RESOURCES,
  allowedPodNumber: 0,
  images: NO_IMAGES,
})

const NO_PODS: PodTotals = Object.freeze({
  pods: 0,
  requested: ZERO_RESOURCES,
  nonZeroRequested: ZERO_RESOURCES,
  usedPorts: NO_PORTS,
  priorities: NO_PRIORITIES,
  groups: NO_GROUPS,
  labelIndex: '',
})

export const emptyNodeInfo = (name: string): NodeInfo => createNodeInfo(name, NO_NODE, NO_PODS)

export const withNode = (info: NodeInfo, node: Node | null): NodeInfo =>
  createNodeInfo(info.name, node === null ? NO_NODE : extractNodeFields(node, info), info)

function extractNodeFields(node: Node, info: NodeInfo): NodeFields {
  const { metadata, spec, status } = node
  const amounts = status.allocatable
  const oldStatus = info.node?.status
  const isAllocatableUnchanged = oldStatus !== undefined && oldStatus.allocatable === amounts
  return {
    node,
    isUnschedulable: spec.unschedulable === true,
    taints: spec.taints === undefined || spec.taints.length === 0 ? null : spec.taints,
    hostname: metadata.labels?.[HOSTNAME],
    zone: metadata.labels?.[ZONE],
    allocatable: isAllocatableUnchanged ? info.allocatable : internAllocatable(JSON.stringify(amounts ?? {})),
    allowedPodNumber: isAllocatableUnchanged ? info.allowedPodNumber : unitValue(amounts?.pods ?? '0'),
    images:
      oldStatus?.images === status.images
        ? info.images
        : internImageSizes(JSON.stringify(status.images ?? [])),
  }
}

const MAX_INTERNED_NODE_TYPES = 64
const MAX_INTERNED_TOTALS = 1024

// cache: values shared by identical nodes, so that a cycle over hundreds of nodes finds them in the CPU
// cache.
const internAllocatable = memoize(MAX_INTERNED_NODE_TYPES, (text: string) =>
  Object.freeze(parseResources(JSON.parse(text))),
)
const internImageSizes = memoize(MAX_INTERNED_NODE_TYPES, (text: string) => indexImageSizes(JSON.parse(text)))
const internAmounts = memoize(MAX_INTERNED_TOTALS, (text: string): Resources => {
  const [milliCpu = 0, memory = 0, ephemeralStorage = 0] = text.split(' ').map(Number)
  return Object.freeze({ milliCpu, memory, ephemeralStorage, scalar: null })
})

const internResources = (sum: Resources): Resources =>
  sum.scalar === null ? internAmounts(`${sum.milliCpu} ${sum.memory} ${sum.ephemeralStorage}`) : sum

function indexImageSizes(images: readonly ContainerImage[]): NodeInfo['images'] {
  const sizes: Record<string, number> = {}
  for (const { names, sizeBytes } of images)
    for (const name of names ?? []) setOwnProperty(sizes, name, sizeBytes ?? 0)
  return Object.freeze(sizes)
}

/** Returns a copy of `info` with the Pod added (1) or removed (-1). */
export function withPod(info: NodeInfo, pod: PodFootprint, sign: 1 | -1): NodeInfo {
  // `looks` is the Pod's label set, or null if the Pod is terminating.
  const { groups, labelIndex } = pod.looks === null ? info : updatePodGroups(info, pod.looks, sign)
  return createNodeInfo(info.name, info, {
    pods: info.pods + sign,
    requested: internResources(addResources(info.requested, pod.requested, sign)),
    nonZeroRequested: internResources(addResources(info.nonZeroRequested, pod.nonZero, sign)),
    usedPorts:
      pod.hostPorts.length === 0 ? info.usedPorts : updateUsedPorts(info.usedPorts, pod.hostPorts, sign),
    priorities:
      pod.priority === 0 ? info.priorities : updatePriorityCounts(info.priorities, pod.priority, sign),
    groups,
    labelIndex,
  })
}

export function hasLowerPriorityPods({ pods, priorities }: NodeInfo, priority: number): boolean {
  let zeroPriorityPods = pods
  for (const count of priorities) {
    if (count.priority < priority) return true
    zeroPriorityPods -= count.pods
  }
  return priority > 0 && zeroPriorityPods > 0
}

function updatePriorityCounts(
  counts: readonly PriorityCount[],
  priority: number,
  sign: 1 | -1,
): readonly PriorityCount[] {
  const existing = counts.find((count) => count.priority === priority)
  const pods = (existing?.pods ?? 0) + sign
  if (pods === 0) return Object.freeze(counts.filter((count) => count !== existing))
  const updated = Object.freeze({ priority, pods })
  return Object.freeze(
    existing === undefined
      ? [...counts, updated]
      : counts.map((count) => (count === existing ? updated : count)),
  )
}

type Groups = Pick<NodeInfo, 'groups' | 'labelIndex'>

function updatePodGroups({ groups, labelIndex }: Groups, labelSet: PodLabelSet, sign: 1 | -1): Groups {
  const index = groups.findIndex((group) => group.labelSet.key === labelSet.key)
  const existing = groups[index]
  if (existing === undefined) {
    const newGroups = Object.freeze([...groups, Object.freeze({ labelSet, pods: sign })])
    return { groups: newGroups, labelIndex: appendLabelSet(labelIndex, labelSet.labels) }
  }
  const pods = existing.pods + sign
  if (pods !== 0)
    return {
      groups: Object.freeze(groups.with(index, Object.freeze({ labelSet: existing.labelSet, pods }))),
      labelIndex,
    }
  const remaining = Object.freeze(groups.toSpliced(index, 1))
  return {
    groups: remaining,
    labelIndex: remaining.reduce(
      (partialIndex, group) => appendLabelSet(partialIndex, group.labelSet.labels),
      '',
    ),
  }
}

function updateUsedPorts(
  usedPorts: readonly HostPort[],
  ports: readonly HostPort[],
  sign: 1 | -1,
): readonly HostPort[] {
  if (sign === 1) return Object.freeze([...usedPorts, ...ports])
  const remaining = [...usedPorts]
  for (const port of ports) {
    const index = remaining.findIndex((other) => isSamePort(other, port) && other.ip === port.ip)
    if (index >= 0) remaining.splice(index, 1)
  }
  return Object.freeze(remaining)
}

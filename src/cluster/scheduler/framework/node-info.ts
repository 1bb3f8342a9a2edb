// A node with the sums of what runs on it. Models framework.NodeInfo. Each is immutable and replaced when a Pod comes or
// goes, so that the list of them is the scheduler's snapshot, and a checkpoint shares them.

import { setMember } from '../../../linux/encodings/json.ts'
import { unitValue } from '../../api/formats/quantity.ts'
import type { ContainerImage, Node } from '../../api/objects.ts'
import type { Claims, HostPort, Looks } from './pod-info.ts'
import type { Resources } from './resources.ts'
import { combine, NOTHING, parseResources } from './resources.ts'

export interface NodeInfo {
  readonly name: string
  /** Null while Pods are known on a node that is not (yet, or any more) known itself. */
  readonly node: Node | null
  readonly allocatable: Resources
  readonly allowedPods: number
  /** The sizes of its images by each of their names. */
  readonly images: Readonly<Record<string, number>>
  readonly pods: number
  readonly requested: Resources
  readonly nonZeroRequested: Resources
  readonly usedPorts: readonly HostPort[]
  /** Numbers of Pods of each priority but 0, which nearly all have, in the order in which the priorities came. */
  readonly priorities: readonly PriorityCount[]
  /** Pods counted by their looks; those that are about to go are left out. */
  readonly groups: readonly PodGroup[]
}

/** Pods that no selector tells apart. */
export interface PodGroup {
  readonly looks: Looks
  readonly pods: number
}

export interface PriorityCount {
  readonly priority: number
  readonly pods: number
}

/** Like NodeInfo, with the node known for sure: what plugins get. */
export interface SchedulableNode extends NodeInfo {
  readonly node: Node
}

export const hasNode = (info: NodeInfo): info is SchedulableNode => info.node !== null

const NO_IMAGES: NodeInfo['images'] = Object.freeze({})
const NO_PORTS: readonly HostPort[] = Object.freeze([])
const NO_PRIORITIES: readonly PriorityCount[] = Object.freeze([])
const NO_GROUPS: readonly PodGroup[] = Object.freeze([])

export function emptyNodeInfo(name: string): NodeInfo {
  return Object.freeze({
    name,
    node: null,
    allocatable: NOTHING,
    allowedPods: 0,
    images: NO_IMAGES,
    pods: 0,
    requested: NOTHING,
    nonZeroRequested: NOTHING,
    usedPorts: NO_PORTS,
    priorities: NO_PRIORITIES,
    groups: NO_GROUPS,
  })
}

export function withNode(info: NodeInfo, node: Node | null): NodeInfo {
  if (node === null)
    return Object.freeze({ ...info, node, allocatable: NOTHING, allowedPods: 0, images: NO_IMAGES })
  const amounts = node.status.allocatable
  const before = info.node?.status
  const images = before?.images === node.status.images ? info.images : imageSizes(node.status.images)
  if (before !== undefined && before.allocatable === amounts) return Object.freeze({ ...info, node, images })
  const allocatable = Object.freeze(parseResources(amounts))
  const allowedPods = amounts?.pods === undefined ? 0 : unitValue(amounts.pods)
  return Object.freeze({ ...info, node, allocatable, allowedPods, images })
}

function imageSizes(images: readonly ContainerImage[] = []): NodeInfo['images'] {
  const sizes: Record<string, number> = {}
  for (const { names, sizeBytes } of images)
    for (const name of names ?? []) setMember(sizes, name, sizeBytes ?? 0)
  return Object.freeze(sizes)
}

export function withPod(info: NodeInfo, pod: Claims, sign: 1 | -1): NodeInfo {
  return Object.freeze({
    name: info.name,
    node: info.node,
    allocatable: info.allocatable,
    allowedPods: info.allowedPods,
    images: info.images,
    pods: info.pods + sign,
    requested: combine(info.requested, pod.requested, sign),
    nonZeroRequested: combine(info.nonZeroRequested, pod.nonZero, sign),
    usedPorts: pod.hostPorts.length === 0 ? info.usedPorts : changePorts(info.usedPorts, pod.hostPorts, sign),
    priorities: pod.priority === 0 ? info.priorities : countPriority(info.priorities, pod.priority, sign),
    groups: pod.looks === null ? info.groups : countLooks(info.groups, pod.looks, sign),
  })
}

export function hasLowerPriorityPods({ pods, priorities }: NodeInfo, priority: number): boolean {
  let ofNone = pods
  for (const count of priorities) {
    if (count.priority < priority) return true
    ofNone -= count.pods
  }
  return priority > 0 && ofNone > 0
}

function countPriority(
  counts: readonly PriorityCount[],
  priority: number,
  sign: 1 | -1,
): readonly PriorityCount[] {
  const before = counts.find((count) => count.priority === priority)
  const pods = (before?.pods ?? 0) + sign
  if (pods === 0) return Object.freeze(counts.filter((count) => count !== before))
  const now = Object.freeze({ priority, pods })
  return Object.freeze(
    before === undefined ? [...counts, now] : counts.map((count) => (count === before ? now : count)),
  )
}

function countLooks(groups: readonly PodGroup[], looks: Looks, sign: 1 | -1): readonly PodGroup[] {
  const at = groups.findIndex((group) => group.looks.key === looks.key)
  const before = groups[at]
  if (before === undefined) return Object.freeze([...groups, Object.freeze({ looks, pods: sign })])
  const pods = before.pods + sign
  return Object.freeze(
    pods === 0 ? groups.toSpliced(at, 1) : groups.with(at, Object.freeze({ looks: before.looks, pods })),
  )
}

function changePorts(
  used: readonly HostPort[],
  ports: readonly HostPort[],
  sign: 1 | -1,
): readonly HostPort[] {
  if (sign === 1) return Object.freeze([...used, ...ports])
  const left = [...used]
  for (const port of ports) {
    const index = left.findIndex((other) => samePort(other, port) && other.ip === port.ip)
    if (index >= 0) left.splice(index, 1)
  }
  return Object.freeze(left)
}

const samePort = (a: HostPort, b: HostPort): boolean => a.port === b.port && a.protocol === b.protocol

/** Two claims of one port clash unless they are on different addresses. */
export const portsClash = (a: HostPort, b: HostPort): boolean =>
  samePort(a, b) && (a.ip === b.ip || a.ip === '0.0.0.0' || b.ip === '0.0.0.0')

// The scheduler's cache of nodes and their Pods, including assumed Pods. Models pkg/scheduler/backend/cache.
// As upstream by default, an assumed Pod never expires: it stays until its binding fails or is confirmed by
// the watch. Unlike upstream, the node order doesn't interleave zones.

import { assert } from '../../../simulator/assert.ts'
import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import { deepEqual } from '../../../simulator/json.ts'
import type { Node, Pod } from '../../api/objects.ts'
import { hasAffinity } from '../framework/affinity-terms.ts'
import type { NodeInfo, SchedulableNode } from '../framework/node-info.ts'
import { emptyNodeInfo, hasLowerPriorityPods, hasNode, withNode, withPod } from '../framework/node-info.ts'
import type { AssignedPod, ObjectLister, Snapshot } from '../framework/plugin.ts'
import type { PodInfo } from '../framework/pod-info.ts'
import { hasSameLabelSet, isAssigned, newPodInfo } from '../framework/pod-info.ts'
import { getEffectiveSpec } from '../framework/resources.ts'

/** A Pod that is counted on its selected node until the binding fails or the watch confirms it. */
interface AssumedPod {
  readonly info: PodInfo
  readonly node: string
}

export interface Cache {
  /**
   * The nodes in insertion order. Entries are replaced rather than mutated, so this array also serves as the
   * snapshot.
   */
  nodes: SchedulableNode[]
  /** The memoized names of `nodes`, or null if invalidated. See `getNodeNames`. */
  nodeNames: readonly string[] | null
  readonly nodeIndexes: CowMap<number>
  /** Nodes that have Pods assigned to them but no Node object. */
  readonly unknownNodes: CowMap<NodeInfo>
  /** Keyed by UID. Once the watch confirms a binding, the cache keeps only the node's totals, not the Pod. */
  readonly assumedPods: CowMap<AssumedPod>
  /** The assigned Pods that have inter-Pod affinity or anti-affinity rules, keyed by UID. */
  readonly podsWithAffinity: CowMap<AssignedPod>
  /** The number of nodes that have each image, keyed by image name. */
  readonly imageNodeCounts: CowMap<number>
}

export function createCache(): Cache {
  return {
    nodes: [],
    nodeNames: null,
    nodeIndexes: cowMap(),
    unknownNodes: cowMap(),
    assumedPods: cowMap(),
    podsWithAffinity: cowMap(),
    imageNodeCounts: cowMap(),
  }
}

/** Returns the node names as a frozen array, which decisions share until a node is added or removed. */
export function getNodeNames(cache: Cache): readonly string[] {
  cache.nodeNames ??= Object.freeze(cache.nodes.map((info) => info.name))
  return cache.nodeNames
}

/** Lists the Pods in the informer cache. */
export type PodLister = () => readonly Pod[]

const NO_PODS: readonly AssignedPod[] = Object.freeze([])
const NO_PLANS: ReadonlyMap<string, never> = new Map<string, never>()
export const NO_OBJECTS: ObjectLister = {
  get: () => undefined,
  list: () => [],
  volumePlans: NO_PLANS,
  hasNetworkDisks: false,
}

export const createSnapshot = (
  cache: Cache,
  listPods: PodLister = () => [],
  objects: ObjectLister = NO_OBJECTS,
): Snapshot => new CacheSnapshot(cache, listPods, objects)

class CacheSnapshot implements Snapshot {
  readonly nodes: readonly SchedulableNode[]
  private readonly cache: Cache
  readonly objects: ObjectLister
  private readonly listPods: PodLister

  constructor(cache: Cache, listPods: PodLister, objects: ObjectLister) {
    this.listPods = listPods
    this.objects = objects
    this.nodes = cache.nodes
    this.cache = cache
  }

  countNodesWithImage(image: string): number {
    return this.cache.imageNodeCounts.get(image) ?? 0
  }

  hasLowerPriorityPods(node: string, priority: number): boolean {
    const info = this.nodes[this.cache.nodeIndexes.get(node) ?? -1]
    return info !== undefined && hasLowerPriorityPods(info, priority)
  }

  allPods(): readonly AssignedPod[] {
    return this.listPods().flatMap((pod) => {
      const node = this.cache.assumedPods.get(pod.metadata.uid)?.node ?? pod.spec.nodeName ?? ''
      return node === '' ? [] : [{ pod, node }]
    })
  }

  podsWithAffinity(): readonly AssignedPod[] {
    return this.cache.podsWithAffinity.size === 0 ? NO_PODS : this.cache.podsWithAffinity.valuesArray()
  }
}

// ── nodes ─────────────────────────────────────────────────────────────────────────────────────────────────────────

export function setNode(cache: Cache, node: Node): void {
  const name = node.metadata.name
  const position = cache.nodeIndexes.get(name)
  const oldInfo = position === undefined ? undefined : cache.nodes[position]
  updateImageCounts(cache, oldInfo?.node.status.images, node.status.images)
  const info = withNode(oldInfo ?? cache.unknownNodes.get(name) ?? emptyNodeInfo(name), node)
  assert(hasNode(info), 'the NodeInfo has no node')
  cache.nodes[position ?? cache.nodes.length] = info
  if (position !== undefined) return
  cache.unknownNodes.delete(name)
  cache.nodeIndexes.set(name, cache.nodes.length - 1)
  cache.nodeNames = null
}

export function removeNode(cache: Cache, node: Node): void {
  const name = node.metadata.name
  const position = cache.nodeIndexes.get(name)
  const oldInfo = position === undefined ? undefined : cache.nodes[position]
  if (position === undefined || oldInfo === undefined) return
  updateImageCounts(cache, oldInfo.node.status.images, undefined)
  // Pods arrive on a separate watch and may outlive their Node, so keep the totals until they are deleted.
  if (oldInfo.pods > 0) cache.unknownNodes.set(name, withNode(oldInfo, null))
  cache.nodes.splice(position, 1)
  cache.nodeNames = null
  cache.nodeIndexes.delete(name)
  for (let i = position; i < cache.nodes.length; i++) {
    const shiftedNode = cache.nodes[i]
    if (shiftedNode !== undefined) cache.nodeIndexes.set(shiftedNode.name, i)
  }
}

type Images = Node['status']['images']

function updateImageCounts(cache: Cache, before: Images, after: Images): void {
  if (before === after || deepEqual(before, after)) return
  const adjustCounts = (images: Images, delta: number): void => {
    for (const { names } of images ?? []) {
      for (const name of names ?? []) {
        const nodeCount = (cache.imageNodeCounts.get(name) ?? 0) + delta
        if (nodeCount === 0) cache.imageNodeCounts.delete(name)
        else cache.imageNodeCounts.set(name, nodeCount)
      }
    }
  }
  adjustCounts(before, -1)
  adjustCounts(after, 1)
}

// ── Pods ──────────────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Counts the Pod on the node as if it were bound, so that the next Pod can be scheduled without waiting for
 * the binding.
 */
export function assumePod(cache: Cache, info: PodInfo, node: string): void {
  const { uid } = info.pod.metadata
  const isNew = cache.assumedPods.set(uid, Object.freeze({ info, node }))
  if (!isNew) assert(false, `pod ${uid} is assumed already`)
  updateNodeInfo(cache, node, info, 1)
}

export function isAssumed(cache: Cache, uid: string): boolean {
  return cache.assumedPods.size > 0 && cache.assumedPods.has(uid)
}

/** Removes an assumed Pod. Returns false if the Pod isn't assumed. */
export function forgetPod(cache: Cache, uid: string): boolean {
  const assumedPod = cache.assumedPods.get(uid)
  if (assumedPod === undefined) return false
  cache.assumedPods.delete(uid)
  updateNodeInfo(cache, assumedPod.node, assumedPod.info, -1)
  return true
}

/**
 * Adds or updates a Pod that the watch reports as bound. Returns whether it had been assumed.
 * @param oldPod the Pod as the watch last reported it
 */
export function setPod(cache: Cache, pod: Pod, oldPod?: Pod): boolean {
  const { uid } = pod.metadata
  const assumedPod = cache.assumedPods.get(uid)
  if (assumedPod !== undefined) {
    if (assumedPod.node === pod.spec.nodeName && isEquivalentForCache(assumedPod.info.pod, pod)) {
      cache.assumedPods.delete(uid)
      return true
    }
    // The Pod changed during binding, or another client bound it to a different node.
    forgetPod(cache, uid)
  } else if (oldPod !== undefined && isAssigned(oldPod)) {
    if (oldPod.spec.nodeName === pod.spec.nodeName && isEquivalentForCache(oldPod, pod)) return false
    accountForPod(cache, oldPod, -1)
  }
  accountForPod(cache, pod, 1)
  return assumedPod !== undefined
}

/**
 * Returns true if two versions of a Pod have the same resource usage and are indistinguishable to other Pods'
 * scheduling rules.
 */
function isEquivalentForCache(a: Pod, b: Pod): boolean {
  const [before, after] = [getEffectiveSpec(a), getEffectiveSpec(b)]
  return (
    deepEqual(before.containers, after.containers) &&
    deepEqual(before.initContainers, after.initContainers) &&
    hasSameLabelSet(a, b)
  )
}

/** @param lastKnownPod the Pod as the watch last reported it, or undefined if it never did */
export function removePod(cache: Cache, uid: string, lastKnownPod: Pod | undefined): void {
  if (!forgetPod(cache, uid) && lastKnownPod !== undefined && isAssigned(lastKnownPod))
    accountForPod(cache, lastKnownPod, -1)
}

const accountForPod = (cache: Cache, pod: Pod, sign: 1 | -1): void =>
  updateNodeInfo(cache, pod.spec.nodeName ?? '', newPodInfo(pod), sign)

function updateNodeInfo(cache: Cache, node: string, info: PodInfo, sign: 1 | -1): void {
  const { pod } = info
  if (hasAffinity(pod)) {
    if (sign === 1) cache.podsWithAffinity.set(pod.metadata.uid, Object.freeze({ pod, node }))
    else cache.podsWithAffinity.delete(pod.metadata.uid)
  }
  const position = cache.nodeIndexes.get(node)
  if (position === undefined) {
    const unknownNode = withPod(cache.unknownNodes.get(node) ?? emptyNodeInfo(node), info, sign)
    if (unknownNode.pods === 0) cache.unknownNodes.delete(node)
    else cache.unknownNodes.set(node, unknownNode)
    return
  }
  const oldInfo = cache.nodes[position]
  assert(oldInfo !== undefined, `no node at ${position}`)
  const newInfo = withPod(oldInfo, info, sign)
  assert(hasNode(newInfo), 'the NodeInfo has no node')
  cache.nodes[position] = newInfo
}

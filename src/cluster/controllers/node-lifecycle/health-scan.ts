// Scans the nodes to update their health and find added and removed ones. Models the first half of
// monitorNodeHealth in pkg/controller/nodelifecycle. Unchanged objects are recognized by identity and
// skipped, so the cost of a scan depends on the number of changes.
import type { KubeObject, Lease, Node } from '../../api/objects.ts'
import type { Health, ReadyStatus } from './health.ts'
import { getReadyStatus, hasReadyCondition, heartbeatOf, updateHealth } from './health.ts'
import { hasOutdatedTaints } from './taints.ts'
import { disruptionZoneKey } from './zones.ts'

export const LEASE_NAMESPACE = 'kube-node-lease'

/** The frozen state of a node as of the last scan. */
export interface NodeHealth extends Health {
  readonly name: string
  /** The uid with which the node was first seen. */
  readonly uid: string
  /** The objects from which this state was computed. */
  readonly node: Node
  readonly lease: Lease | undefined
  /** The fields below are derived from `node` alone. */
  readonly ready: ReadyStatus
  readonly zone: string | null
  readonly needsTaintUpdate: boolean
}

export interface HealthScanResult {
  /** Sorted by node name. */
  readonly healths: readonly NodeHealth[]
  readonly added: readonly NodeHealth[]
  readonly removed: readonly NodeHealth[]
}

/** @param nodes sorted by name, which `findNodeHealth` relies on */
export function scanAllNodes(
  previousHealths: readonly NodeHealth[],
  nodes: readonly Node[],
  leases: readonly Lease[],
  now: number,
): HealthScanResult {
  const nodeLeases = leases.filter(({ metadata }) => metadata.namespace === LEASE_NAMESPACE)
  const leaseByName = new Map(nodeLeases.map((lease) => [lease.metadata.name, lease]))
  const unmatched = new Map(previousHealths.map((health) => [health.name, health]))
  const healths: NodeHealth[] = []
  const added: NodeHealth[] = []
  for (const node of nodes) {
    const { name } = node.metadata
    const previous = unmatched.get(name)
    unmatched.delete(name)
    const health = computeNodeHealth(previous, node, leaseByName.get(name), now)
    healths.push(health)
    if (previous === undefined) added.push(health)
  }
  return { healths, added, removed: [...unmatched.values()] }
}

/** Bit flags that record which of a node's two objects a scan has already applied. */
const NODE_SEEN = 1
const LEASE_SEEN = 2

/**
 * The incremental form of `scanAllNodes`, valid only if no node or Lease was added or removed.
 * @param names the node names in `previousHealths`. Reuse the array between calls, because its index is
 * cached by identity.
 * @param changes the changed nodes and Leases, oldest first
 */
export function scanChangedNodes(
  previousHealths: readonly NodeHealth[],
  names: readonly string[],
  changes: readonly KubeObject[],
  now: number,
): readonly NodeHealth[] {
  const indexByName = getNameIndex(names)
  const healths = previousHealths.slice()
  const seenFlags = new Uint8Array(healths.length)
  // Iterate from newest to oldest, so that only the latest version of each Node and Lease is applied.
  for (let index = changes.length - 1; index >= 0; index--) {
    const object = changes[index] as Node | Lease
    const nodeIndex = indexByName.get(object.metadata.name)
    if (nodeIndex === undefined) continue
    const previous = healths[nodeIndex]
    const seenFlag = object.kind === 'Lease' ? LEASE_SEEN : NODE_SEEN
    const flags = seenFlags[nodeIndex] ?? 0
    if (previous === undefined || (flags & seenFlag) !== 0) continue
    seenFlags[nodeIndex] = flags | seenFlag
    healths[nodeIndex] =
      object.kind === 'Lease'
        ? computeNodeHealth(previous, previous.node, object, now)
        : computeNodeHealth(previous, object, previous.lease, now)
  }
  return healths
}

// cache: maps each list of names to the index of every name in it.
const nameIndexCache = new WeakMap<readonly string[], ReadonlyMap<string, number>>()

function getNameIndex(names: readonly string[]): ReadonlyMap<string, number> {
  let indexByName = nameIndexCache.get(names)
  if (indexByName === undefined) {
    indexByName = new Map(names.map((name, nodeIndex) => [name, nodeIndex]))
    nameIndexCache.set(names, indexByName)
  }
  return indexByName
}

/** Returns `previous` if neither the node nor its Lease has changed. */
function computeNodeHealth(
  previous: NodeHealth | undefined,
  node: Node,
  lease: Lease | undefined,
  now: number,
): NodeHealth {
  if (previous !== undefined && previous.node === node && previous.lease === lease) return previous
  const latestHeartbeat = previous?.node === node ? previous.heartbeat : heartbeatOf(node)
  const { heartbeat, renewTime, probedAt } = updateHealth(previous, node, latestHeartbeat, lease, now)
  const { name, uid } = previous ?? node.metadata
  const derived = previous?.node === node ? previous : deriveNodeFields(node)
  const { ready, zone, needsTaintUpdate } = derived
  return Object.freeze({
    name,
    uid,
    node,
    lease,
    ready,
    zone,
    needsTaintUpdate,
    heartbeat,
    renewTime,
    probedAt,
  })
}

type NodeDerivedFields = Pick<NodeHealth, 'ready' | 'zone' | 'needsTaintUpdate'>

function deriveNodeFields(node: Node): NodeDerivedFields {
  const ready = getReadyStatus(node)
  // A node without a Ready condition may still be starting. It gets one when its grace period ends.
  const needsTaintUpdate = hasReadyCondition(node) && hasOutdatedTaints(node, ready)
  return { ready, zone: disruptionZoneKey(node), needsTaintUpdate }
}

/** Binary-searches a list that is sorted by node name. */
export function findNodeHealth(list: readonly NodeHealth[], name: string): NodeHealth | undefined {
  let from = 0
  let to = list.length
  while (from < to) {
    const middle = (from + to) >> 1
    if ((list[middle]?.name ?? '') < name) from = middle + 1
    else to = middle
  }
  const candidate = list[from]
  return candidate?.name === name ? candidate : undefined
}

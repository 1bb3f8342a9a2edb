// Gives the nodes the extended resources (devices) that an application requests, such as GPUs. Real devices
// are expensive, so no capacity is reserved for Pods beyond the desired count. Devices are advertised by
// patching the Node's status, as described in the Kubernetes documentation.

import type { JsonObject } from '../../simulator/json.ts'
import type { ApplyLine } from './apply-lines.ts'
import { kindOf } from './loaded-object.ts'
import type { LoaderNotes } from './notes.ts'
import { buildPodGroups } from './pod-groups.ts'

/** The capacity of each extended resource, indexed by node. */
export type Devices = readonly ReadonlyMap<string, number>[]

/**
 * Distributes the Pods that request a device across the nodes round-robin, and sizes each node to match. A
 * DaemonSet has one Pod per node. Every Pod is counted with the largest request, because the scheduler may
 * put a small Pod in a slot intended for a large one.
 */
export function allocateDevices(
  objects: readonly JsonObject[],
  nodeCount: number,
  notes: LoaderNotes,
): Devices {
  const groups = buildPodGroups(objects)
    .map(({ object, count, devices }) => ({
      pods: kindOf(object) === 'DaemonSet' ? nodeCount : count,
      devices,
    }))
    .filter(({ pods }) => pods > 0)
  const requestedAmounts = (name: string): readonly number[] =>
    groups.map(({ devices }) => devices[name] ?? 0).filter((amount) => amount > 0)
  const nodeDevices = Array.from({ length: nodeCount }, () => new Map<string, number>())
  let nextNodeIndex = 0
  for (const { pods, devices } of groups) {
    const names = Object.keys(devices).filter((name) => (devices[name] ?? 0) > 0)
    if (names.length === 0) continue
    for (const name of names)
      notes.addAssumption(new Set(requestedAmounts(name)).size > 1 ? 'spare-devices' : 'devices', name)
    const requests = names.map((name) => [name, Math.max(...requestedAmounts(name))] as const)
    for (const [index, node] of nodeDevices.entries()) {
      const offset = (index - nextNodeIndex + nodeCount) % nodeCount
      const getsExtraPod = offset < pods % nodeCount
      const podsOnNode = Math.floor(pods / nodeCount) + (getsExtraPod ? 1 : 0)
      if (podsOnNode > 0)
        for (const [name, amount] of requests) node.set(name, (node.get(name) ?? 0) + podsOnNode * amount)
    }
    nextNodeIndex = (nextNodeIndex + pods) % nodeCount
  }
  return nodeDevices
}

/**
 * Takes the larger capacity per node and resource, so that either of two releases fits. The entries are
 * sorted in ascending order because a Map keeps the last value of each key.
 */
export const mergeDevices = (first: Devices, second: Devices): Devices =>
  first.map((node, index) => new Map([...node, ...(second[index] ?? [])].sort(([, a], [, b]) => a - b)))

/** Builds a `kubectl patch` command for each node that has devices. */
export function buildDevicePatchLines(devices: Devices): readonly ApplyLine[] {
  return devices.flatMap((node, index) => {
    if (node.size === 0) return []
    const amounts = Object.fromEntries([...node].map(([name, amount]) => [name, String(amount)]))
    return {
      line: `kubectl patch node node-${index + 1} --subresource=status --patch-file devices.json`,
      files: { 'devices.json': JSON.stringify({ status: { capacity: amounts, allocatable: amounts } }) },
      objects: [],
      hasOnlyDefinitions: false,
    }
  })
}

// Chooses machines so that every Pod is schedulable, regardless of scheduling order. It accounts for
// requests, DaemonSets, required anti-affinity, host ports, `minDomains`, and constraints that name a
// simulated zone or node. It ignores required inter-Pod affinity and any extra capacity that a zone or spread
// constraint needs.

import {
  formatQuantity,
  milliValue,
  mustParseQuantity,
  unitValue,
} from '../../cluster/api/formats/quantity.ts'
import { MAX_ZONES } from '../../cluster/api/zones.ts'
import { computeAllocatable } from '../../cluster/node/kubelet/node/node-status.ts'
import type { JsonObject } from '../../simulator/json.ts'
import { getArray, getMap, getNumber, getString } from '../../tools/shared/fields.ts'
import type { ApplicationMachines, MachineOverrides } from '../protocol/application-report.ts'
import { DEFAULT_MACHINES, MACHINE_SIZES } from '../protocol/application-report.ts'
import { MAX_NODE_CARDS } from '../scale.ts'
import { kindOf } from './loaded-object.ts'
import { HOSTNAME_LABEL, REQUIRED_DURING_SCHEDULING } from './node-constraints.ts'
import type { LoaderNotes } from './notes.ts'
import type { PodGroup } from './pod-groups.ts'
import { buildPodGroups, haveAntiAffinity, hostPortsOf } from './pod-groups.ts'

/** Larger clusters take too long to start. The user can still request more nodes explicitly. */
const MAX_CHOSEN_NODES = 100
const MAX_PODS_PER_NODE = 110

type NodeSize = Pick<ApplicationMachines, 'nodeCpu' | 'nodeMemory'>
type NodeCapacity = Pick<PodGroup, 'milliCpu' | 'memoryBytes'> & { readonly pods: number }

const sum = (amounts: readonly number[]): number => amounts.reduce((a, b) => a + b, 0)
const gcd = (a: number, b: number): number => (b > 0 ? gcd(b, a % b) : a)

const isHostKey = (key: string): boolean => key === HOSTNAME_LABEL
const isZoneKey = (key: string): boolean => key.endsWith('kubernetes.io/zone')

/** Returns a node's allocatable resources minus the requests of its DaemonSet Pods. */
function computeFreeCapacity(
  { nodeCpu, nodeMemory }: NodeSize,
  daemonSets: readonly PodGroup[],
): NodeCapacity {
  const { memory } = computeAllocatable({
    cpu: '',
    memory: formatQuantity(mustParseQuantity(nodeMemory)),
    pods: '',
    'ephemeral-storage': '',
  })
  return {
    milliCpu: milliValue(String(nodeCpu)) - sum(daemonSets.map(({ milliCpu }) => milliCpu)),
    memoryBytes: unitValue(memory) - sum(daemonSets.map(({ memoryBytes }) => memoryBytes)),
    pods: MAX_PODS_PER_NODE - daemonSets.length,
  }
}

/** Counts a group's Pods, excluding the one that is scheduled last. */
const countEarlierPods = (group: PodGroup, lastScheduled: PodGroup): number =>
  group === lastScheduled ? group.count - 1 : group.count

const fits = (group: PodGroup, capacity: NodeCapacity): boolean =>
  group.milliCpu <= capacity.milliCpu && group.memoryBytes <= capacity.memoryBytes

/**
 * For each group (the Pods of one workload), returns the node count that guarantees a fit for a Pod that is
 * scheduled last: one more than the number of nodes the other Pods can block. A conflicting Pod blocks a
 * whole node. Other Pods block a node together, by leaving too little capacity.
 * For example, with twelve 1-CPU Pods on 4-CPU nodes, the first eleven can fill only two nodes, so three are
 * enough. Three 3-CPU Pods also need three nodes, because each blocks one.
 */
function computeRequiredNodes(groups: readonly PodGroup[], capacity: NodeCapacity): readonly number[] {
  // Creates a function that returns the request of one `other` Pod as a fraction of the smallest total that
  // leaves no capacity for `lastScheduled`.
  const createShareFunction = (resource: 'milliCpu' | 'memoryBytes') => {
    // Every sum of requests is a multiple of `unit`.
    const unit = groups.map((group) => group[resource]).reduce(gcd, 0) || 1
    return (lastScheduled: PodGroup, other: PodGroup): number => {
      const spareUnits = Math.floor((capacity[resource] - lastScheduled[resource]) / unit)
      const minBlockingTotal = (spareUnits + 1) * unit
      return other[resource] / minBlockingTotal
    }
  }
  const [cpuShare, memoryShare] = [createShareFunction('milliCpu'), createShareFunction('memoryBytes')]
  const ports = new Map(groups.map((group) => [group, hostPortsOf(group)]))
  const blockedFraction = (lastScheduled: PodGroup, other: PodGroup): number => {
    if (haveAntiAffinity(lastScheduled, other, isHostKey)) return 1
    const sharesHostPort = ports.get(lastScheduled)?.some((port) => ports.get(other)?.includes(port))
    if (sharesHostPort) return 1
    const podShare = 1 / capacity.pods
    return Math.min(1, Math.max(cpuShare(lastScheduled, other), memoryShare(lastScheduled, other), podShare))
  }
  // Keeps a sum of fractions that should be an integer from being rounded down.
  const EPSILON = 1e-9
  return groups.map((lastScheduled) => {
    const blockedNodes = sum(
      groups.map((other) => countEarlierPods(other, lastScheduled) * blockedFraction(lastScheduled, other)),
    )
    return 1 + Math.floor(EPSILON + blockedNodes)
  })
}

/**
 * Returns the larger of the highest `minDomains` and the highest zone or node number that the Pod spec
 * references.
 */
function countRequiredDomains(
  { spec }: PodGroup,
  matchesTopologyKey: (key: string) => boolean,
  parseDomainNumber: (name: string) => number,
): number {
  const constraints = getArray(spec, 'topologySpreadConstraints').filter((constraint) =>
    matchesTopologyKey(getString(constraint, 'topologyKey')),
  )
  const expressions = getArray(
    spec,
    'affinity',
    'nodeAffinity',
    REQUIRED_DURING_SCHEDULING,
    'nodeSelectorTerms',
  )
    .flatMap((term) => getArray(term, 'matchExpressions'))
    .filter(
      (expression) =>
        getString(expression, 'operator') === 'In' && matchesTopologyKey(getString(expression, 'key')),
    )
  const names = [
    getString(spec, 'nodeName'),
    ...Object.entries(getMap(spec, 'nodeSelector')).flatMap(([key, value]) =>
      matchesTopologyKey(key) ? [value] : [],
    ),
    ...expressions.flatMap((expression) => getArray(expression, 'values')),
  ]
  return Math.max(
    0,
    ...constraints.map((constraint) => getNumber(constraint, 'minDomains')),
    ...names.map((name) => parseDomainNumber(getString(name))),
  )
}

/** Returns 1 for `zone-a`, 2 for `zone-b` and so on (in base 36, `a` is 10), or 0 for any other name. */
const zoneNumber = (name: string): number =>
  /^zone-[a-z]$/.test(name) ? Number.parseInt(name.slice(-1), 36) - 9 : 0
const nodeNumber = (name: string): number =>
  /^node-\d\d?$/.test(name) ? Number(name.slice('node-'.length)) : 0

function computeRequiredZones(groups: readonly PodGroup[]): readonly number[] {
  return groups.map((lastScheduled) => {
    const conflictingGroups = groups.filter((other) => haveAntiAffinity(lastScheduled, other, isZoneKey))
    const blockedZones = sum(conflictingGroups.map((other) => countEarlierPods(other, lastScheduled)))
    return Math.max(blockedZones + 1, countRequiredDomains(lastScheduled, isZoneKey, zoneNumber))
  })
}

interface SizingPlan {
  readonly size: NodeSize
  readonly schedulableGroups: readonly PodGroup[]
  /** The required node count for each entry of `schedulableGroups`. */
  readonly nodeCounts: readonly number[]
}

const maxOrZero = (numbers: readonly number[]): number => Math.max(0, ...numbers)

export function chooseMachines(
  objects: readonly JsonObject[],
  overrides: MachineOverrides,
  notes: LoaderNotes,
): ApplicationMachines {
  const allGroups = buildPodGroups(objects)
  const daemonSets = allGroups.filter(({ object }) => kindOf(object) === 'DaemonSet')
  const groups = allGroups.filter(({ count }) => count > 0)
  const buildPlan = (defaultSize: NodeSize): SizingPlan => {
    const size = {
      nodeCpu: overrides.nodeCpu ?? defaultSize.nodeCpu,
      nodeMemory: overrides.nodeMemory ?? defaultSize.nodeMemory,
    }
    const capacity = computeFreeCapacity(size, daemonSets)
    const schedulableGroups = groups.filter((group) => fits(group, capacity))
    return { size, schedulableGroups, nodeCounts: computeRequiredNodes(schedulableGroups, capacity) }
  }
  // Pick the smallest size that fits as many groups as the largest size, within `maxNodes`. By default, that
  // limit allows as many nodes as the diagram draws individually.
  const largestSizePlan = buildPlan(MACHINE_SIZES.at(-1) ?? DEFAULT_MACHINES)
  const maxNodes = Math.max(overrides.nodes ?? MAX_NODE_CARDS, maxOrZero(largestSizePlan.nodeCounts))
  let plan = largestSizePlan
  for (const size of MACHINE_SIZES) {
    plan = buildPlan(size)
    const fitsAsManyGroups = plan.schedulableGroups.length === largestSizePlan.schedulableGroups.length
    if (fitsAsManyGroups && maxOrZero(plan.nodeCounts) <= maxNodes) break
  }
  const { size, schedulableGroups } = plan
  const requiredZones = computeRequiredZones(schedulableGroups)
  const requiredNodes = schedulableGroups.map((group, index) =>
    Math.max(plan.nodeCounts[index] ?? 0, countRequiredDomains(group, isHostKey, nodeNumber)),
  )
  const zones =
    overrides.zones ??
    Math.min(MAX_ZONES, overrides.nodes ?? MAX_ZONES, Math.max(DEFAULT_MACHINES.zones, ...requiredZones))
  const balancedNodeCount = Math.ceil(maxOrZero(requiredNodes) / zones) * zones
  const nodes =
    overrides.nodes ?? Math.min(MAX_CHOSEN_NODES, Math.max(DEFAULT_MACHINES.nodes, zones, balancedNodeCount))
  for (const group of groups)
    if (!schedulableGroups.includes(group)) notes.addObjectAssumption('too-large', group.object)
  const machines = { nodes, zones, ...size }
  const isAutoAdjusted = (name: keyof ApplicationMachines): boolean =>
    overrides[name] === undefined && machines[name] !== DEFAULT_MACHINES[name]
  if (
    (isAutoAdjusted('nodes') && maxOrZero(requiredNodes) > DEFAULT_MACHINES.nodes) ||
    isAutoAdjusted('zones') ||
    isAutoAdjusted('nodeCpu') ||
    isAutoAdjusted('nodeMemory')
  )
    notes.addAssumption('more-machines')
  return machines
}

// Chooses faults from the catalog for a test case. Parameters are generated from each
// fault's schema, and valid targets are those that the fault accepts on a healthy cluster. New faults in the
// catalog are picked up automatically.

import { faults } from '../../cluster/faults/index.ts'
import type {
  ClusterInventory,
  Fault,
  FaultParameters,
  ParameterSchema,
  PodOnNode,
} from '../../cluster/faults/shared/fault.ts'
import type { FaultSpec } from '../../session/protocol/views.ts'
import { createWorld } from '../../session/world.ts'
import { processId } from '../../simulator/delivery.ts'
import type { Random } from '../../simulator/random-choices.ts'
import { Simulator } from '../../simulator/simulator.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import type { TestCaseAction, Topology } from './test-case.ts'
import { POD_NAMES } from './workload.ts'

interface FaultRule {
  /** The relative frequency of the fault. Default: 4. */
  readonly weight?: number
  /** The maximum duration of the fault. */
  readonly maxSeconds?: number
  /** Upper limits for parameters whose catalog maximum would take too long for a test case. */
  readonly parameterLimits?: Readonly<Record<string, number>>
}

const RULES: Readonly<Record<string, FaultRule>> = {
  'process-crash': { weight: 8, parameterLimits: { restartSeconds: 60 } },
  'host-down': { weight: 6 },
  // An image pull that is in progress stays slow even after the fault has healed.
  'image-pull-slow': { parameterLimits: { factor: 30 } },
  // A Lease with a renewal time in the future looks unrenewed until that time, as in Kubernetes.
  'clock-skew': { parameterLimits: { seconds: 60 } },
  partition: { weight: 6 },
  // The target would be the number of a message, which is unknown before the test case runs.
  'message-dropped': { weight: 0 },
  // The cluster doesn't recover from this fault, because a cache that missed an event stays stale until the
  // next relist.
  'watch-event-lost': { weight: 0 },
}
const DEFAULT_WEIGHT = 4
const DEFAULT_MAX_SECONDS = 120

/** Only standalone Pods can be targeted, because ReplicaSet Pods have random names. */
const POD_TARGETS: readonly string[] = POD_NAMES.map((name) => `default/${name}`)
const STUB_POD: PodOnNode = {
  uid: '',
  runtime: processId('node-1/containerd'),
  kubelet: processId('node-1/kubelet'),
  runningContainers: ['main'],
}

/** A host role that faults can target. */
export type TargetRole = 'etcd' | 'control-plane' | 'node'

/** Lists the hosts and processes of a healthy cluster with this topology. */
export function buildInventory(topology: Topology): ClusterInventory {
  const world = createWorld({ topology, chapters: [] }, 0, lazyCode)
  const simulator = new Simulator(world.options)
  world.build(simulator)
  return {
    hosts: simulator.hosts().filter(({ role }) => role !== 'client'),
    processes: simulator
      .slots()
      .filter(({ id }) => id !== 'kubectl')
      .map(({ id, kind, host, up }) => ({ id, kind, host, up })),
    // The state of a Pod is unknown before the test case runs. Assume that each one runs on node-1.
    findPod: (name) => (POD_TARGETS.includes(name) ? STUB_POD : undefined),
  }
}

export function getFaultWeights(names: readonly string[]): ReadonlyMap<string, number> {
  return new Map(names.map((name) => [name, RULES[name]?.weight ?? DEFAULT_WEIGHT]))
}

export const listFaultNames = (): readonly string[] => [...faults.keys()]

/**
 * Chooses parameters, a target and a duration for the named fault. Returns undefined if it has no valid
 * target.
 */
export function chooseFault(
  random: Random,
  name: string,
  inventory: ClusterInventory,
  targetRoles: readonly TargetRole[],
): FaultSpec | undefined {
  const fault = faults.get(name)
  if (fault === undefined) return undefined
  const parameters = chooseParameters(random, fault)
  const target = chooseTarget(random, fault, parameters, inventory, targetRoles)
  if (target === undefined) return undefined
  const spec = { fault: name, target, ...parameters }
  const plan = fault.plan(target, parameters, inventory)
  // A fault with nothing to heal needs no duration.
  if (!plan.ok || plan.heal.length === 0) return spec
  const maxSeconds = RULES[name]?.maxSeconds ?? DEFAULT_MAX_SECONDS
  return { ...spec, for: `${random.logUniform(500, maxSeconds * 1000)}ms` }
}

/**
 * Returns the recovery action for an expired controller manager certificate. After twenty rejections within a
 * few seconds, Kubernetes controllers back off for about 15 minutes. An administrator would restart them
 * after renewing the certificate so that they retry immediately.
 */
export function getRestartRecovery({ fault, target }: FaultSpec): Pick<TestCaseAction, 'recovery'> {
  if (fault !== 'certificate-expired' || !target.startsWith('kube-controller-manager')) return {}
  return { recovery: { fault: { fault: 'process-crash', target, restartSeconds: 1 } } }
}

function chooseParameters(random: Random, fault: Fault): FaultParameters {
  const parameters: Record<string, unknown> = {}
  for (const [name, schema] of Object.entries(fault.parameters)) {
    if (random.chance(0.4) && schema.default !== undefined) continue
    const value = chooseValue(random, schema, RULES[fault.name]?.parameterLimits?.[name])
    if (value !== undefined) parameters[name] = value
  }
  return parameters
}

function chooseValue(random: Random, schema: ParameterSchema, limit?: number): unknown {
  switch (schema.type) {
    case 'boolean':
      return random.chance(0.5)
    case 'integer': {
      const { minimum = 0, maximum = 10 * Number(schema.default ?? 10) } = schema
      if (minimum < 0 && random.chance(0.5)) return -random.logUniform(1, -minimum)
      return random.logUniform(Math.max(0, minimum), Math.min(limit ?? maximum, maximum))
    }
    case 'string':
      return schema.default
  }
}

function chooseTarget(
  random: Random,
  fault: Fault,
  parameters: FaultParameters,
  inventory: ClusterInventory,
  targetRoles: readonly TargetRole[],
): string | undefined {
  const roles = new Map(inventory.hosts.map(({ name, role }) => [name, role]))
  const hasTargetRole = (host: string): boolean => targetRoles.some((role) => role === roles.get(host))
  const hosts = inventory.hosts.filter(({ name }) => hasTargetRole(name)).map(({ name }) => name)
  const candidates = [
    ...hosts,
    ...inventory.processes.filter(({ host }) => hasTargetRole(host)).map(({ id }) => id),
  ]
  if (fault.targets.includes('link') && hosts.length > 0) {
    const links = Array.from({ length: 8 }, () => chooseLink(random, hosts, inventory))
    candidates.push(...links)
  }
  if (fault.targets.includes('pod') && targetRoles.includes('node')) candidates.push(...POD_TARGETS)
  return random.pick(
    [...new Set(candidates)].filter((target) => fault.plan(target, parameters, inventory).ok),
  )
}

/**
 * Chooses a network link, written as two groups of hosts such as `a,b~c`. The first group contains at least
 * one of `hosts`.
 */
function chooseLink(random: Random, hosts: readonly string[], inventory: ClusterInventory): string {
  const firstHost = random.pick(hosts) ?? '*'
  const others = inventory.hosts.map(({ name }) => name).filter((name) => name !== firstHost)
  if (random.chance(0.4)) return `${firstHost}~${random.pick(others) ?? '*'}`
  const left = [firstHost, ...random.subset(others, 0.3)]
  const right = others.filter((name) => !left.includes(name))
  return `${left.join(',')}~${right.length === 0 ? '*' : right.join(',')}`
}

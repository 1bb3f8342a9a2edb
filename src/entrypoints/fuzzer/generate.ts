// Generates a test case from a seed: a cluster topology, user actions and concurrent faults.
// At the end, all faults heal and the cluster is given time to converge.

import { seconds } from '../../simulator/micros.ts'
import { Random } from '../../simulator/random-choices.ts'
import { generateDiskSteps, toCloudTopology, widenToZone } from './disk-steps.ts'
import {
  buildInventory,
  chooseFault,
  getFaultWeights,
  getRestartRecovery,
  listFaultNames,
} from './fault-choice.ts'
import { WORKLOAD_FEATURES } from './manifests.ts'
import type { Profile } from './profiles.ts'
import type { Step, TestCase, Topology } from './test-case.ts'
import { collectRecoveries, computeHealTime } from './test-case.ts'
import { createGeneratorState, generateAction, getActionWeights, listActionNames } from './workload.ts'

const STARTUP_MILLIS = 20_000

/**
 * How long the effects of a fault may last after it has healed. A client abandons a connection to a dead host
 * after 45 s. Containers and image pulls are retried after at most 5 minutes, and a node keeps reporting disk
 * pressure for the same time.
 */
const CONVERGE_MILLIS = 360_000
/** How long the cluster must stay idle after converging. */
const QUIET_MILLIS = 60_000
/**
 * Recovery actions run at these delays after the last fault has healed, when the apiserver is available
 * again.
 */
const RECOVERY_DELAYS_MILLIS = [10_000, 40_000] as const

/** The part of a test case without user actions or faults. */
const INACTIVE_MILLIS = STARTUP_MILLIS + CONVERGE_MILLIS + QUIET_MILLIS

/**
 * A scenario file is limited to 200 operations, including steps, the waits between them and recovery actions.
 */
const MAX_USER_STEPS = 45

/** The minimum test case duration, which leaves 30 seconds for actions and faults. */
export const MIN_DURATION_MICROS = seconds(INACTIVE_MILLIS / 1000 + 30)

/** @param durationMicros the maximum duration of the test case, in virtual time */
export function generateTestCase(seed: number, profile: Profile, durationMicros: number): TestCase {
  const random = new Random(seed, profile.name)
  const baseTopology: Topology = {
    controlPlanes: profile.controlPlanes ?? 1,
    etcd: random.pick(profile.etcdSizes) ?? 3,
    nodes: random.integer(...profile.nodeCountRange),
  }
  const isInCloud = profile.isInCloud?.(seed) === true
  const topology = isInCloud ? toCloudTopology(random, baseTopology) : baseTopology
  const activeMillis = Math.floor(durationMicros / 1000) - INACTIVE_MILLIS
  const userSteps = [
    ...generateUserSteps(random, topology, activeMillis),
    ...(isInCloud ? generateDiskSteps(random, topology, activeMillis) : []),
  ]
  const faultSteps = generateFaultSteps(random, topology, profile, activeMillis)
  const steps = sortByTime([...userSteps, ...faultSteps])
  const lastHealMillis = Math.min(activeMillis, computeHealTime({ steps }))
  const recoveries = collectRecoveries([...userSteps, ...faultSteps]).flatMap((testCaseAction, index) =>
    RECOVERY_DELAYS_MILLIS.map(
      (delay): Step => ({
        at: lastHealMillis + delay + index * 100,
        action: testCaseAction,
        isRecovery: true,
      }),
    ),
  )
  const end = lastHealMillis + CONVERGE_MILLIS + QUIET_MILLIS
  return {
    seed,
    profile: profile.name,
    topology,
    startupMillis: STARTUP_MILLIS,
    steps: sortByTime([...steps, ...recoveries]),
    endMillis: end,
    mustConverge: true,
  }
}

/** The sort is stable, so simultaneous steps keep their order. */
const sortByTime = (steps: readonly Step[]): Step[] => [...steps].sort((a, b) => a.at - b.at)

function generateUserSteps(random: Random, topology: Topology, activeMillis: number): readonly Step[] {
  const workload = createGeneratorState(random, topology, random.subset(WORKLOAD_FEATURES, 0.5))
  const names = random.subset(listActionNames(), random.pick([0.3, 0.6, 1] as const))
  const weights = getActionWeights(
    names.includes('create-deployment') ? names : ['create-deployment', ...names],
  )
  const pause = random.logUniform(1_000, 20_000)
  const steps: Step[] = []
  // Create a Deployment right away so that faults have a workload to affect.
  for (
    let at = 100;
    at < activeMillis && steps.length < MAX_USER_STEPS;
    at += random.logUniform(1, pause * 2)
  ) {
    const action = steps.length === 0 ? 'create-deployment' : random.pickWeighted(weights)
    const testCaseAction = action === undefined ? undefined : generateAction(action, workload)
    if (testCaseAction !== undefined) steps.push({ at, action: testCaseAction })
  }
  return steps
}

/**
 * These faults only affect application traffic, which test cases don't send. The randomized diagnosis tests
 * cover them.
 */
export const PACKET_FAULTS = ['vxlan-blocked', 'flanneld-down', 'br-netfilter-off']

function generateFaultSteps(
  random: Random,
  topology: Topology,
  profile: Profile,
  activeMillis: number,
): readonly Step[] {
  const availableFaults = profile.faults ?? listFaultNames().filter((name) => !PACKET_FAULTS.includes(name))
  const [minCount, maxCount] = profile.faultCountRange
  const names = random.subset(availableFaults, random.pick([0.2, 0.5, 1] as const))
  const weights = getFaultWeights(names.length > 0 ? names : availableFaults)
  const inventory = buildInventory(topology)
  const count = maxCount === 0 ? 0 : random.integer(minCount, maxCount)
  const nextFaultTime = createFaultTimeSampler(random, activeMillis)
  const steps: Step[] = []
  for (let index = 0; index < count; index++) {
    const name = random.pickWeighted(weights)
    const baseFault =
      name === undefined ? undefined : chooseFault(random, name, inventory, profile.targetRoles)
    if (baseFault === undefined) continue
    const fault = widenToZone(random, topology, baseFault)
    steps.push(
      shiftToEndBy(activeMillis, { at: nextFaultTime(), action: { fault, ...getRestartRecovery(fault) } }),
    )
  }
  return steps
}

/**
 * Returns a function that samples fault times. Some test cases spread faults uniformly and others group them in
 * bursts, because overlapping faults reveal the most bugs.
 */
function createFaultTimeSampler(random: Random, activeMillis: number): () => number {
  const sampleUniform = (): number => random.integer(0, activeMillis - 1)
  if (random.chance(0.4)) return sampleUniform
  const burstStarts = Array.from({ length: random.integer(1, 4) }, sampleUniform)
  const spread = random.logUniform(100, 8_000)
  return () => Math.min(activeMillis - 1, (random.pick(burstStarts) ?? 0) + random.integer(0, spread))
}

/** Moves a fault earlier if it would otherwise heal after `activeMillis`. */
function shiftToEndBy(activeMillis: number, step: Step): Step {
  const overrun = computeHealTime({ steps: [step] }) - activeMillis
  return overrun <= 0 ? step : { ...step, at: Math.max(0, step.at - overrun) }
}

// Creates, rolls out and deletes a Deployment behind a Service, and summarizes the API writes of each phase,
// omitting details that depend on races.

import type { ApiWrite } from '../audit-log.ts'
import { KNOWN_WRITE_DIFFERENCES } from '../known-differences.ts'
import type { Side } from '../sides.ts'
import type { Outcome } from '../workflows/outcome.ts'
import { diffOutcomes } from '../workflows/outcome.ts'
import { readLibrary } from '../workflows/workflow.ts'
import { WorkflowRunner } from '../workflows/workflow-runner.ts'

export const RECORDING_PATH = 'src/entrypoints/differential/writes/testdata/recorded.json'

const NAMESPACE = 'writes'
const PHASES = {
  service: { create: 'services/web' },
  creation: { create: 'deployments/web' },
  rollout: { patch: 'deployments/web', container: { image: 'registry.k8s.io/pause:3.9' } },
  deletion: { delete: 'deployments/web' },
}

const toComponentName = (user: string): string =>
  user.startsWith('system:node:') ? 'kubelet' : user.replace(/^kubernetes-|^.*:/, '')

const isEvent = ({ resource }: ApiWrite): boolean => resource === 'events'

/**
 * A status or endpoints write can cover several changes, so neither the number of such writes nor their order
 * relative to other writers is deterministic.
 */
const isStatusWrite = ({ resource }: ApiWrite): boolean => /\/status$|^endpoint/.test(resource)

const formatWrite = ({ user, verb, resource }: ApiWrite): string => `${user} ${verb} ${resource}`

/** @param kubelets with `fake`, kubelet Events are ignored, because fake kubelets don't send any */
export function describeWrites(rawWrites: readonly ApiWrite[], kubelets: 'fake' | 'real'): Outcome {
  const writes = rawWrites.map((write) => ({ ...write, user: toComponentName(write.user) }))
  const isIgnoredEvent = (write: ApiWrite): boolean =>
    kubelets === 'fake' && isEvent(write) && write.user === 'kubelet'
  // Events are sent asynchronously, so their count is deterministic but their order is not.
  const countedWrites = writes
    .filter((write) => !isStatusWrite(write) && !isIgnoredEvent(write))
    .map(formatWrite)
  const orderedWrites = writes.filter((write) => !isEvent(write))
  // Each of these writes causes the next one, including the kubelet's first status update.
  const causalChain = new Set(
    orderedWrites.filter((write) => !isStatusWrite(write) || write.user === 'kubelet').map(formatWrite),
  )
  const outcome: Record<string, readonly string[]> = {
    order: [...causalChain].map((text, index) => `${index + 1}. ${text}`),
    counts: [...new Set(countedWrites)]
      .sort()
      .map((text) => `${countedWrites.filter((other) => other === text).length} × ${text}`),
  }
  for (const user of new Set(orderedWrites.map((write) => write.user))) {
    const userWrites = orderedWrites
      .filter((write) => write.user === user)
      .map(({ verb, resource }) => `${verb} ${resource}`)
    // The garbage collector's workers delete a Pod and another ReplicaSet concurrently.
    const steps =
      user === 'generic-garbage-collector'
        ? [...new Set(userWrites)]
        : userWrites.filter((text, index) => text !== userWrites[index - 1])
    outcome[user] = [steps.join(', ')]
  }
  return outcome
}

/**
 * Returns, for each phase, the `order` of causally related writes, the `counts` of writes, and each writer's
 * sequence.
 */
export async function runPhases(side: Side): Promise<Readonly<Record<string, Outcome>>> {
  const runner = new WorkflowRunner(side, readLibrary().resources, {
    name: NAMESPACE,
    steps: Object.values(PHASES),
  })
  const outcomes: Record<string, Outcome> = {}
  // The runner's first step creates the namespace. Its writes are discarded.
  for (const phase of ['namespace', ...Object.keys(PHASES)]) {
    await runner.runNextStep()
    await side.settle()
    const writes = (await side.takeWrites()).filter(({ namespace }) => namespace === NAMESPACE)
    if (phase in PHASES) outcomes[phase] = describeWrites(writes, 'fake')
  }
  return outcomes
}

/** Returns one line per difference, prefixed with its phase. */
export const diffPhases = (real: Readonly<Record<string, Outcome>>, ours: typeof real): readonly string[] =>
  Object.keys(PHASES).flatMap((phase) =>
    diffOutcomes(real[phase] ?? {}, ours[phase] ?? {}).map((line) => `${phase}: ${line}`),
  )

export const isUnknownDifference = (line: string): boolean =>
  !KNOWN_WRITE_DIFFERENCES.some(({ pattern }) => pattern.test(line))

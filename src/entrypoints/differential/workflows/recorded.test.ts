// Simulates workflows (scripted test cases) and compares them with their recorded outcomes on a real control
// plane (1.34). Run `npm run test:differential` to see which fields differ.
import { beforeAll, expect, test } from 'vitest'
import { sampleRows } from '../../../simulator/testing/sample.ts'
import { withSimulatedSide } from '../sides.ts'
import { buildOutcome } from './outcome.ts'
import { compactOutcome, readRecording } from './recording.ts'
import { readLibrary } from './workflow.ts'
import type { WorkflowResults } from './workflow-runner.ts'
import { runWorkflows } from './workflow-runner.ts'

/** These workflows have found bugs before, so every sample includes them. */
const REGRESSION_WORKFLOWS = [
  'account-deleted',
  'account-missing',
  'autoscaler-at-zero',
  'autoscaler-one-metric-fails',
  'budget-custom-scale',
  'budget-owner-without-scale',
  'budget-unmanaged-pod',
  'collect-across-namespaces',
  'cronjob-history-limit',
  'daemonset-ended-pods',
  'daemonset-loses-revision',
  'daemonset-min-ready-raised',
  'daemonset-stuck-twice',
  'definition-held',
  'namespace-own-finalizer',
  'namespace-pods-first',
  'replicationcontroller-orphans',
  'service-named-port',
  'statefulset-claim-terminating',
  'statefulset-failed-pod-held',
  'statefulset-later-claim-fails',
  'statefulset-min-ready-raised',
  'statefulset-partition-loses-pod',
  'statefulset-stuck',
  'volume-claim-missing',
  'volume-modes',
  'volume-one-pod',
  'zone-hints-change',
  'zone-volume-label',
]

const recorded = readRecording()
const library = readLibrary()
const names = new Set([...REGRESSION_WORKFLOWS, ...sampleRows(Object.keys(recorded), 30)])
const workflows = library.workflows.filter(({ name }) => names.has(name))
let results: WorkflowResults

beforeAll(async () => {
  results = await runWorkflows(withSimulatedSide, { ...library, workflows })
}, 300_000)

test('each recorded workflow still exists', () => {
  expect(library.workflows.map(({ name }) => name)).toEqual(
    expect.arrayContaining([...REGRESSION_WORKFLOWS, ...Object.keys(recorded)]),
  )
})

test.each(workflows)('$name has the same outcome as on a real control plane', (workflow) => {
  expect(compactOutcome(buildOutcome(workflow, results))).toEqual(recorded[workflow.name])
})

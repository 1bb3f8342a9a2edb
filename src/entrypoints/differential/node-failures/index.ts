// Compares how a cluster of three workers reacts when one of them fails and recovers.
import type { Comparison } from '../comparison.ts'
import { KNOWN_NODE_FAILURE_DIFFERENCES } from '../known-differences.ts'
import type { FailureSuite } from '../observations.ts'
import { runFailureSuite } from '../observations.ts'
import { findMissingNodePrerequisites, runInSandbox } from '../real-nodes/sandbox.ts'
import { findMissingPrograms } from '../real-programs.ts'
import { withSimulatedSide } from '../sides.ts'
import { observe } from './observe.ts'
import type { FailureLog } from './run-workflow.ts'
import { runFailure } from './run-workflow.ts'
import type { FailureWorkflow } from './workflows.ts'
import { FAILURE_WORKFLOWS, WORKERS } from './workflows.ts'

/** Covers the half-second steps of the simulated clock, and the startup of a real kubectl. */
const TOLERANCE_SECONDS = 1.5
/** Covers the node controller's scan period of 5 s, which is a tenth of its grace period. */
const TOLERANCE_RATIO = 0.1

export const NODE_FAILURE_SUITE: FailureSuite<FailureWorkflow> = {
  workflows: FAILURE_WORKFLOWS,
  recordingPath: 'src/entrypoints/differential/node-failures/testdata/recorded.json',
  knownDifferences: KNOWN_NODE_FAILURE_DIFFERENCES,
  getTolerance: (seconds) => Math.max(TOLERANCE_SECONDS, TOLERANCE_RATIO * seconds),
  async observeRealRun(workflow) {
    let observations = {}
    await runInSandbox<FailureLog>('node-failures-inside', workflow, (log) => {
      observations = observe(log)
    })
    return observations
  },
  observeSimulatedRun: (workflow, seed) =>
    withSimulatedSide((side) => runFailure(side, workflow), 'plain', { workers: WORKERS, seed }).then(
      observe,
    ),
}

export const nodeFailures: Comparison = {
  name: 'node-failures',
  findMissingDependencies: () => [
    ...findMissingNodePrerequisites(),
    ...findMissingPrograms({ 'conda-forge’s kubernetes-client': ['kubectl'] }),
  ],
  run: (options) => runFailureSuite(NODE_FAILURE_SUITE, options),
}

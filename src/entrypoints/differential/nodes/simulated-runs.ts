// Runs a file of workflows (scripted test cases) in the simulation. Results vary with the seed, which
// determines the kubelet's jitter.
import { withSimulatedSide } from '../sides.ts'
import type { WorkflowLibrary } from '../workflows/workflow.ts'
import type { Difference } from './compare.ts'
import { compareWorkflow } from './compare.ts'
import type { Observation } from './observation.ts'
import { observe } from './observation.ts'
import type { Recording } from './recording.ts'
import type { NodeWorkflowResult } from './timed-runner.ts'
import { countRequiredNodes, runTimedWorkflows } from './timed-runner.ts'

export interface SimulatedRun {
  /** Keyed by workflow name. */
  readonly observations: ReadonlyMap<string, Observation>
  readonly differences: readonly Difference[]
}

export async function runSimulated(
  library: WorkflowLibrary,
  recording: Recording,
  seed: number,
): Promise<SimulatedRun> {
  const results = new Map<string, NodeWorkflowResult>()
  await withSimulatedSide(
    (side) => runTimedWorkflows(side, library, (name, result) => results.set(name, result)),
    'plain',
    {
      workers: countRequiredNodes(library),
      seed,
    },
  )
  const observations = new Map<string, Observation>()
  const differences = library.workflows.flatMap((workflow) => {
    const [real, result] = [recording[workflow.name], results.get(workflow.name)]
    if (real === undefined || result === undefined)
      throw new Error(`The workflow ${workflow.name} has no recording.`)
    const observation = observe(workflow, result)
    observations.set(workflow.name, observation)
    return compareWorkflow(workflow.name, real, observation)
  })
  return { observations, differences }
}

/** How many additional seeds to try before a difference counts as reproducible. */
const RETRY_SEED_COUNT = 3

/**
 * Returns the differences that also occur with every additional seed. Only the affected workflows are rerun.
 */
export async function filterReproducible(
  differences: readonly Difference[],
  library: WorkflowLibrary,
  recording: Recording,
  firstSeed: number,
): Promise<readonly Difference[]> {
  let remaining = differences
  for (let seed = firstSeed + 1; seed <= firstSeed + RETRY_SEED_COUNT && remaining.length > 0; seed++) {
    const workflows = library.workflows.filter(({ name }) =>
      remaining.some(({ workflow }) => workflow === name),
    )
    const rerunDifferences = (await runSimulated({ ...library, workflows }, recording, seed)).differences
    remaining = remaining.filter(({ workflow, category, description }) =>
      rerunDifferences.some(
        (other) =>
          other.workflow === workflow && other.category === category && other.description === description,
      ),
    )
  }
  return remaining
}

// Summarizes how well the simulation agrees with real nodes across the workflows (scripted test cases). Known
// differences are counted like any others.
import type { ComparisonStats } from '../comparison.ts'
import type { WorkflowLibrary } from '../workflows/workflow.ts'
import type { Category } from './compare.ts'
import { findComparableValues, median } from './compare.ts'
import type { Recording } from './recording.ts'
import type { SimulatedRun } from './simulated-runs.ts'
import { isQuestion } from './timed-runner.ts'

export const MIN_AGREEMENT_RATIO = 0.95

/** The real and simulated results for one workflow file. */
export interface LibraryResult {
  readonly library: WorkflowLibrary
  readonly recording: Recording
  readonly ours: SimulatedRun
}

/**
 * `agreement` holds `[matching, total]` counts of single-node workflows, except that `times` counts lines of
 * `kubectl get pods -w`. `measures` holds `[real, simulated]` medians.
 */
export function computeStatistics(results: readonly LibraryResult[]) {
  const workflows = results.flatMap(({ library, recording, ours }) =>
    library.workflows.flatMap(({ name, nodes = 1 }) => {
      const [real, simulated] = [recording[name], ours.observations.get(name)]
      const differences = ours.differences.filter(({ workflow }) => workflow === name)
      return real === undefined || simulated === undefined
        ? []
        : [{ name, nodes, real, simulated, differences }]
    }),
  )
  const singleNodeWorkflows = workflows.filter(({ nodes }) => nodes === 1)
  const countAgreement = (targetCategory: Category): readonly [number, number] => {
    const matchingWorkflows = singleNodeWorkflows.filter(({ differences }) =>
      differences.every(({ category }) => category !== targetCategory),
    )
    return [matchingWorkflows.length, singleNodeWorkflows.length]
  }
  const timedRows = singleNodeWorkflows.flatMap(({ real, simulated }) =>
    findComparableValues(real.rows, simulated.lines.rows),
  )
  const timingDifferences = singleNodeWorkflows.flatMap(({ differences }) =>
    differences.filter(({ category }) => category === 'times'),
  )
  const measures: ComparisonStats = Object.fromEntries(
    workflows.flatMap(({ name, real, simulated }) =>
      Object.entries(real.measures)
        .filter(([measure]) => !isQuestion(measure))
        .map(([measure, values]) => [
          `${name}, ${measure}`,
          [Math.round(median(values)), Math.round(median(simulated.measures[measure] ?? []))],
        ]),
    ),
  )
  return {
    agreement: {
      rows: countAgreement('rows'),
      times: [timedRows.length - timingDifferences.length, timedRows.length] as const,
      status: countAgreement('status'),
      events: countAgreement('events'),
      answers: countAgreement('answers'),
    },
    measures,
  }
}

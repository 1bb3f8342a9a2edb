// Runs the controller and scheduler workflows (scripted test cases) on the real and simulated control planes,
// and compares the resulting objects and Events.
import { writeFileSync } from 'node:fs'
import type { Comparison } from '../comparison.ts'
import { findMissingControlPlanePrograms } from '../real-programs.ts'
import { withSimulatedSide } from '../sides.ts'
import { buildOutcome, diffOutcomes } from './outcome.ts'
import { collectRealResults } from './real-results.ts'
import { compactOutcome, isUnknownDifference, RECORDING_PATH, readRecording } from './recording.ts'
import { readLibrary } from './workflow.ts'
import { runWorkflows, TIMEOUT_MARKER } from './workflow-runner.ts'

const MIN_AGREEMENT_RATIO = 0.97

export const workflows: Comparison = {
  name: 'workflows',
  findMissingDependencies: findMissingControlPlanePrograms,
  async run({ match, isRecording, isReusing }) {
    const fullLibrary = readLibrary()
    const library = {
      ...fullLibrary,
      workflows: fullLibrary.workflows.filter(({ name }) => new RegExp(match).test(name)),
    }
    const real = await collectRealResults(library, isReusing)
    const ours = await runWorkflows(withSimulatedSide, library)
    const results = library.workflows.map((workflow) => {
      const outcome = buildOutcome(workflow, real)
      // A timeout on the real side means the workflow is wrong, even if it also times out in the simulation.
      const timeouts = (outcome.answers ?? []).filter((response) => response.includes(TIMEOUT_MARKER))
      return {
        name: workflow.name,
        outcome,
        differences: [...timeouts, ...diffOutcomes(outcome, buildOutcome(workflow, ours))],
      }
    })
    const matches = results.filter(({ differences }) => differences.length === 0)
    const unknownMismatches = results.filter(({ differences }) => differences.some(isUnknownDifference))
    if (isRecording) {
      const newOutcomes = new Map(results.map(({ name, outcome }) => [name, compactOutcome(outcome)]))
      const previousRecording = readRecording()
      const recorded = fullLibrary.workflows.map(({ name }) => [
        name,
        newOutcomes.get(name) ?? previousRecording[name],
      ])
      writeFileSync(RECORDING_PATH, `${JSON.stringify(Object.fromEntries(recorded), null, 2)}\n`)
    }
    const knownCount = results.length - matches.length - unknownMismatches.length
    const isPartialRun = match !== ''
    const meetsThreshold = matches.length >= MIN_AGREEMENT_RATIO * results.length
    return {
      summary: `${matches.length} of ${results.length} workflows end in the same objects and Events; ${knownCount} differ in known ways.`,
      stats: { endings: [matches.length, results.length] },
      differences: unknownMismatches.map(({ name, differences }) =>
        [`workflow ${name}`, ...differences.filter(isUnknownDifference)].join('\n  '),
      ),
      hasPassed: unknownMismatches.length === 0 && (isPartialRun || meetsThreshold),
    }
  },
}

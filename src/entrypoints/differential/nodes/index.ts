// Runs the Pod lifecycle workflows (scripted test cases) on real nodes and in the simulation, and compares
// the user-visible behavior. A library holds the workflows of one file.
import type { Comparison, ComparisonStats } from '../comparison.ts'
import { findMissingNodePrerequisites } from '../real-nodes/sandbox.ts'
import type { WorkflowLibrary } from '../workflows/workflow.ts'
import { readNodeLibraries } from '../workflows/workflow.ts'
import { TIMEOUT_MARKER } from '../workflows/workflow-runner.ts'
import { formatDifference, isKnownDifference } from './compare.ts'
import { observe } from './observation.ts'
import { readRealResults, runOnRealNodes } from './real-results.ts'
import type { Recording } from './recording.ts'
import { mergeRuns, readRecording, writeRecording } from './recording.ts'
import { filterReproducible, runSimulated } from './simulated-runs.ts'
import type { LibraryResult } from './statistics.ts'
import { computeStatistics, MIN_AGREEMENT_RATIO } from './statistics.ts'

const buildRecording = ({ workflows }: WorkflowLibrary): Recording =>
  Object.fromEntries(
    workflows.map((workflow) => [
      workflow.name,
      mergeRuns(readRealResults(workflow).map((result) => observe(workflow, result))),
    ]),
  )

/**
 * Finds steps that timed out on real nodes. This means the workflow is wrong, even if it also times out in
 * the simulation.
 */
const findTimeouts = (recording: Recording): readonly string[] =>
  Object.entries(recording).flatMap(([name, { answers }]) =>
    Object.keys(answers.stable).flatMap((line) => (line.includes(TIMEOUT_MARKER) ? `${name} ${line}` : [])),
  )

function formatSummary(agreement: ComparisonStats, measures: ComparisonStats): string {
  const agreementTexts = Object.entries(agreement).map(
    ([category, [count, total]]) => `${category} ${count} of ${total}`,
  )
  const measureLines = Object.entries(measures).map(
    ([name, [real, ours]]) => `\n      ${name}: real ${real}, ours ${ours}`,
  )
  return `alike are ${agreementTexts.join(', ')}.${measureLines.join('')}`
}

export const nodes: Comparison = {
  name: 'nodes',
  findMissingDependencies: findMissingNodePrerequisites,
  async run({ seed, match, isRecording, isReusing }) {
    const files = [...readNodeLibraries()].flatMap(([name, fullLibrary]) => {
      const workflows = fullLibrary.workflows.filter((workflow) => new RegExp(match).test(workflow.name))
      return workflows.length === 0 ? [] : [{ name, fullLibrary, library: { ...fullLibrary, workflows } }]
    })
    await runOnRealNodes(
      files.map(({ library }) => library),
      isReusing,
    )
    const results: LibraryResult[] = []
    const differences: string[] = []
    for (const { name, fullLibrary, library } of files) {
      const recording = buildRecording(library)
      if (isRecording) writeRecording(name, fullLibrary, { ...readRecording(name), ...recording })
      const ours = await runSimulated(library, recording, seed)
      const unknownDifferences = ours.differences.filter((difference) => !isKnownDifference(difference))
      differences.push(
        ...findTimeouts(recording),
        ...(await filterReproducible(unknownDifferences, library, recording, seed)).map(formatDifference),
      )
      results.push({ library, recording, ours })
    }
    const { agreement, measures } = computeStatistics(results)
    const meetsThreshold = [agreement.rows, agreement.status, agreement.events].every(
      ([count, total]) => count >= MIN_AGREEMENT_RATIO * total,
    )
    const isPartialRun = match !== ''
    return {
      summary: formatSummary(agreement, measures),
      stats: { ...agreement, ...measures },
      differences,
      hasPassed: differences.length === 0 && (isPartialRun || meetsThreshold),
    }
  },
}

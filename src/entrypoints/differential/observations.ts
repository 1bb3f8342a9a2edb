// Compares what clients observe during a scripted failure (a workflow) in the simulation and in two real runs.
import { readFileSync, writeFileSync } from 'node:fs'
import type { ComparisonOptions, ComparisonResult } from './comparison.ts'
import type { KnownDifference } from './known-differences.ts'

/** A number is a time in seconds. */
export type Observation = string | number | boolean
/** An observation that doesn't apply to a run is undefined. */
export type Observations = Readonly<Record<string, Observation | undefined>>

type RealRuns = readonly [Observations, Observations]

export const roundTime = (seconds: number): number => Math.round(seconds * 10) / 10

interface ComparisonRules {
  readonly knownDifferences: readonly KnownDifference[]
  /** Returns how many seconds another run may differ from a real time. */
  getTolerance(realSeconds: number): number
}

export interface FailureSuite<Workflow extends { readonly name: string }> extends ComparisonRules {
  readonly workflows: readonly Workflow[]
  /** A JSON file with the two real runs of each workflow, keyed by its name. */
  readonly recordingPath: string
  observeRealRun(workflow: Workflow): Promise<Observations>
  observeSimulatedRun(workflow: Workflow, seed: number): Promise<Observations>
}

interface ComparedObservation {
  /**
   * Such as `leader-killed, slowest GET: real 1.2 and 1.4; ours 1`. Known differences are matched against
   * this text.
   */
  readonly text: string
  readonly isMatch: boolean
  readonly isKnownDifference: boolean
}

/**
 * Omits the observations on which the real runs disagree, and those that depend on the recorded version. A time
 * is compared with the mean of the real runs.
 */
export function compareObservations(
  { knownDifferences, getTolerance }: ComparisonRules,
  workflow: string,
  [firstRun, secondRun]: RealRuns,
  simulated: Observations,
): readonly ComparedObservation[] {
  function agrees(real: Observation, other: Observation | undefined): boolean {
    if (typeof real !== 'number' || typeof other !== 'number') return real === other
    return Math.abs(real - other) <= getTolerance(real)
  }
  return Object.entries(firstRun).flatMap(([name, first]) => {
    const second = secondRun[name]
    if (first === undefined || !agrees(first, second)) return []
    const isTime = typeof first === 'number' && typeof second === 'number'
    const realText = isTime ? `${first} and ${second}` : first
    const text = `${workflow}, ${name}: real ${realText}; ours ${simulated[name] ?? 'absent'}`
    const knownDifference = knownDifferences.find(({ pattern }) => pattern.test(text))
    if (knownDifference?.cause === 'version') return []
    const expected = isTime ? (first + second) / 2 : first
    return [
      { text, isMatch: agrees(expected, simulated[name]), isKnownDifference: knownDifference !== undefined },
    ]
  })
}

const readRecording = (path: string): Record<string, RealRuns> => JSON.parse(readFileSync(path, 'utf8'))

const listUnknownDifferences = (observations: readonly ComparedObservation[]): readonly string[] =>
  observations.flatMap(({ text, isMatch, isKnownDifference }) => (isMatch || isKnownDifference ? [] : [text]))

/** Returns the unknown differences from the committed recording. Rejects if it has nothing to compare. */
export async function compareWithRecording<Workflow extends { readonly name: string }>(
  suite: FailureSuite<Workflow>,
  workflow: Workflow,
): Promise<readonly string[]> {
  const realRuns = readRecording(suite.recordingPath)[workflow.name] ?? [{}, {}]
  const simulated = await suite.observeSimulatedRun(workflow, 1)
  const observations = compareObservations(suite, workflow.name, realRuns, simulated)
  if (observations.length === 0) throw new Error(`The workflow ${workflow.name} has no recording.`)
  return listUnknownDifferences(observations)
}

export async function runFailureSuite<Workflow extends { readonly name: string }>(
  suite: FailureSuite<Workflow>,
  { seed, match, isRecording, isReusing }: ComparisonOptions,
): Promise<ComparisonResult> {
  const { workflows, recordingPath, observeRealRun, observeSimulatedRun } = suite
  const recording = readRecording(recordingPath)
  const observations: ComparedObservation[] = []
  for (const workflow of workflows.filter(({ name }) => new RegExp(match).test(name))) {
    const reusedRuns = isReusing ? recording[workflow.name] : undefined
    const realRuns = reusedRuns ?? (await Promise.all([observeRealRun(workflow), observeRealRun(workflow)]))
    recording[workflow.name] = realRuns
    if (isRecording) writeFileSync(recordingPath, `${JSON.stringify(recording, null, 2)}\n`)
    const simulated = await observeSimulatedRun(workflow, seed)
    observations.push(...compareObservations(suite, workflow.name, realRuns, simulated))
  }
  const matchCount = observations.filter(({ isMatch }) => isMatch).length
  const differences = listUnknownDifferences(observations)
  return {
    summary: `${matchCount} of ${observations.length} observations match; ${differences.length} differences are not known.`,
    stats: { observations: [matchCount, observations.length] },
    differences,
    hasPassed: differences.length === 0,
  }
}

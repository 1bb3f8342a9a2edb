// Compares what clients observe during a scripted etcd failure (a workflow) in the simulation and in two real
// runs.
import { readFileSync } from 'node:fs'
import { KNOWN_ETCD_DIFFERENCES } from '../known-differences.ts'
import type { Observation, Observations } from './observe.ts'

export const RECORDING_PATH = 'src/entrypoints/differential/etcd/testdata/recorded.json'

export type RealRuns = readonly [Observations, Observations]

/** Keyed by workflow name. */
export const readRecording = (): Record<string, RealRuns> => JSON.parse(readFileSync(RECORDING_PATH, 'utf8'))

const TOLERANCE_SECONDS = 2
const TOLERANCE_RATIO = 0.25

function agrees(real: Observation, other: Observation | undefined): boolean {
  if (typeof real !== 'number' || typeof other !== 'number') return real === other
  return Math.abs(real - other) <= Math.max(TOLERANCE_SECONDS, TOLERANCE_RATIO * real)
}

export interface ComparedObservation {
  /**
   * Such as `leader-killed, slowest GET: real 1.2 and 1.4; ours 1`. Known differences are matched against
   * this text.
   */
  readonly text: string
  readonly isMatch: boolean
}

const findKnownDifference = (text: string) => KNOWN_ETCD_DIFFERENCES.find(({ pattern }) => pattern.test(text))

/**
 * Omits the observations on which the real runs disagree, and those that depend on etcd's version. A time is compared with the mean
 * of the real runs.
 */
export function compareObservations(
  workflow: string,
  [firstRun, secondRun]: RealRuns,
  simulated: Observations,
): readonly ComparedObservation[] {
  return Object.entries(firstRun).flatMap(([name, first]) => {
    const second = secondRun[name]
    if (first === undefined || !agrees(first, second)) return []
    const isTime = typeof first === 'number' && typeof second === 'number'
    const realText = isTime ? `${first} and ${second}` : first
    const text = `${workflow}, ${name}: real ${realText}; ours ${simulated[name] ?? 'absent'}`
    if (findKnownDifference(text)?.cause === 'version') return []
    const expected = isTime ? (first + second) / 2 : first
    return [{ text, isMatch: agrees(expected, simulated[name]) }]
  })
}

export const listUnknownDifferences = (observations: readonly ComparedObservation[]): readonly string[] =>
  observations.flatMap(({ text, isMatch }) =>
    isMatch || findKnownDifference(text) !== undefined ? [] : [text],
  )

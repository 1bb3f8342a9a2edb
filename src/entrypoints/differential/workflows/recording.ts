// The recorded real outcomes that `npm test` compares against. Objects are stored as hashes, so only the
// differential test can show which fields differ.
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { KNOWN_WORKFLOW_DIFFERENCES } from '../known-differences.ts'
import type { Outcome } from './outcome.ts'
import { isSuccessResponse } from './outcome.ts'
import { WORKFLOWS_FOLDER } from './workflow.ts'

export const RECORDING_PATH = join(WORKFLOWS_FOLDER, 'recorded.json')

/** Returns the recorded outcomes, keyed by test case name. */
export const readRecording = (): Readonly<Record<string, readonly string[]>> =>
  JSON.parse(readFileSync(RECORDING_PATH, 'utf8'))

export const isUnknownDifference = (line: string): boolean =>
  !KNOWN_WORKFLOW_DIFFERENCES.some(({ pattern }) => pattern.test(line))

const hashLines = (lines: readonly string[]): string =>
  createHash('sha256').update(lines.filter(isUnknownDifference).join('\n')).digest('hex').slice(0, 8)

/** Drops successful responses and replaces the lines of each object with a hash. */
export function compactOutcome({ answers = [], events = [], ...objects }: Outcome): readonly string[] {
  const objectHashes = Object.entries(objects).map(([key, lines]) => `${key} ${hashLines(lines)}`)
  return [...answers.filter((response) => !isSuccessResponse(response)), ...objectHashes.sort(), ...events]
}

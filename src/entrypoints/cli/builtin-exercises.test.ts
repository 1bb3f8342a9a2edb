// Tests the built-in exercises. Each must accept its solution and an alternative, and reject common wrong
// solutions with an explanation. An attempt is one such solution script. `npm test -- --all` runs a sample of
// the attempts, and `npm run test:full` runs all of them.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { VITRINE_WARNING_PREFIX } from '../../cluster/api/ignored-fields.ts'
import { computePartialCredit, translateLines } from '../../features/practice/model/format/check-output.ts'
import type { Exercise } from '../../features/practice/model/format/exercise.ts'
import { readExercise } from '../../features/practice/model/format/read-exercise.ts'
import type { ExerciseResult } from '../../features/practice/model/run-exercise.ts'
import { setUpLastStep } from '../../features/practice/model/run-exercise.ts'
import { shareInSuite } from '../../session/testing/share-in-suite.ts'
import { hasChanged, sampleRows } from '../../simulator/testing/sample.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import { findExercises, readFolder } from './exercise-folders.ts'

const CHINESE = /\p{Script=Han}/u

interface Attempt {
  readonly name: string
  readonly lines: string
}

/**
 * Reads the `right-*.sh` and `wrong-*.sh` scripts in `tries/`. The first line of a wrong attempt holds part
 * of the expected check output.
 */
function readAttempts(directory: string): readonly Attempt[] {
  const folder = join(directory, 'tries')
  if (!existsSync(folder)) return []
  return readdirSync(folder).map((name) => ({ name, lines: readFileSync(join(folder, name), 'utf8') }))
}

/**
 * Returns the exit codes of the last step's check before and after the attempt, the check's output, and a log
 * of all commands.
 */
function summarizeAttempt(exercise: Exercise, { steps, setup, transcript }: ExerciseResult) {
  const lastStep = exercise.steps.at(-1)
  const log = transcript.map(({ line, output, exitCode }) => `${exitCode} $ ${line}\n${output}`).join('\n')
  expect(setup, log).toBe(0)
  const checkOutput = transcript.at(-1)?.output.trim() ?? ''
  const chineseOutput = translateLines(checkOutput, lastStep?.translations ?? {})
  const initialOutput = transcript.find(({ line }) => line === lastStep?.verify?.name)?.output ?? ''
  const initialScore = computePartialCredit(initialOutput, lastStep?.deductions ?? {})
  return { ...steps.at(-1), checkOutput, initialScore, chineseOutput, log }
}

const exercises = findExercises('public/practice')
/** Incidents are the on-call troubleshooting exercises, which are stored in `nights/`. */
const isIncident = ({ name }: { readonly name: string }): boolean => name.startsWith('nights/')
/** `incidents.test.ts` covers the incidents. One is included here to verify that the CLI can run them too. */
const runnableExercises = [
  ...exercises.filter((folder) => !isIncident(folder)),
  ...exercises.filter(isIncident).slice(0, 1),
]
const acceptanceSample = sampleRows(runnableExercises, 10, 2)
const rejectionSample = sampleRows(runnableExercises, 14, 5)

describe.each(exercises)('$name', (exerciseFolder) => {
  const { directory } = exerciseFolder
  const exercise = readExercise(readFolder(directory))
  const solutions = exercise.steps.map(({ solution }) => solution)
  const getSolver = shareInSuite(() => setUpLastStep(exercise, lazyCode, solutions))
  const runAttempt = (lines: string) => summarizeAttempt(exercise, getSolver()(lines))
  const attempts = readAttempts(directory)
  const correctAttempts = [
    { name: 'solution', lines: exercise.steps.at(-1)?.solution ?? '' },
    ...attempts.filter(({ name }) => name.startsWith('right-')),
  ]
  const wrongAttempts = attempts.filter(({ name }) => name.startsWith('wrong-'))
  /** Selects all attempts for a changed exercise, and one of each kind for a sampled exercise. */
  const selectAttempts = (
    candidates: readonly Attempt[],
    sample: readonly (typeof exerciseFolder)[],
  ): readonly Attempt[] => {
    if (runnableExercises.includes(exerciseFolder) && hasChanged(directory)) return candidates
    return sample.includes(exerciseFolder) ? sampleRows(candidates, candidates.length) : []
  }

  test('has at least two correct and two wrong attempts', () => {
    expect([correctAttempts.length >= 2, wrongAttempts.length >= 2]).toEqual([true, true])
  })

  test('defines partial credit only for messages that the check can print', () => {
    for (const { deductions, translations } of exercise.steps)
      expect(Object.keys(translations)).toEqual(expect.arrayContaining(Object.keys(deductions)))
  })

  test.each(selectAttempts(correctAttempts, acceptanceSample))('accepts $name', ({ lines }) => {
    const { before, after, initialScore, chineseOutput, log } = runAttempt(lines)
    expect([before === 0, after, initialScore], log).toEqual([false, 0, 0])
    expect(log).not.toContain(VITRINE_WARNING_PREFIX)
    expect(chineseOutput).toMatch(CHINESE)
  })

  test.each(selectAttempts(wrongAttempts, rejectionSample))('rejects $name', ({ lines }) => {
    const { after, checkOutput, chineseOutput, log } = runAttempt(lines)
    expect(after, log).toBe(1)
    expect(checkOutput, log).toContain(/^# (.*)/.exec(lines)?.[1])
    expect(chineseOutput).toMatch(CHINESE)
  })
})

// Generates and runs the test case for one seed. If a check fails, shrinks the test case and
// explains the violation.
import type { Violation } from '../../checks/check.ts'
import { explainViolation } from './explain.ts'
import { generateTestCase } from './generate.ts'
import type { Profile } from './profiles.ts'
import { runTestCase } from './run-test-case.ts'
import { shrink } from './shrink.ts'
import type { TestCase } from './test-case.ts'

export interface Finding {
  readonly seed: number
  /** The violation in the seed's original test case. */
  readonly violation: Violation
  readonly shrunkTestCase: TestCase
  readonly shrunkViolation: Violation
  /** The causal chain in the shrunk test case, with one line per cause in chronological order. */
  readonly causes: readonly string[]
}

export interface SeedResult {
  readonly seed: number
  readonly virtualMicros: number
  /** The time taken to run the original test case, excluding generation and shrinking. */
  readonly wallMillis: number
  readonly finding: Finding | undefined
}

export interface SeedOptions {
  readonly profile: Profile
  readonly durationMicros: number
  /** 0 reports a violation without shrinking its test case. */
  readonly shrinkAttempts?: number
  /** Returns the wall-clock time in milliseconds. */
  readonly clock: () => number
  readonly onProgress?: (message: string) => void
}

export function runSeed(seed: number, options: SeedOptions): SeedResult {
  const { profile, durationMicros, clock, onProgress = () => {} } = options
  const testCase = generateTestCase(seed, profile, durationMicros)
  const start = clock()
  const { violation, virtualMicros, rejectedSteps } = runTestCase(testCase)
  const wallMillis = clock() - start
  const result = { seed, virtualMicros, wallMillis }
  if (violation === undefined) return { ...result, finding: undefined }
  // Drop rejected steps, which had no effect but would abort a scenario.
  const effectiveTestCase: TestCase = {
    ...testCase,
    steps: testCase.steps.filter((_, index) => !rejectedSteps.includes(index)),
  }
  const maxAttempts = options.shrinkAttempts
  const { testCase: shrunkTestCase, violation: shrunkViolation } = shrink(effectiveTestCase, violation, {
    ...(maxAttempts === undefined ? {} : { maxAttempts }),
    onAttempt: (attempts) => onProgress(`seed ${seed}: ${violation.check} fails; shrinking (${attempts})`),
  })
  const causes = explainViolation(shrunkTestCase, shrunkViolation)
  return { ...result, finding: { seed, violation, shrunkTestCase, shrunkViolation, causes } }
}

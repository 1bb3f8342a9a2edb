// Runs a seed's random test case for up to ten virtual minutes and returns the first violation, if any.
import type { Violation } from '../../../checks/check.ts'
import { generateTestCase } from '../generate.ts'
import { profiles } from '../profiles.ts'
import { runTestCase } from '../run-test-case.ts'

const TEN_MINUTES = 600_000_000

export function findViolation(seed: number, profileName: string): Violation | undefined {
  const profile = profiles.get(profileName)
  if (profile === undefined) throw new Error(`there is no profile ${profileName}`)
  return runTestCase(generateTestCase(seed, profile, TEN_MINUTES)).violation
}

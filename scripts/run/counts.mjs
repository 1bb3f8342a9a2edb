// Counts the passed and failed tests in a report. A report that is missing, empty or inconsistent with the
// exit code counts as a failure, so that a check that did not run never appears to pass.

/** @typedef {{ readonly passed: number, readonly failed: number }} Counts */

/**
 * @param {Counts} counts
 * @param {number | null} status the exit code, or null if the process was killed
 * @returns {Counts}
 */
function reconcileWithExitCode(counts, status) {
  const hasRunTests = counts.passed + counts.failed > 0
  const hasUnreportedFailure = counts.failed === 0 && (status !== 0 || !hasRunTests)
  return hasUnreportedFailure ? { ...counts, failed: 1 } : counts
}

/** @param {number | null} status */
export const countCheck = (status) => (status === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 })

/**
 * A file that fails to load has no tests, and counts as one failure.
 * @param {string | undefined} json the output of Vitest's JSON reporter
 * @param {number | null} status
 */
export function countVitest(json, status) {
  if (json === undefined) return reconcileWithExitCode({ passed: 0, failed: 0 }, status)
  const { numPassedTests, numFailedTests, testResults } = JSON.parse(json)
  const unloadableFiles = testResults.filter(
    /** @param {{ status: string, assertionResults: readonly { status: string }[] }} file */
    ({ status: state, assertionResults }) =>
      state === 'failed' && !assertionResults.some((result) => result.status === 'failed'),
  )
  return reconcileWithExitCode(
    { passed: numPassedTests, failed: numFailedTests + unloadableFiles.length },
    status,
  )
}

/**
 * A test that passes on retry counts as passed. It is listed as flaky at the end of the run.
 * @param {string | undefined} json the output of Playwright's JSON reporter
 * @param {number | null} status
 */
export function countPlaywright(json, status) {
  if (json === undefined) return reconcileWithExitCode({ passed: 0, failed: 0 }, status)
  const { stats, errors } = JSON.parse(json)
  return reconcileWithExitCode(
    { passed: stats.expected + stats.flaky, failed: stats.unexpected + errors.length },
    status,
  )
}

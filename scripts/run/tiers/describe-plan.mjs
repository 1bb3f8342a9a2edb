// Describes the plan for the quick tier (`npm test` without `--all`): which slow tests it adds, and
// what it skips.

import { parseSpecs } from '../failed-tests.mjs'

/** @typedef {import('./plan.ts').Plan} Plan */

/** The file that lists the affected tests that didn't run, relative to the project's folder. */
export const DEFERRED_LIST = '.cache/reports/deferred-tests.txt'

/** @param {Plan} plan */
export const describeAdded = ({ added, changedSpecs }) => [
  `Slow tests that run because of your changes: ${added.length + changedSpecs.length}`,
  ...added.map(
    ({ path, distance }) => `  ${path} ${distance === 0 ? 'has changed' : `(distance ${distance})`}`,
  ),
  ...changedSpecs.map((path) => `  ${path} has changed`),
]

/**
 * @param {Plan} plan
 * @param {string | undefined} e2eJson the output of Playwright's JSON reporter
 */
export function describeSkipped({ deferred, leftOut, unitFiles, specFiles, lessons }, e2eJson) {
  const executedSpecCount = new Set(parseSpecs(e2eJson).map(({ file }) => file)).size
  return [
    `This was the quick tier. It skipped ${leftOut.length} of ${unitFiles} unit test files, ` +
      `and ${specFiles - executedSpecCount} of ${specFiles} browser test files.`,
    `It ran ${lessons.length} of the lessons, and checked neither dead code nor the bundle's size.`,
    ...(deferred.length === 0
      ? []
      : [
          `${deferred.length} more test files depend on your changes. To run them: npx vitest run $(cat ${DEFERRED_LIST})`,
        ]),
    'To run everything: npm test -- --all',
  ]
}

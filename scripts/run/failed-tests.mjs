// Names the failed tests, from the reports of Vitest and Playwright. Whoever sees only the end of a long log learns what failed.

/**
 * @param {string | undefined} json of Vitest's JSON reporter
 * @returns {string[]}
 */
export function failedInVitest(json) {
  /** @type {{ testResults: readonly { name: string, status: string, assertionResults: readonly { status: string, fullName: string }[] }[] }} */
  const { testResults } = JSON.parse(json ?? '{"testResults":[]}')
  return testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, assertionResults }) => {
      const file = name.slice(name.lastIndexOf('/') + 1)
      const failed = assertionResults.filter(({ status }) => status === 'failed')
      return failed.length === 0 ? [file] : failed.map(({ fullName }) => `${file}: ${fullName}`)
    })
}

/**
 * @typedef {object} Spec
 * @property {string} file
 * @property {string} title
 * @property {boolean} ok
 * @property {readonly string[]} tags
 * @property {readonly { status: string }[]} tests
 */

/** @typedef {{ specs?: readonly Spec[], suites?: readonly Suite[] }} Suite */

/**
 * @param {Suite} suite
 * @returns {Spec[]}
 */
const specsIn = ({ specs = [], suites = [] }) => [...specs, ...suites.flatMap(specsIn)]

/** @param {string | undefined} json of Playwright's JSON reporter */
export const specsOf = (json) => specsIn(JSON.parse(json ?? '{}'))

/** @param {Spec} spec */
const nameOf = ({ file, title }) => `${file}: ${title}`

/** @param {string | undefined} json of Playwright's JSON reporter */
export const failedInPlaywright = (json) =>
  specsOf(json)
    .filter(({ ok }) => !ok)
    .map(nameOf)

/**
 * The tests that failed, and then passed when they were retried.
 * @param {string | undefined} json of Playwright's JSON reporter
 */
export const flakyInPlaywright = (json) =>
  specsOf(json)
    .filter(({ tests }) => tests.some(({ status }) => status === 'flaky'))
    .map(nameOf)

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
 * @typedef {object} Suite
 * @property {readonly { file: string, title: string, ok: boolean }[]} [specs]
 * @property {readonly Suite[]} [suites]
 */

/**
 * @param {Suite} suite
 * @returns {string[]}
 */
const failedIn = ({ specs = [], suites = [] }) => [
  ...specs.filter(({ ok }) => !ok).map(({ file, title }) => `${file}: ${title}`),
  ...suites.flatMap(failedIn),
]

/** @param {string | undefined} json of Playwright's JSON reporter */
export const failedInPlaywright = (json) => failedIn(JSON.parse(json ?? '{}'))

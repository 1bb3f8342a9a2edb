// A Vite plugin. `import about from '…/cluster/api/release.ts?about'` returns Vitrine's version, the
// Kubernetes version that it models, and the repository URL from `VITRINE_REPOSITORY`.
import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { RELEASE } from '../../src/cluster/api/release.ts'
import type { BuildInfo } from '../../src/ui/page/about/bug-report.ts'

/** A path with at least two segments, such as `/owner/vitrine`. */
const REPOSITORY_PATH = /^\/[^/]+\/[^/]/

/**
 * @returns the URL without a trailing `/` or `.git`, or null if the input is empty
 * @throws if the input is not a plain HTTPS repository URL
 */
export function parseRepository(input: string | undefined): string | null {
  if (input === undefined || input === '') return null
  const url = URL.canParse(input) ? new URL(input) : null
  // The error omits the input, because a clone URL may contain a token.
  if (
    url?.protocol !== 'https:' ||
    url.href !== url.origin + url.pathname ||
    !REPOSITORY_PATH.test(url.pathname)
  )
    throw new Error(
      'VITRINE_REPOSITORY must be a URL such as https://example.org/owner/vitrine, without a user, a query or a fragment.',
    )
  return url.href.replace(/(\.git)?\/*$/, '')
}

export const aboutModule = (repository = parseRepository(process.env.VITRINE_REPOSITORY)): Plugin => ({
  name: 'vitrine:about',
  load: {
    filter: { id: /\/src\/cluster\/api\/release\.ts\?about$/ },
    handler() {
      const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
      const majorAndMinor = RELEASE.replace(/^v|\.\d+$/g, '')
      const about: BuildInfo = { version, kubernetes: majorAndMinor, repository }
      return { code: `export default ${JSON.stringify(about)}\n`, map: null, moduleType: 'js' }
    },
  },
})

// Matchers that advance simulated time until they pass. They work with `expect.extend` in Playwright, Vitest
// and Jest.

import type { InNamespace, Within } from './cluster.ts'
import type { ClusterInternals } from './connect.ts'
import { buildObjectQuery, DEFAULT_WITHIN, INTERNALS } from './connect.ts'
import type { Health } from './report.ts'
import { buildFailureReport } from './report.ts'

/** To type the matchers in Vitest or Jest, make their `Matchers` interface extend this one. */
export interface ClusterMatchers<Result = Promise<void>> {
  toBeHealthy(options?: Within): Result
  toHaveReady(name: string, count: number, options?: Within & InNamespace): Result
}

export interface MatcherContext {
  readonly isNot?: boolean
}

export interface MatcherResult {
  readonly pass: boolean
  message(): string
}

interface Check {
  readonly title: string
  readonly within: string | undefined
  /** Returns true if the condition is currently met. */
  isSatisfied(internals: ClusterInternals): Promise<boolean>
  /** Describes the last observed state, for the failure message. */
  describeActual(): string
}

async function pollMatcher(
  { isNot = false }: MatcherContext,
  cluster: unknown,
  check: Check,
): Promise<MatcherResult> {
  const internals = (cluster as { readonly [INTERNALS]?: ClusterInternals } | null)?.[INTERNALS]
  if (internals === undefined) throw new Error(`${check.title}: pass the cluster to expect()`)
  const { title, within = DEFAULT_WITHIN } = check
  const assertion = `expect(cluster).${isNot ? 'not.' : ''}${title}`
  // The title is empty because the test runner already reports the assertion as a step.
  return internals.call('', async () => {
    const seconds = await internals.waitFor(
      async () => (await check.isSatisfied(internals)) !== isNot,
      within,
    )
    // Under `.not`, the test runner inverts `pass`.
    if (seconds !== null) return { pass: !isNot, message: () => assertion }
    const report = await buildFailureReport(internals.server)
    return {
      pass: isNot,
      message: () => `${assertion} failed: after ${within}, ${check.describeActual()}.\n\n${report}`,
    }
  })
}

export const matchers = {
  /**
   * Passes when every workload is rolled out, every Pod is ready or has terminated, and the diagnosis finds
   * no problems other than those marked `isUnknown`.
   */
  toBeHealthy(this: MatcherContext, cluster: unknown, { within }: Within = {}): Promise<MatcherResult> {
    let isHealthy = false
    return pollMatcher(this, cluster, {
      title: 'toBeHealthy()',
      within,
      async isSatisfied({ server }) {
        const { problems, unfinished } = await server.json<Health>('GET /health')
        isHealthy = problems.every(({ isUnknown }) => isUnknown) && unfinished.length === 0
        return isHealthy
      },
      describeActual: () => `the cluster is ${isHealthy ? 'still' : 'not'} healthy`,
    })
  },

  /**
   * Passes when exactly `count` Pods of a workload such as `deployment/web` are ready, both in its status and
   * on the nodes. It therefore does not pass while the status still counts a Pod on a failed node.
   */
  toHaveReady(
    this: MatcherContext,
    cluster: unknown,
    name: string,
    count: number,
    options: Within & InNamespace = {},
  ): Promise<MatcherResult> {
    if (!Number.isInteger(count))
      throw new Error(`toHaveReady: specify the number of Pods, as in toHaveReady('${name}', 3)`)
    let actual = ''
    return pollMatcher(this, cluster, {
      title: `toHaveReady('${name}', ${count})`,
      within: options.within,
      async isSatisfied({ server }) {
        // This message remains if the request throws NotFound, which `waitFor` treats as an unmet condition.
        actual = `there is no ${name}`
        const route = `GET /readiness?${buildObjectQuery(name, options)}`
        const { recorded, running } = await server.json<{ recorded: number; running: number }>(route)
        actual = `its status reports ${recorded} ready${running === recorded ? '' : `, with ${running} actually running`}`
        return recorded === count && running === count
      },
      describeActual: () => actual,
    })
  },
}

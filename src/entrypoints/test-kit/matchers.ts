// Matchers that advance simulated time until they pass. They work with `expect.extend` in Playwright, Vitest
// and Jest.

import type { InNamespace, MatcherOptions } from './cluster.ts'
import type { ClusterInternals } from './connect.ts'
import { buildObjectQuery, DEFAULT_WITHIN, INTERNALS } from './connect.ts'
import { hasGuessedProbe } from './guessed-probes.ts'
import { checkOptions } from './options.ts'
import { redact } from './outgoing.ts'
import type { Health } from './report.ts'
import { buildFailureReport } from './report.ts'
import type { ServerProcess } from './server-process.ts'

/** To type the matchers in Vitest or Jest, make their `Matchers` interface extend this one. */
export interface ClusterMatchers<Result = Promise<void>> {
  toBeHealthy(options?: MatcherOptions): Result
  toHaveReady(name: string, count: number, options?: MatcherOptions & InNamespace): Result
  toBeRolledOut(name: string, options?: MatcherOptions & InNamespace): Result
}

export interface MatcherContext {
  readonly isNot?: boolean
}

export interface MatcherResult {
  readonly pass: boolean
  message(): string
}

interface Observation {
  /** Null if the status is out of date or can't be verified, in which case neither the matcher nor its negation passes. */
  readonly isMet: boolean | null
  /** The condition during the period `for`. */
  readonly isMaintained: boolean | null
  /** Describes the state, for the failure message. */
  readonly actual: string
}

const UNVERIFIED_READINESS: Observation = {
  isMet: null,
  isMaintained: null,
  actual: "Vitrine can't verify that its Pods are ready",
}

interface Readiness {
  readonly recorded: number
  readonly running: number
  readonly isObserved: boolean
}

async function pollMatcher(
  { isNot = false }: MatcherContext,
  cluster: unknown,
  title: string,
  options: MatcherOptions,
  observe: (server: ServerProcess) => Promise<Observation>,
): Promise<MatcherResult> {
  const internals = (cluster as { readonly [INTERNALS]?: ClusterInternals } | null)?.[INTERNALS]
  if (internals === undefined) throw new Error(`${title}: pass the cluster to expect()`)
  const { server, call, waitFor, waitWhile } = internals
  const assertion = `expect(cluster).${isNot ? 'not.' : ''}${title}`
  let actual = ''
  const createPredicate = (condition: 'isMet' | 'isMaintained') => async (): Promise<boolean> => {
    const observation = await observe(server).catch((error: Error) => {
      // If the object is missing, the wait goes on.
      actual = error.message
      throw error
    })
    actual = observation.actual
    return observation[condition] === !isNot
  }
  /** Returns the time after which the matcher failed, or null if it passed. */
  async function findFailureTime(): Promise<string | null> {
    // By default, `for` doesn't wait first. Otherwise it would skip an outage and pass after the recovery.
    const within = options.within ?? (options.for === undefined ? DEFAULT_WITHIN : undefined)
    if (within !== undefined && (await waitFor(createPredicate('isMet'), within)) === null) return within
    if (options.for === undefined) return null
    const seconds = await waitWhile(createPredicate('isMaintained'), options.for)
    return seconds === null ? null : `${seconds}s of ${options.for}`
  }
  // The title is empty because the test runner already reports the assertion as a step.
  return call('', async () => {
    const time = await findFailureTime()
    // Under `.not`, the test runner inverts `pass`.
    if (time === null) return { pass: !isNot, message: () => assertion }
    const report = await buildFailureReport(server)
    const state = await redact(server, actual)
    return { pass: isNot, message: () => `${assertion} failed: after ${time}, ${state}.\n\n${report}` }
  })
}

export const matchers = {
  /**
   * Passes when every workload is rolled out, every Pod is ready or has terminated, no Pod's status is stale, and
   * the diagnosis finds no problems other than those marked `isUnknown`. It doesn't pass on a port that it can't verify.
   */
  async toBeHealthy(
    this: MatcherContext,
    cluster: unknown,
    options: MatcherOptions = {},
  ): Promise<MatcherResult> {
    checkOptions('toBeHealthy', options, ['within', 'for'])
    return pollMatcher(this, cluster, 'toBeHealthy()', options, async (server) => {
      const { problems, unfinished, unverified } = await server.json<Health>('GET /health')
      const isMet = problems.every(({ isUnknown }) => isUnknown) && unfinished.length === 0
      if (isMet && unverified.length > 0)
        return { isMet: null, isMaintained: null, actual: "Vitrine can't verify that the cluster is healthy" }
      return { isMet, isMaintained: isMet, actual: `the cluster is ${isMet ? '' : 'not '}healthy` }
    })
  },

  /**
   * Passes when exactly `count` Pods of a workload such as `deployment/web` are ready, both in its current status
   * and on the nodes. A Pod on a failed or partitioned node doesn't count. During the period `for`, there may be
   * more ready Pods, as in a rollout, unless `count` is 0. It doesn't pass on a probe whose port it can't verify.
   */
  async toHaveReady(
    this: MatcherContext,
    cluster: unknown,
    name: string,
    count: number,
    options: MatcherOptions & InNamespace = {},
  ): Promise<MatcherResult> {
    if (!Number.isInteger(count) || count < 0)
      throw new Error(`toHaveReady: specify the number of Pods, as in toHaveReady('${name}', 3)`)
    checkOptions('toHaveReady', options, ['within', 'for', 'namespace'])
    return pollMatcher(this, cluster, `toHaveReady('${name}', ${count})`, options, async (server) => {
      const route = `GET /readiness?${buildObjectQuery(name, options)}`
      const { recorded, running, isObserved } = await server.json<Readiness>(route)
      // A wrong guess can only lower the number, so too few Pods are too few either way.
      if (running >= Math.max(1, count) && (await hasGuessedProbe(server, name, options)))
        return UNVERIFIED_READINESS
      const clauses = [
        `its status reports ${recorded} ready`,
        ...(running === recorded
          ? []
          : [`with ${running} actually running on a node that reports to the API`]),
        ...(isObserved ? [] : ['but its controller has not seen its last change']),
      ]
      return {
        isMet: isObserved ? recorded === count && running === count : null,
        isMaintained: count === 0 || this.isNot ? running === count : running >= count,
        actual: clauses.join(', '),
      }
    })
  },

  /**
   * Passes when all desired Pods of a workload such as `deployment/web` run its latest template and are ready, and no
   * old Pod is left. Unlike `toHaveReady`, it can't be satisfied by the old Pods of a stuck rollout. It doesn't pass
   * on a probe whose port it can't verify.
   */
  async toBeRolledOut(
    this: MatcherContext,
    cluster: unknown,
    name: string,
    options: MatcherOptions & InNamespace = {},
  ): Promise<MatcherResult> {
    checkOptions('toBeRolledOut', options, ['within', 'for', 'namespace'])
    return pollMatcher(this, cluster, `toBeRolledOut('${name}')`, options, async (server) => {
      const route = `GET /rollout?${buildObjectQuery(name, options)}`
      const { pending, isObserved } = await server.json<{ pending: string | null; isObserved: boolean }>(
        route,
      )
      const isMet = pending === null
      if (isMet && (await hasGuessedProbe(server, name, options))) return UNVERIFIED_READINESS
      return { isMet: isObserved ? isMet : null, isMaintained: isMet, actual: pending ?? 'it is rolled out' }
    })
  },
}

// `vitrine/playwright` extends the user's `@playwright/test`: `test` gets fixtures for a cluster and its
// page, and `expect` gets the kit's matchers. Each cluster call appears as a step in the report, and failures
// include a diagnosis.

import { writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import type {
  Expect,
  Page,
  PlaywrightTestArgs,
  PlaywrightTestOptions,
  PlaywrightWorkerArgs,
  PlaywrightWorkerOptions,
  TestInfo,
  TestType,
} from '@playwright/test'
import { test as base, expect as baseExpect } from '@playwright/test'
import type { Cluster, ClusterOptions } from './cluster.ts'
import type { CallWrapper } from './connect.ts'
import { connect } from './connect.ts'
import { matchers } from './matchers.ts'
import { fetchOutgoing, redact } from './outgoing.ts'
import { buildFailureReport, fetchLogText, REPORT_PREFIX } from './report.ts'
import type { ServerProcess } from './server-process.ts'
import { startServerProcess } from './server-process.ts'

export type * from './index.ts'

// Inferred types would reference Playwright's internal package, which strict package managers hide.
export const expect: Expect<typeof matchers> = baseExpect.extend(matchers)

export interface ClusterFixtures {
  /** Set these with `test.use({ clusterOptions: { nodes: 5 } })`. */
  clusterOptions: ClusterOptions
  /**
   * A dedicated cluster for the test. By default its time passes only when the test advances it, so the test
   * is deterministic.
   */
  cluster: Cluster
  /**
   * A page with Vitrine's UI, which shows `cluster` and exposes `window.vitrine`. The `page` fixture remains
   * available for the application under test.
   */
  clusterPage: Page
}

const FIXED_START = '2026-03-02T09:00:00Z'
/**
 * Cluster startup has its own timeout, separate from the test's. In a Git clone it includes building the CLI.
 */
const STARTUP_TIMEOUT_MILLIS = 180_000

/** The wall-clock time allowed for a single call of the kit. */
const CALL_TIMEOUT_MILLIS = 600_000
/** Playwright's value for a test without a time limit. */
const NO_TIMEOUT = 0
const MAX_TITLE_LENGTH = 100

/** For each cluster, a function that seeks its page to the current time. */
const pageSyncers = new WeakMap<Cluster, () => Promise<void>>()

/**
 * Defaults to a paused clock with a fixed start time. A running clock defaults to the real date, so that the
 * cluster and its clients agree on the time.
 */
const withClockDefaults = ({ speed = 0, ...options }: ClusterOptions): ClusterOptions => ({
  ...options,
  speed,
  ...(speed === 0 ? { startTime: options.startTime ?? FIXED_START } : {}),
})

/** Captures the path or file URL, the line and the column at the end of a stack frame. */
const FRAME_LOCATION = /\(?((?:file:\/\/)?(?:[A-Z]:)?[\\/][^()\n]*):(\d+):(\d+)\)?$/m

function parseCallLocation(frames: string) {
  const [, file, line, column] = FRAME_LOCATION.exec(frames) ?? []
  if (file === undefined) return {}
  const path = file.startsWith('file:') ? fileURLToPath(file) : file
  return { location: { file: path, line: Number(line), column: Number(column) } }
}

interface TimeoutInternals {
  readonly _timeoutManager?: {
    readonly _running?: { readonly runnable?: { readonly fixture?: { readonly slot?: object } } }
  }
}

/** `setTimeout` would overwrite such a fixture's timeout, which Playwright's public API can neither read nor detect. */
const isInFixtureWithTimeout = (testInfo: TestInfo): boolean =>
  (testInfo as TimeoutInternals)._timeoutManager?._running?.runnable?.fixture?.slot !== undefined

/**
 * Excludes a call's wall-clock time from the test's timeout, so that tests don't fail on slow machines. Calls
 * are already bounded in simulated time.
 */
async function excludeFromTimeout<Result>(testInfo: TestInfo, run: () => Promise<Result>): Promise<Result> {
  if (testInfo.timeout === NO_TIMEOUT || isInFixtureWithTimeout(testInfo)) return run()
  const startedAt = performance.now()
  testInfo.setTimeout(testInfo.timeout + CALL_TIMEOUT_MILLIS)
  try {
    return await run()
  } finally {
    if (testInfo.timeout > CALL_TIMEOUT_MILLIS)
      testInfo.setTimeout(testInfo.timeout - CALL_TIMEOUT_MILLIS + Math.ceil(performance.now() - startedAt))
  }
}

/** Returns a sentence that says how to replay the history, or why it was omitted. */
async function attachHistory(server: ServerProcess, testInfo: TestInfo): Promise<string> {
  const path = testInfo.outputPath('cluster-history.json')
  try {
    writeFileSync(path, await fetchOutgoing(server, 'GET /session'))
  } catch (error) {
    return `The cluster's history was not saved: ${error instanceof Error ? error.message : error}`
  }
  testInfo.attachments.push({ name: 'cluster history', path, contentType: 'application/json' })
  return `To replay it in a browser: node_modules/.bin/vitrine open ${JSON.stringify(path)}`
}

/** Removes the secrets from the errors, adds the diagnosis to the first, and attaches the log and the history. */
async function explainFailure(server: ServerProcess, testInfo: TestInfo): Promise<void> {
  // This rejects if the cluster has exited, before `redact` would replace the test's errors.
  await testInfo.attach('cluster log', { body: await fetchLogText(server), contentType: 'text/plain' })
  const historyNote = await attachHistory(server, testInfo)
  for (const [index, error] of testInfo.errors.entries()) {
    const { message, stack } = error
    if (message === undefined) continue
    const report = index > 0 || message.includes(REPORT_PREFIX) ? [] : [await buildFailureReport(server)]
    const newMessage = [await redact(server, message), ...report, ...(index > 0 ? [] : [historyNote])].join(
      '\n\n',
    )
    error.message = newMessage
    // A stack may start with another version of the message.
    if (stack?.includes(message)) error.stack = stack.replace(message, () => newMessage)
    else if (stack !== undefined) error.stack = await redact(server, stack)
  }
}

/**
 * Seeks the page to the cluster's current time and finishes its animations. Otherwise the page would replay
 * external actions in slow motion.
 */
async function syncPageToHead(page: Page, control: string): Promise<void> {
  if (page.isClosed()) return
  const { now } = (await (await fetch(`${control}/clock`)).json()) as { readonly now: number }
  await page.evaluate(async (clusterTime) => {
    const { vitrine } = window
    if (vitrine === undefined) return
    await vitrine.ready
    do await vitrine.seek('head')
    while ((await vitrine.state()).now < clusterTime)
    for (const animation of document.getAnimations())
      if (animation.effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY) animation.finish()
  }, now)
}

export const test: TestType<
  PlaywrightTestArgs & PlaywrightTestOptions & ClusterFixtures,
  PlaywrightWorkerArgs & PlaywrightWorkerOptions
> = base.extend<ClusterFixtures>({
  clusterOptions: [{}, { option: true }],
  cluster: [
    async ({ clusterOptions }, use, testInfo) => {
      const server = await startServerProcess(withClockDefaults(clusterOptions))
      const wrapCall: CallWrapper = async ({ title, stackFrames }, run) => {
        const runAndSync = () =>
          excludeFromTimeout(testInfo, () => run().finally(() => pageSyncers.get(cluster)?.()))
        // Playwright already reports a matcher as a step.
        if (title === '') return runAndSync()
        const [line = ''] = (
          /^(?:kubectl|apply|until) /.test(title) ? await redact(server, title) : title
        ).split('\n')
        return base.step(line.slice(0, MAX_TITLE_LENGTH), runAndSync, parseCallLocation(stackFrames))
      }
      const cluster = connect(server, wrapCall)
      await use(cluster)
      // Ignore errors from a cluster that has exited, so that they don't hide the test's error.
      if (testInfo.errors.length > 0) await explainFailure(server, testInfo).catch(() => undefined)
      await server.stop()
    },
    { timeout: STARTUP_TIMEOUT_MILLIS },
  ],
  clusterPage: [
    async ({ cluster, context }, use) => {
      if (cluster.ui === null) throw new Error('the cluster has no page')
      const page = await context.newPage()
      const url = new URL(cluster.ui)
      // Tests find workloads and nodes by their roles in this view.
      url.searchParams.set('view', 'application')
      await page.goto(url.href)
      await page.waitForFunction(() => window.vitrine !== undefined)
      const syncPage = (): Promise<void> => syncPageToHead(page, cluster.control)
      await syncPage()
      pageSyncers.set(cluster, syncPage)
      await use(page)
      pageSyncers.delete(cluster)
      await page.close()
    },
    { timeout: STARTUP_TIMEOUT_MILLIS },
  ],
})

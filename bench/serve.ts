// Benchmarks `vitrine serve` from a client's perspective: `npm run bench -- serve`. Requires `kubectl`, either
// on the PATH or downloaded by `npm run clients`. To run only some benchmarks, name them: `npm run
// bench -- serve start pods motion late`.

import type { ChildProcess } from 'node:child_process'
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { Agent, request } from 'node:https'
import { delimiter } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Page } from '@playwright/test'
import { chromium } from '@playwright/test'
import { readAdminCredentials } from '../e2e/clients/kubeconfig.ts'
import { findChromium, toLaunchOptions } from '../scripts/run/chromium.mjs'
import { catalogs } from '../src/ui/i18n/catalog.ts'
import { summarize } from './measure.ts'

const resolveProjectPath = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url))
const printRow = (label: string, result: string): void => console.log(`| ${label} | ${result} |`)
const formatElapsed = (startTime: number): string =>
  `${((performance.now() - startTime) / 1_000).toFixed(1)} s`

interface ServerProcess {
  readonly server: string
  readonly kubeconfig: string
  readonly control: string
  readonly ui: string
  readonly child: ChildProcess
  readonly readyMillis: number
}

async function withServer<T>(flags: string, use: (serverProcess: ServerProcess) => Promise<T>): Promise<T> {
  const startTime = performance.now()
  const args = [resolveProjectPath('scripts/run/vitrine.mjs'), 'serve', ...flags.split(' ')]
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    const [line] = (await once(createInterface({ input: child.stdout }), 'line')) as [string]
    return await use({
      ...(JSON.parse(line) as ServerProcess),
      child,
      readyMillis: performance.now() - startTime,
    })
  } finally {
    child.kill()
    await once(child, 'exit')
  }
}

const readRssMegabytes = ({ child }: ServerProcess): number =>
  Math.round((Number(execFileSync('ps', ['-o', 'rss=', '-p', String(child.pid)])) * 1_024) / 1e6)

/** Formats the server's total CPU time, which is far less sensitive to machine load than wall time. */
const formatCpuTime = ({ child }: ServerProcess): string =>
  `${String(execFileSync('ps', ['-o', 'time=', '-p', String(child.pid)])).trim()} of CPU`

async function measureStartup(): Promise<void> {
  const times: number[] = []
  for (let run = 0; run < 5; run++)
    times.push(await withServer('--nodes 3', async (serverProcess) => serverProcess.readyMillis))
  const { median, max } = summarize(times)
  printRow('ready with 3 nodes (goal: 5 s)', `median ${median.toFixed(0)} ms, longest ${max.toFixed(0)} ms`)
  await withServer('--nodes 3', async (serverProcess) => {
    const initialMegabytes = readRssMegabytes(serverProcess)
    await pause(20_000)
    printRow(
      'server memory (goal: 200 MB)',
      `${initialMegabytes} MB when ready, ${readRssMegabytes(serverProcess)} MB and ${formatCpuTime(serverProcess)} after 20 s`,
    )
  })
}

const PODS_PATH = '/api/v1/namespaces/default/pods'

/**
 * Returns a function that sends requests over one dedicated connection and resolves when the response headers
 * arrive.
 */
function createClient(serverProcess: ServerProcess) {
  const agent = new Agent({ keepAlive: true, maxSockets: 1, ...readAdminCredentials(serverProcess) })
  return async (path: string, body?: object) => {
    const options = { agent, method: body ? 'POST' : 'GET', headers: { 'content-type': 'application/json' } }
    const [response] = await once(
      request(serverProcess.server + path, options).end(JSON.stringify(body)),
      'response',
    )
    if (response.statusCode >= 300) throw new Error(await text(response))
    return response as NodeJS.ReadableStream
  }
}

interface PodEvent {
  readonly object: {
    readonly metadata: { readonly name: string }
    readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
  }
}

async function measurePodCreation(
  serverProcess: ServerProcess,
  count: number,
  clients: number,
): Promise<void> {
  const events = await createClient(serverProcess)(`${PODS_PATH}?watch=true`)
  const startTime = performance.now()
  const clientTasks = Array.from({ length: clients }, async (_, clientIndex) => {
    const send = createClient(serverProcess)
    const spec = { containers: [{ name: 'web', image: 'nginx:1.29' }] }
    for (let index = clientIndex; index < count; index += clients)
      await text(await send(PODS_PATH, { metadata: { name: `web-${index}` }, spec }))
  })
  const postDuration = Promise.all(clientTasks).then(() => formatElapsed(startTime))
  const ready = new Set<string>()
  // Ignore errors, because the watch is reset when the server exits.
  for await (const line of createInterface({ input: events }).on('error', () => {})) {
    const { metadata, status } = (JSON.parse(line) as PodEvent).object
    if (status.conditions?.some((condition) => condition.type === 'Ready' && condition.status === 'True'))
      ready.add(metadata.name)
    if (ready.size === count) break
  }
  events.on('error', () => {}).resume()
  const result = `posted after ${await postDuration}, ${ready.size} ready after ${formatElapsed(startTime)}; ${readRssMegabytes(serverProcess)} MB, ${formatCpuTime(serverProcess)} since its start`
  printRow(`${count} Pods by ${clients} clients, 12 nodes, speed 10 (goal: 20 s)`, result)
}

/** Opens the server's UI in Chromium, prints how long it took to load, and passes the page to `use`. */
async function withClusterPage(
  serverProcess: ServerProcess,
  when: string,
  use?: (page: Page) => Promise<void>,
): Promise<void> {
  const browser = await chromium.launch({
    ...toLaunchOptions(findChromium()),
    args: ['--disable-background-networking', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
  })
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' })
  page.setDefaultTimeout(600_000)
  const startTime = performance.now()
  await page.goto(`${serverProcess.ui}&view=application`)
  await page.waitForFunction('window.vitrine !== undefined')
  await page.evaluate('window.vitrine.ready.then(() => {})')
  printRow(`a page joins ${when}`, `shown after ${formatElapsed(startTime)}`)
  await use?.(page)
  await browser.close()
}

/**
 * Measures the time from starting a real kubectl until the first frame with a new diagram element. Both
 * timestamps come from the system clock.
 */
async function measureUpdateLatency(page: Page, serverProcess: ServerProcess): Promise<void> {
  const PATH = `${process.env.PATH}${delimiter}${resolveProjectPath('.cache/clients')}`
  const env = { ...process.env, PATH, KUBECONFIG: serverProcess.kubeconfig }
  const kubectl = (line: string) => promisify(execFile)('kubectl', line.split(' '), { env })
  // Warm kubectl's discovery cache.
  await kubectl('get pods')
  const updateTimes = await page
    .getByRole('region', { name: catalogs.en.diagram.diagram, exact: true })
    .evaluateHandle((diagram) => {
      const times: number[] = []
      new MutationObserver((changes) => {
        if (changes.some(({ addedNodes }) => [...addedNodes].some((node) => node instanceof Element)))
          requestAnimationFrame(() => times.push(Date.now()))
      }).observe(diagram, { subtree: true, childList: true })
      return times
    })
  const findUpdateSince = (time: number) =>
    updateTimes.evaluate((times, from) => times.find((timestamp) => timestamp >= from), time)
  const [latencies, commandDurations] = [[] as number[], [] as number[]]
  while (latencies.length < 9) {
    // Wait until the diagram is idle, so that the next update can be attributed to the command.
    const idleStart = Date.now()
    await pause(3_000)
    if ((await findUpdateSince(idleStart)) !== undefined) continue
    const commandStart = Date.now()
    await kubectl(`run web-${latencies.length} --image=nginx:1.29`)
    commandDurations.push(Date.now() - commandStart)
    await pause(3_000)
    latencies.push(((await findUpdateSince(commandStart)) ?? Number.POSITIVE_INFINITY) - commandStart)
  }
  const { median, max } = summarize(latencies)
  const startupDurations: number[] = []
  while (startupDurations.length < latencies.length) {
    const commandStart = Date.now()
    await kubectl('version --client')
    startupDurations.push(Date.now() - commandStart)
  }
  const result = `median ${median} ms, longest ${max} ms; kubectl itself ends after ${summarize(commandDurations).median} ms, and after ${summarize(startupDurations).median} ms when it asks no server`
  printRow('from the start of `kubectl run` to the first motion on the page (goal: 200 ms)', result)
}

/**
 * Keyed by command-line name. `motion` measures the page's update latency, and `late` the page's load time
 * for a cluster that has run for hours.
 */
const BENCHMARKS: Readonly<Record<string, () => Promise<void>>> = {
  start: measureStartup,
  pods: () =>
    withServer('--nodes 12 --speed 10', async (serverProcess) => {
      await measurePodCreation(serverProcess, 1_000, 8)
      await withClusterPage(serverProcess, 'after that')
    }),
  motion: () =>
    withServer('--nodes 3', (serverProcess) =>
      withClusterPage(serverProcess, 'a new cluster', (page) => measureUpdateLatency(page, serverProcess)),
    ),
  late: () =>
    withServer('--nodes 3', async (serverProcess) => {
      for (const hours of [1, 2, 3]) {
        await fetch(`${serverProcess.control}/clock`, { method: 'POST', body: '{"advance":"1h"}' })
        await withClusterPage(serverProcess, `after ${hours} h of 3 nodes at rest`)
      }
    }),
}

// Warm up, because the first start bundles the CLI, which is prebuilt in the published package.
await withServer('--nodes 1', async () => {})
const selectedNames = process.argv.slice(2)
for (const [name, measure] of Object.entries(BENCHMARKS))
  if (selectedNames.length === 0 || selectedNames.includes(name)) await measure()

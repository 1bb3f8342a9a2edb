// The page's backend, which runs in a Web Worker to keep the simulation off the main thread. It drives the
// simulation from the wall clock, handles calls and sends frames.

import type { BackendMessage, CallMessage, CallName, DownloadFailure } from '../../session/protocol/calls.ts'
import type { RunnerMessage, RunnerRequest } from '../../session/protocol/runs.ts'
import { toCallError } from '../backend/call-error.ts'
import { lazyCode } from '../backend/lazy-code.ts'
import { ALL_MODULES, loadModules } from '../backend/load-modules.ts'
import { isReadOnlyCall } from '../backend/read-only-calls.ts'
import { downloadChunks, prefetch, retryDownloads } from './downloads.ts'
import { OnDemandBackend } from './on-demand-backend.ts'
import { ServedCluster } from './served-cluster.ts'

/** The interval between ticks during playback, about one display frame. */
const TICK_MILLIS = 16
/**
 * The maximum length of a tick. Timers are throttled in background tabs, and the lost time is not caught up.
 */
const MAX_TICK_MILLIS = 100
/** The time budget of one lookahead slice, which limits how long it delays a call. */
const LOOKAHEAD_SLICE_MILLIS = 20
/** The pauses of the prefetch, which leave the network and the CPU to the page. */
const PREFETCH_PAUSE_MILLIS = { afterOpen: 1_500, betweenModules: 200, afterFailure: 3_000 }
/** The page repeats these queries or checks their results, so later calls needn't wait for their code. */
const BACKGROUND_CALLS: readonly CallName[] = ['logView', 'headlines', 'hint']

const post = (message: BackendMessage | RunnerMessage | DownloadFailure): void => postMessage(message)
const sleep = (millis: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, millis))

Object.assign(globalThis, { downloadChunks })

/** The downloads that wait for the user to select "Try again". */
const pendingRetries: (() => void)[] = []
let activeDownloadCount = 0

function download<T>(load: () => Promise<T>): Promise<T> {
  const waitForRetry = (): Promise<void> => {
    post({ type: 'download-failed' })
    return new Promise((resolve) => pendingRetries.push(resolve))
  }
  activeDownloadCount++
  return retryDownloads(load, waitForRetry).finally(() => activeDownloadCount--)
}

const host = new OnDemandBackend(
  {
    onOpening: (progress) => post({ type: 'opening', progress }),
    remote: new ServedCluster(),
    // Browser tests fail on any console error.
    onPanic: ({ process, during, error }) => console.error(`${process} panicked at ${during}:`, error),
  },
  download,
)

/** Returns a function that starts `task`, or repeats it afterward if it is already running. */
function singleFlight(task: () => Promise<void>): () => void {
  let isRunning = false
  let isRequested = false
  const run = async (): Promise<void> => {
    isRunning = true
    while (isRequested) {
      isRequested = false
      await task()
    }
    isRunning = false
  }
  return () => {
    isRequested = true
    // Unlike an unhandled rejection, a reported error reaches the page.
    if (!isRunning) run().catch((error: unknown) => reportError(error))
  }
}

/** Loads the remaining modules one at a time, while the user isn't waiting for a download or a setup. */
const startPrefetch = singleFlight(async () => {
  const { afterOpen, betweenModules, afterFailure } = PREFETCH_PAUSE_MILLIS
  await sleep(afterOpen)
  for (const name of ['schemas', ...ALL_MODULES])
    while (!lazyCode.has(name)) {
      const isSettingUp = await host.read((backend) => backend.isSettingUp)
      if (activeDownloadCount === 0 && !isSettingUp)
        await prefetch(() => loadModules([name])).catch(() => sleep(afterFailure))
      await sleep(betweenModules)
    }
  // From here on, the checks keep up with the simulation, so that their panel opens without a long replay.
  await host.call('checks', [])
})

let lastFrameAt = 0
/** True if the cursor has moved since the last frame. */
let isStale = false

async function postFrame(): Promise<void> {
  const now = performance.now()
  const [frame, snapshot] = await host.change((backend) => [backend.frame(), backend.snapshot(now)] as const)
  if (snapshot !== undefined) post({ type: 'snapshot', snapshot })
  if (frame !== undefined) post({ type: 'frame', frame })
  lastFrameAt = performance.now()
  isStale = false
}

/** Simulates the next lesson step in short slices while the user reads. */
const startLookahead = singleFlight(async () => {
  for (let isDone = false; !isDone; ) {
    await sleep(LOOKAHEAD_SLICE_MILLIS)
    const deadline = performance.now() + LOOKAHEAD_SLICE_MILLIS
    isDone = await host.read((backend) => backend.simulateAhead(() => performance.now() > deadline))
  }
})

async function tick(now: number, millis: number): Promise<void> {
  if (await host.change((backend) => backend.tick(millis))) isStale = true
  const isBehind = performance.now() - now > TICK_MILLIS
  const isFrameDue = await host.read(({ playing, frameMillis, pauseMillis }) => {
    const minIntervalMillis = Math.max(frameMillis, isBehind ? pauseMillis : 0)
    return !playing || now - lastFrameAt >= minIntervalMillis
  })
  if (isStale && isFrameDue) await postFrame()
}

const startClock = singleFlight(async () => {
  let lastTickAt = performance.now()
  while (await host.read(({ playing }) => playing)) {
    await sleep(Math.max(0, lastTickAt + TICK_MILLIS - performance.now()))
    const now = performance.now()
    await tick(now, Math.min(now - lastTickAt, MAX_TICK_MILLIS))
    lastTickAt = now
  }
  startLookahead()
})

async function handleCall({ id, name, arguments: args }: CallMessage): Promise<void> {
  const response = await host.call(name, args).then(
    (result) => ({ type: 'answer', id, result }) as const,
    (error: unknown) => ({ type: 'error', id, error: toCallError(error) }) as const,
  )
  const hasSimulationFailed = response.type === 'error' && response.error.code === 'Failure'
  // Read-only calls must not trigger a frame, or a page that makes one on every frame would loop forever.
  if (!isReadOnlyCall(name) || hasSimulationFailed) await postFrame()
  post(response)
  if (name.startsWith('open')) startPrefetch()
  startClock()
}

// Calls are handled in order. The initial timeout defers the first call until this module has been evaluated,
// because the browser delivers no messages before then.
let callQueue = sleep(0)

/**
 * The lazily loaded handler for background scenario runs. The page starts extra instances of this worker for
 * those runs, because the browser has already cached its files.
 */
let runServer: Promise<(message: RunnerRequest) => void> | undefined

function serveRun(message: RunnerRequest): void {
  runServer ??= download(() => import('../backend/run-server.ts')).then(({ serveRuns }) =>
    serveRuns(post, () => sleep(0), download),
  )
  runServer.then(
    (serve) => serve(message),
    (error: unknown) => post({ type: 'run-failed', id: message.id, error: toCallError(error) }),
  )
}

const isForRunner = (value: unknown): value is RunnerRequest =>
  ['run', 'cancel-run'].includes(Object(value).type)

function receive(message: unknown): void {
  if (isForRunner(message)) return serveRun(message)
  if (Object(message).type === 'retry-download') for (const retry of pendingRetries.splice(0)) retry()
  // Ignore malformed messages, because there is no caller to respond to.
  if (!isCall(message)) return
  const handled = callQueue.then(() => handleCall(message)).catch((error: unknown) => reportError(error))
  if (!BACKGROUND_CALLS.includes(message.name)) callQueue = handled
}

// The page may have sent its first call as this worker's name: see `page/start-worker.ts`.
receive(JSON.parse(Reflect.get(globalThis, 'name') || 'null'))
addEventListener('message', ({ data }: MessageEvent<unknown>) => receive(data))

/** Checks only the message's shape. The backend validates the name and arguments. */
function isCall(value: unknown): value is CallMessage {
  const call = (typeof value === 'object' && value !== null ? value : {}) as Partial<CallMessage>
  return typeof call.id === 'number' && typeof call.name === 'string' && Array.isArray(call.arguments)
}

// The runner in Node.js: a pool of worker threads. A pool of one works without a thread.
import { setImmediate } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import type { StartRunWorker } from '../../session/protocol/run-pool.ts'
import { RunPool } from '../../session/protocol/run-pool.ts'
import { serveRuns } from '../session-host/run-server.ts'

/** The file for worker threads. It is in the same folder as this bundle. */
const THREAD_ENTRY = 'run-thread.js'

const startThread: StartRunWorker = (onMessage, onLost) => {
  const thread = new Worker(new URL(THREAD_ENTRY, import.meta.url))
  thread.on('message', onMessage)
  thread.on('error', (error) => onLost(error.message))
  return { send: (message) => thread.postMessage(message), stop: () => void thread.terminate() }
}

const startHere: StartRunWorker = (onMessage) => {
  let isStopped = false
  // A stopped worker never gets its next turn.
  const send = serveRuns(onMessage, () => (isStopped ? new Promise(() => {}) : setImmediate()))
  return {
    send,
    stop: () => {
      isStopped = true
    },
  }
}

export const threadPool = (size: number): RunPool => new RunPool(size === 1 ? startHere : startThread, size)

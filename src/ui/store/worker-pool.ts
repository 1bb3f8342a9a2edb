// The browser's `RunPool`, which runs background simulations outside the session's worker.

import type { RunnerMessage } from '../../session/protocol/runs.ts'
import type { StartRunWorker } from '../../session/shared/run-pool.ts'
import { RunPool } from '../../session/shared/run-pool.ts'
import { startSideWorker } from './side-workers.ts'

/** Limits memory use, since each worker holds a copy of the simulation code and a cluster. */
const MAX_WORKERS = 3

const start: StartRunWorker = (onMessage, onLost) => {
  const worker = startSideWorker()
  worker.addEventListener('message', (event) => {
    if (event instanceof MessageEvent) onMessage(event.data as RunnerMessage)
  })
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    onLost('The worker could not be loaded, or has crashed.')
  })
  return { send: (message) => worker.postMessage(message), stop: () => worker.terminate() }
}

/** Leaves one processor free for rendering. */
export function createWorkerPool(): RunPool {
  const processors = typeof navigator === 'undefined' ? 1 : navigator.hardwareConcurrency || 1
  return new RunPool(start, Math.max(1, Math.min(MAX_WORKERS, processors - 1)))
}

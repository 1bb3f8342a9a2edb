// Runs the page's worker on the test's thread. Each message is copied, as it is between two threads.
import { afterAll, vi } from 'vitest'
import type { WorkerLike } from '../../../ui/store/backend-connection.ts'
import { ALL_MODULES, loadModules } from '../../backend/load-modules.ts'

// Leave nothing for the worker to prefetch, because Vitest fails the run if an import outlives its test file.
afterAll(() => loadModules(['schemas', ...ALL_MODULES]))

/**
 * Call this once per test file. As in the browser, the worker has a single backend, which opens one scenario
 * at a time.
 */
export async function startWorker(): Promise<WorkerLike> {
  const page = new EventTarget()
  const worker = new EventTarget()
  const deliver = (target: EventTarget, message: unknown): void => {
    const data: unknown = structuredClone(message)
    setImmediate(() => target.dispatchEvent(new MessageEvent('message', { data })))
  }
  vi.stubGlobal('postMessage', (message: unknown) => deliver(page, message))
  vi.stubGlobal('addEventListener', worker.addEventListener.bind(worker))
  await import('../worker.ts')
  return {
    postMessage: (message) => deliver(worker, message),
    addEventListener: page.addEventListener.bind(page),
  }
}

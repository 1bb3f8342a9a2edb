// The worker side of the pool that runs background simulation jobs, in both the browser and Node.js. It runs
// each job in slices, and handles messages between slices.

import type { Job, RunnerMessage, RunnerRequest } from '../../session/protocol/runs.ts'
import { toCallError } from './call-error.ts'
import { lazyCode } from './lazy-code.ts'
import type { Download } from './load-modules.ts'
import { loadModules } from './load-modules.ts'
import { createWork } from './run-jobs.ts'

/** Captures an exception in `result`. If the slice was interrupted, the job may start again after `resumed`. */
type RunSlice = <T>(slice: () => T) => { readonly result: Promise<T>; readonly resumed?: Promise<void> }

/**
 * Returns the handler for messages from the pool.
 * @param yieldToEventLoop resolves once pending messages have been delivered
 */
export function serveRuns(
  post: (message: RunnerMessage) => void,
  yieldToEventLoop: () => Promise<unknown>,
  download: Download = (load) => load(),
  runSlice: RunSlice = (slice) => ({ result: new Promise((resolve) => resolve(slice())) }),
): (message: RunnerRequest) => void {
  const activeRunIds = new Set<number>()

  async function run(id: number, job: Job): Promise<void> {
    const work = await download(() => createWork(job))
    for (let slices = 1; ; slices++) {
      // Yield first, because dragging a slider cancels most jobs before their first slice.
      await yieldToEventLoop()
      if (!activeRunIds.has(id)) return
      const { result: slice, resumed } = runSlice(() => work.next())
      const missing = lazyCode.takeMissing()
      if (missing !== undefined || resumed !== undefined) {
        // The slice ended in the middle of a delivery, so the job has to start again.
        slice.catch(() => {})
        await resumed
        if (missing !== undefined) await download(() => loadModules([missing]))
        return run(id, job)
      }
      const { done, value: view } = await slice
      if (done === true) return post({ type: 'run-ended', id, view })
      post({ type: 'run-progress', id, view, slices })
    }
  }

  return (message) => {
    const { id } = message
    if (message.type === 'cancel-run') return void activeRunIds.delete(id)
    activeRunIds.add(id)
    run(id, message.job)
      .catch((error: unknown) => post({ type: 'run-failed', id, error: toCallError(error) }))
      .finally(() => activeRunIds.delete(id))
  }
}

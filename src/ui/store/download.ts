// Caches the downloads that components suspend on: their code and their texts.

import { create } from 'zustand'
import { markDownloadFailure } from './download-failures.ts'

export class DownloadError extends Error {
  override readonly name = 'DownloadError'
  /** Repeats the download. Some browsers remember a failed import, and reject it until the page is reloaded. */
  readonly retry: () => Promise<unknown>

  constructor(cause: unknown, retry: () => Promise<unknown>) {
    super(cause instanceof Error ? cause.message : String(cause), { cause })
    this.retry = retry
    markDownloadFailure(this)
  }
}

export interface Download<Value> {
  /**
   * Returns the same promise for each call. After a failure, the next call starts a new download. Rejects with
   * `DownloadError`.
   */
  readonly load: () => Promise<Value>
  /**
   * The promise to pass to React's `use`. A failure is kept until `load` or `forgetFailedDownloads` is called,
   * because React renders again after a rejection and reports the error only if it gets the same promise. A new
   * promise would make it retry endlessly.
   */
  readonly forRender: () => Promise<Value>
}

const pendingDownloads = new Set<Promise<unknown>>()
const failedDownloads = new Set<Promise<unknown>>()

/** The number of downloads that have succeeded or failed. */
export const useSettledDownloadCount = create(() => 0)

/** Resolves once the downloads that have started so far have succeeded or failed. */
export const waitForDownloads = (): Promise<unknown> => Promise.allSettled(pendingDownloads)

/** Makes the next render repeat the downloads that have failed. */
export const forgetFailedDownloads = (): void => failedDownloads.clear()

export function createDownload<Value>(source: () => Promise<Value>): Download<Value> {
  let currentPromise: Promise<Value> | undefined
  let renderedPromise: Promise<Value> | undefined

  function load(): Promise<Value> {
    if (currentPromise !== undefined) return currentPromise
    const promise = source().catch((cause: unknown) => {
      throw new DownloadError(cause, load)
    })
    // React's `use` reads `status`, and then returns the value or throws the reason without suspending.
    const settle = (result: PromiseSettledResult<Value>): void => {
      Object.assign(promise, result)
      pendingDownloads.delete(promise)
      if (result.status === 'rejected') {
        currentPromise = undefined
        failedDownloads.add(promise)
      }
      useSettledDownloadCount.setState((count) => count + 1)
    }
    promise.then(
      (value) => settle({ status: 'fulfilled', value }),
      (reason: unknown) => settle({ status: 'rejected', reason }),
    )
    pendingDownloads.add(promise)
    currentPromise = promise
    renderedPromise = undefined
    return promise
  }

  function forRender(): Promise<Value> {
    if (renderedPromise === undefined || !failedDownloads.has(renderedPromise)) renderedPromise = load()
    return renderedPromise
  }

  return { load, forRender }
}

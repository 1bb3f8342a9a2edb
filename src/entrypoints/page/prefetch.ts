// Loads what the user may need later, once the page has nothing more urgent to do.

import { loadLazyTexts } from '../../ui/i18n/load-texts.ts'
import { prefetchLanguages } from '../../ui/i18n/switch-language.ts'
import { useSettings } from '../../ui/store/settings.ts'
import { markUrgent, waitForUrgentDownloads } from './offline/download-priority.ts'
import { registerServiceWorker } from './offline.ts'

/** Leaves time for the user's first action, and for the worker to request the code that it needs. */
const PAUSE_MILLIS = 2_000

async function waitUntilIdle(): Promise<void> {
  await waitForUrgentDownloads()
  await new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS))
  // Safari has no idle callbacks.
  if ('requestIdleCallback' in window)
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: PAUSE_MILLIS }))
  await waitForUrgentDownloads()
}

/** Calls the functions one at a time. A failure is reported later, by whatever needs the code. */
export async function prefetch(loaders: readonly (() => unknown)[]): Promise<void> {
  await waitUntilIdle()
  for (const load of loaders) {
    await Promise.allSettled([load()])
    await waitForUrgentDownloads()
  }
}

/** Holds back all prefetching until the session has opened, then loads the other texts and the offline copy. */
export async function prefetchAfter(opened: Promise<unknown>): Promise<void> {
  markUrgent(opened)
  await opened.then(() => loadLazyTexts(useSettings.getState().language)).catch(() => {})
  await prefetch([prefetchLanguages, registerServiceWorker])
}

// Handles failed downloads of the page's code and styles, wherever they were started.

import { useSettledDownloadCount } from '../../ui/store/download.ts'
import { isDownloadFailure, markDownloadFailure } from '../../ui/store/download-failures.ts'
import { getErrorMessage } from '../../ui/store/error-message.ts'
import { notify } from '../../ui/store/notices.ts'

export function handleFailedDownloads(): void {
  // Vite reports the error with which a dynamic import is about to reject.
  window.addEventListener('vite:preloadError', ({ payload }) => markDownloadFailure(payload))
  window.addEventListener('unhandledrejection', (event) => {
    if (!isDownloadFailure(event.reason)) return
    event.preventDefault()
    notify(getErrorMessage(event.reason))
  })
  retryStylesheets()
}

/**
 * Vite requests each stylesheet only once, even if that fails. A component whose download succeeds on a later attempt
 * would have no styles, so they are requested again whenever a download ends.
 */
function retryStylesheets(): void {
  const failedLinks = new Set<HTMLLinkElement>()
  document.head.addEventListener(
    'error',
    ({ target }) => {
      if (target instanceof HTMLLinkElement && target.rel === 'stylesheet') failedLinks.add(target)
    },
    // The event doesn't bubble.
    { capture: true },
  )
  useSettledDownloadCount.subscribe(() => {
    for (const link of failedLinks) link.replaceWith(link.cloneNode())
    failedLinks.clear()
  })
}

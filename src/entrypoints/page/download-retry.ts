// Offers to repeat a download that failed in a worker. Several workers may be waiting, and they share one notice.

import { loadTexts } from '../../ui/i18n/load-texts.ts'
import { showNotice } from '../../ui/store/notices.ts'
import { useSettings } from '../../ui/store/settings.ts'

const waitingWorkers = new Set<Worker>()

async function offerDownloadRetry(worker: Worker): Promise<void> {
  waitingWorkers.add(worker)
  const { app } = await loadTexts(useSettings.getState().language)
  const run = (): void => {
    dismiss()
    for (const waitingWorker of waitingWorkers) waitingWorker.postMessage({ type: 'retry-download' })
    waitingWorkers.clear()
  }
  const dismiss = showNotice(app.downloadFailed, {
    severity: 'blocking',
    actions: [{ label: app.retry, run }],
  })
}

/** Call this before adding other listeners, because it hides the worker's `download-failed` messages from them. */
export function withDownloadRetry(worker: Worker): Worker {
  worker.addEventListener('message', (event) => {
    if (event.data?.type !== 'download-failed') return
    event.stopImmediatePropagation()
    void offerDownloadRetry(worker)
  })
  return worker
}

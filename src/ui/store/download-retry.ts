// Offers to repeat a download that failed in a worker. Several workers may be waiting, and they share one notice.

import { loadTexts } from '../i18n/load-texts.ts'
import type { WorkerLike } from './backend-connection.ts'
import { showNotice } from './notices.ts'
import { useSettings } from './settings.ts'

const waitingWorkers = new Set<WorkerLike>()

export async function offerDownloadRetry(worker: WorkerLike): Promise<void> {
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

// Tells the user that a worker has reached a limit of its budget, and offers to continue or leave.

import type { ExceededLimit } from '../../session/protocol/calls.ts'
import { loadTexts } from '../../ui/i18n/load-texts.ts'
import { showNotice } from '../../ui/store/notices.ts'
import { buildStartPageUrl } from '../../ui/store/page-url.ts'
import { useSettings } from '../../ui/store/settings.ts'

/** Several workers may be paused, and they share one notice. */
const pausedWorkers = new Map<Worker, ExceededLimit>()
let hideNotice = (): void => {}

function continueAll(): void {
  for (const worker of pausedWorkers.keys()) worker.postMessage({ type: 'raise-budget' })
}

/** Saved work stays in the tab's storage, from which the Back button restores it. */
function leave(): void {
  const { language } = useSettings.getState()
  window.location.assign(buildStartPageUrl(new URLSearchParams({ lang: language })))
}

async function updateNotice(): Promise<void> {
  const { app } = await loadTexts(useSettings.getState().language)
  const [exceeded] = pausedWorkers.values()
  hideNotice()
  if (exceeded === undefined) return
  hideNotice = showNotice(app.budgetPaused[exceeded.resource](exceeded.limit), {
    severity: 'blocking',
    actions: [
      { label: app.budgetLeave, run: leave },
      { label: app.budgetContinue, run: continueAll },
    ],
  })
}

/** Call this before adding other listeners, because it hides the worker's `budget-status` messages from them. */
export function withBudgetNotice(worker: Worker): Worker {
  worker.addEventListener('message', (event) => {
    if (event.data?.type !== 'budget-status') return
    event.stopImmediatePropagation()
    if (event.data.exceeded === null) pausedWorkers.delete(worker)
    else pausedWorkers.set(worker, event.data.exceeded)
    void updateNotice()
  })
  return worker
}

// Warns the learner when work is at risk: storage is unavailable, or the worker has crashed or stopped responding.

import { removeDamagedExams } from '../../../features/practice/ui/exam/exam-storage.ts'
import { isExamTask } from '../../../features/practice/ui/exercise/exam-mode.ts'
import { quoteMessage } from '../../../session/shared/quote-value.ts'
import { call } from '../../../ui/store/backend.ts'
import { useMode } from '../../../ui/store/mode.ts'
import { showNotice, useNotices } from '../../../ui/store/notices.ts'
import { removeStored, useUnsavedKeys, writeStored } from '../../../ui/store/storage.ts'
import { useView, waitForView } from '../../../ui/store/view.ts'
import { recoverSession, startOverActions } from './autosave.ts'
import { currentAutosaveTexts } from './texts.ts'

const PROBE_KEY = 'vitrine.probe'
/** Storage with less free space than this counts as full, because it would fill up during an exam. */
const PROBE_CHARACTERS = 32 * 1024

const PING_INTERVAL_MILLIS = 3_000
/** Counts timer ticks rather than elapsed time, so that waking from sleep doesn't trigger a false alarm. */
const MAX_MISSED_PINGS = 5

export function startWarnings(): void {
  if (!isExamTask && !useMode.getState().embed) watchStorage()
  void reportCrash()
  watchLiveness()
}

function watchStorage(): void {
  if (removeDamagedExams()) showNotice(currentAutosaveTexts().damagedExam)
  for (const area of ['localStorage', 'sessionStorage'] as const) {
    const key = `${PROBE_KEY} ${area}`
    writeStored(key, 'x'.repeat(PROBE_CHARACTERS), area)
    removeStored(key, area)
  }
  let hide: (() => void) | null = null
  const update = (): void => {
    if (useUnsavedKeys.getState().keys.length > 0) {
      hide ??= showNotice(currentAutosaveTexts().storageUnavailable)
      return
    }
    hide?.()
    hide = null
  }
  update()
  useUnsavedKeys.subscribe(update)
}

const restoreAction = () => ({ label: currentAutosaveTexts().restore, run: recoverSession })

async function reportCrash(): Promise<void> {
  await waitForView(({ disconnectReason }) => disconnectReason !== null)
  showNotice(currentAutosaveTexts().crashed(quoteMessage(useView.getState().disconnectReason ?? '')), {
    severity: 'blocking',
    actions: [restoreAction(), ...(await startOverActions())],
  })
}

/** A worker that is killed or hangs fires no event. It may also just be busy, so the notice disappears if it responds. */
function watchLiveness(): void {
  let missedPings = 0
  let hide: (() => void) | null = null
  const markAlive = (): void => {
    missedPings = 0
    hide?.()
    hide = null
  }
  useView.subscribe(markAlive)
  setInterval(() => {
    // A blocking notice already says what the worker is waiting for.
    const isWaiting = useNotices.getState().notices.some(({ severity }) => severity === 'blocking')
    if (!useView.getState().opened || isWaiting) return
    // Any cheap read-only call serves as a ping.
    if (missedPings === 0) call('kinds').then(markAlive, markAlive)
    if (missedPings++ === MAX_MISSED_PINGS)
      hide = showNotice(currentAutosaveTexts().unresponsive, {
        severity: 'blocking',
        actions: [restoreAction()],
      })
  }, PING_INTERVAL_MILLIS)
}

// Warns the learner when work is at risk: storage is unavailable, or the worker has crashed or stopped responding.

import { isExamTask } from '../../../features/practice/ui/exercise/exam-mode.ts'
import { quoteMessage } from '../../../session/shared/quote-value.ts'
import { PARTS } from '../../../ui/course/learning-path/path.ts'
import type { Progress } from '../../../ui/course/learning-path/progress.ts'
import { isPartDone } from '../../../ui/course/learning-path/progress.ts'
import { useProgress } from '../../../ui/course/learning-path/progress-store.ts'
import { getCurrentTexts } from '../../../ui/i18n/use-texts.ts'
import { offerBackup } from '../../../ui/page/frame/persistence.ts'
import { call } from '../../../ui/store/backend.ts'
import { openDialog, SAVED_WORK_DIALOG, useMode } from '../../../ui/store/mode.ts'
import { showNotice, useNotices } from '../../../ui/store/notices.ts'
import { getRoute, hasCluster } from '../../../ui/store/route.ts'
import type { WriteFailure } from '../../../ui/store/storage.ts'
import { removeStored, useUnsavedKeys, writeStored } from '../../../ui/store/storage.ts'
import { useView, waitForView } from '../../../ui/store/view.ts'
import { recoverSession, startOverActions } from './autosave.ts'
import { followDeletions } from './delete-everything.ts'
import { currentAutosaveTexts } from './texts.ts'

const PROBE_KEY = 'vitrine.probe'
/** Storage with less free space than this counts as full, because it would fill up during an exam. */
const PROBE_CHARACTERS = 32 * 1024

const PING_INTERVAL_MILLIS = 3_000
/** Counts timer ticks rather than elapsed time, so that waking from sleep doesn't trigger a false alarm. */
const MAX_MISSED_PINGS = 5

export function startWarnings(): void {
  if (!isExamTask && !useMode.getState().embed) {
    watchStorage()
    protectProgress()
    followDeletions()
  }
  void reportCrash()
  watchLiveness()
}

function watchStorage(): void {
  for (const area of ['localStorage', 'sessionStorage'] as const) {
    const key = `${PROBE_KEY} ${area}`
    if (writeStored({ version: 1 }, key, { filler: 'x'.repeat(PROBE_CHARACTERS) }, area))
      removeStored(key, area)
  }
  let shown: { readonly failure: WriteFailure; hide(): void } | undefined
  const update = (): void => {
    const [failure] = Object.values(useUnsavedKeys.getState())
    if (failure === shown?.failure) return
    shown?.hide()
    const texts = currentAutosaveTexts()
    shown = failure && {
      failure,
      hide: showNotice(failure === 'newer' ? texts.storageIsNewer : texts.storageUnavailable, {
        actions: [{ label: getCurrentTexts().app.backUp, run: () => openDialog(SAVED_WORK_DIALOG) }],
        // Newer notices mustn't displace the warning.
        onClose: () => {},
      }),
    }
  }
  update()
  useUnsavedKeys.subscribe(update)
}

/** Finishing a part is a natural moment for a backup. */
function protectProgress(): void {
  const countParts = (progress: Progress): number => PARTS.filter((part) => isPartDone(progress, part)).length
  useProgress.subscribe((progress, previous) => {
    if (countParts(progress) > countParts(previous) && hasCluster(getRoute())) void offerBackup()
  })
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

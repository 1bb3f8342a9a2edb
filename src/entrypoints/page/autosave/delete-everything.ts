// Deletes all that Vitrine has stored in this browser, for the next person at a shared computer.

import { changeRecords, listReadable } from '../../../ui/store/database.ts'
import { notify } from '../../../ui/store/notices.ts'
import { buildLocalizedUrl } from '../../../ui/store/page-url.ts'
import {
  KEY_PREFIX,
  listStored,
  readStoredText,
  removeStored,
  sealStorage,
  writeStored,
} from '../../../ui/store/storage.ts'
import { listenToOtherTabs, tellOtherTabs } from './tab-channel.ts'
import { currentAutosaveTexts } from './texts.ts'

/** All that remains: when the deletion was, for the pages that were frozen in the back/forward cache. */
const DELETED_KEY = 'vitrine.deleted'

/** Every open tab does this, because it would otherwise still show its work, and save it again. */
async function leaveDeletedWork(): Promise<void> {
  sealStorage()
  const outcomes = (['localStorage', 'sessionStorage'] as const).flatMap((area) => {
    const { records, isComplete } = listStored(KEY_PREFIX, area)
    return [isComplete, ...[...records.keys()].map((key) => key === DELETED_KEY || removeStored(key, area))]
  })
  const { records, isComplete } = await listReadable('')
  outcomes.push(isComplete, await changeRecords([...records.keys()].map((key) => [key, undefined])))
  showStartPage(outcomes.includes(false))
}

/** The history entry carries the outcome, because storage has just failed. */
function showStartPage(isDeletionIncomplete = false): void {
  window.history.replaceState(
    isDeletionIncomplete ? { isDeletionIncomplete } : null,
    '',
    buildLocalizedUrl({}),
  )
  window.location.reload()
}

export function deleteEverything(): Promise<void> {
  writeStored({ version: 1 }, DELETED_KEY, { at: Date.now() })
  tellOtherTabs({ deletedEverything: true })
  return leaveDeletedWork()
}

/** A frozen page only leaves, because what is stored by the time it returns is the next person's work. */
export function followDeletions(): void {
  if (window.history.state?.isDeletionIncomplete === true) {
    window.history.replaceState(null, '')
    notify(currentAutosaveTexts().deletionIncomplete)
  }
  const knownDeletion = readStoredText(DELETED_KEY)
  listenToOtherTabs((message) => 'deletedEverything' in message && leaveDeletedWork())
  window.addEventListener('pageshow', () => {
    if (readStoredText(DELETED_KEY) === knownDeletion) return
    sealStorage()
    showStartPage()
  })
}

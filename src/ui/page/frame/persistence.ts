// A browser may delete a site's storage: any of them when the disk is full, and Safari after seven days without a
// visit. Firefox grants an exemption only through a prompt, so the page asks for one when the user has finished
// something or makes a backup, and never in the middle of their work. It suggests a backup if it gets none.

import { getCurrentTexts } from '../../i18n/use-texts.ts'
import { openDialog, SAVED_WORK_DIALOG, useMode } from '../../store/mode.ts'
import { showNotice, useNotices } from '../../store/notices.ts'
import { changeSettings, useSettings } from '../../store/settings.ts'

const OFFER_INTERVAL_MILLIS = 5 * 24 * 60 * 60_000

let request: Promise<boolean> | undefined

/** Resolves with true if the browser promises to keep the storage. The API is missing on pages without HTTPS. */
export function requestPersistence(): Promise<boolean> {
  request ??= Promise.resolve(globalThis.navigator?.storage?.persist?.() ?? false).catch(() => false)
  return request
}

/** Call this when the user has just finished something. */
export async function offerBackup(): Promise<void> {
  const { present, embed } = useMode.getState()
  if (present || embed || Date.now() - useSettings.getState().backupOfferedAt < OFFER_INTERVAL_MILLIS) return
  // The offer can wait if it would displace a more urgent notice.
  if ((await requestPersistence()) || useNotices.getState().notices.length > 1) return
  changeSettings({ backupOfferedAt: Date.now() })
  const { backupOffer, backUp } = getCurrentTexts().app
  const run = (): void => {
    hide()
    openDialog(SAVED_WORK_DIALOG)
  }
  const hide = showNotice(backupOffer, { severity: 'info', actions: [{ label: backUp, run }] })
}

// Opens the window with the teacher's notes. A key, a button and the start page do this.

import { currentTexts } from '../i18n/use-texts.ts'
import { setPresent } from '../store/mode.ts'
import { notify } from '../store/notices.ts'

/** Opens the notes in a window of their own, and starts the presentation. */
export function openNotes(): void {
  const address = new URL('./?notes=1', window.location.href)
  const language = new URLSearchParams(window.location.search).get('lang')
  if (language !== null) address.searchParams.set('lang', language)
  if (window.open(address, 'vitrine-notes', 'popup,width=1000,height=760') === null)
    notify(currentTexts().notes.blocked)
  setPresent(true)
}

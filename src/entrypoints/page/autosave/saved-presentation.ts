// Keeps the slide that is being presented, so that a reload returns to it. It is stored apart from the saved
// sessions, because a presentation isn't work: the page never lists or offers it.

import { useLecture } from '../../../features/lessons/ui/slides/lecture.ts'
import { isRevisit, PRESENTATION_KEY } from '../../../ui/store/page-load.ts'
import { readStored, removeStored, writeStored } from '../../../ui/store/storage.ts'
import type { SavedSession } from './session-format.ts'
import { presentationFormat } from './session-format.ts'
import { isThisPage } from './tab-sessions.ts'

export function savePresentation(session: SavedSession): void {
  const presentation = { url: window.location.href, session, lecture: useLecture.getState() }
  writeStored(presentationFormat, PRESENTATION_KEY, presentation, 'sessionStorage')
}

export const forgetPresentation = (): void => void removeStored(PRESENTATION_KEY, 'sessionStorage')

/** Returns null unless this page was presenting before it was loaded again. */
export function loadPresentation() {
  const saved = readStored(presentationFormat, PRESENTATION_KEY, 'sessionStorage')
  return saved !== null && isRevisit() && isThisPage(saved.url) ? saved : null
}

// Keeps the slide that is being presented, so that a reload returns to it. It is stored apart from the saved
// sessions, because a presentation isn't work: the page never offers it, and doesn't warn before the tab closes.

import { useLecture } from '../../../features/lessons/ui/slides/lecture.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import { isRevisit, PRESENTATION_KEY } from '../../../ui/store/page-load.ts'
import { removeStored, writeStored } from '../../../ui/store/storage.ts'
import type { SavedSession } from './saved-sessions.ts'
import { isThisPage, parseSession, readJson } from './saved-sessions.ts'

export interface SavedPresentation {
  readonly session: SavedSession
  /** The argument for `resumeLecture`. */
  readonly lecture: unknown
}

export function savePresentation(session: SavedSession): void {
  const lecture = useLecture.getState()
  writeStored(PRESENTATION_KEY, { url: window.location.href, session, lecture }, 'sessionStorage')
}

export const forgetPresentation = (): void => removeStored(PRESENTATION_KEY, 'sessionStorage')

/** Returns null unless this page was presenting before it was loaded again. */
export function loadPresentation(): SavedPresentation | null {
  const saved = readJson(PRESENTATION_KEY)
  if (!isRevisit() || !isJsonObject(saved) || !isThisPage(String(saved.url))) return null
  const session = parseSession(saved.session)
  return session && { session, lecture: saved.lecture }
}

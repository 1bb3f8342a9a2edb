// Distinguishes a fresh page load from one that should restore its session. `entrypoints/page/autosave/` does
// the saving and restoring.

/** The sessionStorage key with the id of this tab's most recent lab. */
export const LAST_LAB_KEY = 'vitrine.last-lab'
/** The sessionStorage key of the slide that this tab is presenting. */
export const PRESENTATION_KEY = 'vitrine.presentation'
/** The URL fragment that resumes this tab's most recent lab. */
export const RESUME_FRAGMENT = '#resume'

/** True if the page was loaded by a reload, Back or Forward, rather than from a link. */
export function isRevisit(): boolean {
  const [entry] = performance.getEntriesByType('navigation')
  return entry instanceof PerformanceNavigationTiming && ['reload', 'back_forward'].includes(entry.type)
}

/**
 * Reloads the page with `session` instead of the saved session. `session` is passed in the history entry, so
 * this works even if storage is unavailable.
 */
export function reloadWith(session: object | null, url = window.location.href): void {
  window.history.replaceState({ session }, '', url)
  window.location.reload()
}

/** The unvalidated argument of `reloadWith`. Undefined if it wasn't called. */
export const getPassedSession = (): unknown => window.history.state?.session

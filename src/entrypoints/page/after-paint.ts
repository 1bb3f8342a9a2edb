// Decides when the page is ready for the backend's next frame.

/** A hidden page never paints, but keeps its title and the learner's progress up to date at this interval. */
const HIDDEN_FRAME_MILLIS = 1_000
/** A frame that takes longer than this, including its wait for the display, is too slow to fill the thread with. */
const FRAME_BUDGET_MILLIS = 40

/**
 * Calls back after the next paint. After a slow frame, it first leaves the thread free for about as long, because
 * React renders lazily loaded parts only between frames.
 */
export function afterPaint(callback: () => void): void {
  const startedAt = performance.now()
  const fallbackTimer = setTimeout(() => {
    cancelAnimationFrame(frameId)
    callback()
  }, HIDDEN_FRAME_MILLIS)
  const frameId = requestAnimationFrame(() => {
    clearTimeout(fallbackTimer)
    setTimeout(() => {
      const excessMillis = performance.now() - startedAt - FRAME_BUDGET_MILLIS
      if (excessMillis > 0) setTimeout(callback, Math.min(excessMillis, HIDDEN_FRAME_MILLIS))
      else callback()
    })
  })
}

// Keeps the newest event and the next line in sight. Everything else may scroll away.

import { useEffect } from 'react'
import { useMode } from '../store/mode.ts'

/** Without it, the effect of an earlier act would be taken for one of the card's own. */
const OTHER_CAUSE = '.narrator-other > .narrator-from'
/** If there is no room for all, the last one is the most important. */
const FOR_A_READER = [
  '.narrator-try li',
  '[data-matters]',
  '.narrator-next li',
  '[data-latest-start]',
  '[data-newest]',
  OTHER_CAUSE,
]
/** Nobody scrolls in front of a class, and the teacher reads a moment from its beginning. */
const FOR_A_CLASS = ['.narrator-next li', '[data-newest]', '[data-latest-start]', OTHER_CAUSE]

/**
 * @param scroller the box that scrolls
 * @param news a text that changes with the news; null while the user reads something older
 */
export function useNewsInSight(
  scroller: { readonly current: HTMLElement | null },
  news: string | null,
): void {
  const isClass = useMode(({ present }) => present)
  useEffect(() => {
    const box = scroller.current
    if (box === null || news === null) return
    const show = (): void => {
      const heading = box.querySelector<HTMLElement>('.narrator-card > header')
      box.style.scrollPaddingTop = `${heading?.offsetHeight ?? 0}px`
      for (const part of isClass ? FOR_A_CLASS : FOR_A_READER)
        box.querySelector(part)?.scrollIntoView({ block: 'nearest' })
    }
    show()
    const observer = new ResizeObserver(show)
    observer.observe(box)
    return () => observer.disconnect()
  }, [scroller, news, isClass])
}

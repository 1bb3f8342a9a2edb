// Keeps the newest event and the next line in sight. Everything else may scroll away.

import { useEffect } from 'react'
import { useMode } from '../store/mode.ts'

/** This label names an earlier act. Without it, a reader would blame the card's own act. */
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
      keepClear(box)
      for (const part of isClass ? FOR_A_CLASS : FOR_A_READER)
        box.querySelector(part)?.scrollIntoView({ block: 'nearest' })
    }
    show()
    const observer = new ResizeObserver(show)
    observer.observe(box)
    return () => observer.disconnect()
  }, [scroller, news, isClass])
}

const heightOf = (box: HTMLElement, part: string): number =>
  box.querySelector<HTMLElement>(part)?.offsetHeight ?? 0

/** Makes things scroll to between the sticky parts. Below a task the whole column scrolls, and has more such parts. */
function keepClear(box: HTMLElement): void {
  const heading = heightOf(box, '.narrator-card > header')
  box.style.setProperty('scroll-padding-top', `${heading}px`)
  const column = box.closest<HTMLElement>('.column')
  if (column === null) return
  const task = heightOf(column, '.challenge-head')
  column.style.setProperty('--task-head', `${task}px`)
  column.style.setProperty(
    'scroll-padding-block',
    `${task + heading}px ${heightOf(column, '.narrator-at-hand')}px`,
  )
}

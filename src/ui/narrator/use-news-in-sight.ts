// Keeps the newest event and the next line in sight. Everything else may scroll away.

import { useEffect, useRef } from 'react'
import { useMode } from '../store/mode.ts'

/** This label names an earlier act. Without it, a reader would blame the card's own act. */
const OTHER_CAUSE = '.narrator-other > .narrator-from'
/** Trouble that one click repairs. It matters more than the news of other acts. */
export const MENDABLE = '[data-matters="trouble"]:has(.narrator-remedy)'
/** The buttons that open earlier acts. */
const HISTORY = '.narrator-more, .narrator-row'
/** If there is no room for all, the last one is the most important. */
const FOR_A_READER = [
  '.narrator-try li',
  '[data-matters]',
  '.narrator-next li',
  '[data-latest-start]',
  '[data-newest]',
  OTHER_CAUSE,
  MENDABLE,
]
/** Nobody scrolls in front of a class, and the teacher reads a moment from its beginning. */
const FOR_A_CLASS = ['.narrator-next li', '[data-newest]', OTHER_CAUSE, '[data-latest-start]']

/**
 * @param scroller the box that scrolls
 * @param news a text that changes with the news; null while the user reads something older
 * @param deed a text that changes when the user acts or skips
 */
export function useNewsInSight(
  scroller: { readonly current: HTMLElement | null },
  news: string | null,
  deed: string,
): void {
  const isReading = useIsReading(scroller, deed)
  const isClass = useMode(({ present }) => present)
  useEffect(() => {
    const box = scroller.current
    if (box === null || news === null) return
    const show = (): void => {
      keepClear(box)
      if (isReading.current) return
      for (const part of isClass ? FOR_A_CLASS : FOR_A_READER)
        box.querySelector(part)?.scrollIntoView({ block: 'nearest' })
    }
    show()
    const observer = new ResizeObserver(show)
    observer.observe(box)
    return () => observer.disconnect()
  }, [scroller, news, isClass, isReading])
}

/**
 * True after the user has scrolled up or opened the history, until he acts or the pointer leaves the column. News would move a
 * button that breaks something under his pointer.
 */
function useIsReading(scroller: { readonly current: HTMLElement | null }, deed: string) {
  const isReading = useRef(false)
  useEffect(() => {
    const box = scroller.current
    const column = box?.closest<HTMLElement>('.column')
    if (column == null) return
    const listening = new AbortController()
    const options = { signal: listening.signal, passive: true }
    const set = (value: boolean): void => {
      isReading.current = value
    }
    column.addEventListener('wheel', ({ deltaY }) => set(isReading.current || deltaY < 0), options)
    // A press on the box itself is on its scrollbar.
    const isToRead = (target: EventTarget | null): boolean =>
      target === box || (target instanceof Element && target.closest(HISTORY) !== null)
    column.addEventListener(
      'pointerdown',
      ({ target }) => set(isReading.current || isToRead(target)),
      options,
    )
    column.addEventListener('pointerleave', () => set(false), options)
    return () => {
      listening.abort()
      set(false)
    }
  }, [scroller, deed])
  return isReading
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

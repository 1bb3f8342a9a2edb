// A clicker can't scroll. If the newest moment is longer than the column, a button takes the place of Skip and turns the page.

import { useEffect, useState } from 'react'
import { useTexts } from '../i18n/use-texts.ts'
import { useMode } from '../store/mode.ts'

/** The lower edge fades out over this many pixels. */
const FADING = 14
/** The part of the visible text that a press replaces. */
const PAGE = 0.7

/** The pixels of the newest line that lie below the visible part of the box. */
function hiddenIn(box: HTMLElement): number {
  const newest = box.querySelector('.narrator-card [data-newest] p')
  if (newest === null || box.scrollTop + box.clientHeight >= box.scrollHeight - 1) return 0
  return newest.getBoundingClientRect().bottom - box.getBoundingClientRect().bottom + FADING / 2
}

/**
 * The function that turns the page; null if nothing is hidden, or if no class watches.
 * @param news a text that changes with the content of the box
 */
export function useReadOn(
  scroller: { readonly current: HTMLElement | null },
  news: string,
): (() => void) | null {
  const isClass = useMode(({ present }) => present)
  const [isCut, setCut] = useState(false)
  useEffect(() => {
    const box = scroller.current
    if (box === null || !isClass || news === '') return
    const measure = (): void => setCut(hiddenIn(box) > 0)
    const observer = new ResizeObserver(measure)
    for (const part of [box, ...box.children]) observer.observe(part)
    box.addEventListener('scroll', measure)
    return () => {
      observer.disconnect()
      box.removeEventListener('scroll', measure)
    }
  }, [scroller, news, isClass])
  if (!isClass || !isCut) return null
  return () => {
    const box = scroller.current
    if (box === null) return
    const visible = box.clientHeight - Number.parseFloat(box.style.scrollPaddingTop || '0')
    box.scrollBy({ top: Math.min(visible * PAGE, hiddenIn(box) + 2 * FADING) })
  }
}

export function ReadOnButton({ readOn }: { readonly readOn: () => void }) {
  const texts = useTexts().narrator
  return (
    <button
      type="button"
      className="narrator-skip narrator-read-on"
      aria-keyshortcuts="ArrowRight"
      onClick={readOn}
    >
      <span>{texts.readOn}</span>
      <span className="narrator-arrow" aria-hidden="true">
        →
      </span>
    </button>
  )
}

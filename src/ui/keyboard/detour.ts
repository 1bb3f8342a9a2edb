// Actions of the arrow and page keys after the reader has left the lesson. Until he has changed something, they never move
// along the lesson, since that would show its end too early.

import type { Direction } from '../../protocol/calls.ts'
import { isOnlyHint } from '../../protocol/only-hint.ts'
import type { NarrationCard } from '../../protocol/views.ts'
import { BEFORE_MICROS, momentsOf, nextMoment } from '../narrator/times.ts'

type Card = Pick<NarrationCard, 'own' | 'at' | 'lines' | 'next'>

/** True if the reader has done more than mistype, so the future is no longer the lesson's. */
export const hasOwnFuture = (cards: readonly Card[]): boolean =>
  cards.some((card) => card.own && !isOnlyHint(card))

/**
 * Forward, the moment that the Skip button names. Back, the previous effect of the reader's own acts, or just before his last act.
 * Null if there is none.
 */
export function momentInDetour(cards: readonly Card[], now: number, direction: Direction): number | null {
  const own = cards.filter((card) => card.own)
  const last = own.at(-1)
  if (last === undefined) return null
  if (direction === 1) return hasOwnFuture(cards) ? (nextMoment(cards, last, now)?.at ?? null) : null
  const lines = own.flatMap((card) => card.lines).filter(({ at }) => at >= last.at)
  const marked = momentsOf(lines.toSorted((a, b) => a.at - b.at))
  // The reader sees the newest moment, so the one before it is wanted.
  const newest = marked.findLastIndex(({ isFirst }) => isFirst)
  return marked[newest - 1]?.line.at ?? last.at - BEFORE_MICROS
}

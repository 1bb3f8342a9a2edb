// Groups the narrator's lines into moments, and finds the next moment.

/** Shorter times are shown as "at once". */
const AT_ONCE_MICROS = 1_000_000

export const isAtOnce = (micros: number): boolean => micros < AT_ONCE_MICROS

/** Lines within this time belong to one moment. */
const MOMENT_MICROS = 1_500_000

/** Marks the first line of each moment. The other lines follow so soon that they need no time of their own. */
export function momentsOf<Line extends { readonly at: number }>(
  lines: readonly Line[],
): readonly { readonly line: Line; readonly isFirst: boolean }[] {
  let begun = Number.NEGATIVE_INFINITY
  return lines.map((line) => {
    const isFirst = line.at - begun >= MOMENT_MICROS
    if (isFirst) begun = line.at
    return { line, isFirst }
  })
}

/** Distance to a moment just before an act, where the user can do something else instead. */
export const BEFORE_MICROS = 2

interface Ahead {
  readonly next: readonly { readonly at: number; readonly short: unknown }[]
}

export interface Moment<Card extends Ahead> {
  /** The end of the moment, which is the target of a skip. */
  readonly at: number
  /** The time of the event that names the moment. Once the user has seen that event, the skip is no longer offered. */
  readonly comesAt: number
  readonly short: Card['next'][number]['short'] | null
  readonly card: Card
}

/**
 * Finds the next moment that doesn't come at once. Returns its end, its first short name, and the act that causes it. If
 * several acts cause it, the open card counts.
 */
export function nextMoment<Card extends Ahead>(
  cards: readonly Card[],
  open: Card,
  now: number,
): Moment<Card> | undefined {
  const all = [open, ...cards.filter((card) => card !== open).reverse()]
  const marked = momentsOf(
    all
      .flatMap((card) => card.next.map(({ at, short }) => ({ at, short, card })))
      .sort((one, other) => one.at - other.at),
  )
  const begins = marked.flatMap(({ isFirst }, index) => (isFirst ? [index] : []))
  const moments = begins.map((from, index) => marked.slice(from, begins[index + 1]).map(({ line }) => line))
  const lines = moments.find((one) => !isAtOnce((one.at(-1)?.at ?? now) - now)) ?? moments.at(-1)
  const last = lines?.at(-1)
  if (lines === undefined || last === undefined) return undefined
  const own = lines.filter(({ card }) => card === open)
  const named = (own.length > 0 ? own : lines).find(({ short }) => short !== null)
  return {
    at: last.at,
    comesAt: named?.at ?? last.at,
    short: named?.short ?? null,
    card: (named ?? own[0] ?? last).card,
  }
}

interface Told extends Ahead {
  readonly lines: readonly { readonly at: number; readonly tone: string }[]
}

/** True if a moment with trouble has just been told to its end. A class must read it before the next one replaces it. */
export const endsInTrouble = (cards: readonly Told[], now: number): boolean =>
  cards.some(({ lines }) =>
    lines.some(({ at, tone }) => tone === 'trouble' && now - at < 2 * MOMENT_MICROS),
  ) && !cards.some(({ next }) => next.some(({ at }) => isAtOnce(at - now)))

/** Rounds the clock to tenths of a second, so components aren't drawn again with every frame. */
export const tenthsOf = (at: number): number => Math.floor(at / 100_000) * 100_000

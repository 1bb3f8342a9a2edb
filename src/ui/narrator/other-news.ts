// An earlier act can have effects while the card of a later one is open. That card shows the newest of them, under their own cause.
import { isAtOnce, momentsOf } from './times.ts'

interface Line {
  readonly key: string
  readonly at: number
  readonly seq: number
  readonly isNoResult?: true
  readonly after?: { readonly at: number }
}

interface Card {
  readonly at: number
  readonly lines: readonly Line[]
}

/**
 * The latest moment of another act, if it is newer than everything on the open card. Sentences that both cards have are left out,
 * and so are the moment of the act itself, and what the other act did not cause.
 */
export function otherNews<One extends Card>(
  cards: readonly One[],
  open: One,
): { readonly card: One; readonly lines: One['lines'] } | undefined {
  const own = Math.max(open.at, ...open.lines.map(({ at }) => at))
  const isNews = (line: Line): boolean =>
    line.isNoResult !== true &&
    line.after?.at !== open.at &&
    line.at > own &&
    !isAtOnce(line.at - open.at) &&
    !open.lines.some(({ key, seq }) => key === line.key && seq === line.seq)
  const card = cards
    .filter((one) => one.at < open.at && one.lines.some(isNews))
    .toSorted((a, b) => (a.lines.findLast(isNews)?.at ?? 0) - (b.lines.findLast(isNews)?.at ?? 0))
    .at(-1)
  if (card === undefined) return undefined
  const lines = card.lines.filter(isNews)
  return { card, lines: lines.slice(momentsOf(lines).findLastIndex(({ isFirst }) => isFirst)) }
}

// Chooses the acts that get a name on the floor. Names stand in a row below it; a cause without room there gets its name above,
// and so does any act while no cause is known.
// Once some act has lost requests, only those with a part in that are named: a harmless name where the losses begin would get the blame.
import type { NarrationCard } from '../../../protocol/views.ts'

export interface Mark {
  readonly losses: NarrationCard['losses']
  /** Its place, and the width of its name, in pixels. */
  readonly x: number
  readonly width: number
}

/** Between a line and its name, and between two names. */
const GAP = 4
/** A name that stands before its line has an arrow to it, because it may lie under earlier losses. */
const ARROW = ' →'
const ARROW_WIDTH = 20
const COMMA_WIDTH = 10
/** Lines of the same losses that are closer than this stand together. */
const TOGETHER = 20

export interface NamePlace {
  readonly left: number
  readonly isAbove: boolean
  /** What follows the name: a comma before the next cause, an arrow to its line, or nothing. */
  readonly ending: string
}

type Span = readonly [from: number, to: number]

/**
 * @param marks oldest first
 * @param floor `sums` is the width of the numbers at the end of the upper row
 * @returns the place of each name that has room
 */
export function namePlaces<One extends Mark>(
  marks: readonly One[],
  floor: { readonly x: number; readonly width: number; readonly sums: number },
): ReadonlyMap<One, NamePlace> {
  const all = marks.filter(({ losses }) => losses?.part === 'caused')
  const startOf = (mark: One): number =>
    all.find(({ x, losses }) => losses?.since === mark.losses?.since && mark.x - x < TOGETHER)?.x ?? mark.x
  // The latest cause comes first. Causes that stand together are named in one row, or else the oldest comes first.
  const causes = all.toSorted((a, b) => startOf(b) - startOf(a))
  const others = marks
    .toReversed()
    .filter((mark) => !causes.includes(mark) && (mark.losses !== null || causes.length === 0))
  const end = floor.x + floor.width
  const below: Span[] = []
  const above: Span[] = [[end - floor.sums, end]]
  const places = new Map<One, NamePlace>()
  /** Puts the names side by side at the first of their lines. Returns false if there is no room. */
  const place = (group: readonly One[]): boolean => {
    const { x = 0 } = group[0] ?? {}
    const width = group.reduce((sum, one) => sum + one.width + COMMA_WIDTH, -COMMA_WIDTH)
    const after: Span = [x, x + GAP + width]
    const before: Span = [x - GAP - width - ARROW_WIDTH, x]
    const rows = causes.length === 0 || group.every((one) => causes.includes(one)) ? [below, above] : [below]
    const found = [after, before]
      .flatMap((span) => rows.map((row) => ({ span, row })))
      .find(
        ({ span: [from, to], row }) =>
          from >= floor.x &&
          to <= end &&
          row.every(([left, right]) => to + GAP <= left || from - GAP >= right),
      )
    if (found === undefined) return false
    const { span, row } = found
    row.push(span)
    let left = span === after ? x + GAP : span[0]
    for (const one of group) {
      const ending = one !== group.at(-1) ? ',' : span === before ? ARROW : ''
      places.set(one, { left, isAbove: row === above, ending })
      left += one.width + COMMA_WIDTH
    }
    return true
  }
  for (const mark of [...causes, ...others]) {
    if (places.has(mark)) continue
    const together = causes.filter((one) => causes.includes(mark) && startOf(one) === startOf(mark))
    const isPlaced = (together[0] === mark && place(together)) || place([mark])
    // If the most important act has no room for its name, another name would get the blame.
    if (!isPlaced && places.size === 0) break
  }
  return places
}

const CHANGE =
  /^(?:kubectl )?((?:delete|drain|label|patch|rollout (?:undo|restart)|scale|set|taint) [^ -]\S*(?: [^ -]\S*)?)/

/** The first words of a line that changes what runs, such as `patch service shop`. Undefined for all other lines. */
export const changeIn = (line: string): string | undefined =>
  CHANGE.exec(line)?.[1]?.replace(/-[a-z0-9]{8,10}-(?=[a-z0-9]{5}$)/, '…')

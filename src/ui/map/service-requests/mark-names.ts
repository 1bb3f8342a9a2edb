// Chooses the actions that get a name on the request chart. Names go in a row below the chart, or above it if that row is full.

export interface Mark {
  /** Its place, and the width of its name, in pixels. */
  readonly x: number
  readonly width: number
}

/** Between a line and its name, and between two names. */
const GAP = 4
/** A name that stands before its line has an arrow to it, because it may lie under earlier losses. */
const ARROW = ' →'
const ARROW_WIDTH = 20

export interface NamePlace {
  readonly left: number
  readonly isAbove: boolean
  /** What follows the name: an arrow to its line, or nothing. */
  readonly ending: string
}

type Span = readonly [from: number, to: number]

/**
 * The newest names get their room first.
 * @param marks oldest first
 * @param chart `sums` is the width of the numbers at the end of the upper row
 * @returns the place of each name that has room
 */
export function namePlaces<One extends Mark>(
  marks: readonly One[],
  chart: { readonly x: number; readonly width: number; readonly sums: number },
): ReadonlyMap<One, NamePlace> {
  const end = chart.x + chart.width
  const below: Span[] = []
  const above: Span[] = [[end - chart.sums, end]]
  const isFree = ([from, to]: Span, row: readonly Span[]): boolean =>
    from >= chart.x && to <= end && row.every(([left, right]) => to + GAP <= left || from - GAP >= right)
  const places = new Map<One, NamePlace>()
  for (const mark of marks.toReversed()) {
    const { x, width } = mark
    const after: Span = [x, x + GAP + width]
    const before: Span = [x - GAP - width - ARROW_WIDTH, x]
    const found = [after, before]
      .flatMap((span) => [below, above].map((row) => ({ span, row })))
      .find(({ span, row }) => isFree(span, row))
    if (found === undefined) continue
    const { span, row } = found
    row.push(span)
    const isAbove = row === above
    places.set(
      mark,
      span === after ? { left: x + GAP, isAbove, ending: '' } : { left: span[0], isAbove, ending: ARROW },
    )
  }
  return places
}

const CHANGE =
  /^(?:kubectl )?((?:delete|drain|label|patch|rollout (?:undo|restart)|scale|set|taint) [^ -]\S*(?: [^ -]\S*)?)/

/** The first words of a line that changes what runs, such as `patch service shop`. Undefined for all other lines. */
export const changeIn = (line: string): string | undefined =>
  CHANGE.exec(line)?.[1]?.replace(/-[a-z0-9]{8,10}-(?=[a-z0-9]{5}$)/, '…')

// Chooses the acts that get a name under the floor. There is one row for names. Once some act has lost requests, only those with a part
// in that are named: a harmless name where the losses begin would get the blame.
import type { NarrationCard } from '../../../protocol/views.ts'

export interface Mark {
  readonly losses: NarrationCard['losses']
  /** Its place, and the width of its name, in pixels. */
  readonly x: number
  readonly width: number
}

/** Between a line and its name, and between two names. */
const GAP = 4

/**
 * @param marks oldest first
 * @returns the left edge of each name that has room
 */
export function namePlaces<One extends Mark>(
  marks: readonly One[],
  floor: { readonly x: number; readonly width: number },
): ReadonlyMap<One, number> {
  const newest = marks.toReversed()
  // The latest losses come first. Among their causes the oldest does, because they began with it.
  const causes = marks
    .filter(({ losses }) => losses?.part === 'caused')
    .toSorted((a, b) => (b.losses?.since ?? 0) - (a.losses?.since ?? 0))
  const others = newest.filter(
    (mark) => !causes.includes(mark) && (mark.losses !== null || causes.length === 0),
  )
  const order = [...causes, ...others]
  const taken: (readonly [from: number, to: number])[] = []
  const places = new Map<One, number>()
  for (const mark of order) {
    const { x, width } = mark
    const sides = [
      [x, x + GAP + width],
      [x - GAP - width, x],
    ] as const
    const side = sides.find(
      ([from, to]) =>
        from >= floor.x &&
        to <= floor.x + floor.width &&
        taken.every(([left, right]) => to + GAP <= left || from - GAP >= right),
    )
    // If the most important act has no room for its name, another name would get the blame.
    if (side === undefined && places.size === 0) break
    if (side === undefined) continue
    taken.push(side)
    places.set(mark, side[0] === x ? x + GAP : side[0])
  }
  return places
}

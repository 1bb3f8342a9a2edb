// Chooses the acts that get a name under the floor. There is one row for names, so the act with which the losses began comes
// first: without its name, another one would get the blame. Then come the newest.

export interface Mark {
  readonly kind: 'fault' | 'heal'
  /** Its place among the columns, with a fraction. */
  readonly column: number
  /** Its place, and the width of its name, in pixels. */
  readonly x: number
  readonly width: number
}

/** Columns before and after an act. Where some visitors are lost, a single column may have none of them. */
const AROUND = 3

/** Between a line and its name, and between two names. */
const GAP = 4

/**
 * @param marks oldest first
 * @returns the left edge of each name that has room
 */
export function namePlaces<One extends Mark>(
  marks: readonly One[],
  columns: readonly { readonly lost: number }[],
  floor: { readonly x: number; readonly width: number },
): ReadonlyMap<One, number> {
  const loses = (from: number): boolean =>
    columns.slice(Math.max(0, from), from + AROUND).some(({ lost }) => lost > 0)
  const begin = marks.filter(
    ({ kind, column }) =>
      kind === 'fault' && loses(Math.floor(column)) && !loses(Math.floor(column) - AROUND),
  )
  const cause = begin.find(({ column }) => column > (begin.at(-1)?.column ?? 0) - AROUND)
  const order = [
    ...(cause === undefined ? [] : [cause]),
    ...marks.toReversed().filter((one) => one !== cause),
  ]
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
    if (side === undefined) continue
    taken.push(side)
    places.set(mark, side[0] === x ? x + GAP : side[0])
  }
  return places
}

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
  const began = columns.findLastIndex(({ lost }, index) => lost > 0 && !columns[index - 1]?.lost)
  const near = marks.filter(
    ({ kind, column }) => kind === 'fault' && column < began + 1 && column >= began - 1,
  )
  const [cause] = near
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

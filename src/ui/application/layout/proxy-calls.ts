// A proxy's call leaves its Pod and ends at a Pod: an Ingress controller takes only the list from a Service. The call runs in the gaps
// between the columns and above its target's row, where no mark stands.

import type { Column, Lane, Mark, Point, Row } from './grid.ts'
import type { Link } from './lines.ts'

interface End {
  readonly mark: Mark
  readonly column: number
  readonly row: Row
}

/** A call passes this far above a row. */
const ABOVE_ROW = 3

const endsIn = (rows: readonly Row[]): readonly End[] =>
  rows.flatMap((row) =>
    row.cells.flatMap(({ column, marks }) => marks.map((mark) => ({ mark, column, row }))),
  )

/** The middle of the gap after a column. The last column is for Pods without a node, so every node has one. */
function gapAfter(columns: readonly Column[], index: number): number {
  const { x = 0, width = 0 } = columns[index] ?? {}
  return (x + width + (columns[index + 1]?.x ?? 0)) / 2
}

function pointsOf(columns: readonly Column[], from: End, to: End): readonly Point[] {
  const [start, end] = [from.mark.box, to.mark.box]
  const [startY, endY] = [start.y + start.height / 2, end.y + end.height / 2]
  const isFromLeft = to.column > from.column
  const [outX, inX] = [gapAfter(columns, from.column), gapAfter(columns, to.column - (isFromLeft ? 1 : 0))]
  const across = outX === inX ? [] : [outX, inX].map((x) => ({ x, y: to.row.y - ABOVE_ROW }))
  return [
    { x: start.x + start.width, y: startY },
    { x: outX, y: startY },
    ...across,
    { x: inX, y: endY },
    { x: isFromLeft ? end.x : end.x + end.width, y: endY },
  ]
}

/**
 * One lane from each running Pod of the proxy to each Pod on the Service's list.
 * @returns null if a Pod has neighbours in its cell, because the call would cross them
 */
export function proxyCalls(
  link: Link,
  columns: readonly Column[],
  [proxy, service]: readonly [readonly Row[], readonly Row[]],
): readonly Lane[] | null {
  const callers = endsIn(proxy).filter(({ mark }) => mark.look === 'running')
  const targets = endsIn(service).filter(({ mark }) => mark.isPlugged)
  if ([...callers, ...targets].some(({ mark }) => mark.shape !== 'card')) return null
  return callers.flatMap((from) =>
    targets.map((to) => ({
      from: link.from,
      to: link.to,
      points: pointsOf(columns, from, to),
      pods: [...from.mark.uids, ...to.mark.uids],
      isNamed: false,
      fails: link.fails || to.mark.look === 'recorded',
      isDim: false,
      isDropped: false,
      label: null,
    })),
  )
}

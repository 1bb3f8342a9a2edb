// Routes a proxy's calls directly from Pod to Pod, because an Ingress controller only uses a Service to
// discover its endpoints. To avoid other Pods, the call arrows run in the gaps between columns and
// just above their target.

import { center, right } from '../../../drawing/shapes/geometry.ts'
import type { CallArrow, Column, PlacedPod, Point, Row } from './grid.ts'
import type { Link } from './lines.ts'

/** How far an arrow stays from the top of its target Pod and from the right edge of a column. */
const CLEARANCE = { pod: 4, column: 3 }

function routeBetweenPods(columns: readonly Column[], from: PlacedPod, to: PlacedPod): readonly Point[] {
  const gapAfter = (index: number): number =>
    (columns[index]?.x ?? 0) + (columns[index]?.width ?? 0) + CLEARANCE.column
  const isFromLeft = to.column > from.column
  const [startY, endY] = [center(from.box).y, center(to.box).y]
  const [exitX, entryX] = [gapAfter(from.column), gapAfter(to.column - (isFromLeft ? 1 : 0))]
  const crossingPoints =
    exitX === entryX ? [] : [exitX, entryX].map((x) => ({ x, y: to.box.y - CLEARANCE.pod }))
  return [
    { x: right(from.box), y: startY },
    { x: exitX, y: startY },
    ...crossingPoints,
    { x: entryX, y: endY },
    { x: isFromLeft ? to.box.x : right(to.box), y: endY },
  ]
}

/**
 * One arrow from each running Pod of the proxy to each endpoint of the Service.
 * @returns null if a Pod shares its cell, because the arrow could cross its neighbor
 */
export function buildProxyArrows(
  link: Link,
  columns: readonly Column[],
  proxyRows: readonly Row[],
  serviceRows: readonly Row[],
): readonly CallArrow[] | null {
  const hasSharedCell = ({ pods }: Row): boolean =>
    new Set(pods.map(({ column }) => column)).size < pods.length
  if ([...proxyRows, ...serviceRows].some(hasSharedCell)) return null
  const callers = proxyRows.flatMap(({ pods }) => pods).filter(({ appearance }) => appearance === 'running')
  const targets = serviceRows.flatMap(({ pods }) => pods).filter(({ isEndpoint }) => isEndpoint)
  return callers.flatMap((from) =>
    targets.map((to) => ({
      id: `${from.id} ${to.id}`,
      from: link.from,
      to: link.to,
      points: routeBetweenPods(columns, from, to),
      pods: [...from.uids, ...to.uids],
      isReferenceOnly: false,
      isFailing: link.isFailing || to.appearance === 'lost',
      isDimmed: false,
      isDropped: false,
      label: null,
    })),
  )
}

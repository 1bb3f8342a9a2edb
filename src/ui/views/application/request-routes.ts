// Computes the route of a request through the grid, along arrows (from a caller to a Service) and wires
// (from a Service to its Pods). A line key identifies the grid row of a workload or Service.

import type { RequestView } from '../../../session/protocol/views.ts'
import type { Route } from '../../drawing/shapes/geometry.ts'
import type { Grid, Point } from './layout/grid.ts'
import { CLIENTS } from './layout/grid.ts'

function getConnectionPoints(
  { arrows, wireStarts, rows }: Grid,
  from: string,
  to: string | undefined,
  uid: string | undefined,
): readonly Point[] {
  const start = wireStarts[to ?? '']
  if (start === undefined) return []
  const arrow = arrows.find(
    (candidate) =>
      candidate.from === from &&
      candidate.to === to &&
      !candidate.isReferenceOnly &&
      candidate.pods.length === 0,
  )
  if (arrow?.isDropped) return arrow.points
  const pointsToService = [...(arrow?.points ?? []), start]
  const wire = rows.flatMap(({ wires }) => wires).find(({ uids }) => uids.includes(uid ?? ''))
  return [...pointsToService, ...(wire?.points ?? [])]
}

/** @param uidOf looks up a Pod's UID by `namespace/name` */
export function getRequestRoute(
  grid: Grid,
  { pod, service, via, to }: RequestView,
  uidOf: (pod: string) => string | undefined,
): Route {
  const lineOfPod = (id: string | undefined): string | undefined => grid.lineKeyById[uidOf(id ?? '') ?? '']
  // `via` is the proxy that forwarded the request, if there is one.
  const firstPod = (via ?? to)?.pod
  const entryLine = lineOfPod(firstPod) ?? grid.lineKeyById[service]
  const connections = [getConnectionPoints(grid, lineOfPod(pod) ?? CLIENTS, entryLine, uidOf(firstPod ?? ''))]
  if (via !== undefined && to !== null) {
    const directArrow = grid.arrows.find(
      ({ pods }) => pods[0] === (uidOf(via.pod) ?? '') && pods[1] === uidOf(to.pod),
    )
    connections.push(
      directArrow?.points ?? getConnectionPoints(grid, entryLine ?? '', lineOfPod(to.pod), uidOf(to.pod)),
    )
  }
  return connections.filter(({ length }) => length > 1)
}

// Computes the route of a request through the grid, along arrows (from a caller to a Service) and wires
// (from a Service to its Pods). `Grid.lineKeyById` gives the key of the row that holds a Pod or Service.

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
  const findUid = (id: string | undefined): string | undefined => (id === undefined ? undefined : uidOf(id))
  const findRowKey = (uid: string | undefined): string | undefined =>
    uid === undefined ? undefined : grid.lineKeyById[uid]
  // `via` is the proxy that forwarded the request, if there is one.
  const entryUid = findUid((via ?? to)?.pod)
  const entryRow = findRowKey(entryUid) ?? grid.lineKeyById[service]
  const callerRow = findRowKey(findUid(pod)) ?? CLIENTS
  const connections = [getConnectionPoints(grid, callerRow, entryRow, entryUid)]
  if (via !== undefined && to !== null) {
    const targetUid = uidOf(to.pod)
    const directArrow = grid.arrows.find(({ pods }) => pods[0] === (entryUid ?? '') && pods[1] === targetUid)
    connections.push(
      directArrow?.points ?? getConnectionPoints(grid, entryRow ?? '', findRowKey(targetUid), targetUid),
    )
  }
  return connections.filter(({ length }) => length > 1)
}

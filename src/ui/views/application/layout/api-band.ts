// Lays out the teal band of the API state, whose column holds the stored objects left of the nodes. It turns the
// corner only where the control strip has something to show. The names of both states lie above the figure, so their
// y coordinates are negative.

import { bottom, right } from '../../../drawing/shapes/geometry.ts'
import type { Frame } from './frame.ts'
import type { ApiBandLayout, Box, Figure } from './grid.ts'

const NAME = { width: 78, height: 19, inset: 9, gap: 3 }
/** The space between the band's edges and its content. */
export const BAND_PADDING = { left: 10, bottom: 5 }
/** The space between the column and the machines on either side. */
const MACHINE_GAP = 4

/** The height that the band needs above the figure. */
export const HEAD_HEIGHT = NAME.height

/** The column ends at the first node. It includes the unscheduled Pods, because they exist only in the API. */
export function findApiColumnRight({ columns, zones }: Pick<Frame, 'columns' | 'zones'>): number {
  const firstNodeX = columns.find(({ node }) => node !== null)?.x ?? columns[0]?.x ?? 0
  return Math.min(firstNodeX, zones[0]?.x ?? firstNodeX) - MACHINE_GAP
}

/** Clients aren't stored objects, so the column ends above their label if nothing else is that low. */
function findColumnBottom({ height, columnsBottom, regions, clients }: Figure): number {
  const othersBottom = Math.max(columnsBottom, ...regions.map(({ box }) => bottom(box)))
  const endsWithClients = clients !== null && clients.box.y > othersBottom && bottom(clients.box) >= height
  return endsWithClients ? clients.box.y - BAND_PADDING.bottom : height + BAND_PADDING.bottom
}

/**
 * @param left the x coordinate of the band's left edge, unless the Docker host is there
 * @returns null if the figure has no cluster
 */
export function layOutApiBand(figure: Figure, left: number): ApiBandLayout | null {
  if (figure.columnsBottom === 0) return null
  const x = figure.dockerSide === null ? left : right(figure.dockerSide.box) - MACHINE_GAP / 2
  const y = -HEAD_HEIGHT
  const columnRight = findApiColumnRight(figure)
  const column = { x, y, width: columnRight - x, height: findColumnBottom(figure) - y }
  // If the column is too narrow for its name, the name continues on the arm.
  const nameRight = Math.max(columnRight, x + NAME.width)
  const nameAt = (nameX: number): Box => ({ x: nameX, y, width: NAME.width, height: NAME.height - 1 })
  const arm = { x: columnRight, y, width: nameRight - columnRight, height: NAME.height - NAME.gap }
  return {
    column,
    arm: arm.width > 0 ? arm : null,
    apiName: nameAt(x + NAME.inset),
    actualName: nameAt(nameRight + 2 * MACHINE_GAP),
  }
}

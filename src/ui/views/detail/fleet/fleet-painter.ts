// Paints a large cluster (a fleet) with a tile for each node and a square for each Pod. Small tiles show a
// solid fill, larger ones show squares, and the largest show names. State is conveyed by both shape and
// color. No GPU is needed, because only changed tiles are repainted while the viewport is still.

import type { DiagramState, PodView } from '../../../../session/protocol/views.ts'
import { POD_SUMMARIES } from '../../../../session/shared/pod-status.ts'
import type { Box } from '../../../drawing/shapes/geometry.ts'
import type { FleetView } from '../../../store/view.ts'
import type { FleetLayout } from './fleet-layout.ts'
import { getTileBox, layOutPodGrid, podSquare } from './fleet-layout.ts'
import type { Palette } from './fleet-pod.ts'
import { paintPod, paintPodDetails } from './fleet-pod.ts'

export interface FleetScene {
  readonly fleet: FleetLayout
  readonly view: FleetView
  /** Contains only the Pods that `useFleetFocus` has requested from the backend. */
  readonly diagram: DiagramState
  /** The number of Pods that fit in each tile. */
  readonly capacity: number
  /** Converts the diagram's units to screen pixels. */
  readonly viewport: Viewport
  readonly size: { readonly width: number; readonly height: number }
  /** The hosts involved in the events at the cursor. */
  readonly activeHosts: ReadonlySet<string>
  readonly selection: { readonly host: string | null; readonly pod: string | null }
  readonly palette: Palette
}

interface Viewport {
  readonly x: number
  readonly y: number
  readonly zoom: number
}

/** Minimum sizes in screen pixels: for a square to be drawn, for a tile to show its name, and for a Pod to show its name. */
const MIN_SQUARE_SIZE = 2.2
const MIN_NODE_NAME_WIDTH = 34
export const MIN_POD_NAME_WIDTH = 62
/** In screen pixels. A narrower tile has no border. */
const MIN_BORDERED_WIDTH = 6
/**
 * The height of a tile's tinted header as a fraction of the tile, and its opacity. It matches the header of a
 * node card.
 */
const HEADER_FRACTION = 0.33
const HEADER_OPACITY = 0.13

/**
 * Paints the tiles that differ from `previous`, the scene that is currently on the canvas. Repaints all
 * visible tiles if `previous` is null, or if the layout, viewport or palette has changed.
 */
export function paintFleet(
  context: CanvasRenderingContext2D,
  scene: FleetScene,
  previous: FleetScene | null,
): void {
  const range = tilesOnScreen(scene)
  if (previous === null || !isSameScene(scene, previous)) {
    context.clearRect(0, 0, scene.size.width, scene.size.height)
    forEachTile(scene, range, (index) => paintTile(context, scene, index))
    return
  }
  forEachTile(scene, range, (index) => {
    if (isSameTile(scene, previous, index)) return
    const { x, y, width, height } = toScreenBox(getTileBox(scene.fleet, index), scene.viewport)
    const margin = Math.min(2, (scene.fleet.gap * scene.viewport.zoom) / 2)
    context.clearRect(x - margin, y - margin, width + 2 * margin, height + 2 * margin)
    paintTile(context, scene, index)
  })
}

const isSameScene = (scene: FleetScene, previous: FleetScene): boolean =>
  scene.fleet === previous.fleet &&
  scene.palette === previous.palette &&
  scene.capacity === previous.capacity &&
  scene.viewport.x === previous.viewport.x &&
  scene.viewport.y === previous.viewport.y &&
  scene.viewport.zoom === previous.viewport.zoom &&
  scene.size.width === previous.size.width &&
  scene.size.height === previous.size.height

function isSameTile(scene: FleetScene, previous: FleetScene, index: number): boolean {
  const host = scene.fleet.hosts[index] ?? ''
  return (
    scene.view.podAppearances[index] === previous.view.podAppearances[index] &&
    scene.view.states[index] === previous.view.states[index] &&
    scene.activeHosts.has(host) === previous.activeHosts.has(host) &&
    (scene.selection.host === host) === (previous.selection.host === host) &&
    scene.selection.pod === previous.selection.pod &&
    scene.diagram.podSlots[host] === previous.diagram.podSlots[host] &&
    // Names and containers are painted from the Pods themselves.
    (scene.diagram.pods === previous.diagram.pods || scene.diagram.podSlots[host] === undefined)
  )
}

interface TileRange {
  readonly columns: readonly [from: number, to: number]
  readonly rows: readonly [from: number, to: number]
}

export function tilesOnScreen({
  fleet,
  viewport,
  size,
}: Pick<FleetScene, 'fleet' | 'viewport' | 'size'>): TileRange {
  const { columns, tile, gap, rect, hosts } = fleet
  const indexAt = (pixels: number, offset: number, start: number, step: number): number =>
    Math.max(0, Math.floor(((pixels - offset) / viewport.zoom - start) / step))
  const columnPitch = tile.width + gap
  const rowPitch = tile.height + gap
  return {
    columns: [
      indexAt(0, viewport.x, rect.x, columnPitch),
      Math.min(columns - 1, indexAt(size.width, viewport.x, rect.x, columnPitch)),
    ],
    rows: [
      indexAt(0, viewport.y, rect.y, rowPitch),
      Math.min(Math.ceil(hosts.length / columns) - 1, indexAt(size.height, viewport.y, rect.y, rowPitch)),
    ],
  }
}

export function forEachTile(
  { fleet }: Pick<FleetScene, 'fleet'>,
  { columns, rows }: TileRange,
  visit: (index: number) => void,
): void {
  for (let row = rows[0]; row <= rows[1]; row++) {
    for (let column = columns[0]; column <= columns[1]; column++) {
      const index = row * fleet.columns + column
      if (index < fleet.hosts.length) visit(index)
    }
  }
}

const toScreenBox = ({ x, y, width, height }: Box, viewport: Viewport): Box => ({
  x: x * viewport.zoom + viewport.x,
  y: y * viewport.zoom + viewport.y,
  width: width * viewport.zoom,
  height: height * viewport.zoom,
})

/** Decodes the bit field of a node's state. See `FleetPatch`. */
export const decodeNodeState = (
  bits: number,
): { readonly up: boolean; readonly ready: ReadyStatus; readonly cordoned: boolean } => ({
  up: (bits & 1) !== 0,
  ready: READY_STATUSES[(bits >> 1) & 3],
  cordoned: (bits & 8) !== 0,
})

type ReadyStatus = 'True' | 'False' | 'Unknown' | undefined
const READY_STATUSES: readonly ReadyStatus[] = [undefined, 'True', 'False', 'Unknown']

function paintTile(context: CanvasRenderingContext2D, scene: FleetScene, index: number): void {
  const { fleet, view, diagram, viewport, palette } = scene
  const host = fleet.hosts[index] ?? ''
  const tile = getTileBox(fleet, index)
  const rect = toScreenBox(tile, viewport)
  const podAppearances = view.podAppearances[index] ?? new Uint8Array(0)
  const { up, ready } = decodeNodeState(view.states[index] ?? 0)
  const grid = layOutPodGrid(tile, scene.capacity)
  const hasSquares = grid.size * viewport.zoom >= MIN_SQUARE_SIZE
  paintBackground(context, scene, rect, host, up, ready)
  if (!hasSquares) paintFillLevel(context, scene, rect, podAppearances, up)
  if (!up || ready === 'False' || ready === 'Unknown') crossOut(context, rect, palette, up)
  if (!hasSquares) return
  if (rect.width >= MIN_NODE_NAME_WIDTH) paintName(context, scene, host, rect, up ? ready : undefined, up)
  const podUids = diagram.podSlots[host]
  podAppearances.forEach((appearanceIndex, podIndex) => {
    const square = toScreenBox(podSquare(grid, podIndex), viewport)
    const uid = podUids?.[podIndex]
    paintPod(context, square, appearanceIndex, palette, uid !== undefined && uid === scene.selection.pod)
    const pod: PodView | undefined = uid === undefined ? undefined : diagram.pods[uid]
    if (pod !== undefined && square.width >= MIN_POD_NAME_WIDTH)
      paintPodDetails(
        context,
        square,
        pod,
        up,
        POD_SUMMARIES[appearanceIndex] === 'running' ? palette.glass : palette.ink,
        palette.font,
      )
  })
}

function paintBackground(
  context: CanvasRenderingContext2D,
  { palette, selection, activeHosts }: FleetScene,
  { x, y, width, height }: Box,
  host: string,
  up: boolean,
  ready: ReadyStatus,
): void {
  const isSelected = selection.host === host
  const isHighlighted = isSelected || activeHosts.has(host)
  context.fillStyle = up ? palette.glass : palette.dark
  if (width < MIN_NODE_NAME_WIDTH) {
    // Skip rounded corners and dashes, which are too slow for this many small tiles.
    context.fillRect(x, y, width, height)
    context.lineWidth = 1
    const unselectedColor = isHighlighted || !up || ready === 'False' ? palette.now : palette.edge
    context.strokeStyle = isSelected ? palette.ink : unselectedColor
    if (width >= MIN_BORDERED_WIDTH) context.strokeRect(x + 0.5, y + 0.5, width - 1, height - 1)
    return
  }
  const lineWidth = isHighlighted ? 2 : 1
  context.beginPath()
  context.roundRect(
    x + lineWidth / 2,
    y + lineWidth / 2,
    width - lineWidth,
    height - lineWidth,
    Math.min(8, width * 0.07),
  )
  context.fill()
  if (up) {
    context.save()
    context.clip()
    context.globalAlpha = HEADER_OPACITY
    context.fillStyle = palette.soft
    context.fillRect(x, y, width, height * HEADER_FRACTION)
    context.restore()
  }
  context.lineWidth = lineWidth
  const borderColor = isHighlighted || ready === 'False' ? palette.now : palette.edge
  context.strokeStyle = isSelected ? palette.ink : borderColor
  context.setLineDash(ready === undefined || ready === 'True' ? [] : [3, 2])
  context.stroke()
  context.setLineDash([])
}

/** Draws one diagonal across a node that isn't ready, or two across a node that is powered off. */
function crossOut(
  context: CanvasRenderingContext2D,
  { x, y, width, height }: Box,
  palette: Palette,
  up: boolean,
): void {
  const pad = Math.min(2, width * 0.15)
  context.beginPath()
  context.moveTo(x + pad, y + height - pad)
  context.lineTo(x + width - pad, y + pad)
  if (!up) {
    context.moveTo(x + pad, y + pad)
    context.lineTo(x + width - pad, y + height - pad)
  }
  context.lineWidth = width < MIN_NODE_NAME_WIDTH ? 1.5 : 1
  context.strokeStyle = palette.now
  context.globalAlpha = width < MIN_NODE_NAME_WIDTH ? 0.9 : 0.55
  context.stroke()
  context.globalAlpha = 1
}

/** Shows how full the node is: its ready Pods at the bottom, and the others above them. */
function paintFillLevel(
  context: CanvasRenderingContext2D,
  { palette, capacity }: FleetScene,
  { x, y, width, height }: Box,
  podAppearances: Uint8Array,
  up: boolean,
): void {
  if (podAppearances.length === 0) return
  let readyCount = 0
  if (up)
    for (const appearanceIndex of podAppearances)
      if (POD_SUMMARIES[appearanceIndex] === 'running') readyCount++
  const inset = width >= MIN_BORDERED_WIDTH ? 1 : 0
  const innerHeight = height - 2 * inset
  const heightPerPod = innerHeight / Math.max(capacity, podAppearances.length)
  const base = y + height - inset
  context.fillStyle = palette.ok
  context.fillRect(x + inset, base - heightPerPod * readyCount, width - 2 * inset, heightPerPod * readyCount)
  const notReadyCount = podAppearances.length - readyCount
  if (notReadyCount === 0) return
  context.fillStyle = palette.bad
  context.fillRect(
    x + inset,
    base - heightPerPod * podAppearances.length,
    width - 2 * inset,
    heightPerPod * notReadyCount,
  )
}

function paintName(
  context: CanvasRenderingContext2D,
  { palette }: FleetScene,
  host: string,
  { x, y, width, height }: Box,
  ready: ReadyStatus,
  up: boolean,
): void {
  const fontSize = Math.min(12, Math.max(8, height * HEADER_FRACTION))
  context.font = `600 ${fontSize}px ${palette.font}`
  context.textBaseline = 'middle'
  context.textAlign = 'left'
  context.fillStyle = up ? palette.ink : palette.onDark
  const middle = y + Math.max(height * 0.17, fontSize * 0.7)
  const padding = 5
  const maxWidth = width - 2 * padding - fontSize
  // If `node-123` doesn't fit, show `123`.
  const name = context.measureText(host).width <= maxWidth ? host : host.replace(/^.*-/, '')
  context.fillText(name, x + padding, middle, maxWidth)
  if (ready === undefined) return
  context.beginPath()
  const dotRadius = fontSize * 0.3
  context.arc(x + width - padding - dotRadius, middle, dotRadius, 0, 2 * Math.PI)
  context.lineWidth = 1
  context.fillStyle = palette.ok
  context.strokeStyle = palette.now
  if (ready === 'True') context.fill()
  else context.stroke()
}

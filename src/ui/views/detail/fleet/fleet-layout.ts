// Positions a large cluster's nodes as tiles in a grid, and their Pods as squares in the tiles. Painting and
// hit testing share these pure functions.

import type { Box, Point } from '../../../drawing/shapes/geometry.ts'

export interface FleetLayout {
  readonly rect: Box
  readonly columns: number
  readonly tile: { readonly width: number; readonly height: number }
  readonly gap: number
  /** In the order of the tiles, row by row. */
  readonly hosts: readonly string[]
}

const TILE_ASPECT_RATIO = 1.45
const MAX_TILE_WIDTH = 170
/** The fraction of a tile's height that is reserved for its name and state. */
const HEADER_FRACTION = 0.36

/** The gap between tiles, as a fraction of the tile width. */
const GAP_FRACTION = 0.07
/** The padding around a tile's Pods, as a fraction of the tile width. */
const PADDING_FRACTION = 0.06
/** The fraction of its grid cell's width that a Pod's square fills. */
const SQUARE_FRACTION = 0.84

/** @param space the maximum area of the grid. The tiles get the largest size that fits in it. */
export function layOutFleet(hosts: readonly string[], space: Box): FleetLayout {
  let columns = 0
  let width = MAX_TILE_WIDTH
  let rows = hosts.length
  do {
    columns++
    rows = Math.ceil(hosts.length / columns)
    width = Math.min(MAX_TILE_WIDTH, space.width / (columns + (columns - 1) * GAP_FRACTION))
  } while (columns < hosts.length && rows * width * (1 / TILE_ASPECT_RATIO + GAP_FRACTION) > space.height)
  const gap = width * GAP_FRACTION
  const height = width / TILE_ASPECT_RATIO
  const gridWidth = columns * (width + gap) - gap
  return {
    rect: {
      x: space.x + (space.width - gridWidth) / 2,
      y: space.y,
      width: gridWidth,
      height: rows * (height + gap) - gap,
    },
    columns,
    tile: { width, height },
    gap,
    hosts,
  }
}

export const getTileBox = ({ rect, columns, tile, gap }: FleetLayout, index: number): Box => ({
  x: rect.x + (index % columns) * (tile.width + gap),
  y: rect.y + Math.floor(index / columns) * (tile.height + gap),
  ...tile,
})

/** The index of the tile that covers the point, or null. */
export function tileAt({ rect, columns, tile, gap, hosts }: FleetLayout, { x, y }: Point): number | null {
  const [offsetX, offsetY] = [x - rect.x, y - rect.y]
  if (offsetX < 0 || offsetY < 0 || offsetX >= rect.width || offsetY >= rect.height) return null
  const column = Math.floor(offsetX / (tile.width + gap))
  const row = Math.floor(offsetY / (tile.height + gap))
  const isInsideTile =
    offsetX - column * (tile.width + gap) <= tile.width && offsetY - row * (tile.height + gap) <= tile.height
  const index = row * columns + column
  return isInsideTile && index < hosts.length ? index : null
}

export interface PodGrid {
  readonly x: number
  readonly y: number
  readonly columns: number
  /** The distance from one square to the next, and the size of a square. */
  readonly step: number
  readonly size: number
}

/** The capacity grows in steps, so that the squares don't resize with every new Pod. */
const CAPACITY_STEPS = [6, 15, 30, 60, 110, 256] as const

/** The number of Pods that fit in each tile. All tiles share it, so that squares are equal and the load of nodes can be compared. */
export const capacityFor = (maxPods: number): number =>
  CAPACITY_STEPS.find((capacity) => capacity >= maxPods) ?? maxPods

/** Returns the grid with the largest squares that fits `capacity` Pods in the tile. */
export function layOutPodGrid(tile: Box, capacity: number): PodGrid {
  const pad = tile.width * PADDING_FRACTION
  const width = tile.width - 2 * pad
  const height = tile.height * (1 - HEADER_FRACTION) - pad
  const countRows = (columnCount: number): number => Math.floor((height * columnCount) / width)
  let columns = 1
  while (countRows(columns) * columns < capacity) columns++
  const step = width / columns
  return {
    x: tile.x + pad,
    y: tile.y + tile.height * HEADER_FRACTION,
    columns,
    step,
    size: step * SQUARE_FRACTION,
  }
}

export const podSquare = ({ x, y, columns, step, size }: PodGrid, index: number): Box => ({
  x: x + (index % columns) * step,
  y: y + Math.floor(index / columns) * step,
  width: size,
  height: size,
})

/** The index of the square that covers the point, or null. */
export function squareAt(grid: PodGrid, { x, y }: Point): number | null {
  const column = Math.floor((x - grid.x) / grid.step)
  const row = Math.floor((y - grid.y) / grid.step)
  if (column < 0 || row < 0 || column >= grid.columns) return null
  const index = row * grid.columns + column
  const square = podSquare(grid, index)
  return x <= square.x + square.width && y <= square.y + square.height ? index : null
}

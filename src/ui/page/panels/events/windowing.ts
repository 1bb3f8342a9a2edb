// Computes which rows of a virtualized table to render, and the scroll position that reveals a row. All rows
// have the same height.

export const ROW_HEIGHT = 24
/** Extra rows above and below the window, so that quick scrolling shows no gap. */
export const OVERSCAN = 8

/**
 * The maximum number of rows in the table. Browsers can't scroll beyond about 33 million pixels (Chromium) or
 * 18 million pixels (Firefox).
 */
const MAX_ROWS = 500_000
/** The oldest rows are dropped in batches of this size, because each drop makes the table jump. */
const DROP_BATCH_ROWS = 100_000

/** Returns the index of the first row that remains in the table after applying `MAX_ROWS`. */
export const getFirstRowIndex = (total: number): number =>
  Math.max(0, Math.ceil((total - MAX_ROWS) / DROP_BATCH_ROWS) * DROP_BATCH_ROWS)

export interface Range {
  /** Index of the first row. */
  readonly first: number
  /** Index after the last row. */
  readonly end: number
}

export function getVisibleRange(scrollTop: number, height: number, total: number): Range {
  const first = Math.floor(scrollTop / ROW_HEIGHT) - OVERSCAN
  const end = Math.ceil((scrollTop + height) / ROW_HEIGHT) + OVERSCAN
  return { first: clamp(first, 0, total), end: clamp(end, 0, total) }
}

const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value))

/** Returns true if the row is fully inside the viewport. */
export const isInView = (index: number, scrollTop: number, height: number): boolean =>
  index * ROW_HEIGHT >= scrollTop && (index + 1) * ROW_HEIGHT <= scrollTop + height

/**
 * Returns the scroll position that reveals a row, or `scrollTop` if the row is already visible. The row is
 * positioned two thirds of the way down, so that the following rows are visible too and the table doesn't
 * scroll on every row.
 */
export function getScrollTopForRow(index: number, scrollTop: number, height: number, total: number): number {
  if (index < 0 || isInView(index, scrollTop, height)) return scrollTop
  // Round to a row boundary so that the header doesn't partly cover a row.
  const desiredTopRow = Math.ceil(index + 1 - ((2 / 3) * height) / ROW_HEIGHT)
  const maxTopRow = Math.ceil(total - height / ROW_HEIGHT)
  return ROW_HEIGHT * clamp(desiredTopRow, 0, Math.max(0, maxTopRow))
}

// Turns the layout's boxes into styles. The layout measures in units, and `--unit` says how many pixels one has.

import type { CSSProperties } from 'react'
import type { Box, Point } from './layout/grid.ts'

export const units = (length: number): string => `calc(${Math.round(length * 10) / 10} * var(--unit))`

const CORNER: Point = { x: 0, y: 0 }

/** @param origin the corner of the element that holds it */
export const styleOf = ({ x, y, width, height }: Box, origin = CORNER): CSSProperties => ({
  position: 'absolute',
  left: units(x - origin.x),
  top: units(y - origin.y),
  width: units(width),
  height: units(height),
})

/** A line through the points, with round corners. */
export function pathThrough(points: readonly Point[], radius: number): string {
  return points
    .map((point, index) => {
      const [before, after] = [points[index - 1], points[index + 1]]
      if (before === undefined) return `M${point.x} ${point.y}`
      if (after === undefined) return `L${point.x} ${point.y}`
      const towards = ({ x, y }: Point): string => {
        const share = Math.min(0.5, radius / (Math.hypot(x - point.x, y - point.y) || 1))
        return `${point.x + (x - point.x) * share} ${point.y + (y - point.y) * share}`
      }
      return `L${towards(before)}Q${point.x} ${point.y} ${towards(after)}`
    })
    .join('')
}

/** The head of an arrow that comes from one point and has its tip at the other. */
export function arrowHead(from: Point, tip: Point, size: number): string {
  const length = Math.hypot(tip.x - from.x, tip.y - from.y) || 1
  const [x, y] = [((tip.x - from.x) / length) * size, ((tip.y - from.y) / length) * size]
  return `M${tip.x} ${tip.y}l${-x + y * 0.55} ${-y - x * 0.55}l${-y * 1.1} ${x * 1.1}z`
}

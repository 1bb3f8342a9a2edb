// Pure geometry helpers for diagrams: points, boxes and SVG paths.

export interface Point {
  readonly x: number
  readonly y: number
}

export interface Box extends Point {
  readonly width: number
  readonly height: number
}

export const right = ({ x, width }: Box): number => x + width
export const bottom = ({ y, height }: Box): number => y + height
export const center = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })
export const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

export const boxesOverlap = (a: Box, b: Box): boolean =>
  a.x < right(b) && b.x < right(a) && a.y < bottom(b) && b.y < bottom(a)

const distance = (a: Point, b: Point): number => Math.hypot(b.x - a.x, b.y - a.y)

/** Returns SVG path data for a polyline with rounded corners. */
export function buildRoundedPath(points: readonly Point[], radius: number): string {
  return points
    .map((point, index) => {
      const [previous, next] = [points[index - 1], points[index + 1]]
      if (previous === undefined) return `M${point.x} ${point.y}`
      if (next === undefined) return `L${point.x} ${point.y}`
      const offsetToward = (other: Point): string => {
        const fraction = Math.min(0.5, radius / (distance(point, other) || 1))
        return `${point.x + (other.x - point.x) * fraction} ${point.y + (other.y - point.y) * fraction}`
      }
      return `L${offsetToward(previous)}Q${point.x} ${point.y} ${offsetToward(next)}`
    })
    .join('')
}

/** The width of an arrowhead's base, relative to its length. */
const ARROWHEAD_ASPECT_RATIO = 1.1

/** Returns SVG path data for an arrowhead at `tip` that points away from `from`. */
export function buildArrowHead(from: Point, tip: Point, size: number): string {
  const length = distance(from, tip) || 1
  const [x, y] = [((tip.x - from.x) / length) * size, ((tip.y - from.y) / length) * size]
  // The base is perpendicular to the arrow's direction.
  const base = { x: -y * ARROWHEAD_ASPECT_RATIO, y: x * ARROWHEAD_ASPECT_RATIO }
  return `M${tip.x} ${tip.y}l${-x - base.x / 2} ${-y - base.y / 2}l${base.x} ${base.y}z`
}

/** One polyline per connection. A request that a Pod forwards has two. */
export type Route = readonly (readonly Point[])[]

const listSegments = (route: Route): readonly (readonly [from: Point, to: Point])[] =>
  route.flatMap((points) => points.slice(1).map((to, index) => [points[index] ?? to, to] as const))

/** Returns both ends of each segment, with the fraction (0 to 1) of the route's length at which they lie. */
export function listRouteCorners(route: Route): readonly (Point & { readonly fraction: number })[] {
  const segments = listSegments(route)
  const length = segments.reduce((sum, [from, to]) => sum + distance(from, to), 0) || 1
  let covered = 0
  return segments.flatMap(([from, to]) => {
    const start = { ...from, fraction: covered / length }
    covered += distance(from, to)
    return [start, { ...to, fraction: covered / length }]
  })
}

/** Returns the point at a fraction (0 to 1) of the route's length, or undefined for an empty route. */
export function getPointOnRoute(route: Route, fraction: number): Point | undefined {
  const segments = listSegments(route)
  let remaining = fraction * segments.reduce((length, [from, to]) => length + distance(from, to), 0)
  for (const [from, to] of segments) {
    const segmentFraction = remaining / (distance(from, to) || 1)
    if (segmentFraction <= 1)
      return { x: from.x + (to.x - from.x) * segmentFraction, y: from.y + (to.y - from.y) * segmentFraction }
    remaining -= distance(from, to)
  }
  return segments.at(-1)?.[1]
}

/** The minimum distance between a connector and the corners of its boxes. */
const CORNER_INSET = 12

/**
 * Returns a connector between the edges of two boxes. It is straight if the boxes face each other, and has
 * two bends otherwise.
 */
export function connectBoxes(from: Box, to: Box): readonly Point[] {
  const isStacked = bottom(from) <= to.y + 1 || bottom(to) <= from.y + 1
  return isStacked
    ? connectVertically(from, to)
    : connectVertically(transpose(from), transpose(to)).map(({ x, y }) => ({ x: y, y: x }))
}

function connectVertically(from: Box, to: Box): readonly Point[] {
  const [start, end] = from.y < to.y ? [bottom(from), to.y] : [from.y, bottom(to)]
  const [min, max] = [Math.max(from.x, to.x) + CORNER_INSET, Math.min(right(from), right(to)) - CORNER_INSET]
  const narrowerBox = from.width < to.width ? from : to
  const x = clamp(center(narrowerBox).x, min, max)
  if (min <= max)
    return [
      { x, y: start },
      { x, y: end },
    ]
  const y = (start + end) / 2
  const [fromX, toX] = [center(from).x, center(to).x]
  return [
    { x: fromX, y: start },
    { x: fromX, y },
    { x: toX, y },
    { x: toX, y: end },
  ]
}

const transpose = ({ x, y, width, height }: Box): Box => ({ x: y, y: x, width: height, height: width })

// Computes the packet's trail through the diagram, as points in em.

import type { PacketHop, PacketLocation } from '../../../session/protocol/views.ts'
import type { Box, MachineLayout, PacketFrame, Point } from './layout.ts'

export interface Scene {
  readonly frame: PacketFrame
  readonly machines: readonly MachineLayout[]
}

/** The left end of the wire, which represents clients outside the cluster. */
export const OUTSIDE_X = 7.2
const CURVE_POINTS = 12

/** Returns the curve of a veth pair, from the bottom of a Pod to the top of the kernel. */
export function buildVethCurve(pod: Box, { lineX, kernel }: MachineLayout): readonly Point[] {
  const from = { x: pod.x + pod.width / 2, y: pod.y + pod.height + 0.5 }
  return Array.from({ length: CURVE_POINTS + 1 }, (_, index) => {
    // A cubic Bézier curve with both control points at half height, so that both ends are vertical.
    const t = index / CURVE_POINTS
    return {
      x: from.x + (lineX - from.x) * t * t * (3 - 2 * t),
      y: from.y + (kernel.y + 0.3 - from.y) * (1.5 * t * (1 - t) + t ** 3),
    }
  })
}

const findMachineLayout = (location: PacketLocation, { machines }: Scene): MachineLayout | undefined =>
  machines.find(({ machine }) => 'machine' in location && machine.name === location.machine)

/**
 * Returns the points that connect a location to its machine's vertical cable, or to the wire between
 * machines. A machine that isn't drawn maps to the middle of the wire.
 */
function getExitPoints(location: PacketLocation, scene: Scene): readonly Point[] {
  const { center, wireY } = scene.frame
  const layout = findMachineLayout(location, scene)
  if (layout === undefined)
    return [{ x: location.kind === 'outside' ? OUTSIDE_X : center.x + center.width / 2, y: wireY }]
  const pod = layout.pods.find(({ address }) => location.kind === 'pod' && address === location.address)
  if (pod !== undefined) return buildVethCurve(pod.box, layout)
  const { y, height } = layout.elements.find(({ kind }) => kind === location.kind)?.box ?? {
    y: layout.kernel.y,
    height: 0,
  }
  return [{ x: layout.lineX, y: y + height / 2 }]
}

function buildSegment(from: PacketLocation, to: PacketLocation, scene: Scene): readonly Point[] {
  if (JSON.stringify(from) === JSON.stringify(to)) return getExitPoints(to, scene).slice(0, 1)
  const ends = [findMachineLayout(from, scene), findMachineLayout(to, scene)]
  const corners =
    ends[0] === ends[1] ? [] : ends.flatMap((end) => (end ? [{ x: end.lineX, y: scene.frame.wireY }] : []))
  return [...getExitPoints(from, scene), ...corners, ...getExitPoints(to, scene).toReversed()]
}

const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const measureLength = (points: readonly Point[]): number =>
  points.reduce((sum, point, index) => sum + distance(points[index - 1] ?? point, point), 0)

function truncatePolyline(points: readonly Point[], fraction: number): readonly Point[] {
  let remaining = measureLength(points) * fraction
  for (const [index, point] of points.entries()) {
    const previous = points[index - 1] ?? point
    const length = distance(previous, point)
    if (length > remaining) {
      const segmentFraction = remaining / length
      return [
        ...points.slice(0, index),
        {
          x: previous.x + (point.x - previous.x) * segmentFraction,
          y: previous.y + (point.y - previous.y) * segmentFraction,
        },
      ]
    }
    remaining -= length
  }
  return points
}

/**
 * Returns the trail of one packet from its sender to `position`, which is a hop index and may be fractional.
 */
export function buildTrail(hops: readonly PacketHop[], position: number, scene: Scene): readonly Point[] {
  const start = hops[Math.floor(position)]?.sendHopIndex ?? 0
  return hops
    .slice(start, Math.ceil(position) + 1)
    .flatMap(({ location }, index, packetHops) =>
      truncatePolyline(
        buildSegment(packetHops[index - 1]?.location ?? location, location, scene),
        position + 1 - start - index,
      ),
    )
}

/**
 * Returns the fractional hop index after a fraction of the distance between two hops, so that the packet
 * moves at a uniform speed.
 */
export function interpolatePosition(
  hops: readonly PacketHop[],
  from: number,
  to: number,
  fraction: number,
  sceneAt: (hop: number) => Scene,
): number {
  if (fraction >= 1) return to
  const lengths = hops
    .slice(from, to)
    .map(({ location }, index) =>
      measureLength(
        buildSegment(location, hops[from + index + 1]?.location ?? location, sceneAt(from + index)),
      ),
    )
  let remaining = fraction * lengths.reduce((sum, length) => sum + length, 0)
  for (const [index, length] of lengths.entries()) {
    if (length > remaining) return from + index + remaining / length
    remaining -= length
  }
  return to
}

const ARROW_SPACING = 4
const ARROW_LENGTH = 0.4
const ARROW_HALF_WIDTH_RATIO = 0.45

/**
 * Returns SVG path data for small arrows that show a trail's direction. Where the trail doubles back, only
 * the later pass gets arrows.
 */
export function buildArrows(trail: readonly Point[]): string {
  const length = measureLength(trail)
  const arrows: string[] = []
  for (let offset = ARROW_SPACING / 2; offset < length - 1; offset += ARROW_SPACING) {
    const pointsBefore = truncatePolyline(trail, offset / length)
    const [tail, tip] = [
      pointsBefore.at(-1),
      truncatePolyline(trail, (offset + ARROW_LENGTH) / length).at(-1),
    ]
    if (tail === undefined || tip === undefined) continue
    const pointsAfter = trail.slice(pointsBefore.length - 1)
    const isRetraced = pointsAfter.some((a, index) => {
      const b = pointsAfter[index + 1] ?? a
      // A point lies on a segment if going through it adds no distance.
      const detour = distance(a, tail) + distance(tail, b) - distance(a, b)
      return detour < 0.001
    })
    // The offset of the arrow's rear corners, perpendicular to its direction.
    const [x, y] = [(tip.y - tail.y) * ARROW_HALF_WIDTH_RATIO, (tail.x - tip.x) * ARROW_HALF_WIDTH_RATIO]
    if (!isRetraced)
      arrows.push(
        `M${formatPoints([tip, { x: tail.x + x, y: tail.y + y }, { x: tail.x - x, y: tail.y - y }])}Z`,
      )
  }
  return arrows.join('')
}

export const formatPoints = (points: readonly Point[]): string =>
  points.map(({ x, y }) => `${x.toFixed(2)},${y.toFixed(2)}`).join(' ')

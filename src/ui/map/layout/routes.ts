// Routes between two items of the stage. All control plane messages pass kube-apiserver's line, so their routes are vertical:
// down from the boxes on the line, and up from the machines under it. Calls inside a machine arch over its programs.

import type { Curve, Path, Point, Rect } from './geometry.ts'
import { bottomOf, centre, contains, line, pathOf, reversed, topOf } from './geometry.ts'
import { placeOf } from './layout.ts'
import type { Layout } from './scene.ts'

/**
 * Null if one end is not on the stage. Both directions follow the same route.
 * @param turn the position on kube-apiserver's line to which the message continues, if its story goes on there
 */
export function routeBetween(layout: Layout, from: string, to: string, turn?: number): Path | null {
  const a = placeOf(layout, from)
  const b = placeOf(layout, to)
  if (a === undefined || b === undefined || from === to || a === b) return null
  // One order for both directions.
  const isTurned = from > to
  const points = isTurned ? wayOf(layout, [to, b], [from, a], turn) : wayOf(layout, [from, a], [to, b], turn)
  return isTurned ? reversed(points) : points
}

type Thing = readonly [id: string, rect: Rect]

export const isServer = (id: string): boolean => id.startsWith('kube-apiserver')

function wayOf(layout: Layout, [idA, a]: Thing, [idB, b]: Thing, turn: number | undefined): Path {
  if (isServer(idA)) return toLine(layout, besideName(layout, idB, b), a, turn)
  if (isServer(idB)) return reversed(toLine(layout, besideName(layout, idA, a), b, turn))
  if (isOnMachine(layout, idA) && isOnMachine(layout, idB)) {
    const isNear = Math.abs(a.y - b.y) < 4 && hostOf(idA) === hostOf(idB)
    return pathOf([isNear ? arch(a, b) : line(centre(a), centre(b))])
  }
  if (isOnMachine(layout, idA) || isOnMachine(layout, idB)) return down(a, b)
  return beside(a, b)
}

/** A program inside its machine stands under the machine's name. So its line begins at its right end. */
function besideName({ stacks }: Layout, id: string, rect: Rect): Rect {
  return hostOf(id) in stacks ? { ...rect, x: rect.x + rect.width - 24, width: 24 } : rect
}

/** From you straight to a program of a machine, as to Docker's. */
function down(a: Rect, b: Rect): Path {
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a]
  const [from, to] = [bottomOf(upper), topOf(lower)]
  const middle = (from.y + to.y) / 2
  const side = { x: upper.x, y: upper.y + upper.height / 2 }
  // Beside a cluster, the way downwards would lead through kube-apiserver.
  const points =
    to.x < upper.x
      ? [side, { x: to.x, y: side.y }, to]
      : [from, { x: from.x, y: middle }, { x: to.x, y: middle }, to]
  const path = pathOf(corners(points))
  return upper === a ? path : reversed(path)
}

const hostOf = (id: string): string => id.split('/')[0] ?? ''
const isOnMachine = ({ nodes }: Layout, id: string): boolean => nodes[hostOf(id)] !== undefined

/** From kube-apiserver's line to who stands on it or hangs under it. */
function toLine(
  { balancer, masters, etcd }: Layout,
  thing: Rect,
  server: Rect,
  turn: number | undefined,
): Path {
  const { x, y } = centre(thing)
  const isBelow = y > server.y + server.height
  // etcd's records stand under its members: a message that comes there ends at the frame.
  const foot = etcd !== null && contains(etcd, thing) ? etcd.y + etcd.height : thing.y + thing.height
  const end: Point = { x, y: isBelow ? thing.y : foot }
  const reaches = x >= server.x && x <= server.x + server.width
  if (balancer === null || (reaches && !isBelow)) {
    // Beside the line's name, not through it.
    const middle = isBelow ? server.y + server.height - 7 : server.y + 7
    const entry = clamp(x, server)
    const start = { x: clamp(turn ?? x, server), y: middle }
    return pathOf(corners([start, { x: entry, y: middle }, { x: entry, y: end.y }, end]))
  }
  // Along the balancer to the machine that answers.
  const bar = centre(balancer).y
  const isInside = Object.values(masters).some(
    (master) => x > master.x && x < master.x + master.width && y > master.y && y < master.y + master.height,
  )
  const middle = centre(server).x
  const low = isInside || isBelow ? end : { x, y: thing.y + thing.height }
  return pathOf(
    corners([
      { x: middle, y: server.y + server.height - 8 },
      { x: middle, y: bar },
      { x: low.x, y: bar },
      low,
    ]),
  )
}

const clamp = (x: number, { x: from, width }: Rect): number =>
  Math.min(from + width - 12, Math.max(from + 12, x))

/** Straight pieces; those without length are left out. */
export const corners = (points: readonly Point[]): readonly Curve[] =>
  points.flatMap((to, index) => {
    const from = points[index - 1]
    return from === undefined || Math.hypot(to.x - from.x, to.y - from.y) < 0.5 ? [] : [line(from, to)]
  })

/** Over the programs of a machine, high enough to be seen as a way of its own. */
function arch(a: Rect, b: Rect): Curve {
  const [from, to] = [topOf(a), topOf(b)]
  const height = Math.min(18, 11 + Math.abs(to.x - from.x) * 0.05)
  return { from, out: { x: from.x, y: from.y - height }, into: { x: to.x, y: to.y - height }, to }
}

/** Connects neighbours such as etcd's members: straight from edge to edge, or under the things between them. */
function beside(a: Rect, b: Rect): Path {
  if (Math.abs(a.y - b.y) > 4 && Math.abs(centre(a).x - centre(b).x) < 4) {
    const [upper, lower] = a.y < b.y ? [a, b] : [b, a]
    const from = { x: centre(upper).x, y: upper.y + upper.height }
    const path = pathOf([line(from, topOf(lower))])
    return upper === a ? path : reversed(path)
  }
  const [left, right] = a.x < b.x ? [a, b] : [b, a]
  const room = right.x - left.x - left.width
  const isNext = room < 30
  const from = isNext ? { x: left.x + left.width - 6, y: centre(left).y } : bottomOf(left)
  const to = isNext ? { x: right.x + 6, y: centre(right).y } : bottomOf(right)
  const path = pathOf([
    isNext
      ? line(from, to)
      : { from, out: { x: from.x, y: from.y + 12 }, into: { x: to.x, y: to.y + 12 }, to },
  ])
  return left === a ? path : reversed(path)
}

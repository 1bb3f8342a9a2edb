// The places of Pods in their machines. A Pod keeps its place while it lives, and has its port on its lower edge. If the places get
// too narrow, each Pod has a row. If there are too many rows, Pods are squares. Pods without a machine are records on the shelf.

import type { PodView, StageView } from '../../../session/protocol/views.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import type { Point, Rect } from '../layout/geometry.ts'
import { PHONE } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'

/** `open`: its inside; `card`: its name, its state and its containers; `chip`: two lines of text; `row`: one; `square`: only its colour. */
export type PodShape = 'open' | 'card' | 'chip' | 'row' | 'square'

export interface PodPlace {
  readonly rect: Rect
  readonly shape: PodShape
  /** The place of the port, where visitors come in. */
  readonly port: Point
}

export interface PodPlaces {
  /** Keyed by uid. */
  readonly places: ReadonlyMap<string, PodPlace>
  /** Pods that found no room, by host. */
  readonly more: Readonly<Record<string, number>>
}

const GAP = 8
const WIDEST = 190
const NARROWEST = { usual: 70, large: 80 } as const
const ROW = { usual: 26, large: 27, lab: 24 } as const
const SQUARE = 16
/** However little CPU a Pod asks for, its name has to be read. */
export const LEAST_TO_SCALE = 64

/** The stage draws the reader's Pods that have a machine. Components have their own signs. */
const isSeen = (pod: PodView): boolean => pod.node !== null && !isSystem(pod)

export function placePods(
  layout: Layout,
  pods: Readonly<Record<string, PodView>>,
  nodes: StageView['nodes'],
): PodPlaces {
  const places = new Map<string, PodPlace>()
  const more: Record<string, number> = {}
  if (layout.fleet !== null) return { places, more }
  if (layout.owners !== null) {
    for (const [uid, { rect }] of Object.entries(layout.owners.pods))
      if (pods[uid] !== undefined) places.set(uid, inRowOfOwner(rect))
    return { places, more }
  }
  // All machines have equally many places, so that their Pods are equally wide.
  const seats = Math.max(layout.seats, seatsOf(Object.values(pods).filter(isSeen)))
  const most = mostOnOne(Object.values(pods).filter(isSeen))
  for (const [host, berth] of Object.entries(layout.berths)) {
    const own = Object.values(pods)
      .filter((pod) => pod.node === host && isSeen(pod))
      .sort((a, b) => (a.seat ?? 0) - (b.seat ?? 0))
    const allocatable = nodes[host]?.cpu.allocatable ?? 0
    const opened = own.find(({ namespace, name }) => `${namespace}/${name}` === layout.opened)
    const found =
      opened !== undefined
        ? aroundOpened(berth, own, opened)
        : layout.isToScale && allocatable > 0
          ? toScale(berth, own, allocatable, LEAST_TO_SCALE)
          : layout.lab !== null
            ? inChips(berth, own, most)
            : inSeats(berth, own, layout.closeUp.length > 0 ? seatsOf(own) : seats, layout)
    for (const [uid, place] of found) places.set(uid, place)
    if (own.length > found.length) more[host] = own.length - found.length
  }
  return { places, more }
}

function mostOnOne(pods: readonly PodView[]): number {
  const counts = new Map<string | null, number>()
  for (const { node } of pods) counts.set(node, (counts.get(node) ?? 0) + 1)
  return Math.max(1, ...counts.values())
}

const CHIP = { width: 133, least: 104, height: 52, lowest: 40 }

/**
 * In the lab all Pods have one size, so the fullest machine decides their shape.
 * @param most the number of its Pods
 */
function inChips(berth: Rect, pods: readonly PodView[], most: number): Found {
  const columns = Math.floor((berth.width + GAP) / (CHIP.least + GAP))
  if (most > columns || berth.height < CHIP.lowest) return inRows(berth, pods, ROW.lab, most)
  const width = Math.min(CHIP.width, (berth.width + GAP) / columns - GAP)
  const height = Math.min(CHIP.height, berth.height)
  const keepsSeats = seatsOf(pods) <= columns
  return pods.map(({ uid, seat }, index) => {
    const x = berth.x + (keepsSeats ? (seat ?? index) : index) * (width + GAP)
    return [uid, { ...card({ x, y: berth.y + berth.height - height, width, height }), shape: 'chip' }]
  })
}

const seatsOf = (pods: readonly PodView[]): number =>
  pods.reduce((most, { seat }) => Math.max(most, (seat ?? 0) + 1), 1)

/** The opened Pod's neighbours share at most this part of the machine. */
const BESIDE_OPENED = 0.27
const WIDEST_BESIDE = 96

/** The Pods keep their order. */
function aroundOpened(berth: Rect, pods: readonly PodView[], opened: PodView): Found {
  const others = pods.length - 1
  const step = Math.min(WIDEST_BESIDE, (berth.width * BESIDE_OPENED) / Math.max(1, others))
  let { x } = berth
  return pods.map((pod) => {
    const place = card({ ...berth, x, width: pod === opened ? berth.width - others * step : step - GAP })
    x += place.rect.width + GAP
    return [pod.uid, pod === opened ? { ...place, shape: 'open' } : place]
  })
}

/** Lower than this it has one line of text. */
const LEAST_IN_ROW = 44
const inRowOfOwner = (rect: Rect): PodPlace => ({
  ...card(rect),
  shape: rect.height < LEAST_IN_ROW ? 'row' : 'card',
})

type Found = readonly (readonly [uid: string, place: PodPlace])[]

/** Lower than this a Pod has one line of text. */
const LEAST_CARD = 54

const card = (rect: Rect): PodPlace => ({
  rect,
  shape: rect.height < LEAST_CARD ? 'row' : 'card',
  port: { x: rect.x + rect.width / 2, y: rect.y + rect.height },
})

function inSeats(
  berth: Rect,
  pods: readonly PodView[],
  count: number,
  { large, width: room }: Layout,
): Found {
  const width = Math.min(WIDEST, (berth.width - GAP * (count - 1)) / count)
  const size = large && room > PHONE ? 'large' : 'usual'
  if (width < NARROWEST[size] || berth.height < 2 * ROW[size]) return inRows(berth, pods, ROW[size])
  const left = berth.x + (berth.width - count * width - (count - 1) * GAP) / 2
  return pods.map(({ uid, seat }) => [
    uid,
    card({ x: left + (seat ?? 0) * (width + GAP), y: berth.y, width, height: berth.height }),
  ])
}

/** Lanes rise at the right edge, beside the rows. */
const LANE_ROOM = 18
/** A narrower row has no room for a name. */
const LEAST_ROW = 44
const LEAST_IN_COLUMNS = 72

/** @param count the number of Pods to make room for */
function inRows(berth: Rect, pods: readonly PodView[], height: number, count = pods.length): Found {
  const rows = Math.max(1, Math.floor((berth.height + 4) / (height + 4)))
  const columns = Math.max(1, Math.ceil(count / rows))
  const step = (berth.width + GAP) / columns
  const width = step - GAP - LANE_ROOM
  if (berth.height < height || width < (columns > 1 ? LEAST_IN_COLUMNS : LEAST_ROW))
    return inSquares(berth, pods)
  return pods.map(({ uid }, index) => {
    const x = berth.x + Math.floor(index / rows) * step
    const rect = { x, y: berth.y + (index % rows) * (height + 4), width, height }
    const port = { x: x + width + LANE_ROOM / 2, y: rect.y + height / 2 }
    return [uid, { rect, shape: 'row', port }]
  })
}

function inSquares(berth: Rect, pods: readonly PodView[]): Found {
  const step = SQUARE + 5
  const columns = Math.max(1, Math.floor((berth.width + 5) / step))
  const rows = Math.max(1, Math.floor((berth.height + 5) / step))
  return pods.slice(0, columns * rows).map(({ uid }, index) => {
    const x = berth.x + (index % columns) * step
    const y = berth.y + Math.floor(index / columns) * step
    const rect = { x, y, width: SQUARE, height: SQUARE }
    return [uid, { rect, shape: 'square', port: { x: x + SQUARE / 2, y: y + SQUARE } }]
  })
}

/** A Pod's width is the share of its machine's CPU that it reserves. */
function toScale(berth: Rect, pods: readonly PodView[], allocatable: number, least: number): Found {
  let { x } = berth
  const widths = pods.map(({ ended, requests }) =>
    Math.max(least, widthOf(berth, ended ? 0 : requests.cpu, allocatable) - 4),
  )
  // On a phone, readable names may need more than the whole machine.
  const whole = widths.reduce((sum, width) => sum + width + 4, -4)
  const share = Math.min(1, berth.width / whole)
  return pods.map(({ uid }, index) => {
    const width = (widths[index] ?? least) * share
    const place = card({ x, y: berth.y, width, height: berth.height })
    x += width + 4
    return [uid, place]
  })
}

/** Both in milli-CPU. */
export const widthOf = (berth: Rect, cpu: number, allocatable: number): number =>
  allocatable === 0 ? 0 : (cpu / allocatable) * berth.width

// Lays out Pods in their machines. A Pod keeps its place while it lives, and has its port on its lower edge. If the places get
// too narrow, each Pod has a row. If there are too many rows, Pods are squares. Unscheduled Pods appear in the record row.

import type { PodView, StageView } from '../../../session/protocol/views.ts'
import { isSystem } from '../../cluster-state/system-pods.ts'
import type { Point, Rect } from '../layout/geometry.ts'
import { EVERY_POD, PHONE } from '../layout/geometry.ts'
import type { Layout } from '../layout/scene.ts'

/** `open`: its inside; `card`: its name, its state and its containers; `row`: one line of text; `square`: only its colour. */
export type PodShape = 'open' | 'card' | 'row' | 'square'

export interface PodPlace {
  readonly rect: Rect
  readonly shape: PodShape
  /** The position of the port, where requests enter. */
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
const WIDEST_WITH_VITALS = 320
const NARROWEST = { usual: 70, large: 80 } as const
const ROW = { usual: 26, large: 27 } as const
const SQUARE = 16
/** A Pod's name must stay readable, however little CPU the Pod requests. */
export const MIN_TO_SCALE = 64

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
  // All machines have equally many places, so that their Pods are equally wide.
  const seats = Math.max(layout.seats, seatsOf(Object.values(pods).filter(isSeen)))
  for (const [host, slot] of Object.entries(layout.podSlots)) {
    // The layer of contents draws these Pods.
    if (layout.opened === EVERY_POD && layout.closeUp.includes(host)) continue
    const own = Object.values(pods)
      .filter((pod) => pod.node === host && isSeen(pod))
      .sort((a, b) => (a.seat ?? 0) - (b.seat ?? 0))
    const allocatable = nodes[host]?.cpu.allocatable ?? 0
    const opened = own.find(({ namespace, name }) => `${namespace}/${name}` === layout.opened)
    const found =
      opened !== undefined
        ? aroundOpened(slot, own, opened)
        : layout.isToScale && allocatable > 0
          ? toScale(slot, own, allocatable, MIN_TO_SCALE)
          : inSeats(slot, own, layout.closeUp.length > 0 ? seatsOf(own) : seats, layout)
    for (const [uid, place] of found) places.set(uid, place)
    if (own.length > found.length) more[host] = own.length - found.length
  }
  return { places, more }
}

const seatsOf = (pods: readonly PodView[]): number =>
  pods.reduce((most, { seat }) => Math.max(most, (seat ?? 0) + 1), 1)

/** The opened Pod's neighbours share at most this part of the machine. */
const BESIDE_OPENED = 0.27
const WIDEST_BESIDE = 96

/** The Pods keep their order. */
function aroundOpened(slot: Rect, pods: readonly PodView[], opened: PodView): Found {
  const others = pods.length - 1
  const step = Math.min(WIDEST_BESIDE, (slot.width * BESIDE_OPENED) / Math.max(1, others))
  let { x } = slot
  return pods.map((pod) => {
    const place = card({ ...slot, x, width: pod === opened ? slot.width - others * step : step - GAP })
    x += place.rect.width + GAP
    return [pod.uid, pod === opened ? { ...place, shape: 'open' } : place]
  })
}

type Found = readonly (readonly [uid: string, place: PodPlace])[]

/** Lower than this a Pod has one line of text. */
const MIN_CARD = 54

const card = (rect: Rect): PodPlace => ({
  rect,
  shape: rect.height < MIN_CARD ? 'row' : 'card',
  port: { x: rect.x + rect.width / 2, y: rect.y + rect.height },
})

function inSeats(
  slot: Rect,
  pods: readonly PodView[],
  count: number,
  { large, width: room, hasVitals }: Layout,
): Found {
  const width = Math.min(
    hasVitals === true ? WIDEST_WITH_VITALS : WIDEST,
    (slot.width - GAP * (count - 1)) / count,
  )
  const size = large && room > PHONE ? 'large' : 'usual'
  if (width < NARROWEST[size] || slot.height < 2 * ROW[size]) return inRows(slot, pods, ROW[size])
  const left = slot.x + (slot.width - count * width - (count - 1) * GAP) / 2
  return pods.map(({ uid, seat }) => [
    uid,
    card({ x: left + (seat ?? 0) * (width + GAP), y: slot.y, width, height: slot.height }),
  ])
}

/** Lanes rise at the right edge, beside the rows. */
const LANE_ROOM = 18
/** A narrower row has no room for a name. */
const MIN_ROW = 44
const MIN_IN_COLUMNS = 72

function inRows(slot: Rect, pods: readonly PodView[], height: number): Found {
  const rows = Math.max(1, Math.floor((slot.height + 4) / (height + 4)))
  const columns = Math.max(1, Math.ceil(pods.length / rows))
  const step = (slot.width + GAP) / columns
  const width = step - GAP - LANE_ROOM
  if (slot.height < height || width < (columns > 1 ? MIN_IN_COLUMNS : MIN_ROW)) return inSquares(slot, pods)
  return pods.map(({ uid }, index) => {
    const x = slot.x + Math.floor(index / rows) * step
    const rect = { x, y: slot.y + (index % rows) * (height + 4), width, height }
    const port = { x: x + width + LANE_ROOM / 2, y: rect.y + height / 2 }
    return [uid, { rect, shape: 'row', port }]
  })
}

function inSquares(slot: Rect, pods: readonly PodView[]): Found {
  const step = SQUARE + 5
  const columns = Math.max(1, Math.floor((slot.width + 5) / step))
  const rows = Math.max(1, Math.floor((slot.height + 5) / step))
  return pods.slice(0, columns * rows).map(({ uid }, index) => {
    const x = slot.x + (index % columns) * step
    const y = slot.y + Math.floor(index / columns) * step
    const rect = { x, y, width: SQUARE, height: SQUARE }
    return [uid, { rect, shape: 'square', port: { x: x + SQUARE / 2, y: y + SQUARE } }]
  })
}

/** A Pod's width is the share of its machine's CPU that it reserves. */
function toScale(slot: Rect, pods: readonly PodView[], allocatable: number, least: number): Found {
  let { x } = slot
  const widths = pods.map(({ ended, requests }) =>
    Math.max(least, widthOf(slot, ended ? 0 : requests.cpu, allocatable) - 4),
  )
  // On a phone, readable names may need more than the whole machine.
  const whole = widths.reduce((sum, width) => sum + width + 4, -4)
  const share = Math.min(1, slot.width / whole)
  return pods.map(({ uid }, index) => {
    const width = (widths[index] ?? least) * share
    const place = card({ x, y: slot.y, width, height: slot.height })
    x += width + 4
    return [uid, place]
  })
}

/** Both in milli-CPU. */
export const widthOf = (slot: Rect, cpu: number, allocatable: number): number =>
  allocatable === 0 ? 0 : (cpu / allocatable) * slot.width

// Lays out the stage, in pixels. A Pod hangs between two lines: its desired state comes from kube-apiserver's line above, and
// its clients come from a Service's line below. The user, etcd, the controllers and the scheduler sit on the upper line, and
// machines hang under it. So every connection is short and vertical. The order never changes; a step's subject gets the space.
// The layout depends only on the moment, and not on how the reader got there. Pure.

import { fleetIn, tileOf } from '../fleet/fleet-places.ts'
import { closeUpWidths, fittingCloseUp, stackIn } from './close-up.ts'
import { placeControlPlane } from './control-plane-places.ts'
import type { Rect } from './geometry.ts'
import { PHONE } from './geometry.ts'
import type { Heights, Sizes } from './heights.ts'
import { CLIENT_STEM, heightsOf, MAX_COLUMNS, machinesOf, ROW_GAP, sizesOf } from './heights.ts'
import type { Layout, Scene, TrafficLane } from './scene.ts'

/** Between the machines and the timing chart. */
const TIMING_GAP = 20
/** Below a fleet's tiles. */
const ZOOM_BUTTONS = 32
const DOCKER_SHARE = 0.21

/** Programs on a machine's upper edge, always in this order. */
export const PROGRAMS = ['kubelet', 'dockershim', 'dockerd', 'containerd', 'cni', 'kube-proxy'] as const
type Program = (typeof PROGRAMS)[number]
const PROGRAM_HEIGHT = 26
/** A letter of a program's name is about so wide. */
const MAX_LETTER = 7.6

interface Column {
  readonly x: number
  readonly width: number
}

export function layOut(scene: Scene): Layout {
  const { topology, width, height, large } = scene
  const sizes = sizesOf(scene)
  const heights = heightsOf(scene, sizes)
  const closeUp = fittingCloseUp(scene, heights.machine)
  if (closeUp.length < scene.closeUp.length) return layOut({ ...scene, closeUp, opened: null })
  const pad = width < PHONE ? 8 : sizes.pad
  const docker = topology.hosts.find(({ role }) => role === 'docker')?.name
  const whole: Column = { x: pad, width: width - 2 * pad }
  const [beside, cluster] = columnsOf(scene, whole, docker, sizes.gap)
  const hasClientBoxes = heights.above > 0
  const rows = Math.ceil(machinesOf(scene).length / MAX_COLUMNS) || 1
  const machines = heights.machine * rows + ROW_GAP * (rows - 1)
  const { top } = heights
  const lineY = top + heights.above + (hasClientBoxes ? CLIENT_STEM : 0)
  const control = placeControlPlane({
    topology,
    x: cluster.x,
    width: cluster.width,
    top,
    clientBoxHeight: heights.above,
    lineY,
    lineHeight: heights.line,
    clientBoxes: heights.clientBoxes,
    isMemory: scene.isMemory,
    hasWindows: scene.hasWindows,
    large,
    gap: sizes.gap,
  })
  const machineY = lineY + heights.line + sizes.hang
  const rowHeight = heights.machine
  const inLine = heights.line > sizes.line ? scene.inLine : null
  const grid = machineGrid(scene, cluster, { y: machineY, height: rowHeight, ...sizes })
  const nodes: Record<string, Rect> = { ...grid }
  if (docker !== undefined && beside !== null)
    nodes[docker] = { x: beside.x, y: machineY, width: beside.width, height: machines }
  const bottom = Math.max(machineY + rowHeight, ...Object.values(nodes).map((card) => card.y + card.height))
  const fleet =
    topology.fleet === undefined
      ? null
      : fleetIn(topology.fleet, {
          x: cluster.x,
          y: machineY + fleetHead - 8,
          width: cluster.width,
          height: Math.max(
            60,
            height -
              machineY -
              fleetHead -
              Math.max(heights.lane, ZOOM_BUTTONS) -
              heights.band -
              heights.trafficLane -
              heights.chart -
              8,
          ),
        })
  const low = fleet === null ? bottom : fleet.rect.y + fleet.rect.height
  const below = placeBelow(scene, {
    cluster,
    beside,
    docker,
    low,
    heights,
    entrance: nodes[scene.entrance ?? ''],
  })
  const lists =
    heights.list === 0
      ? null
      : Object.fromEntries(Object.entries(nodes).map(([host, card]) => [host, listOf(card, heights.list)]))
  const inside: Rect = {
    x: cluster.x + 14,
    y: lineY + sizes.line - 4,
    width: cluster.width - 28,
    height: heights.line - sizes.line - 8,
  }
  const { podSlots, stacks, programs } = placeInMachines(scene, nodes, sizes, heights.list)
  return {
    width,
    height,
    large,
    clientBoxes: heights.clientBoxes,
    isMemory: scene.isMemory,
    ...control,
    // An open line is full.
    recordRow: inLine !== null ? { ...control.recordRow, width: 0 } : control.recordRow,
    nodes,
    fleet,
    podSlots,
    stacks,
    closeUp: scene.closeUp,
    opened: scene.opened,
    lists,
    admission: inLine === 'admission' ? inside : null,
    records: inLine === 'records' ? recordsAbove(grid, inside) : {},
    timing:
      heights.timing === 0
        ? null
        : { x: cluster.x, y: low + TIMING_GAP, width: cluster.width, height: heights.timing - TIMING_GAP },
    seats: Math.max(1, scene.seats),
    hasVitals: scene.hasVitals === true,
    // Strips beside a close-up are too narrow to be compared.
    isToScale: scene.isToScale && scene.closeUp.length === 0,
    processes: { ...programs, ...control.processes },
    ...below,
  }
}

/** The papers begin right below the line's name. */
const recordsAbove = (machines: Layout['nodes'], { y, height }: Rect): Layout['records'] =>
  Object.fromEntries(
    Object.entries(machines).map(([host, { x, width }]) => [
      host,
      { x: x + 7, y: y - 6, width: width - 14, height: height + 8 },
    ]),
  )

/** The room for Pods in each machine, and the places of its programs. */
function placeInMachines(scene: Scene, nodes: Layout['nodes'], sizes: Sizes, list: number) {
  const podSlots: Record<string, Rect> = {}
  const stacks: Record<string, Rect> = {}
  const programs: Record<string, Rect> = {}
  for (const [host, card] of Object.entries(nodes)) {
    const slot = slotOf(card, sizes, scene, list)
    const stack = scene.opened === null && scene.closeUp.includes(host) ? stackIn(host, slot, scene) : null
    podSlots[host] = stack?.slot ?? slot
    Object.assign(programs, Object.fromEntries(programPlaces(host, card, scene)), stack?.programs)
    const [first] = Object.values(stack?.programs ?? {})
    if (first !== undefined) stacks[host] = { ...first, y: slot.y, height: slot.height }
  }
  return { podSlots, stacks, programs }
}

/** Docker's machine stands on the left, outside the cluster. */
function columnsOf(
  { width, isDockerAlone }: Scene,
  whole: Column,
  docker: string | undefined,
  gap: number,
): readonly [beside: Column | null, cluster: Column] {
  if (docker === undefined) return [null, whole]
  if (isDockerAlone) {
    const alone = { x: (width - Math.min(whole.width, 420)) / 2, width: Math.min(whole.width, 420) }
    return [alone, alone]
  }
  const own = Math.max(96, whole.width * DOCKER_SHARE)
  const x = whole.x + own + gap * 2
  return [
    { x: whole.x, width: own },
    { x, width: whole.x + whole.width - x },
  ]
}

interface Row {
  readonly y: number
  readonly height: number
  readonly gap: number
}

/** The words in a narrower Pod would be cut. */
const MIN_POD = 130
/** The subject is so much wider than the others where its Pods would be too narrow. */
const SUBJECT_WIDTH = 1.7

/** Machines are equally wide, so that their Pods can be compared. If space is short, a single subject gets more of it. */
function machineGrid(scene: Scene, { x, width }: Column, row: Row): Record<string, Rect> {
  const { seats, subject } = scene
  const names = machinesOf(scene)
  const rows = Math.ceil(names.length / MAX_COLUMNS)
  const columns = Math.ceil(names.length / rows)
  const across = (width - row.gap * (columns - 1)) / columns
  const room = width - row.gap * (columns - 1)
  const isClose = names.some((name) => scene.closeUp.includes(name))
  const isCramped = subject !== null && names.includes(subject) && across / seats < MIN_POD
  if (rows === 1 && (isClose || isCramped)) {
    const share = room / (columns - 1 + SUBJECT_WIDTH)
    const widths = isClose
      ? closeUpWidths(scene, names, room)
      : names.map((name) => share * (name === subject ? SUBJECT_WIDTH : 1))
    let left = x
    return Object.fromEntries(
      names.map((name, index) => {
        const rect = { x: left, y: row.y, width: widths[index] ?? 0, height: row.height }
        left += rect.width + row.gap
        return [name, rect]
      }),
    )
  }
  return Object.fromEntries(
    names.map((name, index) => [
      name,
      {
        x: x + (index % columns) * (across + row.gap),
        y: row.y + Math.floor(index / columns) * (row.height + ROW_GAP),
        width: across,
        height: row.height,
      },
    ]),
  )
}

const slotOf = (card: Rect, { head, foot }: Sizes, { areMachinesCollapsed }: Scene, list: number): Rect => ({
  x: card.x + 12,
  y: card.y + head,
  width: card.width - 24,
  height: card.height - head - (areMachinesCollapsed ? 8 : foot) - (list > 0 ? list + LIST_LANE : 0),
})

/** Between the ports of a machine's Pods and its own list. */
const LIST_LANE = 24
const listOf = (card: Rect, height: number): Rect => ({
  x: card.x + 10,
  y: card.y + card.height - height - 10,
  width: card.width - 20,
  height,
})

/** If the names of all programs don't fit, the stage hides these programs, in this order. */
const FIRST_TO_GO = ['cni', 'containerd', 'kube-proxy']

function legible<Named extends { readonly kind: string }>(
  programs: readonly Named[],
  { large }: Scene,
  width: number,
): readonly Named[] {
  const [letter, frame] = large ? [9, 16] : [7, 12]
  const isFitting = (some: readonly Named[]): boolean =>
    some.reduce((sum, { kind }) => sum + kind.length * letter + frame, 0) <= width
  return FIRST_TO_GO.reduce<readonly Named[]>(
    (left, kind) => (isFitting(left) ? left : left.filter((program) => program.kind !== kind)),
    programs,
  )
}

/** Programs stand on the upper edge. The watch of one that is not shown ends at the middle of its machine. */
function programPlaces(host: string, card: Rect, scene: Scene): [id: string, place: Rect][] {
  const { topology, programs, subject } = scene
  const all = topology.processes.filter((process) => process.host === host)
  const shown = all
    .filter(({ kind }) => programs.includes(kind))
    .sort((a, b) => PROGRAMS.indexOf(a.kind as Program) - PROGRAMS.indexOf(b.kind as Program))
  // Docker's bridge has a longer name than a cluster's.
  const lettersOf = (kind: string): number => Math.max(6, kind.length) + 3
  const letters = shown.reduce((sum, { kind }) => sum + lettersOf(kind), 0)
  // Beside a single subject the others are narrow, and their programs have nothing to say.
  const isAside = subject !== null && subject !== host && letters * MAX_LETTER > card.width
  // In a close-up, only the machine of an opened Pod has programs on its edge.
  const isBare = scene.closeUp.length > 0 && (scene.opened === null || !scene.closeUp.includes(host))
  const own = isAside || isBare ? [] : legible(shown, scene, card.width)
  const weights = own.map(({ kind }) => lettersOf(kind))
  const sum = weights.reduce((all, weight) => all + weight, 0)
  const room = card.width - 16 - 4 * (own.length - 1)
  let { x } = card
  x += 8
  const places = new Map<string, Rect>()
  own.forEach(({ id, kind }, index) => {
    const share = (room * (weights[index] ?? 0)) / sum
    const width = Math.min(share, MAX_LETTER * lettersOf(kind))
    places.set(id, { x, y: card.y - PROGRAM_HEIGHT / 2, width, height: PROGRAM_HEIGHT })
    x += width + 4
  })
  const middle: Rect = { x: card.x + card.width / 2, y: card.y, width: 0, height: 0 }
  return all.map(({ id }) => [id, places.get(id) ?? middle])
}

interface Below {
  readonly cluster: Column
  readonly beside: Column | null
  readonly docker: string | undefined
  /** The lower edge of the machines. */
  readonly low: number
  readonly heights: Heights
  /** The machine at which all requests enter, if machines show their lists. */
  readonly entrance: Rect | undefined
}

/** Places the Service's line, the traffic lane under it, and the chart. */
function placeBelow(
  { service }: Scene,
  { cluster, beside, docker, low, heights, entrance }: Below,
): Pick<Layout, 'service' | 'band' | 'trafficLanes' | 'charts'> {
  const band =
    heights.list > 0
      ? { ...cluster, y: low - heights.list - 10, height: heights.list + 10 }
      : heights.band > 0
        ? { ...cluster, y: low + heights.lane, height: heights.band }
        : null
  const trafficLaneY =
    low + heights.lane + heights.band + (heights.trafficLane > 0 ? heights.trafficLane - 14 : -14)
  const chartY = trafficLaneY + 30
  const trafficLanes: Record<string, TrafficLane> = {}
  const charts: Record<string, Rect> = {}
  const add = (name: string, { x, width }: Column): void => {
    const entryX =
      heights.list > 0 && entrance !== undefined ? entrance.x + entrance.width / 2 : x + width / 2
    if (heights.trafficLane > 0) trafficLanes[name] = { from: x, to: x + width, entryX, y: trafficLaneY }
    if (heights.chart > 0) charts[name] = { x, y: chartY, width, height: heights.chart - 30 }
  }
  if (service !== null) add(service, cluster)
  if (docker !== undefined && beside !== null) add(docker, beside)
  return { service, band, trafficLanes, charts }
}

/** The space above the tiles for their summary line. */
export const fleetHead = 34

/** The place of a process. A fleet draws a node and its processes as one tile. */
export function placeOf({ processes, fleet, nodes }: Layout, id: string): Rect | undefined {
  const own = processes[id] ?? nodes[id]
  if (own !== undefined || fleet === null) return own
  const index = fleet.hosts.indexOf(id.split('/')[0] ?? '')
  return index < 0 ? undefined : tileOf(fleet, index)
}

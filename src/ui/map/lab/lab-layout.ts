// Lays out the lab's Map. It shows everything at once, and nothing moves when a Pod or the first Service appears. A low Map
// drops subtitles and programs, and a large one is magnified. Pure.

import { textWidth } from '../../design/text-width.ts'
import { fleetIn } from '../fleet/fleet-places.ts'
import type { Rect } from '../layout/geometry.ts'
import { PHONE } from '../layout/geometry.ts'
import { MAX_COLUMNS, machinesOf, ROW_GAP } from '../layout/heights.ts'
import type { Column } from '../layout/layout.ts'
import { columnsOf, FIRST_TO_GO, fleetHead, machineGrid, openColumns, PROGRAMS } from '../layout/layout.ts'
import type { Layout, Scene, TrafficLane } from '../layout/scene.ts'
import { placeControlPlane } from './control-plane-places.ts'

/** The space that the complete Map needs without scaling. */
const FULL = { width: 954, height: 440 }
const MAX_ZOOM = 1.7
/** In front of a class, the smallest words have 16 pixels. */
const PRESENT_ZOOM = 16 / 13
const LOW = 410

/** `hang` lies above the machines and `lane` below them. `band` is the open Service's line. */
const USUAL = { pad: 14, gap: 14, hang: 34, lane: 38, band: 40 }
const TIGHT = { pad: 10, gap: 8, hang: 24, lane: 28, band: 34 }
const THIN_BAND = 26
const BAND_GAP = 6
/** A machine's name and switch, and its row of programs. */
const HEAD = 38
const PROGRAM_ROW = 32
const MACHINE = { least: 60, withPrograms: 134, most: 176 }

function zoomOf({ width, height, topology }: Scene, isPresent: boolean): number {
  // A fleet's tiles fill any room, and have a zoom of their own.
  if (topology.fleet !== undefined) return 1
  const fitting = Math.min(width / FULL.width, height / FULL.height, MAX_ZOOM)
  return Math.max(fitting, isPresent && width > PHONE ? PRESENT_ZOOM : 1)
}

export function layOutLab(scene: Scene, isPresent: boolean): Layout {
  const { topology, services, isSideBySide } = scene
  const zoom = zoomOf(scene, isPresent)
  const [width, height] = [scene.width / zoom, scene.height / zoom]
  const rows = Math.ceil(machinesOf(scene).length / MAX_COLUMNS) || 1
  // Side by side, the lines are too short for clients, which get a row below them.
  const thinBands = (isSideBySide ? 1 : Math.max(0, services.length - 1)) * (THIN_BAND + BAND_GAP)
  const isLow = height - thinBands - (rows - 1) * (MACHINE.least + ROW_GAP) < LOW
  const { pad, gap, hang, lane, band } = isLow || width < PHONE ? TIGHT : USUAL
  const docker = topology.hosts.find(({ role }) => role === 'docker')?.name
  const [beside, cluster] = columnsOf(scene, { x: pad, width: width - 2 * pad }, docker, gap)
  const placeFrom = (top: number) => placeControlPlane({ ...cluster, topology, top, isLow })
  // The first Service's room is kept, unless the machines need it.
  const below =
    services.length === 0 && (rows > 1 || topology.fleet !== undefined) ? 0 : lane + band + thinBands
  const room = height - placeFrom(pad).bottom - hang - below - pad - ROW_GAP * (rows - 1)
  const rowHeight = Math.max(MACHINE.least, Math.min(MACHINE.most, room / rows))
  const spare = topology.fleet === undefined ? Math.max(0, room - rows * rowHeight) : 0
  const { hull, bottom, ...control } = placeFrom(pad + spare / 2)
  const y = bottom + hang
  const machines =
    topology.fleet === undefined ? rows * (rowHeight + ROW_GAP) - ROW_GAP : Math.max(MACHINE.least, room)
  const nodes = machineGrid(scene, cluster, { y, height: rowHeight, gap })
  if (docker !== undefined && beside !== null) nodes[docker] = { ...beside, y, height: machines }
  const first: Rect = { ...cluster, y: y + machines + lane, height: band }
  const tiles: Rect = { ...cluster, y: y + fleetHead - 8, height: machines - fleetHead + 8 }
  const opened = openColumns(services, isSideBySide, cluster, gap)
  const { podSlots, programs } = placeInMachines(scene, nodes, !isLow && rowHeight >= MACHINE.withPrograms)
  return {
    lab: { zoom, isLow, hull },
    width,
    height,
    nodes,
    podSlots,
    ...control,
    large: false,
    clientBoxes: 'tabs',
    isMemory: false,
    seats: 1,
    isToScale: scene.isToScale,
    lists: null,
    admission: null,
    records: {},
    stacks: {},
    closeUp: [],
    opened: null,
    owners: null,
    timing: null,
    windows: [],
    charts: {},
    processes: { ...programs, ...control.processes },
    fleet: topology.fleet === undefined ? null : fleetIn(topology.fleet, tiles),
    isSideBySide,
    bands: Object.fromEntries(
      services.map((name, index) => [name, { ...bandAt(first, isSideBySide ? 0 : index), ...opened[name] }]),
    ),
    trafficLanes: trafficLanesOf(
      scene,
      first,
      opened,
      docker === undefined || beside === null ? null : { name: docker, ...beside },
    ),
  }
}

const bandAt = (first: Rect, index: number): Rect =>
  index === 0
    ? first
    : { ...first, y: first.y + first.height + index * (THIN_BAND + BAND_GAP) - THIN_BAND, height: THIN_BAND }

/** The room of a Service's count of endpoints, and that of its name without the name itself. */
const BAND_WORDS = { count: 110, kind: 90 }

/** Clients, including those inside the cluster, move within the open Service's line, between its labels. */
function trafficLanesOf(
  { services: [open], hasRequests, isSideBySide }: Scene,
  band: Rect,
  opened: Readonly<Record<string, Column>>,
  docker: (Column & { readonly name: string }) | null,
): Layout['trafficLanes'] {
  if (!hasRequests) return {}
  const trafficLane = (from: number, to: number): TrafficLane => ({
    from,
    to,
    entryX: (from + to) / 2,
    y: band.y + (isSideBySide ? band.height + BAND_GAP + THIN_BAND / 2 : band.height / 2),
  })
  const words = textWidth(open?.split('/')[1] ?? '', 16) + BAND_WORDS.kind
  const from = band.x + Math.max(words, band.width * 0.25)
  const to = band.x + band.width - Math.max(BAND_WORDS.count, band.width * 0.25)
  const lanes = Object.entries(opened).map(([name, { x, width }]) => [
    name,
    isSideBySide ? trafficLane(x, x + width) : trafficLane(from, to),
  ])
  return {
    ...Object.fromEntries(lanes),
    ...(docker === null ? {} : { [docker.name]: trafficLane(docker.x, docker.x + docker.width) }),
  }
}

const chipWidth = (kind: string): number => Math.max(30, Math.round(textWidth(kind, 12.5)) + 13)
const CHIP_GAP = 4

/** Programs stand in a row below the machine's name. One without room has a place without size, where its lines end. */
function placeInMachines({ topology }: Scene, nodes: Layout['nodes'], hasPrograms: boolean) {
  const podSlots: Record<string, Rect> = {}
  const programs: Record<string, Rect> = {}
  for (const [host, card] of Object.entries(nodes)) {
    const inset = card.width < 150 ? 6 : 12
    const top = HEAD + (hasPrograms ? PROGRAM_ROW : 0)
    const foot = card.height < 100 ? 6 : 12
    const slot = {
      x: card.x + inset,
      y: card.y + top,
      width: card.width - 2 * inset,
      height: card.height - top - foot,
    }
    podSlots[host] = slot
    const own = topology.processes.filter((process) => process.host === host)
    for (const { id } of own)
      programs[id] = { x: card.x + Math.min(42, card.width / 2), y: card.y, width: 0, height: 0 }
    const all = hasPrograms ? PROGRAMS.flatMap((kind) => own.filter((one) => one.kind === kind)) : []
    const fits = (some: typeof own): boolean =>
      some.reduce((sum, { kind }) => sum + chipWidth(kind) + CHIP_GAP, -CHIP_GAP) <= slot.width
    const shown = FIRST_TO_GO.reduce(
      (left, kind) => (fits(left) ? left : left.filter((one) => one.kind !== kind)),
      all,
    )
    let { x } = slot
    for (const { id, kind } of shown) {
      programs[id] = { x, y: card.y + HEAD, width: chipWidth(kind), height: 24 }
      x += chipWidth(kind) + CHIP_GAP
    }
  }
  return { podSlots, programs }
}

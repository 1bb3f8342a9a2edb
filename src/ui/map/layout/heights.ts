// The heights of the stage's parts, from top to bottom. The subject gets the space, and parts that don't fit collapse. Pure.

import { mastersOf } from './control-plane-places.ts'
import type { ClientBoxes, Scene } from './scene.ts'

export interface Sizes {
  readonly pad: number
  readonly gap: number
  readonly tab: number
  readonly open: number
  /** The height of etcd when it is the subject and machines with Pods are shown too. */
  readonly memory: number
  /** Several machines of the control plane. */
  readonly masters: number
  readonly line: number
  /** Between the upper line and the machines. */
  readonly hang: number
  readonly head: number
  /** Below the Pods of a machine, where their ports are. */
  readonly foot: number
  readonly band: number
  readonly trafficLane: number
  readonly chart: number
  /** Between the lower edge of a machine and the Service's line. */
  readonly lane: number
}

const USUAL: Sizes = {
  pad: 14,
  gap: 14,
  tab: 32,
  open: 130,
  memory: 132,
  masters: 194,
  line: 46,
  hang: 38,
  head: 40,
  foot: 22,
  band: 42,
  trafficLane: 42,
  chart: 94,
  lane: 32,
}
const LARGE: Sizes = {
  pad: 12,
  gap: 10,
  tab: 34,
  open: 116,
  memory: 118,
  masters: 170,
  line: 46,
  hang: 38,
  head: 42,
  foot: 20,
  band: 42,
  trafficLane: 42,
  chart: 92,
  lane: 32,
}
/** The sizes for a phone's low Map, which has no programs between the line and the machines. */
const SMALLEST: Sizes = { ...LARGE, pad: 10, line: 42, hang: 16 }
const MIN_MACHINE = 118
/** A machine whose Pods show their use. */
const WITH_VITALS = { least: 200, most: 310 }
const SMALL = 400
const ROOMY = 560
const MIN_IN_SMALL = 88
/** Its name, and a row of squares. */
const LOWEST_MACHINE = 56
/** Between two rows of machines, for the programs on the upper edge of the second. */
export const ROW_GAP = 24
const MAX_MACHINE = 270
const MAX_MEMORY = 380
/** A machine's height while etcd is the subject. */
const BESIDE_MEMORY = 170
/** More Pods need a second row of squares. */
const MAX_IN_A_ROW = 10
/** A heading and four Pods. */
const LIST = 108
const MIN_WITH_LIST = 240
const MAX_WITH_LIST = 400
/** The height of kube-apiserver's line while it shows the admission box. */
const ADMISSION_BOX = { least: 120, most: 280 }
/** The line is so much higher while it holds papers. */
const PAPERS: Readonly<Record<string, number>> = { records: 72, contents: 56 }
const MAX_CLOSE_UP = 390
/** Lower machines could not show a Pod from inside, or four programs above each other. */
const MIN_CLOSE_UP = { pod: 300, programs: 190 }
const MIN_ABOVE_LIVES = 340
/** A row for each member of etcd or for each window, and the axis. */
const TIMING = 128
const MIN_FOR_TIMING = 500
/** A window's command, seven rows and its count. */
const MAX_WINDOW = 300
const MORE_FOR_CHART = 90
/** This many machines fit side by side; more take two rows. */
export const MAX_COLUMNS = 6
/** In pixels; 0: the part is not there. */
export interface Heights {
  readonly clientBoxes: ClientBoxes
  /** The boxes on kube-apiserver's line. */
  readonly above: number
  /** kube-apiserver's line. */
  readonly line: number
  readonly machine: number
  readonly band: number
  readonly trafficLane: number
  readonly chart: number
  /** The part of a machine that has its list of Pods. */
  readonly list: number
  /** Between the machines and the Service's line. */
  readonly lane: number
  /** The timing chart of the subject. */
  readonly timing: number
  /** The margin above the diagram. */
  readonly top: number
}

export const sizesOf = ({ large, height, programs }: Scene): Sizes =>
  large ? (height < SMALL && programs.length === 0 ? SMALLEST : LARGE) : USUAL

/** Parts that don't fit are collapsed, the chart first. */
export function heightsOf(scene: Scene, sizes: Sizes): Heights {
  if (!scene.hasLists || scene.service === null) return usualHeights(scene, sizes)
  // The lists are the Service's line in pieces, one in each machine.
  const whole = usualHeights({ ...scene, service: null }, sizes)
  if (whole.machine < MIN_WITH_LIST) return usualHeights(scene, sizes)
  return { ...whole, machine: whole.machine + whole.lane, lane: 0, list: LIST }
}

function usualHeights(scene: Scene, sizes: Sizes): Heights {
  const several = mastersOf(scene.topology).length > 1
  const rows = Math.ceil(machinesOf(scene).length / MAX_COLUMNS) || 1
  let band = scene.service === null ? 0 : sizes.band
  // Without client traffic there is room for two records in etcd, at any font size.
  const open = scene.hasRequests || scene.height < ROOMY ? sizes.open : USUAL.open
  const full = {
    open: several ? sizes.masters : scene.isMemory ? sizes.memory : open,
    tabs: several ? sizes.masters : sizes.tab,
    collapsed: 0,
  }
  // On a phone, the subject needs all the room.
  const isCrowded =
    scene.height < SMALL && (scene.inLine !== null || scene.hasVitals === true || scene.closeUp.length > 0)
  let clientBoxes = isCrowded ? 'collapsed' : scene.clientBoxes
  let chart = scene.hasRequests ? sizes.chart : 0
  let trafficLane = scene.hasTrafficLane ? sizes.trafficLane : 0
  const lane = scene.service !== null || scene.hasRequests ? sizes.lane : 0
  let line = sizes.line + (several ? 0 : (PAPERS[scene.inLine ?? ''] ?? 0))
  const rest = (): number =>
    scene.height -
    2 * sizes.pad -
    full[clientBoxes] -
    (full[clientBoxes] > 0 ? CLIENT_STEM : 0) -
    line -
    sizes.hang -
    ROW_GAP * (rows - 1) -
    lane -
    band -
    trafficLane -
    chart
  // On a low Map, client traffic matters more than the insides of Pods.
  const usual =
    scene.hasVitals === true ? WITH_VITALS.least : scene.height < SMALL ? MIN_IN_SMALL : MIN_MACHINE
  const most = maxMachine(scene, usual)
  const least = Math.min(
    most,
    scene.closeUp.length === 0 ? usual : MIN_CLOSE_UP[scene.opened === null ? 'programs' : 'pod'],
  )
  const isTight = (): boolean => rest() / rows < least
  const collapse = (): void => {
    if (isTight() && clientBoxes === 'open') clientBoxes = 'tabs'
  }
  // Client boxes that the reader has seen stay, unless the subject needs their space.
  if (scene.introduced === 'already' && isPlain(scene)) {
    const wanted = clientBoxes
    clientBoxes = 'open'
    if (rest() / rows < most) clientBoxes = wanted
  }
  // The subject collapses last.
  if (!scene.isMemory) collapse()
  if (isTight()) chart = 0
  if (isTight()) trafficLane = 0
  if (scene.isMemory) collapse()
  if (rest() / rows < LOWEST_MACHINE) band = 0
  // As the subject, etcd gets the room that the machines do not need.
  const isWide = scene.isMemory && clientBoxes === 'open'
  const hasLives = scene.opened !== null && scene.inLine === null && rest() - TIMING >= MIN_ABOVE_LIVES
  const isTimed =
    (isWide || scene.hasWindows || hasLives) && !scene.hasRequests && scene.height >= MIN_FOR_TIMING
  const timing = isTimed ? TIMING : 0
  const grown = (limit: number): number =>
    Math.min(limit, full[clientBoxes] + Math.max(0, rest() - most * rows - timing))
  if (isWide) full.open = grown(MAX_MEMORY)
  if (scene.hasWindows) full.tabs = grown(MAX_WINDOW)
  if (scene.inLine === 'admission' && !several) {
    const room = Math.min(
      ADMISSION_BOX.most,
      line + rest() - rows * (scene.height < SMALL ? LOWEST_MACHINE : MIN_MACHINE),
    )
    if (room >= ADMISSION_BOX.least) line = room
  }
  const machine = Math.min(most, Math.max(LOWEST_MACHINE, (rest() - timing) / rows))
  const above = full[clientBoxes]
  const own =
    (above > 0 ? above + CLIENT_STEM : 0) + line + sizes.hang + machine * rows + ROW_GAP * (rows - 1)
  const below = lane + band + trafficLane + chart + timing
  // Client boxes come and go between two steps. Their space is reserved, so the machines' lower edge doesn't move.
  const withClientBoxes = full.open + CLIENT_STEM + sizes.line + sizes.hang + MAX_MACHINE
  const kept = scene.introduced === 'never' ? own : Math.max(own, withClientBoxes)
  // The tiles of a large cluster fill the room.
  const isFull = scene.topology.fleet !== undefined
  const left = isFull ? 0 : Math.max(0, scene.height - 2 * sizes.pad - kept - below)
  const more = chart > 0 ? Math.min(MORE_FOR_CHART, left) : 0
  const ground = Math.min(scene.height - sizes.pad - below - more, sizes.pad + (left - more) / 2 + kept)
  return {
    top: isFull ? sizes.pad : Math.max(sizes.pad, ground - own),
    clientBoxes,
    above,
    line,
    machine,
    list: 0,
    band,
    trafficLane,
    chart: chart + more,
    lane,
    timing,
  }
}

/** Machines, and nothing that needs more room than they do. */
const isPlain = ({ isMemory, inLine, hasLists, hasWindows, closeUp }: Scene): boolean =>
  !isMemory && inLine === null && closeUp.length === 0 && !hasLists && !hasWindows

function maxMachine(scene: Scene, least: number): number {
  const { isMemory, areMachinesCollapsed, seats, service, hasLists } = scene
  if (hasLists && service === null) return MAX_WITH_LIST
  if (scene.closeUp.length > 0) return MAX_CLOSE_UP
  if (scene.hasWindows) return LOWEST_MACHINE
  if (!isMemory) return scene.hasVitals === true ? WITH_VITALS.most : MAX_MACHINE
  if (!areMachinesCollapsed) return BESIDE_MEMORY
  return service !== null || seats > MAX_IN_A_ROW ? least : LOWEST_MACHINE
}

/** Between the components and kube-apiserver's line. */
export const CLIENT_STEM = 20

const byNumber = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true })

/** Machines of the cluster, in the order of their names. */
export const machinesOf = ({ topology: { hosts, fleet } }: Scene): readonly string[] =>
  fleet !== undefined
    ? []
    : hosts
        .filter(({ role }) => role === 'node')
        .map(({ name }) => name)
        .sort(byNumber)

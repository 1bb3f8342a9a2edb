// Lays out the boxes on kube-apiserver's line: the user, etcd with its records, the controllers and the scheduler. With several
// apiservers, each control plane machine is a column that ends in its piece of the line. Pure.

import type { Rect } from './geometry.ts'
import { PHONE } from './geometry.ts'
import type { ClientBoxes, Layout, Topology } from './scene.ts'

export interface ControlPlaneSpace {
  readonly topology: Topology
  readonly x: number
  readonly width: number
  readonly top: number
  readonly clientBoxHeight: number
  readonly lineY: number
  readonly lineHeight: number
  readonly clientBoxes: ClientBoxes
  readonly isMemory: boolean
  readonly hasWindows: boolean
  readonly large: boolean
  readonly gap: number
}

type Placed = Pick<Layout, 'line' | 'balancer' | 'etcd' | 'recordRow' | 'masters' | 'processes' | 'windows'>

/** Shares of the line's width: the reader, etcd, the controllers, the scheduler. */
type Weights = readonly [you: number, etcd: number, controllers: number, scheduler: number]

const OPEN: Weights = [0.13, 0.41, 0.23, 0.23]
const MEMORY: Weights = [0.12, 0.6, 0.14, 0.14]
/** A projector and a phone have room for the subject only. */
const LARGE_MEMORY: Weights = [0.2, 0.8, 0, 0]
/** In little room etcd's records stand elsewhere. */
const LARGE: Weights = [0.17, 0.33, 0.25, 0.25]
/** Your windows need the room of etcd. On a phone they need all. */
const BESIDE_WINDOWS: Weights = [0.66, 0, 0.175, 0.165]
const WINDOWS_ALONE: Weights = [1, 0, 0, 0]
/** One window polls, and one watches. */
export const WINDOWS = 2
const WINDOW_GAP = 10
/** The line's own name takes so much of it. */
const NAME = 170
const LARGE_NAME = 182
const ETCD_TITLE = 29
const MEMBER = 30
/** Under the members, for the line between the first and the last. */
const ETCD_FOOT = 13
const BALANCER = 10

/** The machines with an apiserver. */
export const mastersOf = ({ processes }: Topology): readonly string[] => [
  ...new Set(processes.filter(({ kind }) => kind === 'kube-apiserver').map(({ host }) => host)),
]

export function placeControlPlane(space: ControlPlaneSpace): Placed {
  const { topology, x, width, lineY, lineHeight } = space
  const servers = topology.processes.filter(({ kind }) => kind === 'kube-apiserver')
  if (servers.length > 1) return space.clientBoxes === 'collapsed' ? placePieces(space) : placeMasters(space)
  if (servers.length === 0) return placeYou(space)
  const line: Rect = { x, y: lineY, width, height: lineHeight }
  const own = Object.fromEntries(servers.map(({ id }) => [id, line]))
  const members = topology.processes.filter(({ kind }) => kind === 'etcd').map(({ id }) => id)
  const name = space.large ? LARGE_NAME : NAME
  const inLine: Rect = {
    x: x + name,
    y: lineY + 5,
    width: Math.max(0, width - name - 10),
    height: lineHeight - 10,
  }
  const { etcd, ...others } = boxesIn(space, weightsOf(space, members.length))
  const beside = space.isMemory ? lowered(others, MAX_BESIDE) : others
  const { you, controllers, scheduler } = space.hasWindows
    ? { ...lowered(others, TAB), you: others.you }
    : beside
  const byKind: Readonly<Record<string, Rect>> = {
    kubectl: you,
    'kube-controller-manager': controllers,
    'kube-scheduler': scheduler,
  }
  const clientBoxes = topology.processes.flatMap(({ id, kind }): [string, Rect][] =>
    byKind[kind] === undefined ? [] : [[id, byKind[kind]]],
  )
  const isOpen = space.clientBoxes === 'open'
  return {
    line,
    balancer: null,
    etcd: isOpen ? etcd : null,
    recordRow: isOpen ? recordRowIn(etcd, space) : inLine,
    masters: {},
    processes: { ...own, ...Object.fromEntries(clientBoxes), ...membersIn(members, etcd, space) },
    windows: space.hasWindows ? windowsIn(you) : [],
  }
}

function weightsOf(
  { clientBoxes, isMemory, hasWindows, large, width }: ControlPlaneSpace,
  members: number,
): Weights {
  if (hasWindows) return width < PHONE ? WINDOWS_ALONE : BESIDE_WINDOWS
  if (clientBoxes === 'tabs') return tabWeights(members)
  if (isMemory) return large ? LARGE_MEMORY : MEMORY
  return large ? LARGE : OPEN
}

function windowsIn(you: Rect): readonly Rect[] {
  const width = (you.width - WINDOW_GAP * (WINDOWS - 1)) / WINDOWS
  return Array.from({ length: WINDOWS }, (_, index) => ({
    ...you,
    x: you.x + index * (width + WINDOW_GAP),
    width,
  }))
}

/** Without a cluster, you stand over Docker's machine. */
function placeYou({ topology, x, width, top, clientBoxHeight, lineY }: ControlPlaneSpace): Placed {
  const nowhere: Rect = { x, y: lineY, width: 0, height: 0 }
  const own = topology.processes.filter(({ kind }) => kind === 'kubectl')
  const you: Rect = { x: x + width / 2 - 50, y: top, width: 100, height: clientBoxHeight }
  return {
    line: nowhere,
    balancer: null,
    etcd: null,
    recordRow: nowhere,
    masters: {},
    processes: Object.fromEntries(own.map(({ id }) => [id, you])),
    windows: [],
  }
}

interface Boxes {
  readonly you: Rect
  readonly etcd: Rect
  readonly controllers: Rect
  readonly scheduler: Rect
}

/** Side by side, as wide as their weights say. */
function boxesIn({ x, width, top, clientBoxHeight, gap }: ControlPlaneSpace, weights: Weights): Boxes {
  const shown = (all: readonly number[]): number => all.filter((weight) => weight > 0).length
  const room = width - (shown(weights) - 1) * gap
  const sum = weights.reduce((all, one) => all + one, 0)
  const boxAt = (index: number): Rect => {
    const before = weights.slice(0, index)
    const share = before.reduce((all, one) => all + one, 0) / sum
    return {
      x: x + room * share + shown(before) * gap,
      y: top,
      width: (room * (weights[index] ?? 0)) / sum,
      height: clientBoxHeight,
    }
  }
  return { you: boxAt(0), etcd: boxAt(1), controllers: boxAt(2), scheduler: boxAt(3) }
}

/** Beside a large subject the others stand low on the line. */
const MAX_BESIDE = 100
const TAB = 34
const lowered = <Name extends string>(
  boxes: Readonly<Record<Name, Rect>>,
  most: number,
): Record<Name, Rect> =>
  Object.fromEntries(
    Object.entries<Rect>(boxes).map(([name, box]) => {
      const height = Math.min(most, box.height)
      return [name, { ...box, y: box.y + box.height - height, height }]
    }),
  ) as Record<Name, Rect>

/** As tabs they show their names only, and each member of etcd has a tab of its own. */
const tabWeights = (members: number): Weights => [1, Math.min(5, members) * 0.85, 1.4, 1.2]

/** If etcd is the subject, the members themselves show their records. */
const memberHeight = ({ isMemory, clientBoxHeight }: ControlPlaneSpace): number =>
  isMemory ? clientBoxHeight - ETCD_TITLE - ETCD_FOOT : MEMBER

function membersIn(ids: readonly string[], frame: Rect, space: ControlPlaneSpace): Record<string, Rect> {
  const isTab = space.clientBoxes !== 'open'
  const inset = isTab ? 0 : 10
  const gap = isTab ? 4 : 8
  const width = Math.max(0, frame.width - 2 * inset - gap * (ids.length - 1)) / ids.length
  return Object.fromEntries(
    ids.map((id, index) => [
      id,
      {
        x: frame.x + inset + index * (width + gap),
        y: frame.y + (isTab ? 0 : ETCD_TITLE),
        width,
        height: isTab ? frame.height : memberHeight(space),
      },
    ]),
  )
}

function recordRowIn(frame: Rect, space: ControlPlaneSpace): Rect {
  if (space.isMemory) return { x: frame.x, y: frame.y, width: 0, height: 0 }
  const y = frame.y + ETCD_TITLE + memberHeight(space) + 9
  return { x: frame.x + 10, y, width: frame.width - 20, height: frame.y + frame.height - y - 8 }
}

// ── several machines ────────────────────────────────────────────────────────────────────────────────────────────────

const MASTER_HEAD = 28
const ROWS = ['kube-controller-manager', 'kube-scheduler', 'etcd', 'kube-apiserver'] as const

/** The share of the line that the records get beside its pieces. */
const RECORDS_SHARE = 0.5

/** Collapsed, only the apiservers are left, side by side on their balancer. */
function placePieces({ topology, x, width, lineY, lineHeight, gap }: ControlPlaneSpace): Placed {
  const servers = topology.processes.filter(({ kind }) => kind === 'kube-apiserver')
  const others = topology.processes.filter(({ id, kind }) => kind !== 'kube-apiserver' && !id.includes('/'))
  const records = width < PHONE ? 0 : width * RECORDS_SHARE
  const step = (width - records + (records === 0 ? gap : 0)) / servers.length
  const row: Rect = { x, y: lineY, width: step - gap, height: lineHeight - BALANCER - 4 }
  return {
    line: { x, y: lineY, width, height: lineHeight },
    balancer: { x, y: lineY + lineHeight - BALANCER, width, height: BALANCER },
    etcd: null,
    recordRow: { ...row, x: x + width - records, width: records },
    masters: {},
    processes: Object.fromEntries([
      ...others.map(({ id }): [string, Rect] => [id, { ...row, width: 0, height: 0 }]),
      ...servers.map(({ id }, index): [string, Rect] => [id, { ...row, x: x + index * step }]),
    ]),
    windows: [],
  }
}

function placeMasters(space: ControlPlaneSpace): Placed {
  const { topology, x, width, top, lineY, lineHeight, gap } = space
  const hosts = mastersOf(topology)
  const isStacked = topology.processes.some(({ kind, host }) => kind === 'etcd' && hosts.includes(host))
  const bottom = lineY + lineHeight
  const height = bottom - BALANCER - 8 - top
  const side = width * (space.large ? 0.17 : 0.15)
  const memory = isStacked ? 0 : width * (space.large ? 0.16 : 0.14)
  const from = x + side + gap
  const slot = (x + width - from - (isStacked ? 0 : memory + gap) - gap * (hosts.length - 1)) / hosts.length
  const masters = Object.fromEntries(
    hosts.map((host, index) => [host, { x: from + index * (slot + gap), y: top, width: slot, height }]),
  )
  const youHeight = Math.min(54, height * 0.3)
  const you: Rect = { x, y: top + height - youHeight, width: side, height: youHeight }
  const etcd: Rect = { x: x + width - memory, y: top, width: memory, height }
  const loose = topology.processes.filter(({ kind, host }) => kind === 'etcd' && !hosts.includes(host))
  const processes = topology.processes.flatMap(({ id, kind, host }): [string, Rect][] => {
    if (kind === 'kubectl') return [[id, you]]
    const master = masters[host]
    if (master !== undefined) {
      const row = rowIn(master, kind, isStacked)
      return row === null ? [] : [[id, row]]
    }
    const index = loose.findIndex((one) => one.id === id)
    if (index < 0) return []
    const rowHeight = (height - ETCD_TITLE - 8) / loose.length
    const y = top + ETCD_TITLE + index * rowHeight
    return [[id, { x: etcd.x + 8, y, width: memory - 16, height: rowHeight - 6 }]]
  })
  return {
    line: { x: from, y: lineY, width: x + width - from, height: lineHeight },
    balancer: { x, y: bottom - BALANCER, width, height: BALANCER },
    etcd: isStacked ? null : etcd,
    recordRow: { x, y: top, width: side, height: height - youHeight - 8 },
    masters,
    processes: Object.fromEntries(processes),
    windows: [],
  }
}

function rowIn(master: Rect, kind: string, isStacked: boolean): Rect | null {
  const rows = ROWS.filter((row) => isStacked || row !== 'etcd')
  const index = rows.indexOf(kind as (typeof ROWS)[number])
  if (index < 0) return null
  const step = (master.height - MASTER_HEAD - 6) / rows.length
  return {
    x: master.x + 8,
    y: master.y + MASTER_HEAD + index * step,
    width: master.width - 16,
    height: step - 6,
  }
}

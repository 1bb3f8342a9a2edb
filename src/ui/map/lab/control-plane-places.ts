// Lays out the upper part of the lab's Map: the user, etcd's members and the masters. Each machine has room for its switch.
// Pure.

import { mastersOf } from '../layout/control-plane-places.ts'
import type { Rect } from '../layout/geometry.ts'
import type { Column } from '../layout/layout.ts'
import type { Layout, Topology } from '../layout/scene.ts'

export interface Space extends Column {
  readonly topology: Topology
  readonly top: number
  readonly isLow: boolean
}

export interface ControlPlane
  extends Pick<Layout, 'line' | 'balancer' | 'etcd' | 'recordRow' | 'masters' | 'processes'> {
  readonly hull: Rect | null
  /** Its lower edge. */
  readonly bottom: number
}

/** In less width, etcd's members get a row of their own. */
const NARROW = 750
const INSET = 6
const GAP = 12
const YOU = 80
/** A name and a switch, side by side. */
const ROW = 34
/** The same with a state below the name. */
const HIGH_ROW = 48
/** A master's name and its switch. */
const MASTER_NAME = 176
const LINE_NAME = { wide: 156, narrow: 126 }

export function placeControlPlane(space: Space): ControlPlane {
  if (mastersOf(space.topology).length > 1) return placeMasters(space)
  return space.width < NARROW ? placeInRows(space) : placeSideBySide(space)
}

/** Equally wide boxes in a row. */
function split(ids: readonly string[], row: Rect, gap = INSET): Record<string, Rect> {
  const width = (row.width - gap * (ids.length - 1)) / ids.length
  return Object.fromEntries(ids.map((id, index) => [id, { ...row, x: row.x + index * (width + gap), width }]))
}

/** In the order of the kinds. */
const idsOf = ({ processes }: Topology, ...kinds: readonly string[]): readonly string[] =>
  kinds.flatMap((kind) => processes.filter((one) => one.kind === kind).map(({ id }) => id))

/** A narrower member shows its number alone, as in the style sheet. */
const NAMED_MEMBER = 97
const ETCD_NAME = 40

/** @param hasTitle true if the word "etcd" stands above the row. Otherwise numbers need it before them. */
function placeMembers(topology: Topology, row: Rect, hasTitle: boolean): Record<string, Rect> {
  const ids = idsOf(topology, 'etcd')
  if ((row.width + INSET) / ids.length - INSET >= NAMED_MEMBER) return split(ids, row)
  const kept = hasTitle ? 0 : ETCD_NAME
  return split(ids, { ...row, x: row.x + kept, width: row.width - kept }, 2)
}

const ELECTED = ['kube-controller-manager', 'kube-scheduler']

const recordRowIn = ({ x, y, width, height }: Rect, name: number): Rect => ({
  x: x + name,
  y: y + 3,
  width: Math.max(0, width - name - INSET),
  height: height - 6,
})

/** The master is an L: its programs stand beside etcd, and kube-apiserver's line runs below everybody. */
function placeSideBySide({ topology, x, width, top, isLow }: Space): ControlPlane {
  const [head, row] = isLow ? [INSET, ROW] : [38, HIGH_ROW]
  const height = head + row + INSET
  const etcd: Rect = { x: x + YOU + GAP, y: top, width: (width - YOU - 2 * GAP) * 0.48, height }
  const left = etcd.x + etcd.width + GAP
  const lineHeight = isLow ? 36 : 40
  const hull: Rect = { x, y: top + height + (isLow ? 8 : GAP), width, height: lineHeight + 2 * INSET }
  const master: Rect = { x: left, y: top, width: x + width - left, height: hull.y - top + 1 }
  const line: Rect = { x: x + INSET, y: hull.y + INSET, width: width - 2 * INSET, height: lineHeight }
  const rowIn = (box: Rect, kept: number): Rect => ({
    x: box.x + INSET,
    y: top + head,
    width: box.width - 2 * INSET - kept,
    height: row,
  })
  const you: Rect = { x, y: top + head - INSET, width: YOU, height: row + 2 * INSET }
  return {
    line,
    hull,
    etcd,
    balancer: null,
    bottom: hull.y + hull.height,
    recordRow: recordRowIn(line, LINE_NAME.wide),
    masters: split(mastersOf(topology), master),
    processes: {
      ...split(idsOf(topology, 'kubectl'), you),
      ...placeMembers(topology, rowIn(etcd, 0), !isLow),
      ...split(idsOf(topology, ...ELECTED), rowIn(master, isLow ? MASTER_NAME : 0)),
      ...split(idsOf(topology, 'kube-apiserver'), line),
    },
  }
}

function placeInRows({ topology, x, width, top }: Space): ControlPlane {
  const etcd: Rect = { x, y: top, width, height: ROW + 8 }
  const master: Rect = { x, y: top + etcd.height + 8, width, height: 2 * ROW + 8 }
  const line: Rect = { x: x + INSET, y: master.y + ROW + 3, width: width - 2 * INSET, height: ROW - 1 }
  const programs: Rect = {
    x: line.x,
    y: master.y + INSET,
    width: Math.min(260, width - MASTER_NAME - GAP),
    height: 26,
  }
  return {
    line,
    etcd,
    hull: null,
    balancer: null,
    bottom: master.y + master.height,
    recordRow: recordRowIn(line, LINE_NAME.narrow),
    masters: split(mastersOf(topology), master),
    processes: {
      ...placeMembers(topology, { x: x + 4, y: top + 4, width: width - 8, height: ROW }, false),
      ...split(idsOf(topology, ...ELECTED), programs, 4),
      ...split(idsOf(topology, 'kube-apiserver'), line),
    },
  }
}

/** From this width on, a master has two programs in each row. */
const TWO_IN_A_ROW = 250
const PROGRAM = 24
const BALANCER = 8

/** Several masters stand side by side, above the balancer. */
function placeMasters({ topology, x, width, top }: Space): ControlPlane {
  const hosts = mastersOf(topology)
  const isWide = width >= NARROW
  const loose = topology.processes.filter(({ kind, host }) => kind === 'etcd' && !hosts.includes(host))
  const [left, room] = isWide ? [x + YOU + GAP, width - YOU - GAP] : [x, width]
  const y = top + (loose.length > 0 ? ROW + 8 : 0)
  const perRow = room / hosts.length >= TWO_IN_A_ROW ? 2 : 1
  const kinds = [...ELECTED, ...(loose.length > 0 ? [] : ['etcd']), 'kube-apiserver']
  const height = ROW + Math.ceil(kinds.length / perRow) * (PROGRAM + 4) + 2
  const masters = split(hosts, { x: left, y, width: room, height }, isWide ? GAP : INSET)
  const processes = split(
    loose.map(({ id }) => id),
    { x: left, y: top, width: room, height: ROW },
  )
  for (const [host, master] of Object.entries(masters)) {
    const ids = idsOf(
      { ...topology, processes: topology.processes.filter((one) => one.host === host) },
      ...kinds,
    )
    for (let index = 0; index < ids.length; index += perRow) {
      const row = { x: master.x + 4, y: y + ROW + (index / perRow) * (PROGRAM + 4), width: master.width - 8 }
      Object.assign(processes, split(ids.slice(index, index + perRow), { ...row, height: PROGRAM }, 4))
    }
  }
  const balancer: Rect = { x, y: y + height + 8, width, height: BALANCER }
  const you: Rect = { x, y: y + height - HIGH_ROW, width: YOU, height: HIGH_ROW }
  const recordRow: Rect = {
    x,
    y: balancer.y + BALANCER + 3,
    width: isWide ? width : 0,
    height: isWide ? 28 : 0,
  }
  return {
    balancer,
    masters,
    recordRow,
    etcd: null,
    hull: null,
    bottom: recordRow.y + recordRow.height,
    line: { x: left, y: balancer.y, width: room, height: recordRow.y + recordRow.height - balancer.y },
    processes: { ...processes, ...(isWide ? split(idsOf(topology, 'kubectl'), you) : {}) },
  }
}

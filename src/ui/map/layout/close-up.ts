// Lays out machines in close-up. They get nearly all of the width, and the other machines become strips. Their programs form a
// column, in the order in which they call each other. Pure.

import type { Rect } from './geometry.ts'
import { PHONE } from './geometry.ts'
import type { Scene } from './scene.ts'

/** From the kubelet down to the program that runs the containers. */
const CALLS = ['kubelet', 'dockershim', 'dockerd', 'containerd']
const STRIP = { phone: 66, usual: 104 }
const WIDEST_PROGRAM = 270
const HIGHEST_PROGRAM = 66
const ROW_GAP = 10
const LOWEST_MACHINE = { pod: 140, programs: 130 }

/** The machines that have room for a close-up. A phone has room for one at most. */
export function fittingCloseUp({ closeUp, opened, width }: Scene, machineHeight: number): Scene['closeUp'] {
  if (machineHeight < LOWEST_MACHINE[opened === null ? 'programs' : 'pod']) return []
  return width < PHONE ? closeUp.slice(-1) : closeUp
}

/** The width of each machine in a row of this width, without the gaps. */
export function closeUpWidths(
  { closeUp, width }: Scene,
  names: readonly string[],
  room: number,
): readonly number[] {
  const close = names.filter((name) => closeUp.includes(name)).length
  const strip = Math.min(width < PHONE ? STRIP.phone : STRIP.usual, room / (names.length + close))
  return names.map((name) =>
    closeUp.includes(name) ? (room - strip * (names.length - close)) / close : strip,
  )
}

export interface Stack {
  /** By process id. */
  readonly programs: Readonly<Record<string, Rect>>
  /** The room that is left for Pods. */
  readonly slot: Rect
}

/** Neighbouring machines have the same rows, so a missing program leaves a gap. */
export function stackIn(host: string, slot: Rect, { topology, closeUp }: Scene): Stack {
  const shown = topology.processes.filter((one) => closeUp.includes(one.host) && CALLS.includes(one.kind))
  const rows = CALLS.filter((kind) => shown.some((one) => one.kind === kind))
  const width = Math.min(WIDEST_PROGRAM, Math.max(88, slot.width * 0.48))
  const whole = slot.height + ROW_GAP
  const height = Math.min(HIGHEST_PROGRAM, (whole - ROW_GAP * (rows.length - 1)) / rows.length)
  const step = rows.length > 1 ? (whole - height) / (rows.length - 1) : 0
  const programs = shown
    .filter((one) => one.host === host)
    .map(({ id, kind }) => [id, { x: slot.x, y: slot.y + rows.indexOf(kind) * step, width, height }])
  const taken = width + ROW_GAP
  return {
    programs: Object.fromEntries(programs),
    slot: { ...slot, x: slot.x + taken, width: slot.width - taken },
  }
}

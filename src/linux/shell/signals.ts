// Signal names and numbers, as accepted by `kill` and `trap`.
import type { Signal } from './system.ts'

const NAMES_BY_NUMBER: readonly string[] = [
  'EXIT',
  'HUP',
  'INT',
  'QUIT',
  'ILL',
  'TRAP',
  'ABRT',
  'BUS',
  'FPE',
  'KILL',
  'USR1',
  'SEGV',
  'USR2',
  'PIPE',
  'ALRM',
  'TERM',
  'STKFLT',
  'CHLD',
  'CONT',
  'STOP',
  'TSTP',
  'TTIN',
  'TTOU',
  'URG',
  'XCPU',
  'XFSZ',
  'VTALRM',
  'PROF',
  'WINCH',
  'IO',
  'PWR',
  'SYS',
]

/** The signals that a simulated process can receive. */
const DELIVERABLE_SIGNALS: readonly Signal[] = ['HUP', 'INT', 'QUIT', 'KILL', 'TERM', 'USR1', 'USR2']

/** Normalizes `TERM`, `SIGTERM`, `term` or `15` to a signal name. Returns undefined for an unknown signal. */
export function parseSignalName(spec: string): string | undefined {
  if (/^\d+$/.test(spec)) return NAMES_BY_NUMBER[Number(spec)]
  const name = spec.toUpperCase().replace(/^SIG/, '')
  return NAMES_BY_NUMBER.find((signal) => signal === name)
}

/** Like `parseSignalName`, but only for signals that a simulated process can receive. */
export function parseDeliverableSignal(spec: string): Signal | undefined {
  const name = parseSignalName(spec)
  return DELIVERABLE_SIGNALS.find((signal) => signal === name)
}

export const signalNumber = (name: string): number => NAMES_BY_NUMBER.indexOf(name)

/** A process that is killed by a signal exits with 128 plus the signal number. */
export const exitCodeForSignal = (name: Signal | 'PIPE'): number => 128 + signalNumber(name)

/** All signal names in numeric order, starting at 1. */
export const SIGNAL_NAMES: readonly string[] = NAMES_BY_NUMBER.slice(1)

// The names and numbers of signals, as `kill` and `trap` read them.
import type { Signal } from './system.ts'

/** Each at its number. */
const ALL: readonly string[] = [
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

/** The signals that a process of the simulation can get. */
const SENT: readonly Signal[] = ['HUP', 'INT', 'QUIT', 'KILL', 'TERM', 'USR1', 'USR2']

/** The name of any signal, from `TERM`, `SIGTERM`, `term` or `15`; undefined: there is none. */
export function signalName(written: string): string | undefined {
  if (/^\d+$/.test(written)) return ALL[Number(written)]
  const name = written.toUpperCase().replace(/^SIG/, '')
  return ALL.find((one) => one === name)
}

/** Like `signalName`, but only for signals that can be sent. */
export function signalNamed(written: string): Signal | undefined {
  const name = signalName(written)
  return SENT.find((one) => one === name)
}

export const signalNumber = (name: string): number => ALL.indexOf(name)

/** All names from number 1 on. */
export const SIGNAL_NAMES: readonly string[] = ALL.slice(1)

// The levels of the incidents. Three incidents, each fixed within five minutes, unlock the next level. The browser stores the
// progress.

import { create } from 'zustand'
import { LEVELS } from '../../../../session/protocol/incident-request.ts'
import { keep, readKept } from '../../../../ui/store/storage.ts'

const KEY = 'vitrine.nights'
const MAX = 2_000
export const ENOUGH = 3
const QUICK_MICROS = 5 * 60_000_000

/** An incident that the reader has fixed: its level, its number, and whether the fix was quick. */
type Fixed = readonly [level: number, number: number, isQuick: boolean]

const isFixed = (one: unknown): one is Fixed =>
  Array.isArray(one) &&
  one.length === 3 &&
  typeof one[0] === 'number' &&
  typeof one[1] === 'number' &&
  typeof one[2] === 'boolean'

export function parseFixed(text: string | null): readonly Fixed[] {
  try {
    const stored: unknown = JSON.parse(text ?? '[]')
    return Array.isArray(stored) ? stored.filter(isFixed).slice(-MAX) : []
  } catch {
    return []
  }
}

const useStore = create<{ readonly fixed: readonly Fixed[] }>(() => ({ fixed: parseFixed(readKept(KEY)) }))

/** The number of incidents that were fixed quickly on this level. */
export const quickOn = (level: number, fixed: readonly Fixed[]): number =>
  new Set(fixed.filter((one) => one[0] === level && one[2]).map(([, number]) => number)).size

/** The highest level that is open. */
export const openLevel = (fixed: readonly Fixed[]): number =>
  LEVELS.find((level) => quickOn(level, fixed) < ENOUGH) ?? LEVELS.length

export interface IncidentId {
  readonly level: number
  readonly number: number
}

/** The first incident of the highest open level that isn't fixed. */
export function nextIncident(fixed: readonly Fixed[], level = openLevel(fixed)): IncidentId {
  const known = new Set(fixed.filter((one) => one[0] === level).map(([, number]) => number))
  let number = 1
  while (known.has(number)) number++
  return { level, number }
}

export const useFixed = (): readonly Fixed[] => useStore(({ fixed }) => fixed)

/** Reads the stored incidents first, because another tab may have added some. */
export function noteFixed({ level, number }: IncidentId, micros: number): void {
  const stored = parseFixed(readKept(KEY))
  const fixed = [
    ...stored.filter((one) => one[0] !== level || one[1] !== number),
    [level, number, micros <= QUICK_MICROS] as const,
  ]
  useStore.setState({ fixed })
  keep(KEY, fixed)
}

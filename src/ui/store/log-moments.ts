// Groups the lines of the log and the forecast into moments, and finds the next moment.

import type { LogLine } from '../../session/protocol/views.ts'

/** A shorter wait is not worth a skip. */
const AT_ONCE_MICROS = 1_000_000

export const isAtOnce = (micros: number): boolean => micros < AT_ONCE_MICROS

/** Lines within this time belong to one moment. */
const MOMENT_MICROS = 1_500_000

/** Marks the first line of each moment. The other lines follow so soon that they need no time of their own. */
export function momentsOf<Line extends { readonly at: number }>(
  lines: readonly Line[],
): readonly { readonly line: Line; readonly isFirst: boolean }[] {
  let begun = Number.NEGATIVE_INFINITY
  return lines.map((line) => {
    const isFirst = line.at - begun >= MOMENT_MICROS
    if (isFirst) begun = line.at
    return { line, isFirst }
  })
}

/** Distance to a moment just before an action, where the user can do something else instead. */
export const BEFORE_MICROS = 2

/** The time at which a line has happened. One that repeats may go on for minutes, and then only its start counts. */
export const endOf = ({ at, until }: LogLine): number => (until - at < MOMENT_MICROS ? until : at)

const MAX_UPCOMING = 3

/** The lines of the forecast that Next shows, soonest first. Lines that name their moment are preferred. */
export function upcoming(next: readonly LogLine[], now: number): readonly LogLine[] {
  const ahead = next.filter(({ at }) => at > now)
  const landmarks = ahead.filter(({ short }) => short !== null)
  const chosen = new Set(
    [...landmarks, ...ahead.filter(({ short }) => short === null)].slice(0, MAX_UPCOMING),
  )
  return ahead.filter((line) => chosen.has(line))
}

export interface Moment {
  /** The end of the moment, which is the target of a skip. */
  readonly at: number
  /** The time of the line that names the moment. Once the user has seen that line, the skip is no longer offered. */
  readonly comesAt: number
  readonly short: LogLine['short']
}

/** The moment of the first upcoming line that doesn't come at once. */
export function nextMoment(next: readonly LogLine[], now: number): Moment | undefined {
  const shown = upcoming(next, now)
  const first = shown.find(({ at }) => !isAtOnce(at - now)) ?? shown.at(-1)
  if (first === undefined) return undefined
  const lines = next.filter(({ at }) => at >= first.at && at - first.at < MOMENT_MICROS)
  const named = lines.find(({ short }) => short !== null) ?? first
  return { at: Math.max(...lines.map(endOf)), comesAt: named.at, short: named.short }
}

/** True if a moment with trouble has just ended. A class must read it before the next one replaces it. */
export function endsInTrouble(lines: readonly LogLine[], next: readonly LogLine[], now: number): boolean {
  const trouble = lines.find(({ at, tone }) => tone === 'trouble' && now - at < 2 * MOMENT_MICROS)
  return trouble !== undefined && !next.some(({ at }) => at > now && at - trouble.at < MOMENT_MICROS)
}

/** Rounds the clock to tenths of a second, so components aren't drawn again with every frame. */
export const tenthsOf = (at: number): number => Math.floor(at / 100_000) * 100_000

// Computes UTC offsets for named time zones, because the simulation cannot use `Date`. Only the current rules
// are included, and they are applied to all simulated times.

import {
  civilFromDays,
  daysFromCivil,
  formatTime,
  VIRTUAL_EPOCH_SECONDS,
} from '../../../linux/encodings/time.ts'
import { memoize } from '../../../simulator/collections/memoize.ts'
import { ZONES } from './time-zones.generated.ts'

const SECONDS_PER_DAY = 86_400

/**
 * A daylight saving time transition. It occurs on `weekday` in the given `week` of the month (5 means the
 * last), `seconds` after local midnight.
 */
interface DstTransition {
  readonly month: number
  readonly week: number
  readonly weekday: number
  readonly seconds: number
}

export interface TimeZone {
  /** Seconds ahead of UTC. */
  readonly standardOffset: number
  readonly dst?: { readonly offset: number; readonly start: DstTransition; readonly end: DstTransition }
}

const NAME = '(?:[A-Za-z]+|<[^>]+>)'
const TIME = '([+-]?[0-9]+(?::[0-9]+)?)'
/** Matches a POSIX TZ string such as `CET-1CEST,M3.5.0,M10.5.0/3`. */
const RULE = new RegExp(`^${NAME}${TIME}(?:${NAME}${TIME}?,([^,]+),([^,]+))?$`)

// cache: at most 16 parsed zones by name, because a schedule looks up its zone repeatedly.
const lookUpZone = memoize(16, (name: string): TimeZone | null => {
  for (const line of ZONES.split('\n')) {
    const [rule = '', ...tokens] = line.split(' ')
    let prefix = ''
    for (const token of tokens) {
      if (token.endsWith('/')) prefix = token
      else if (prefix + token === name) return parseRule(rule)
    }
  }
  return null
})

/** Returns the time zone with this name, or undefined if it is unknown. */
export const findTimeZone = (name: string): TimeZone | undefined => lookUpZone(name) ?? undefined

function parseRule(rule: string): TimeZone {
  const [, posixOffset = '0', posixDstOffset, start, end] = RULE.exec(rule) ?? []
  // POSIX offsets are positive west of UTC.
  const standardOffset = -parseSeconds(posixOffset)
  if (start === undefined || end === undefined) return { standardOffset }
  const offset = posixDstOffset === undefined ? standardOffset + 3_600 : -parseSeconds(posixDstOffset)
  return { standardOffset, dst: { offset, start: parseTransition(start), end: parseTransition(end) } }
}

/** Parses `M<month>.<week>.<weekday>[/<time>]`. POSIX defaults the time to 02:00. */
function parseTransition(text: string): DstTransition {
  const [day = '', time = '2'] = text.split('/')
  const [month = 0, week = 0, weekday = 0] = day.slice(1).split('.').map(Number)
  return { month, week, weekday, seconds: parseSeconds(time) }
}

function parseSeconds(text: string): number {
  const [hours = 0, minutes = 0] = text.split(':').map(Number)
  return hours * 3_600 + (text.startsWith('-') ? -minutes : minutes) * 60
}

/**
 * Returns the zone's offset from UTC in seconds.
 * @param seconds a Unix timestamp
 */
export function getUtcOffset({ standardOffset, dst }: TimeZone, seconds: number): number {
  if (dst === undefined) return standardOffset
  const { year } = civilFromDays(Math.floor((seconds + standardOffset) / SECONDS_PER_DAY))
  const start = getTransitionTime(year, dst.start) - standardOffset
  const end = getTransitionTime(year, dst.end) - dst.offset
  // In the southern hemisphere, daylight saving time spans the new year.
  const isDst = start < end ? seconds >= start && seconds < end : seconds >= start || seconds < end
  return isDst ? dst.offset : standardOffset
}

/** Returns the local time of a transition, expressed as if it were a UTC Unix timestamp. */
function getTransitionTime(year: number, { month, week, weekday, seconds }: DstTransition): number {
  const monthStart = daysFromCivil(year, month, 1)
  const nextMonthStart = month === 12 ? daysFromCivil(year + 1, 1, 1) : daysFromCivil(year, month + 1, 1)
  let day = monthStart + ((weekday - weekdayOf(monthStart) + 7) % 7) + (week - 1) * 7
  while (day >= nextMonthStart) day -= 7
  return day * SECONDS_PER_DAY + seconds
}

/** Converts days since 1970-01-01 (a Thursday) to a weekday, where Sunday is 0. */
export const weekdayOf = (day: number): number => (((day + 4) % 7) + 7) % 7

/** Formats virtual microseconds as a local time in the zone, such as `2026-01-01T08:00:00+08:00`. */
export function formatLocalTime(zone: TimeZone, micros: number): string {
  const offset = getUtcOffset(zone, Math.floor(micros / 1_000_000) + VIRTUAL_EPOCH_SECONDS)
  const local = formatTime(micros + offset * 1_000_000)
  if (offset === 0) return local
  const minutes = Math.abs(offset) / 60
  const padTwoDigits = (value: number): string => String(value).padStart(2, '0')
  return `${local.slice(0, -1)}${offset < 0 ? '-' : '+'}${padTwoDigits(Math.floor(minutes / 60))}:${padTwoDigits(minutes % 60)}`
}

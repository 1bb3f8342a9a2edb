// The date functions that jq's code imports: C's `gmtime`, `timegm` and `strptime`, in UTC.

import { daysFromCivil } from '../../linux/encodings/time.ts'
import { MONTHS, toDateParts, WEEKDAYS } from '../../linux/shell/programs/dates/parts.ts'
import type { Micros } from '../../simulator/micros.ts'
import { micros } from '../../simulator/micros.ts'

/** C's broken-down time, in the order of its fields: months count from 0, and years from 1900. */
export type BrokenDownTime = readonly [
  second: number,
  minute: number,
  hour: number,
  day: number,
  month: number,
  year: number,
  weekday: number,
  dayOfYear: number,
]

/** The index of each field in `BrokenDownTime`. */
const FIELD = { second: 0, minute: 1, hour: 2, day: 3, month: 4, year: 5, weekday: 6, dayOfYear: 7 } as const

export const toBrokenDownTime = ([
  second = 0,
  minute = 0,
  hour = 0,
  day = 0,
  month = 0,
  year = 0,
  weekday = 0,
  dayOfYear = 0,
]: readonly number[]): BrokenDownTime => [second, minute, hour, day, month, year, weekday, dayOfYear]

const EPOCH = daysFromCivil(2026, 1, 1) * 86_400
const unixToVirtualTime = (seconds: number): Micros => micros((seconds - EPOCH) * 1_000_000)

export function breakDownTime(seconds: number): BrokenDownTime {
  const { secondOfDay, day, month, year, weekday, dayOfYear } = toDateParts(
    unixToVirtualTime(Math.floor(seconds)),
  )
  const [hour, minute] = [Math.floor(secondOfDay / 3_600), Math.floor(secondOfDay / 60) % 60]
  return [secondOfDay % 60, minute, hour, day, month - 1, year - 1900, weekday, dayOfYear]
}

/** Seconds since 1970. A field that is out of range carries over into the next larger one. */
export function timegm([second, minute, hour, day, month, year]: BrokenDownTime): number {
  const months = year * 12 + month
  const calendarYear = 1900 + Math.floor(months / 12)
  const monthIndex = ((months % 12) + 12) % 12
  const days = daysFromCivil(calendarYear, monthIndex + 1, 1) + day - 1
  return days * 86_400 + hour * 3_600 + minute * 60 + second
}

const COMPOSITE_FORMATS: Readonly<Record<string, string>> = {
  D: '%m/%d/%y',
  F: '%Y-%m-%d',
  R: '%H:%M',
  T: '%H:%M:%S',
  r: '%I:%M:%S %p',
  c: '%a %b %e %H:%M:%S %Y',
}

const NUMERIC_PATTERNS: Readonly<Record<string, RegExp>> = {
  Y: /^[-+]?\d{1,4}/,
  m: /^\d{1,2}/,
  d: /^ ?\d{1,2}/,
  e: /^ ?\d{1,2}/,
  H: /^\d{1,2}/,
  I: /^\d{1,2}/,
  M: /^\d{1,2}/,
  S: /^\d{1,2}/,
  y: /^\d{2}/,
  j: /^\d{1,3}/,
  s: /^\d+/,
  u: /^\d/,
  w: /^\d/,
}

/**
 * Parses a time according to `format`. `length` is the number of characters consumed. Returns null if the
 * text does not match.
 */
export function strptime(
  text: string,
  format: string,
  defaults: BrokenDownTime,
): { readonly time: BrokenDownTime; readonly length: number } | null {
  const fields = [...defaults]
  let offset = 0
  let isAfternoon: boolean | null = null
  const consumeName = (names: readonly string[]): number => {
    const rest = text.slice(offset).toLowerCase()
    const index = names.findIndex((name) => rest.startsWith(name.slice(0, 3).toLowerCase()))
    const name = names[index] ?? ''
    if (rest.startsWith(name.toLowerCase())) offset += name.length
    else if (index >= 0) offset += 3
    return index
  }
  const pattern = format.replace(
    /%([DFRTrc])/g,
    (_all, specifier: string) => COMPOSITE_FORMATS[specifier] ?? '',
  )
  for (let i = 0; i < pattern.length; i++) {
    const character = pattern.charAt(i)
    if (/\s/.test(character)) {
      while (/\s/.test(text.charAt(offset))) offset++
      continue
    }
    if (character !== '%') {
      if (text.charAt(offset++) !== character) return null
      continue
    }
    const specifier = pattern.charAt(++i)
    if ('aAbBh'.includes(specifier)) {
      const isMonth = !/a/i.test(specifier)
      const index = consumeName(isMonth ? MONTHS : WEEKDAYS)
      if (index < 0) return null
      fields[isMonth ? FIELD.month : FIELD.weekday] = index
      continue
    }
    if (specifier === 'Z' || specifier === 'z') {
      const [zone] = /^(?:[-+]\d\d:?\d\d|[A-Za-z]+)/.exec(text.slice(offset)) ?? []
      if (zone === undefined) return null
      offset += zone.length
      continue
    }
    if (specifier === 'p') {
      const [meridiem] = /^[ap]m/i.exec(text.slice(offset)) ?? []
      if (meridiem === undefined) return null
      isAfternoon = meridiem.toLowerCase() === 'pm'
      offset += 2
      continue
    }
    const [digits] = NUMERIC_PATTERNS[specifier]?.exec(text.slice(offset)) ?? []
    if (digits === undefined) return null
    offset += digits.length
    setField(fields, specifier, Number(digits))
  }
  if (isAfternoon !== null) fields[FIELD.hour] = ((fields[FIELD.hour] ?? 0) % 12) + (isAfternoon ? 12 : 0)
  return { time: toBrokenDownTime(fields), length: offset }
}

/** POSIX reads a two-digit year below this value as 20xx, and any other as 19xx. */
const CENTURY_PIVOT = 69

function setField(fields: number[], specifier: string, value: number): void {
  const fieldIndexes: Readonly<Record<string, number>> = {
    S: FIELD.second,
    M: FIELD.minute,
    H: FIELD.hour,
    I: FIELD.hour,
    d: FIELD.day,
    e: FIELD.day,
    w: FIELD.weekday,
    u: FIELD.weekday,
  }
  const index = fieldIndexes[specifier]
  if (index !== undefined) fields[index] = specifier === 'u' ? value % 7 : value
  else if (specifier === 'm') fields[FIELD.month] = value - 1
  else if (specifier === 'Y') fields[FIELD.year] = value - 1900
  else if (specifier === 'y') fields[FIELD.year] = value < CENTURY_PIVOT ? value + 100 : value
  else if (specifier === 'j') fields[FIELD.dayOfYear] = value - 1
  else if (specifier === 's') fields.splice(0, 8, ...breakDownTime(value))
}

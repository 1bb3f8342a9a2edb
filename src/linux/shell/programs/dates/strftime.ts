// Formats times like C's strftime, including the flags that GNU `date` adds.

import type { Micros } from '../../../../simulator/micros.ts'
import { daysFromCivil } from '../../../encodings/time.ts'
import type { DateParts } from './parts.ts'
import { MONTHS, toDateParts, WEEKDAYS } from './parts.ts'

const WEDNESDAY = 3
const THURSDAY = 4

const padZero = (value: number): string => String(value).padStart(2, '0')
const padSpace = (value: number): string => String(value).padStart(2)

/** Returns the ISO 8601 year and week. Week 1 contains the year's first Thursday. */
function isoWeek({ year, dayOfYear, weekday }: DateParts): readonly [year: number, week: number] {
  const daysSinceMonday = (weekday + 6) % 7
  const week = Math.floor((dayOfYear - daysSinceMonday + 10) / 7)
  const weeksIn = (isoYear: number): number => {
    // Day 0, 1970-01-01, was a Thursday.
    const firstWeekday = (daysFromCivil(isoYear, 1, 1) + THURSDAY) % 7
    const isLeap = daysFromCivil(isoYear + 1, 1, 1) - daysFromCivil(isoYear, 1, 1) === 366
    return firstWeekday === THURSDAY || (isLeap && firstWeekday === WEDNESDAY) ? 53 : 52
  }
  if (week < 1) return [year - 1, weeksIn(year - 1)]
  return week > weeksIn(year) ? [year + 1, 1] : [year, week]
}

const COMPOSITE_FORMATS: Readonly<Record<string, string>> = {
  F: '%Y-%m-%d',
  D: '%m/%d/%y',
  T: '%H:%M:%S',
  R: '%H:%M',
  r: '%I:%M:%S %p',
  c: '%a %b %e %H:%M:%S %Y',
  x: '%m/%d/%y',
  X: '%H:%M:%S',
}

function formatField(letter: string, parts: DateParts, at: Micros): string | undefined {
  const { year, month, day, secondOfDay, weekday, dayOfYear, seconds } = parts
  const [hour, minute] = [Math.floor(secondOfDay / 3_600), Math.floor(secondOfDay / 60) % 60]
  const [dayName = '', monthName = ''] = [WEEKDAYS[weekday], MONTHS[month - 1]]
  const formatters: Readonly<Record<string, () => string>> = {
    Y: () => String(year),
    C: () => padZero(Math.floor(year / 100)),
    y: () => padZero(year % 100),
    m: () => padZero(month),
    d: () => padZero(day),
    e: () => padSpace(day),
    H: () => padZero(hour),
    k: () => padSpace(hour),
    I: () => padZero(hour % 12 || 12),
    l: () => padSpace(hour % 12 || 12),
    p: () => (hour < 12 ? 'AM' : 'PM'),
    P: () => (hour < 12 ? 'am' : 'pm'),
    M: () => padZero(minute),
    S: () => padZero(secondOfDay % 60),
    s: () => String(seconds),
    N: () => `${String(((at % 1_000_000) + 1_000_000) % 1_000_000).padStart(6, '0')}000`,
    a: () => dayName.slice(0, 3),
    A: () => dayName,
    b: () => monthName.slice(0, 3),
    h: () => monthName.slice(0, 3),
    B: () => monthName,
    u: () => String(weekday || 7),
    w: () => String(weekday),
    j: () => String(dayOfYear + 1).padStart(3, '0'),
    U: () => padZero(Math.floor((dayOfYear + 7 - weekday) / 7)),
    W: () => padZero(Math.floor((dayOfYear + 7 - ((weekday + 6) % 7)) / 7)),
    V: () => padZero(isoWeek(parts)[1]),
    G: () => String(isoWeek(parts)[0]),
    g: () => padZero(isoWeek(parts)[0] % 100),
    Z: () => 'UTC',
    z: () => '+0000',
    n: () => '\n',
    t: () => '\t',
    '%': () => '%',
  }
  return Object.hasOwn(formatters, letter) ? formatters[letter]?.() : undefined
}

export function strftime(format: string, at: Micros): string {
  const parts = toDateParts(at)
  const expand = (text: string): string =>
    text.replace(
      /%([-_0^#]?)(\d*)(:{0,2})([A-Za-z%])/g,
      (directive: string, flag: string, width: string, colons: string, letter: string) => {
        if (colons !== '') return letter === 'z' ? `+00:00${colons === '::' ? ':00' : ''}` : directive
        const composite = Object.hasOwn(COMPOSITE_FORMATS, letter) ? COMPOSITE_FORMATS[letter] : undefined
        const part = composite === undefined ? formatField(letter, parts, at) : expand(composite)
        if (part === undefined) return directive
        if (letter === 'N' && width !== '') return part.slice(0, Number(width))
        const unpadded = part.replace(/^[ 0]+(?=\d)/, '')
        let padded = part
        if (flag === '-') padded = unpadded
        else if (flag === '_') padded = unpadded.padStart(part.length)
        else if (flag === '0') padded = unpadded.padStart(part.length, '0')
        const widened = padded.padStart(Number(width), /^\d/.test(padded) && flag !== '_' ? '0' : ' ')
        return flag === '^' ? widened.toUpperCase() : widened
      },
    )
  return expand(format)
}

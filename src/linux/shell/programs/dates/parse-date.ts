// Parses the free-form dates of `date -d` and `touch -d`, such as `2024-03-01 12:00`, `next monday`,
// `3 days ago` and `@86400`.

import type { Micros } from '../../../../simulator/micros.ts'
import { micros } from '../../../../simulator/micros.ts'
import { daysFromCivil, VIRTUAL_EPOCH_SECONDS } from '../../../encodings/time.ts'
import { MONTHS, toDateParts, WEEKDAYS } from './parts.ts'

const UNITS: Readonly<Record<string, readonly [field: 'year' | 'month' | 'day' | 'second', size: number]>> = {
  year: ['year', 1],
  month: ['month', 1],
  fortnight: ['day', 14],
  week: ['day', 7],
  day: ['day', 1],
  hour: ['second', 3_600],
  minute: ['second', 60],
  min: ['second', 60],
  second: ['second', 1],
  sec: ['second', 1],
}
const DAY_OFFSETS: Readonly<Record<string, number>> = { tomorrow: 1, yesterday: -1, today: 0, now: 0 }
const RELATIVE_COUNTS: Readonly<Record<string, number>> = { last: -1, this: 0, next: 1, a: 1, an: 1 }

interface ParseState {
  year: number
  month: number
  day: number
  /** Seconds since midnight. Null means the current time of day, or midnight if a date is given. */
  time: number | null
  hasDate: boolean
  /** The offset east of UTC in seconds, or null if no zone is given. */
  zone: number | null
  /** The requested weekday (0 is Sunday) and its modifier: -1 for "last", 0 for "this" and 1 for "next". */
  weekday: readonly [day: number, modifier: number] | null
  readonly offset: { year: number; month: number; day: number; second: number }
}

/**
 * A rule that consumes a prefix of the text. Its callback returns true on success, false if the date is
 * invalid, and undefined if the rule doesn't apply.
 */
type Rule = readonly [
  pattern: RegExp,
  apply: (state: ParseState, match: readonly string[]) => boolean | undefined,
]

const findByPrefix = (names: readonly string[], word: string): number =>
  word.length < 3 ? -1 : names.findIndex((name) => name.toLowerCase().startsWith(word))

const setDate = (state: ParseState, year: number, month: number, day: number): boolean => {
  Object.assign(state, { year, month, day, hasDate: true })
  const days =
    month >= 1 && month <= 12 ? daysFromCivil(year, month + 1, 1) - daysFromCivil(year, month, 1) : 0
  return day >= 1 && day <= days
}

const RULES: readonly Rule[] = [
  [
    /^(\d{4})-(\d{1,2})-(\d{1,2})(?:t(?=\d))?/,
    (state, [, y, m, d]) => setDate(state, Number(y), Number(m), Number(d)),
  ],
  [/^(\d{4})\/(\d{1,2})\/(\d{1,2})/, (state, [, y, m, d]) => setDate(state, Number(y), Number(m), Number(d))],
  [/^(\d{1,2})\/(\d{1,2})\/(\d{4})/, (state, [, m, d, y]) => setDate(state, Number(y), Number(m), Number(d))],
  [/^(\d{4})(\d{2})(\d{2})(?!\d)/, (state, [, y, m, d]) => setDate(state, Number(y), Number(m), Number(d))],
  [
    /^(\d{1,2}):(\d{2})(?::(\d{2})(?:[.,]\d+)?)?(?: ?([ap])\.?m\.?)?/,
    (state, [, h, m, s = '0', meridiem]) => {
      const hour = meridiem === undefined ? Number(h) : (Number(h) % 12) + (meridiem === 'p' ? 12 : 0)
      state.time = hour * 3_600 + Number(m) * 60 + Number(s)
      return hour < 24 && Number(m) < 60
    },
  ],
  [
    /^(\d{1,2}) ?([ap])\.?m\.?\b/,
    (state, [, h, meridiem]) => {
      state.time = ((Number(h) % 12) + (meridiem === 'p' ? 12 : 0)) * 3_600
      return true
    },
  ],
  [
    // `Mar 10 10:00:00 2025`: the year comes last, as openssl writes it.
    /^(\d{4})(?![\d:/-])/,
    (state, [, y]) =>
      state.hasDate && state.time !== null ? setDate(state, Number(y), state.month, state.day) : undefined,
  ],
  [
    // A signed number after a time is a time zone offset.
    /^([+-])(\d{1,2}):?(\d{2})?(?!\d)/,
    (state, [, sign, h, m = '0']) => {
      if (state.time === null || state.zone !== null) return undefined
      state.zone = (sign === '-' ? -1 : 1) * (Number(h) * 3_600 + Number(m) * 60)
      return Number(h) <= 24
    },
  ],
  [
    /^(\d{1,2})[ -]([a-z]{3,})[ -]?(\d{4})?/,
    (state, [, d, word = '', y]) => {
      const month = findByPrefix(MONTHS, word)
      return month < 0
        ? undefined
        : setDate(state, y === undefined ? state.year : Number(y), month + 1, Number(d))
    },
  ],
  [
    /^([a-z]{3,})\.? (\d{1,2})(?!\d|:)(?:,? (\d{4})(?!:))?/,
    (state, [, word = '', d, y]) => {
      const month = findByPrefix(MONTHS, word)
      return month < 0
        ? undefined
        : setDate(state, y === undefined ? state.year : Number(y), month + 1, Number(d))
    },
  ],
  [
    /^([+-]? ?\d+|last|this|next|an?)? ?([a-z]+?)s?\b( ago\b)?/,
    (state, [, count, word = '', ago]) => {
      const unit = Object.hasOwn(UNITS, word) ? UNITS[word] : undefined
      if (unit === undefined) return undefined
      const amount = count === undefined ? 1 : (RELATIVE_COUNTS[count] ?? Number(count.replace(' ', '')))
      const [field, size] = unit
      state.offset[field] += amount * size * (ago === undefined ? 1 : -1)
      return true
    },
  ],
  [
    /^(last |this |next )?([a-z]{3,})\b,?/,
    (state, [, modifier = 'this ', word = '']) => {
      const weekday = findByPrefix(WEEKDAYS, word)
      if (weekday < 0) return undefined
      state.weekday = [weekday, RELATIVE_COUNTS[modifier.trim()] ?? 0]
      return true
    },
  ],
  [
    /^([a-z]+)\b/,
    (state, [, word = '']) => {
      if (word === 'noon' || word === 'midnight') state.time = word === 'noon' ? 43_200 : 0
      else if (['z', 'utc', 'gmt', 'ut'].includes(word)) state.zone = 0
      else if (Object.hasOwn(DAY_OFFSETS, word)) state.offset.day += DAY_OFFSETS[word] ?? 0
      else return false
      return true
    },
  ],
]

/** Parses a date relative to `now`. Returns undefined if it is invalid. */
export function parseDateString(input: string, now: Micros): Micros | undefined {
  const text = input.trim().toLowerCase()
  const [, seconds] = /^@(-?\d+)(?:\.\d+)?$/.exec(text) ?? []
  if (seconds !== undefined) return fromUnixSeconds(Number(seconds))
  const today = toDateParts(now)
  const state: ParseState = {
    year: today.year,
    month: today.month,
    day: today.day,
    time: null,
    hasDate: false,
    zone: null,
    weekday: null,
    offset: { year: 0, month: 0, day: 0, second: 0 },
  }
  let rest = text
  while (rest !== '') {
    let consumed: string | undefined
    for (const [pattern, apply] of RULES) {
      const match = pattern.exec(rest)
      const outcome = match === null ? undefined : apply(state, match)
      if (outcome === false) return undefined
      if (match === null || outcome === undefined) continue
      consumed = match[0]
      break
    }
    if (consumed === undefined) return undefined
    rest = rest.slice(consumed.length).replace(/^[\s,]+/, '')
  }
  return toTimestamp(state, today.secondOfDay)
}

function toTimestamp(
  { year, month, day, time, hasDate, zone, weekday, offset }: ParseState,
  currentSecondOfDay: number,
): Micros {
  // Excess months carry over into the next year, and excess days into the next month.
  const months = (year + offset.year) * 12 + month - 1 + offset.month
  let days = daysFromCivil(Math.floor(months / 12), (months % 12) + 1, 1) + day - 1 + offset.day
  if (weekday !== null) {
    const [targetWeekday, modifier] = weekday
    // Day 0, 1970-01-01, was a Thursday, which is weekday 4.
    const currentWeekday = (days + 4) % 7
    const daysAhead = (targetWeekday - currentWeekday + 7) % 7
    days += daysAhead
    if (modifier > 0 && daysAhead === 0) days += 7
    else if (modifier < 0) days -= 7
  }
  const defaultsToMidnight = hasDate || weekday !== null
  const timeOfDay = time ?? (defaultsToMidnight ? 0 : currentSecondOfDay)
  return fromUnixSeconds(days * 86_400 + timeOfDay + offset.second - (zone ?? 0))
}

const fromUnixSeconds = (seconds: number): Micros => micros((seconds - VIRTUAL_EPOCH_SECONDS) * 1_000_000)

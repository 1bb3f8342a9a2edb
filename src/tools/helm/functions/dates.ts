// Helm's template functions for dates, which use the cluster's clock and UTC. Models sprig's date.go and Go's
// time layouts, whose reference time is 2006-01-02 15:04:05.

import { formatDuration, parseDuration } from '../../../cluster/api/formats/duration.ts'
import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import { daysFromCivil, VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import { MONTHS, toDateParts, WEEKDAYS } from '../../../linux/shell/programs/dates/parts.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros } from '../../../simulator/micros.ts'
import { GoStruct } from '../../go-template/execution.ts'
import type { GoFunction } from '../../go-template/function.ts'
import { defineFunction } from '../../go-template/function.ts'
import type { GoValue } from '../../go-template/value.ts'
import { GoInt, toJsNumber } from '../../go-template/value.ts'

const MICROS_PER_SECOND = 1_000_000

/** Go's `time.Time` as exposed to templates. */
class Time extends GoStruct {
  readonly type = 'time.Time'
  readonly at: Micros

  constructor(at: Micros) {
    super()
    this.at = at
  }

  text(): string {
    return formatGoTime('2006-01-02 15:04:05.999999 -0700 MST', this.at)
  }

  member(name: string): ReturnType<GoStruct['member']> {
    const { year, day, seconds } = toDateParts(this.at)
    switch (name) {
      case 'Format':
        return { method: defineFunction(['string'], ([layout]) => formatGoTime(layout, this.at)) }
      case 'Unix':
        return { method: defineFunction([], () => BigInt(seconds)) }
      case 'Year':
        return { method: defineFunction([], () => new GoInt(year)) }
      case 'Day':
        return { method: defineFunction([], () => new GoInt(day)) }
      case 'UTC':
        return { method: defineFunction([], () => this) }
      default:
        return undefined
    }
  }
}

const LAYOUT_TOKEN =
  /January|Jan|Monday|Mon|MST|2006|Z07:00|-07:00|-0700|-07|002|01|02|03|04|05|06|15|PM|pm|_2|[.,]0+(?!\d)|[.,]9+(?!\d)|1|2|3|4|5/g
const pad2 = (number: number): string => String(number).padStart(2, '0')

/** Formats a time with a Go layout. */
export function formatGoTime(layout: string, at: Micros): string {
  const { year, month, day, weekday, dayOfYear, secondOfDay } = toDateParts(at)
  const hour = Math.floor(secondOfDay / 3_600)
  const minute = Math.floor(secondOfDay / 60) % 60
  const second = secondOfDay % 60
  const fraction = String(((at % MICROS_PER_SECOND) + MICROS_PER_SECOND) % MICROS_PER_SECOND).padStart(6, '0')
  const monthName = MONTHS[month - 1] ?? ''
  const weekdayName = WEEKDAYS[weekday] ?? ''
  const parts: Readonly<Record<string, string>> = {
    January: monthName,
    Jan: monthName.slice(0, 3),
    Monday: weekdayName,
    Mon: weekdayName.slice(0, 3),
    MST: 'UTC',
    'Z07:00': 'Z',
    '-07:00': '+00:00',
    '-0700': '+0000',
    '-07': '+00',
    '2006': String(year),
    '06': pad2(year % 100),
    '01': pad2(month),
    '1': String(month),
    '02': pad2(day),
    _2: String(day).padStart(2),
    '2': String(day),
    '002': String(dayOfYear + 1).padStart(3, '0'),
    '15': pad2(hour),
    '03': pad2(hour % 12 || 12),
    '3': String(hour % 12 || 12),
    PM: hour < 12 ? 'AM' : 'PM',
    pm: hour < 12 ? 'am' : 'pm',
    '04': pad2(minute),
    '4': String(minute),
    '05': pad2(second),
    '5': String(second),
  }
  return layout.replace(LAYOUT_TOKEN, (part) => {
    const replacement = parts[part]
    if (replacement !== undefined) return replacement
    // The remaining tokens are fractional seconds: `.000` keeps trailing zeros, and `.999` drops them.
    const digits = fraction.padEnd(part.length - 1, '0').slice(0, part.length - 1)
    if (part.includes('0')) return part.charAt(0) + digits
    const significantDigits = digits.replace(/0+$/, '')
    return significantDigits === '' ? '' : part.charAt(0) + significantDigits
  })
}

const LAYOUT_PATTERNS: Readonly<Record<string, string>> = {
  '2006': '(?<year>\\d{4})',
  '01': '(?<month>\\d{2})',
  '1': '(?<month>\\d{1,2})',
  January: `(?<name>${MONTHS.join('|')})`,
  Jan: '(?<name>[A-Z][a-z]{2})',
  '02': '(?<day>\\d{2})',
  '2': '(?<day>\\d{1,2})',
  _2: ' ?(?<day>\\d{1,2})',
  '15': '(?<hour>\\d{2})',
  '04': '(?<minute>\\d{2})',
  '05': '(?<second>\\d{2})',
  MST: 'UTC',
  'Z07:00': 'Z',
  Monday: '[A-Z][a-z]+',
  Mon: '[A-Z][a-z]{2}',
}

const MAX_PARSE_LENGTH = 100

/** Parses a time with a Go layout. Returns undefined if the text doesn't match. */
function parseGoTime(layout: string, text: string): Micros | undefined {
  const pattern = layout
    .split(/(2006|January|Jan|Monday|Mon|MST|Z07:00|01|02|04|05|15|_2|1|2)/)
    .map((part) => LAYOUT_PATTERNS[part] ?? part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
    .join('')
  if (text.length > MAX_PARSE_LENGTH || layout.length > MAX_PARSE_LENGTH) return undefined
  const match = new RegExp(`^${pattern}$`).exec(text)
  if (match === null) return undefined
  const { year = '1', month, name = '', day = '1', hour = 0, minute = 0, second = 0 } = match.groups ?? {}
  const monthFromName = MONTHS.findIndex((monthName) => name !== '' && monthName.startsWith(name)) + 1
  const days = daysFromCivil(Number(year), Number(month ?? (monthFromName || 1)), Number(day))
  const seconds = days * 86_400 + Number(hour) * 3_600 + Number(minute) * 60 + Number(second)
  return micros((seconds - VIRTUAL_EPOCH_SECONDS) * MICROS_PER_SECOND)
}

const UNITS: readonly (readonly [string, number])[] = [
  ['y', 365 * 86_400],
  ['mo', 30 * 86_400],
  ['d', 86_400],
  ['h', 3_600],
  ['m', 60],
  ['s', 1],
]

const formatRoundedDuration = (duration: number): string => {
  const seconds = Math.abs(duration) / MICROS_PER_SECOND
  const [unit, size] = UNITS.find(([, length]) => seconds > length) ?? ['s', 0]
  return size === 0 ? '0s' : `${Math.floor(seconds / size)}${unit}`
}

/** @param now the cluster's time */
export function dateFunctions(now: Micros): Readonly<Record<string, GoFunction>> {
  const toMicros = (value: GoValue): Micros => {
    if (value instanceof Time) return value.at
    const seconds = typeof value === 'number' ? undefined : toJsNumber(value)
    return seconds === undefined ? now : micros((seconds - VIRTUAL_EPOCH_SECONDS) * MICROS_PER_SECOND)
  }
  const date = defineFunction(['string', 'any'], ([layout, value]) => formatGoTime(layout, toMicros(value)))
  const inZone = defineFunction(['string', 'any', 'string'], ([layout, value]) =>
    formatGoTime(layout, toMicros(value)),
  )
  const modify = defineFunction(
    ['string', 'time'],
    ([offset, time]) => new Time(micros(toMicros(time) + (parseDuration(offset) ?? 0))),
  )
  const toDate = defineFunction(
    ['string', 'string'],
    ([layout, text]) => new Time(parseGoTime(layout, text) ?? micros(0)),
  )
  return {
    now: defineFunction([], () => new Time(now)),
    date,
    dateInZone: inZone,
    date_in_zone: inZone,
    dateModify: modify,
    date_modify: modify,
    mustDateModify: modify,
    must_date_modify: modify,
    toDate,
    mustToDate: defineFunction(['string', 'string'], ([layout, text]) => {
      const at = parseGoTime(layout, text)
      if (at === undefined)
        throw new TemplateError(
          `parsing time "${text}" as "${layout}": cannot parse "${text}" as "${layout}"`,
        )
      return new Time(at)
    }),
    htmlDate: defineFunction(['any'], ([value]) => formatGoTime('2006-01-02', toMicros(value))),
    htmlDateInZone: defineFunction(['any', 'string'], ([value]) =>
      formatGoTime('2006-01-02', toMicros(value)),
    ),
    unixEpoch: defineFunction(['time'], ([time]) => String(toDateParts(toMicros(time)).seconds)),
    ago: defineFunction(['any'], ([value]) =>
      formatDuration(Math.round((now - toMicros(value)) / MICROS_PER_SECOND) * MICROS_PER_SECOND),
    ),
    duration: defineFunction(['any'], ([value]) => {
      const seconds = typeof value === 'bigint' || typeof value === 'string' ? Number(value) : 0
      return formatDuration((Number.isInteger(seconds) ? seconds : 0) * MICROS_PER_SECOND)
    }),
    durationRound: defineFunction(['any'], ([value]) => {
      if (value instanceof Time) return formatRoundedDuration(now - value.at)
      if (typeof value === 'string') return formatRoundedDuration(parseDuration(value) ?? 0)
      const nanoseconds = typeof value === 'bigint' ? Number(value) : 0
      return formatRoundedDuration(nanoseconds / 1_000)
    }),
  }
}

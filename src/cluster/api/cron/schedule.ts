// Parses CronJob schedules and computes their next run time. Supports five-field cron expressions,
// descriptors such as `@hourly`, and `@every 5m`. Models `ParseStandard` and `SpecSchedule` of
// github.com/robfig/cron/v3, including the error messages.

import { civilFromDays, daysFromCivil, VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import { getOwn } from '../../../simulator/json.ts'
import { parseDuration } from '../formats/duration.ts'
import type { TimeZone } from './time-zone.ts'
import { getUtcOffset, weekdayOf } from './time-zone.ts'

interface CronField {
  readonly values: ReadonlySet<number>
  /** True if the field is unrestricted (`*` or `?`). */
  readonly isWildcard: boolean
}

export type Schedule =
  | { readonly everySeconds: number }
  | {
      readonly minute: CronField
      readonly hour: CronField
      readonly day: CronField
      readonly month: CronField
      readonly weekday: CronField
    }

interface Bounds {
  readonly min: number
  readonly max: number
  readonly names?: readonly string[]
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const WEEKDAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat']
const BOUNDS = {
  minute: { min: 0, max: 59 },
  hour: { min: 0, max: 23 },
  day: { min: 1, max: 31 },
  month: { min: 1, max: 12, names: MONTHS },
  weekday: { min: 0, max: 6, names: WEEKDAYS },
} satisfies Readonly<Record<string, Bounds>>

const DESCRIPTORS: Readonly<Record<string, string>> = {
  '@yearly': '0 0 1 1 *',
  '@annually': '0 0 1 1 *',
  '@monthly': '0 0 1 * *',
  '@weekly': '0 0 * * 0',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@hourly': '0 * * * *',
}

class CronSyntaxError extends Error {}

/** Parses a schedule, or returns upstream's error message if it is invalid. */
export function parseSchedule(text: string): Schedule | { readonly error: string } {
  try {
    return text.startsWith('@') ? parseDescriptor(text) : parseFields(text)
  } catch (error) {
    if (error instanceof CronSyntaxError) return { error: error.message }
    throw error
  }
}

function parseDescriptor(text: string): Schedule {
  const expression = getOwn(DESCRIPTORS, text)
  if (expression !== undefined) return parseFields(expression)
  if (!text.startsWith('@every ')) throw new CronSyntaxError(`unrecognized descriptor: ${text}`)
  const duration = text.slice('@every '.length)
  const micros = parseDuration(duration)
  if (micros === undefined)
    throw new CronSyntaxError(
      `failed to parse duration ${text}: time: invalid duration ${JSON.stringify(duration)}`,
    )
  return { everySeconds: Math.max(1, Math.floor(micros / 1_000_000)) }
}

function parseFields(text: string): Schedule {
  const parts = text.split(/\s+/).filter((part) => part !== '')
  const [minute, hour, day, month, weekday, extraField] = parts
  if (weekday === undefined || extraField !== undefined)
    throw new CronSyntaxError(`expected exactly 5 fields, found ${parts.length}: [${parts.join(' ')}]`)
  return {
    minute: parseField(minute ?? '', BOUNDS.minute),
    hour: parseField(hour ?? '', BOUNDS.hour),
    day: parseField(day ?? '', BOUNDS.day),
    month: parseField(month ?? '', BOUNDS.month),
    weekday: parseField(weekday, BOUNDS.weekday),
  }
}

function parseField(text: string, bounds: Bounds): CronField {
  const values = new Set<number>()
  let isWildcard = false
  for (const part of text.split(',').filter((range) => range !== ''))
    isWildcard = addRange(part, bounds, values) || isWildcard
  return { values, isWildcard }
}

/**
 * Adds the values of a range such as `5`, `1-5` or `*`, with an optional step such as `/2`. Returns true for
 * a wildcard with a step of 1.
 */
function addRange(text: string, { min, max, names }: Bounds, values: Set<number>): boolean {
  const [range = '', stepText, ...extraSteps] = text.split('/')
  const [low = '', high, ...extraBounds] = range.split('-')
  const isWildcard = low === '*' || low === '?'
  if (!isWildcard && extraBounds.length > 0) throw new CronSyntaxError(`too many hyphens: ${text}`)
  const start = isWildcard ? min : parseIntOrName(low, min, names)
  let end = start
  if (isWildcard) end = max
  else if (high !== undefined) end = parseIntOrName(high, min, names)
  if (extraSteps.length > 0) throw new CronSyntaxError(`too many slashes: ${text}`)
  const step = stepText === undefined ? 1 : parseIntOrName(stepText, min)
  // `5/15` is short for `5-<max>/15`.
  if (stepText !== undefined && high === undefined) end = max
  if (start < min) throw new CronSyntaxError(`beginning of range (${start}) below minimum (${min}): ${text}`)
  if (end > max) throw new CronSyntaxError(`end of range (${end}) above maximum (${max}): ${text}`)
  if (start > end)
    throw new CronSyntaxError(`beginning of range (${start}) beyond end of range (${end}): ${text}`)
  if (step === 0) throw new CronSyntaxError(`step of range should be a positive number: ${text}`)
  for (let value = start; value <= end; value += step) values.add(value)
  return isWildcard && step === 1
}

function parseIntOrName(text: string, min: number, names: readonly string[] = []): number {
  const nameIndex = names.indexOf(text.toLowerCase())
  if (nameIndex >= 0) return nameIndex + min
  if (!/^[+-]?[0-9]{1,15}$/.test(text))
    throw new CronSyntaxError(
      `failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: invalid syntax`,
    )
  const number = Number(text)
  if (number < 0) throw new CronSyntaxError(`negative number (${number}) not allowed: ${text}`)
  return number
}

/** In seconds. */
const [MINUTE, HOUR, DAY] = [60, 3_600, 86_400]
const MAX_YEARS = 5

/**
 * Returns the first scheduled time after `micros`, in virtual microseconds, or null if there is none within
 * five years (as for February 31). A local time that daylight saving time skips never matches, and one that
 * it repeats matches twice.
 */
export function nextScheduleTime(schedule: Schedule, zone: TimeZone, micros: number): number | null {
  const after = Math.floor(micros / 1_000_000) + VIRTUAL_EPOCH_SECONDS
  const toVirtualMicros = (seconds: number): number => (seconds - VIRTUAL_EPOCH_SECONDS) * 1_000_000
  if ('everySeconds' in schedule) return toVirtualMicros(after + schedule.everySeconds)
  const { minute, hour, day, month, weekday } = schedule
  let at = (Math.floor(after / MINUTE) + 1) * MINUTE
  const limit = after + MAX_YEARS * 366 * DAY
  while (at <= limit) {
    const localSeconds = at + getUtcOffset(zone, at)
    const localDay = Math.floor(localSeconds / DAY)
    const date = civilFromDays(localDay)
    if (!month.values.has(date.month)) {
      const nextMonthStart =
        date.month === 12 ? daysFromCivil(date.year + 1, 1, 1) : daysFromCivil(date.year, date.month + 1, 1)
      at = startOfDay(zone, nextMonthStart)
      continue
    }
    const [matchesDayOfMonth, matchesDayOfWeek] = [
      day.values.has(date.day),
      weekday.values.has(weekdayOf(localDay)),
    ]
    // If both the day of the month and the day of the week are restricted, matching either is enough.
    const matchesDay =
      day.isWildcard || weekday.isWildcard
        ? matchesDayOfMonth && matchesDayOfWeek
        : matchesDayOfMonth || matchesDayOfWeek
    if (!matchesDay) {
      at = startOfDay(zone, localDay + 1)
      continue
    }
    const secondOfDay = localSeconds - localDay * DAY
    if (!hour.values.has(Math.floor(secondOfDay / HOUR))) at += HOUR - (secondOfDay % HOUR)
    else if (!minute.values.has(Math.floor((secondOfDay % HOUR) / MINUTE))) at += MINUTE
    else return toVirtualMicros(at)
  }
  return null
}

/** Returns the start of a local day, in Unix seconds. */
function startOfDay(zone: TimeZone, day: number): number {
  // The offset at midnight is unknown, so start from the largest one and advance until the day has started.
  const earliest = day * DAY - Math.max(zone.standardOffset, zone.dst?.offset ?? zone.standardOffset)
  for (let at = earliest; ; at += HOUR / 2) if (at + getUtcOffset(zone, at) >= day * DAY) return at
}

// Converts between virtual time (microseconds since 2026-01-01T00:00:00Z) and RFC 3339. The simulation can't
// use `Date`, so calendar dates are computed with Howard Hinnant's days_from_civil algorithms.
import { memoize } from '../../simulator/collections/memoize.ts'

const MICROS_PER_SECOND = 1_000_000
const SECONDS_PER_DAY = 86_400
/** An era is the 400-year cycle of the Gregorian calendar. */
const DAYS_PER_ERA = 146_097
/** The days from 0000-03-01, when era 0 starts, to 1970-01-01. */
const DAYS_BEFORE_1970 = 719_468

/** Seconds from 1970 to the virtual epoch. */
export const VIRTUAL_EPOCH_SECONDS = daysFromCivil(2026, 1, 1) * SECONDS_PER_DAY

// cache: recently formatted seconds, at most 16. Objects share these strings, because most timestamps in a status are from the last few seconds. The cache saves an estimated 3% when a large cluster starts. `join` produces a flat string, whereas the result of `+` would keep its parts in memory.
const formatSeconds = memoize(16, (seconds: number) => [formatDateTime(seconds), 'Z'].join(''))

/** Formats a metav1.Time, truncated to whole seconds. */
export const formatTime = (micros: number): string => formatSeconds(Math.floor(micros / MICROS_PER_SECOND))

/** Formats a metav1.MicroTime, which always has six decimal places. */
export function formatMicroTime(micros: number): string {
  const seconds = Math.floor(micros / MICROS_PER_SECOND)
  const decimals = micros - seconds * MICROS_PER_SECOND
  const first = Math.floor(decimals / 10_000)
  const middle = Math.floor(decimals / 100) % 100
  return [formatDateTime(seconds), '.', pad2(first), pad2(middle), pad2(decimals % 100), 'Z'].join('')
}

const RFC3339 =
  /^(\d{4})-(\d{2})-(\d{2})[Tt](\d{2}):(\d{2}):(\d{2})(?:\.(\d{1,9}))?(?:[Zz]|([+-])(\d{2}):(\d{2}))$/

/** Parses an RFC 3339 time to virtual microseconds. Returns undefined if the text is invalid. */
export function parseTime(text: string): number | undefined {
  return parseCanonical(text) ?? parseRfc3339(text)
}

/**
 * The fast path for the format that the cluster writes: UTC with whole seconds. Returns undefined for
 * anything else.
 */
function parseCanonical(text: string): number | undefined {
  if (text.length !== 20 || text[4] !== '-' || text[7] !== '-' || text[10] !== 'T') return undefined
  if (text[13] !== ':' || text[16] !== ':' || text[19] !== 'Z') return undefined
  const year = parseTwoDigits(text, 0) * 100 + parseTwoDigits(text, 2)
  const month = parseTwoDigits(text, 5)
  const day = parseTwoDigits(text, 8)
  const hour = parseTwoDigits(text, 11)
  const minute = parseTwoDigits(text, 14)
  const second = parseTwoDigits(text, 17)
  // Days up to 28 are valid in every month, and later days take the slow path. NaN fails every comparison.
  if (!(year >= 0 && month >= 1 && month <= 12 && day >= 1 && day <= 28)) return undefined
  if (!(hour <= 23 && minute <= 59 && second <= 59)) return undefined
  const midnight = daysFromCivil(year, month, day) * SECONDS_PER_DAY
  return (midnight + hour * 3600 + minute * 60 + second - VIRTUAL_EPOCH_SECONDS) * MICROS_PER_SECOND
}

/**
 * A range of years in which a microsecond count is exact, because it stays below 2^53. `LAST_YEAR` is
 * exclusive.
 */
const FIRST_YEAR = 1900
const LAST_YEAR = 2200

/**
 * Returns true if the text is exactly what `formatTime` would write. Conservatively returns false for days
 * after the 28th and for years out of range.
 */
export function isCanonicalTime(text: string): boolean {
  return text.length === 20 && text.charCodeAt(19) === UPPER_Z && hasCanonicalPrefix(text)
}

/** Like `isCanonicalTime`, for the format of `formatMicroTime`. */
export function isCanonicalMicroTime(text: string): boolean {
  if (text.length !== 27 || text.charCodeAt(26) !== UPPER_Z || text.charCodeAt(19) !== DOT) return false
  for (let index = 20; index < 26; index += 2) if (Number.isNaN(parseTwoDigits(text, index))) return false
  return hasCanonicalPrefix(text)
}

const UPPER_T = 84
const UPPER_Z = 90
const DASH = 45
const COLON = 58
const DOT = 46

/** Checks that the text starts with a date and time like `2026-01-01T00:00:00`. */
function hasCanonicalPrefix(text: string): boolean {
  if (text.charCodeAt(4) !== DASH || text.charCodeAt(7) !== DASH || text.charCodeAt(10) !== UPPER_T)
    return false
  if (text.charCodeAt(13) !== COLON || text.charCodeAt(16) !== COLON) return false
  const year = parseTwoDigits(text, 0) * 100 + parseTwoDigits(text, 2)
  if (!(year >= FIRST_YEAR && year < LAST_YEAR)) return false
  const month = parseTwoDigits(text, 5)
  const day = parseTwoDigits(text, 8)
  // Only accept days up to 28, which are valid in every month. NaN fails every comparison.
  if (!(month >= 1 && month <= 12 && day >= 1 && day <= 28)) return false
  return parseTwoDigits(text, 11) <= 23 && parseTwoDigits(text, 14) <= 59 && parseTwoDigits(text, 17) <= 59
}

/** Returns NaN if either character isn't a digit. */
function parseTwoDigits(text: string, index: number): number {
  const tens = text.charCodeAt(index) - 48
  const units = text.charCodeAt(index + 1) - 48
  return tens >= 0 && tens <= 9 && units >= 0 && units <= 9 ? tens * 10 + units : Number.NaN
}

function parseRfc3339(text: string): number | undefined {
  const match = RFC3339.exec(text)
  if (match === null) return undefined
  const [, year, month, day, hour, minute, second, fraction = '', sign, offsetHours, offsetMinutes] = match
  const [y, mo, d, h, mi, s] = [
    Number(year),
    Number(month),
    Number(day),
    Number(hour),
    Number(minute),
    Number(second),
  ]
  if (mo < 1 || mo > 12 || d < 1 || d > daysInMonth(y, mo) || h > 23 || mi > 59 || s > 59) return undefined
  const offset =
    sign === undefined ? 0 : (Number(offsetHours) * 60 + Number(offsetMinutes)) * (sign === '-' ? -60 : 60)
  const seconds = daysFromCivil(y, mo, d) * SECONDS_PER_DAY + h * 3600 + mi * 60 + s - offset
  const micros = Number(fraction.slice(0, 6).padEnd(6, '0'))
  return (seconds - VIRTUAL_EPOCH_SECONDS) * MICROS_PER_SECOND + micros
}

function formatDateTime(virtualSeconds: number): string {
  const seconds = virtualSeconds + VIRTUAL_EPOCH_SECONDS
  const days = Math.floor(seconds / SECONDS_PER_DAY)
  const secondOfDay = seconds - days * SECONDS_PER_DAY
  const { year, month, day } = civilFromDays(days)
  const hour = Math.floor(secondOfDay / 3600)
  const minute = Math.floor((secondOfDay % 3600) / 60)
  return `${pad(year, 4)}-${pad2(month)}-${pad2(day)}T${pad2(hour)}:${pad2(minute)}:${pad2(secondOfDay % 60)}`
}

const TWO_DIGITS: readonly string[] = Array.from({ length: 100 }, (_, value) => pad(value, 2))

const pad2 = (value: number): string => TWO_DIGITS[value] ?? ''

function pad(value: number, digits: number): string {
  return String(value).padStart(digits, '0')
}

/**
 * Returns the days since 1970-01-01. `month` and `day` are 1-based. Internally the year starts in March, so
 * that the leap day comes last.
 */
export function daysFromCivil(year: number, month: number, day: number): number {
  const y = month <= 2 ? year - 1 : year
  const era = Math.floor(y / 400)
  const yearOfEra = y - era * 400
  const dayOfYear = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + day - 1
  const dayOfEra = yearOfEra * 365 + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100) + dayOfYear
  return era * DAYS_PER_ERA + dayOfEra - DAYS_BEFORE_1970
}

/** The inverse of `daysFromCivil`. */
export function civilFromDays(days: number): {
  readonly year: number
  readonly month: number
  readonly day: number
} {
  const shifted = days + DAYS_BEFORE_1970
  const era = Math.floor(shifted / DAYS_PER_ERA)
  const dayOfEra = shifted - era * DAYS_PER_ERA
  const leapDays =
    Math.floor(dayOfEra / 1460) - Math.floor(dayOfEra / 36_524) + Math.floor(dayOfEra / 146_096)
  const yearOfEra = Math.floor((dayOfEra - leapDays) / 365)
  const dayOfYear = dayOfEra - (365 * yearOfEra + Math.floor(yearOfEra / 4) - Math.floor(yearOfEra / 100))
  const monthFromMarch = Math.floor((5 * dayOfYear + 2) / 153)
  const day = dayOfYear - Math.floor((153 * monthFromMarch + 2) / 5) + 1
  const month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
  return { year: yearOfEra + era * 400 + (month <= 2 ? 1 : 0), month, day }
}

function daysInMonth(year: number, month: number): number {
  if (month === 2) return year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 29 : 28
  return month === 4 || month === 6 || month === 9 || month === 11 ? 30 : 31
}

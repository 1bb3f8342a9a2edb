// A container's log, as stored by the runtime. Models the files under /var/log/pods, and approximates log
// rotation by keeping only the newest lines.

import { formatTime, VIRTUAL_EPOCH_SECONDS } from '../../linux/encodings/time.ts'
import type { Micros } from '../../simulator/micros.ts'
import { micros } from '../../simulator/micros.ts'
import { formatKlogHeader } from '../api/formats/klog.ts'
import type { Behavior } from './behavior.ts'

/** One log line. `text` includes the trailing newline unless the line is incomplete. */
export interface LogEntry {
  readonly at: Micros
  readonly text: string
}

/** A log, split into frozen chunks so that copies can share them. */
export type LogChunks = readonly (readonly LogEntry[])[]

export interface LogOptions {
  /** The number of lines to return from the end. Defaults to all retained lines. */
  readonly tailLines?: number
  /** Only return lines written at or after this time, in virtual microseconds. */
  readonly sinceMicros?: number
  readonly timestamps?: boolean
}

const LINES_PER_CHUNK = 64
/** The approximate number of lines that survive log rotation. */
const MAX_LINES = 10_000
const MICROS_PER_SECOND = 1_000_000

/** Longer lines are truncated. */
const MAX_LINE_LENGTH = 16_384

/**
 * Returns at least the last `lines` entries, if available. It may return more, because it only takes complete
 * chunks.
 */
export const getRecentLogEntries = (log: LogChunks | undefined, lines = MAX_LINES): readonly LogEntry[] =>
  log?.slice(-Math.ceil(lines / LINES_PER_CHUNK) - 1).flat() ?? []

/** Returns a new log with `text` appended. */
export function appendToLog(log: LogChunks, text: string, at: Micros): LogChunks {
  const chunks = [...log]
  let lastChunk = [...(chunks.pop() ?? [])]
  for (const line of text.match(/[^\n]*\n|[^\n]+/g) ?? []) {
    const lastEntry = lastChunk.at(-1)
    if (lastEntry !== undefined && !lastEntry.text.endsWith('\n')) {
      lastChunk[lastChunk.length - 1] = Object.freeze({
        at: lastEntry.at,
        text: truncateLine(lastEntry.text + line),
      })
      continue
    }
    if (lastChunk.length === LINES_PER_CHUNK) {
      chunks.push(Object.freeze(lastChunk))
      lastChunk = []
    }
    lastChunk.push(Object.freeze({ at, text: truncateLine(line) }))
  }
  chunks.push(Object.freeze(lastChunk))
  // Keep one extra chunk, because the last one may be nearly empty.
  return Object.freeze(chunks.slice(-Math.ceil(MAX_LINES / LINES_PER_CHUNK) - 1))
}

const truncateLine = (line: string): string =>
  line.length <= MAX_LINE_LENGTH ? line : line.slice(0, MAX_LINE_LENGTH) + (line.endsWith('\n') ? '\n' : '')

/**
 * Returns the lines that the image's built-in program has logged by `until`. `%{hostname}` expands to the
 * Pod's hostname.
 */
export const buildStartupLogEntries = (
  { log }: Pick<Behavior, 'log'>,
  startedAt: Micros,
  until: Micros,
  hostname = '',
): readonly LogEntry[] =>
  log
    .map(({ afterSeconds, line }) => ({ at: micros(startedAt + afterSeconds * MICROS_PER_SECOND), line }))
    .filter(({ at }) => at <= until)
    .map(({ at, line }) => ({
      at,
      text: `${expandTimePlaceholders(line, at).replaceAll('%{hostname}', hostname)}\n`,
    }))

export function formatLog(
  entries: readonly LogEntry[],
  { tailLines, sinceMicros = 0, timestamps = false }: LogOptions = {},
): string {
  const lineCount = Math.min(MAX_LINES, tailLines ?? MAX_LINES)
  if (lineCount <= 0) return ''
  return entries
    .filter(({ at }) => at >= sinceMicros)
    .slice(-lineCount)
    .map(({ at, text }) => (timestamps ? `${formatLogTimestamp(at)} ${text}` : text))
    .join('')
}

/** Formats a timestamp with nine fractional digits, as the runtime does. */
export function formatLogTimestamp(at: number): string {
  const secondStart = Math.floor(at / MICROS_PER_SECOND) * MICROS_PER_SECOND
  return `${formatTime(at).slice(0, -1)}.${String(at - secondStart).padStart(6, '0')}000Z`
}

const WEEKDAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** `Thu Jan 01 00:01:36.742919 2026` */
function formatApacheTime(at: number): string {
  const [, year = '', month = '', day = '', time = ''] =
    /^(\d+)-(\d+)-(\d+)T(.{15})/.exec(formatLogTimestamp(at)) ?? []
  // The first of January 1970 was a Thursday.
  const weekday = (Math.floor((VIRTUAL_EPOCH_SECONDS + at / MICROS_PER_SECOND) / 86_400) + 4) % 7
  return `${WEEKDAYS[weekday]} ${MONTHS[Number(month) - 1]} ${day} ${time} ${year}`
}

/** Inserts the time in the format of nginx (`%T`), Apache (`%A`), MySQL's entrypoint (`%M`), JavaScript (`%J`) or klog (`%K`). */
const expandTimePlaceholders = (line: string, at: number): string =>
  /%[TAMJK]/.test(line)
    ? line
        .replaceAll('%T', formatTime(at).slice(0, -1).replaceAll('-', '/').replace('T', ' '))
        .replaceAll('%A', formatApacheTime(at))
        .replaceAll('%M', formatTime(at).replace('T', ' ').replace('Z', '+00:00'))
        .replaceAll('%J', formatLogTimestamp(at).replace(/\d{6}Z$/, 'Z'))
        .replaceAll('%K', formatKlogHeader(at, 1))
    : line

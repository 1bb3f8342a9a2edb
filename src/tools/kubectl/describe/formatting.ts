// Formatting helpers that all describers share, for labels, times, Events and lists. Columns are separated by
// tabs until the whole description is aligned. Models the helpers in kubectl/pkg/describe.

import { EVENTS } from '../../../cluster/api/resources.ts'
import { MIRROR_POD_ANNOTATION } from '../../../cluster/api/static-pods.ts'
import { api } from '../../../cluster/client/index.ts'
import { parseTime } from '../../../linux/encodings/time.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import {
  asJsonObject,
  byStringField,
  findControllerRef,
  getArray,
  getMap,
  getString,
  nameOf,
  namespaceOf,
} from '../../shared/fields.ts'
import { alignTabs, DESCRIBE_TABS } from '../../shared/print/tab-writer.ts'
import { LAST_APPLIED } from '../commands/last-applied.ts'
import { formatEventAge } from '../print/event-age.ts'

export const line = (level: number, content: string): string => `${'  '.repeat(level)}${content}\n`

/**
 * Formats a title and its first entry on one line, and each further entry on its own line. `level` indents
 * only the first line.
 */
export function multiline(level: number, title: string, entries: readonly string[]): string {
  if (entries.length === 0) return line(level, `${title}:\t<none>`)
  return (
    line(level, `${title}:\t${entries[0]}`) +
    entries
      .slice(1)
      .map((entry) => `\t${entry}\n`)
      .join('')
  )
}

export function formatLabelLines(title: string, map: JsonObject, level = 0): string {
  const keys = Object.keys(map).sort()
  return multiline(
    level,
    title,
    keys.map((key) => `${key}=${getString(map, key)}`),
  )
}

const MAX_ANNOTATION_LENGTH = 140

export function formatAnnotationLines(title: string, map: JsonObject, level = 0): string {
  const keys = Object.keys(map)
    .filter((key) => key !== LAST_APPLIED)
    .sort()
  const indent = '  '
  const maxPartLength = MAX_ANNOTATION_LENGTH - indent.length
  const shorten = (part: string): string =>
    part.length > maxPartLength ? `${part.slice(0, maxPartLength)}...` : part
  const entries = keys.flatMap((key) => {
    const value = getString(map, key).replace(/\n$/, '')
    const singleLine = `${key}: ${value}`
    if (!value.includes('\n') && singleLine.length <= MAX_ANNOTATION_LENGTH) return [singleLine]
    return [`${key}:`, ...value.split('\n').map((part) => `${indent}${shorten(part)}`)]
  })
  return multiline(level, title, entries)
}

export function formatMetadataLines(object: JsonObject): string {
  const namespace = namespaceOf(object)
  return (
    line(0, `Name:\t${nameOf(object)}`) +
    (namespace === null ? '' : line(0, `Namespace:\t${namespace}`)) +
    formatLabelLines('Labels', getMap(object, 'metadata', 'labels')) +
    formatAnnotationLines('Annotations', getMap(object, 'metadata', 'annotations'))
  )
}

/** Returns the `Controlled By` line, or an empty string if the object has no controller. */
export function formatControlledBy(object: JsonObject): string {
  const owner = findControllerRef(object)
  return owner === undefined
    ? ''
    : line(0, `Controlled By:\t${getString(owner, 'kind')}/${getString(owner, 'name')}`)
}

export const orNone = (value: string): string => (value === '' ? '<none>' : value)

/** Starts with Thursday, the weekday of virtual time 0 (January 1, 2026). */
const DAYS = ['Thu', 'Fri', 'Sat', 'Sun', 'Mon', 'Tue', 'Wed']
const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const DAY_MICROS = 86_400_000_000

/** Converts an RFC 3339 time to `Thu, 01 Jan 2026 00:00:12 +0000`. */
export function formatRfc1123Time(time: string): string {
  const micros = parseTime(time)
  const match = /^(\d{4})-(\d{2})-(\d{2})T(\d{2}:\d{2}:\d{2})/.exec(time)
  if (micros === undefined || match === null) return time
  const [, year = '', month = '', day = '', clock = ''] = match
  // Adding 7 keeps the index in range for times before virtual time 0.
  const weekday = ((Math.floor(micros / DAY_MICROS) % 7) + 7) % 7
  return `${DAYS[weekday] ?? ''}, ${day} ${MONTHS[Number(month) - 1] ?? ''} ${year} ${clock} +0000`
}

export function* describeEvents(object: JsonObject, nowMicros: number): Task<string> {
  const terms = [`involvedObject.name=${nameOf(object)}`, `involvedObject.kind=${getString(object, 'kind')}`]
  const namespace = namespaceOf(object)
  if (namespace !== null)
    terms.push(
      `involvedObject.namespace=${namespace}`,
      // The kubelet reports Events under the UID of the static Pod, not that of its mirror Pod.
      `involvedObject.uid=${getString(object, 'metadata', 'annotations', MIRROR_POD_ANNOTATION) || getString(object, 'metadata', 'uid')}`,
    )
  const result = yield* api.list(EVENTS, namespace, { fieldSelector: terms.join(','), limit: 500 })
  // As upstream, a user who may not list Events is told that there are none.
  if (!result.ok || result.object.items.length === 0) return 'Events:\t<none>\n'
  const events = result.object.items.map((event) => asJsonObject(event)).sort(byStringField('lastTimestamp'))
  const rows = events.map((event) => {
    const from = getString(event, 'source', 'component') || getString(event, 'reportingComponent')
    const path = getString(event, 'involvedObject', 'fieldPath')
    const message = getString(event, 'message').trim()
    const cells = [
      getString(event, 'type'),
      getString(event, 'reason'),
      formatEventAge(event, nowMicros),
      from,
      path === '' ? message : `${path}: ${message}`,
    ]
    return `  ${cells.join('\t')}\n`
  })
  return `Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------\n${rows.join('')}`
}

export const align = (content: string): string => alignTabs(content, DESCRIBE_TABS)

/** Formats quantities such as `cpu: 100m` under a title, sorted by resource name. */
export function formatResourceList(level: number, title: string, amounts: JsonObject): string {
  const names = Object.keys(amounts).sort()
  if (names.length === 0) return ''
  return (
    line(level, `${title}:`) +
    names.map((name) => line(level + 1, `${name}:\t${getString(amounts, name)}`)).join('')
  )
}

export function formatTaint(taint: Json): string {
  const value = getString(taint, 'value')
  return `${getString(taint, 'key')}${value === '' ? '' : `=${value}`}:${getString(taint, 'effect')}`
}

/** Formats a map on one line, as `a=1,b=2`. */
export const formatPairs = (map: JsonObject): string =>
  orNone(
    Object.keys(map)
      .sort()
      .map((key) => `${key}=${getString(map, key)}`)
      .join(','),
  )

/** Formats a reference to an object of any kind, or nothing if `reference` is empty. */
export function formatTypedReference(title: string, reference: JsonObject): string {
  if (reference.kind === undefined) return ''
  return [
    line(0, `${title}:`),
    typeof reference.apiGroup === 'string' ? line(1, `APIGroup:\t${reference.apiGroup}`) : '',
    line(1, `Kind:\t${getString(reference, 'kind')}`),
    line(1, `Name:\t${getString(reference, 'name')}`),
  ].join('')
}

/** Formats the object's conditions with their transition times, or nothing if it has none. */
export function formatTimedConditions(object: JsonObject): string {
  const rows = getArray(object, 'status', 'conditions').map((condition) => {
    const cell = (field: string): string => getString(condition, field)
    const time = formatRfc1123Time(cell('lastTransitionTime'))
    return line(1, [cell('type'), cell('status'), time, cell('reason'), cell('message')].join('\t'))
  })
  if (rows.length === 0) return ''
  return [
    line(0, 'Conditions:'),
    line(1, 'Type\tStatus\tLastTransitionTime\tReason\tMessage'),
    line(1, '----\t------\t------------------\t------\t-------'),
    ...rows,
  ].join('')
}

/** Formats the seccomp profile of a Pod spec or a container. */
export function formatSeccompProfile(level: number, owner: Json, pathLevel = level): string {
  const { type, localhostProfile } = getMap(owner, 'securityContext', 'seccompProfile')
  if (type === undefined) return ''
  return (
    line(level, `SeccompProfile:\t${type}`) +
    (type === 'Localhost' ? line(pathLevel, `LocalhostProfile:\t${localhostProfile}`) : '')
  )
}

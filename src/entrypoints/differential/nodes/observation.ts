// Reduces the result of a workflow (a scripted test case) to comparable lines and numeric values, with random
// parts removed. All normalization happens here.
import type { Event, Pod } from '../../../cluster/api/objects.ts'
import { isJsonObject } from '../../../simulator/json.ts'
import { MESSAGE_VERSION_REWRITES } from '../known-differences.ts'
import { isSuccessResponse, RANDOM_REPLACEMENTS } from '../workflows/outcome.ts'
import type { Workflow } from '../workflows/workflow.ts'
import { describeWrites } from '../writes/write-order.ts'
import type { NodeWorkflowResult } from './timed-runner.ts'

/**
 * `rows` are the lines of `kubectl get pods -w`. `answers` contains the responses to the workflow's requests,
 * including logs.
 */
export const ASPECTS = ['rows', 'status', 'events', 'answers'] as const
export type Aspect = (typeof ASPECTS)[number]

export interface Observation {
  /**
   * Maps the lines of each aspect to their values: the time of a row in seconds, or the count of an Event.
   * Rows are in chronological order.
   */
  readonly lines: Readonly<Record<Aspect, ReadonlyMap<string, number | null>>>
  readonly measures: NodeWorkflowResult['measures']
}

/** Escapes newlines and masks values that depend on the machine or the registry. */
const ENVIRONMENT_REPLACEMENTS: readonly (readonly [RegExp, string])[] = [
  [/\n/g, '\\n'],
  [/\b[0-9a-f]{64}\b/g, 'ID'],
  [/\b(192\.0\.2|172\.18\.0)\.\d+/g, 'ADDRESS'],
  [/ADDRESS:\d{5}\b/g, 'ADDRESS:PORT'],
  [/ in \S+ \(\S+ including waiting\)\. Image size: \d+/g, ' in TIME. Image size: BYTES'],
]

export const normalize = (text: string): string =>
  [...MESSAGE_VERSION_REWRITES, ...ENVIRONMENT_REPLACEMENTS, ...RANDOM_REPLACEMENTS].reduce(
    (result, [from, to]) => result.replace(from, to),
    text,
  )

const toSortedJson = (value: unknown): string =>
  JSON.stringify(value, (_key, member: unknown) =>
    isJsonObject(member)
      ? Object.fromEntries(Object.entries(member).sort(([a], [b]) => (a < b ? -1 : 1)))
      : member,
  )

/** Returns one line for each condition, each field of a container status, and each remaining field. */
function flattenStatus(value: unknown, path: string): readonly string[] {
  if (path.endsWith('conditions') && Array.isArray(value))
    return value.map(({ type, ...condition }) => `${path}[${type}]: ${toSortedJson(condition)}`)
  if (path.endsWith('Statuses') && Array.isArray(value))
    return value.flatMap(({ name, ...members }) =>
      Object.entries(members).flatMap(([key, member]) => flattenStatus(member, `${path}[${name}].${key}`)),
    )
  if (path.endsWith('status') && isJsonObject(value))
    return Object.entries(value).flatMap(([key, member]) => flattenStatus(member, `${path}.${key}`))
  return [`${path}: ${toSortedJson(value)}`]
}

const formatPodStatus = ({ metadata, status }: Pod): readonly string[] =>
  flattenStatus(status, `${metadata.name} status`)

const formatEvent = ({ involvedObject: { name, fieldPath }, type, reason, message }: Event): string =>
  `${[name, fieldPath ?? []].flat().join(' ')}: ${type} ${reason}: ${message}`

/** Appends an occurrence number to repeated lines, so that each one can be matched with another run. */
function numberDuplicates(
  lines: readonly (readonly [string, number | null])[],
): ReadonlyMap<string, number | null> {
  const valuesByLine = new Map<string, number | null>()
  for (const [rawLine, value] of lines) {
    const text = normalize(rawLine)
    let line = text
    for (let count = 2; valuesByLine.has(line); count++) line = `${text} (${count})`
    valuesByLine.set(line, value)
  }
  return valuesByLine
}

/** Counts Pod Events, merging those that differ only in a random part. */
function countEvents(events: readonly Event[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>()
  for (const event of events.filter(({ involvedObject }) => involvedObject.kind === 'Pod')) {
    const line = normalize(formatEvent(event))
    counts.set(line, (counts.get(line) ?? 0) + (event.count ?? 1))
  }
  return counts
}

const indexLines = (lines: readonly string[]) => numberDuplicates(lines.map((line) => [line, null]))

/** Pod rows, final Pod statuses and Events are only included for single-node workflows. */
export function observe({ nodes = 1, comparesWrites }: Workflow, result: NodeWorkflowResult): Observation {
  const { looks: fieldSnapshots, measures } = result
  const { rows, pods, events } = nodes === 1 ? result : { rows: [], pods: [], events: [] }
  const writes = Object.entries(comparesWrites === true ? describeWrites(result.writes, 'real') : {})
  return {
    lines: {
      rows: numberDuplicates(rows.map(({ text, at }) => [text, Math.round(at * 10) / 10])),
      status: indexLines([
        ...fieldSnapshots.flatMap(({ at, value }, index) =>
          flattenStatus(value, `look ${index + 1} at ${at}`),
        ),
        ...pods.flatMap(formatPodStatus),
      ]),
      events: countEvents(events),
      answers: indexLines([
        ...result.answers.filter((response) => !isSuccessResponse(response)),
        ...writes.flatMap(([key, lines]) => lines.map((line) => `writes, ${key}: ${line}`)),
      ]),
    },
    measures,
  }
}

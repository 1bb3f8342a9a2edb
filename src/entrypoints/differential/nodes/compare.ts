// Compares a simulated run of a workflow (a scripted test case) with the observations that its two real runs
// have in common. Rows are the lines of `kubectl get pods -w`, and measures are the named values that a
// workflow records.
import { KNOWN_NODE_DIFFERENCES } from '../known-differences.ts'
import type { Aspect, Observation } from './observation.ts'
import { ASPECTS } from './observation.ts'
import type { RecordedLines, RecordedWorkflow } from './recording.ts'
import { isQuestion, LOST_REQUESTS_SUFFIX } from './timed-runner.ts'

/** A difference is in the lines of an `Aspect`, the timing of rows, the counts of Events, or a measure. */
const CATEGORIES = [...ASPECTS, 'times', 'counts', 'measures'] as const
export type Category = (typeof CATEGORIES)[number]

export interface Difference {
  readonly workflow: string
  readonly category: Category
  /** For example, `only real: web 0/1 Error 1`. */
  readonly description: string
  /** The real and simulated values if the difference is numeric, or else an empty string. */
  readonly values: string
}

/** The tolerance is 2 (seconds or Events) or 20%, whichever is larger. */
const isWithinTolerance = (reference: number, value: number): boolean =>
  Math.abs(value - reference) <= Math.max(2, 0.2 * reference)

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b)
  const at = (index: number): number => sorted[index] ?? Number.NaN
  const middle = (sorted.length - 1) / 2
  return (at(Math.floor(middle)) + at(Math.ceil(middle))) / 2
}

/**
 * Yes/no measures must be equal. Durations may differ by 15 seconds, and lost request counts by 5 or 30%,
 * whichever is larger. If one side loses no requests, the other must lose none.
 */
function isMeasureWithinTolerance(name: string, real: number, ours: number): boolean {
  if (isQuestion(name)) return real === ours
  if (!name.endsWith(LOST_REQUESTS_SUFFIX)) return Math.abs(ours - real) <= 15
  if (real === 0 || ours === 0) return real === ours
  return Math.abs(ours - real) <= Math.max(5, 0.3 * real)
}

type ObservedLines = Observation['lines'][Aspect]

function findDifferingLines({ stable, flaky }: RecordedLines, ours: ObservedLines): readonly string[] {
  return [
    ...Object.keys(stable).flatMap((line) => (ours.has(line) ? [] : `only real: ${line}`)),
    ...[...ours.keys()].flatMap((line) =>
      line in stable || flaky.includes(line) ? [] : `only ours: ${line}`,
    ),
  ]
}

/** Returns the rows whose order within their Pod differs between the two sides. */
function findMisorderedRows({ stable }: RecordedLines, ours: ObservedLines): readonly string[] {
  const podNameOf = (row: string): string => row.split(' ')[0] ?? ''
  const sortCommonRowsByPod = (rows: readonly string[]) =>
    rows
      .filter((row) => row in stable && ours.has(row))
      .sort((a, b) => podNameOf(a).localeCompare(podNameOf(b)))
  const ourRows = sortCommonRowsByPod([...ours.keys()])
  return sortCommonRowsByPod(Object.keys(stable)).flatMap((row, index) =>
    ourRows[index] === row ? [] : `in another place: ${row}`,
  )
}

/**
 * Returns the lines that have similar values in both real runs and also have a value in the simulated run.
 */
export const findComparableValues = ({ stable }: RecordedLines, ours: ObservedLines) =>
  Object.entries(stable).flatMap(([line, real]) => {
    const ourValue = ours.get(line) ?? null
    const realRunsAgree = real.length > 0 && isWithinTolerance(Math.max(...real), Math.min(...real))
    return ourValue !== null && realRunsAgree ? [{ line, real, ourValue }] : []
  })

export function compareWorkflow(
  workflow: string,
  real: RecordedWorkflow,
  ours: Observation,
): readonly Difference[] {
  const toDifferences = (category: Category, lines: readonly string[]) =>
    lines.map((description) => ({ workflow, category, description, values: '' }))
  const compareValues = (category: Category, aspect: Aspect) =>
    findComparableValues(real[aspect], ours.lines[aspect])
      .filter(({ real: values, ourValue }) => !values.some((value) => isWithinTolerance(value, ourValue)))
      .map(({ line, real: values, ourValue }) => ({
        workflow,
        category,
        description: line,
        values: `real ${values}, ours ${ourValue}`,
      }))
  const measureDifferences = Object.entries(real.measures).flatMap(([description, values]): Difference[] => {
    const ourValues = (ours.measures[description] ?? []).map(Math.round)
    if (isMeasureWithinTolerance(description, median(values), median(ourValues))) return []
    return [{ workflow, category: 'measures', description, values: `real ${values}, ours ${ourValues}` }]
  })
  return [
    ...ASPECTS.flatMap((aspect) =>
      toDifferences(aspect, findDifferingLines(real[aspect], ours.lines[aspect])),
    ),
    ...toDifferences('rows', findMisorderedRows(real.rows, ours.lines.rows)),
    ...compareValues('times', 'rows'),
    ...compareValues('counts', 'events'),
    ...measureDifferences,
  ]
}

export const formatDifference = ({ workflow, category, description, values }: Difference): string =>
  `${workflow} ${category} ${description}${values === '' ? '' : ` (${values})`}`

export const isKnownDifference = (difference: Difference): boolean =>
  KNOWN_NODE_DIFFERENCES.some(({ pattern }) => pattern.test(formatDifference(difference)))

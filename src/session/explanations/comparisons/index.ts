// Compares runs of a cluster, and builds the table of their differences. Every cell is read from the runs.

import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { text } from '../../../simulator/localized-text.ts'
import type { Branch } from '../../history/branch.ts'
import { untranslated } from '../../projections/phrases/phrase.ts'
import type {
  ComparisonRow,
  ComparisonRun,
  ComparisonView,
  LabeledLine,
  RunPicture,
} from '../../protocol/comparison.ts'
import { groupBy } from '../../shared/group-by.ts'
import { quoteValue } from '../../shared/quote-value.ts'
import { isFailure } from '../walkthroughs/answer/chains.ts'
import { toSentence } from '../walkthroughs/commands/texts/problems.ts'
import { joinSentences } from '../walkthroughs/texts/phrases.ts'
import type { Aspect, Value } from './aspects.ts'
import { listAspects } from './aspects.ts'
import type { Outcome, Period } from './outcome.ts'
import { observe } from './outcome.ts'
import { drawBands, drawPods } from './pictures.ts'
import { runCheck, runFix } from './trials.ts'

/** The author's rows count toward this, but leave space for one other. */
const MAX_ROWS = 4
const MAX_SAME_SENTENCES = 3
const NO_DIFFERENCE = text(
  'No difference was found in Pods or requests. Counts and durations vary by chance, so small gaps are ignored.',
  '在 Pod 和请求中没有发现差异。次数和耗时会随机波动，所以较小的差距不算差异。',
)

export interface Run extends Period, Omit<ComparisonRun, 'picture'> {
  readonly fix?: LabeledLine | undefined
}

interface Reading {
  readonly aspect: Aspect
  readonly values: readonly (Value | null)[]
  /** The number of runs, or groups of runs, that the aspect tells apart. */
  readonly distinctCount: number
}

function read(aspect: Aspect, outcomes: readonly Outcome[]): Reading {
  const values = outcomes.map(aspect.read)
  const groups = groupBy(
    values.filter((value) => value !== null),
    (value) => value.key ?? value.text.en,
  )
  const farGroups = [...groups.values()].filter((group) => {
    const amounts = group.map(({ amount = 0 }) => amount)
    return aspect.isFar?.(Math.min(...amounts), Math.max(...amounts))
  })
  return { aspect, values, distinctCount: groups.size + farGroups.length }
}

/**
 * Returns the aspects in which runs differ: first those that tell the most runs apart, and among equals one of each kind.
 * @param isAboutCauses True to leave out the Pods of the one run in which they are different, as a mere side effect.
 */
function rank(readings: readonly Reading[], isAboutCauses: boolean): readonly Reading[] {
  const differences = readings.filter(
    ({ aspect, distinctCount }) => distinctCount > (isAboutCauses && aspect.kind === 'pods' ? 2 : 1),
  )
  const isRepeat = (reading: Reading): number =>
    Number(differences.find(({ aspect }) => aspect.kind === reading.aspect.kind) !== reading)
  return differences.toSorted((a, b) => b.distinctCount - a.distinctCount || isRepeat(a) - isRepeat(b))
}

function toRow({ aspect: { kind, label, bands }, values }: Reading, hasBands: boolean): ComparisonRow {
  const cells = values.map((value) => {
    const { key: _key, amount: _amount, ...cell }: Value = value ?? { text: untranslated('—') }
    return cell
  })
  return { kind, label, cells, ...(hasBands && bands !== undefined && { isDrawn: true }) }
}

function describeSame(readings: readonly Reading[]): LocalizedText | null {
  const sentences = readings.flatMap(({ aspect, values }) => {
    const [first] = values
    const isShared = first && values.every((value) => value?.text.en === first.text.en)
    return isShared && aspect.same ? toSentence(aspect.same(first.text)) : []
  })
  return sentences.length === 0 ? null : joinSentences(...sentences.slice(0, MAX_SAME_SENTENCES))
}

/** A picture shows the run's problem, or else the Pods that any run has affected. */
function drawColumn(outcome: Outcome, hasPods: boolean): RunPicture | null {
  const root = outcome.chain?.at(-1)
  if (root !== undefined) return { type: 'cause', root }
  return hasPods ? drawPods(outcome) : null
}

const toRunView = (
  { label, change, link, heading }: Run,
  picture: RunPicture | null | undefined,
): ComparisonRun => ({
  label,
  change,
  link,
  heading,
  picture: picture ?? null,
})

/** Shows a run while others are still being simulated. */
export function previewRun(run: Run): ComparisonRun {
  return toRunView(run, observe([run]).map((outcome) => drawColumn(outcome, outcome.changes.length > 0))[0])
}

/** @param runs Their periods have the same length, and have been simulated. */
export function compareRuns(runs: readonly Run[], checks: readonly LabeledLine[] = []): ComparisonView {
  const outcomes = observe(runs)
  const hasPods = outcomes.some(({ changes }) => changes.length > 0)
  const readings = listAspects(outcomes)
    .filter(({ kind }) => hasPods || kind !== 'pods')
    .map((aspect) => read(aspect, outcomes))
  const hasFixes = runs.some(({ fix }) => fix !== undefined)
  // Runs that each end with another misconfiguration differ in its cause, and not in their course.
  const isAboutCauses =
    hasFixes ||
    (outcomes.every(({ chain }) => chain !== undefined && !isFailure(chain)) &&
      readings.some(({ aspect, distinctCount }) => aspect.kind === 'reason' && distinctCount === runs.length))
  const differences = rank(
    readings,
    isAboutCauses && runs.length > 2 && outcomes.some(({ chain }) => chain !== undefined),
  )
  const bands =
    !isAboutCauses && differences.some(({ aspect }) => aspect.bands === 'decides')
      ? drawBands(outcomes)
      : null
  // The changed lines already name the failure of each band.
  const isReasonKnown =
    bands !== null && outcomes.every(({ chain }) => chain === undefined || isFailure(chain))
  const shown = differences.filter(({ aspect }) => !(isReasonKnown && aspect.kind === 'reason'))
  const trials: readonly ComparisonRow[] = [
    ...checks.map(
      (check): ComparisonRow => ({
        kind: 'check',
        label: check.label ?? untranslated(quoteValue(check.line)),
        cells: outcomes.map((outcome) => runCheck(outcome, check)),
      }),
    ),
    ...(hasFixes
      ? [
          {
            kind: 'fix',
            label: text('Fix', '修复'),
            cells: outcomes.map((outcome, index) => runFix(outcome, runs[index]?.fix)),
          } as const,
        ]
      : []),
  ]
  const hasDifference =
    differences.length > 0 ||
    trials.some(({ kind, cells }) => kind === 'check' && new Set(cells.map((cell) => cell.text.en)).size > 1)
  return {
    isComplete: true,
    runs: runs.map((run, index) => {
      const outcome = outcomes[index]
      return toRunView(run, bands?.pictures[index] ?? (outcome && drawColumn(outcome, hasPods)))
    }),
    clock: bands?.clock ?? null,
    rows: [
      ...shown
        .slice(0, Math.max(1, MAX_ROWS - trials.length))
        .map((reading) => toRow(reading, bands !== null)),
      ...trials,
    ],
    same: hasDifference ? describeSame(readings) : NO_DIFFERENCE,
    hasDifference,
  }
}

/** Compares branches of one session from `since` to `until`, which both must have reached. */
export const compareBranches = (
  branches: readonly { readonly label: LocalizedText; readonly branch: Branch }[],
  since: number,
  until: number,
): ComparisonView =>
  compareRuns(branches.map((run) => ({ ...run, since, until, change: null, link: null, heading: null })))

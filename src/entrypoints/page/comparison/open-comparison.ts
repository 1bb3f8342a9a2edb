// Opens the comparison of a link. An entry of the catalog has a generated table, and anything else runs in a worker.

import { create } from 'zustand'
import type { CallError } from '../../../session/protocol/calls.ts'
import type {
  ComparisonReport,
  ComparisonSpec,
  ComparisonView,
} from '../../../session/protocol/comparison.ts'
import type { WalkthroughLink } from '../../../session/protocol/walkthrough-link.ts'
import { quoteValue } from '../../../session/shared/quote-value.ts'
import type { LocalizedText } from '../../../simulator/localized-text.ts'
import { mapLanguages } from '../../../simulator/localized-text.ts'
import type { ComparisonId } from '../../../ui/course/comparisons/catalog.ts'
import { COMPARISONS } from '../../../ui/course/comparisons/catalog.ts'
import { toSpec } from '../../../ui/course/comparisons/entry.ts'
import { loadTable } from '../../../ui/course/comparisons/load-table.ts'
import { CallRefused } from '../../../ui/store/backend-connection.ts'
import { parseComparison, readWhatIf } from '../../../ui/store/comparison-url.ts'
import type { ComparisonRoute } from '../../../ui/store/route.ts'
import { buildWalkthroughUrl } from '../../../ui/store/walkthrough-url.ts'
import { createWorkerPool } from '../../../ui/store/worker-pool.ts'
import { pageTexts } from './texts.ts'

interface Question {
  readonly title: LocalizedText
  readonly summary: LocalizedText
  readonly conclusion?: LocalizedText
  /** `what-if` and `custom` take their commands from the link, and `custom` also its labels. */
  readonly source: 'catalog' | 'what-if' | 'custom'
  /** The answer from which "What if…?" was asked. */
  readonly answer?: WalkthroughLink
}

export interface OpenComparison extends Question {
  readonly route: ComparisonRoute
  readonly view: ComparisonView
}

type State = OpenComparison | { readonly error: CallRefused }

/** Null until `openComparison` has resolved. */
export const useComparison = create<State | null>(() => null)

const show = (state: State): void => useComparison.setState(state, true)
const fail = (error: CallError): void => show({ error: new CallRefused(error) })
const rejectLink = (texts: LocalizedText): void => fail({ code: 'BadLink', message: texts.en, texts })

const isCatalogId = (id: string): id is ComparisonId => Object.hasOwn(COMPARISONS, id)

function describeLink(spec: ComparisonSpec): Question {
  const localize = (key: 'customTitle' | 'customSummary' | 'whatIfFault' | 'whatIfSummary') =>
    mapLanguages((language) => pageTexts[language][key])
  const whatIf = readWhatIf(spec)
  if (whatIf === null)
    return { source: 'custom', title: localize('customTitle'), summary: localize('customSummary') }
  const { type, value } = whatIf.replacement
  const command = quoteValue(value, 48)
  return {
    source: 'what-if',
    title:
      type === 'run'
        ? mapLanguages((language) => pageTexts[language].whatIfCommand(command))
        : localize('whatIfFault'),
    summary: localize('whatIfSummary'),
    answer: { ...whatIf.original, step: 'end' },
  }
}

function runLive(route: ComparisonRoute, question: Question, spec: ComparisonSpec): void {
  const runs = spec.runs.map(({ label }) => ({
    label,
    change: null,
    link: null,
    heading: null,
    picture: null,
  }))
  const empty = { isComplete: false, runs, clock: null, rows: [], same: null, hasDifference: false }
  show({ ...question, route, view: empty })
  const pool = createWorkerPool()
  const job = { kind: 'comparison', spec } as const
  let shownJson = ''
  pool.subscribe(() => {
    const outcome = pool.outcomeOf(job)
    if (outcome === undefined) return
    if (outcome.status !== 'growing') pool.close()
    if (outcome.status === 'failed') return fail(outcome.error)
    // Most slices of work end no run.
    const json = JSON.stringify(outcome.view)
    if (json !== shownJson) show({ ...question, route, view: outcome.view })
    shownJson = json
  })
  pool.setJobs([job])
}

/** Resolves when there is something to show, which for a live comparison is only the names of its runs. */
export async function openComparison(route: ComparisonRoute): Promise<void> {
  const parsed = parseComparison(route)
  if ('error' in parsed) return rejectLink(parsed.error)
  if ('spec' in parsed) return runLive(route, describeLink(parsed.spec), parsed.spec)
  const { id } = parsed
  if (!isCatalogId(id)) {
    const valid = Object.keys(COMPARISONS).map((name) => quoteValue(name))
    return rejectLink(
      mapLanguages((language) => pageTexts[language].unknownId(quoteValue(id), valid.join(', '))),
    )
  }
  const { seed, profile } = route
  const { title, summary, conclusion } = COMPARISONS[id]
  const question = { source: 'catalog', title, summary, conclusion } as const
  // The simulation can also stand in for a table that couldn't be downloaded, and it offers to retry its own download.
  const view = (seed ?? profile) === undefined ? await loadTable(id).catch(() => null) : null
  if (view === null) runLive(route, question, { ...toSpec(COMPARISONS[id]), seed, profile })
  else show({ ...question, route, view })
}

export const toAbsoluteUrl = (url: string): string => new URL(url, window.location.href).href

/** Returns a complete comparison with placeholders for its secrets, or itself if it has none. */
export function toOutgoing(comparison: OpenComparison): OpenComparison {
  const { source, route, view } = comparison
  if (source === 'catalog' || view.redacted === undefined) return comparison
  const values = new Map(view.redacted.values)
  const parameters = route.parameters.map(([name, value]) => [name, values.get(value) ?? value] as const)
  const parsed = parseComparison({ ...route, parameters })
  // A placeholder can make a label too long to parse.
  const question = describeLink(
    'spec' in parsed ? parsed.spec : { setup: [], runs: [], test: [], checks: [] },
  )
  return { ...question, route: { ...route, parameters }, view: view.redacted.view }
}

/** Rejects if the comparison fails. */
export async function waitForComparison(): Promise<OpenComparison> {
  const state = useComparison.getState()
  if (state !== null && 'error' in state) throw state.error
  if (state === null || !state.view.isComplete) {
    await new Promise<void>((resolve) => {
      const unsubscribe = useComparison.subscribe(() => resolve(unsubscribe()))
    })
    return waitForComparison()
  }
  return state
}

/** Implements `vitrine.comparison()`. */
export async function reportComparison(): Promise<ComparisonReport> {
  const { runs, rows, same } = (await waitForComparison()).view
  return {
    runs: runs.map(({ label, link }) => ({
      label,
      link: toAbsoluteUrl(buildWalkthroughUrl(link ?? { actions: [] })),
    })),
    rows: rows.map(({ kind, label, cells }) => ({ kind, label, cells: cells.map(({ text }) => text) })),
    ...(same === null ? {} : { same }),
  }
}

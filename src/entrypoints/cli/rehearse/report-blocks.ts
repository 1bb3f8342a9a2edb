// Builds the report of `vitrine rehearse`: the verdict, the findings, the objects with unknown results, the
// outcome table, and the assumptions. A rehearsal is a simulated disruption, a subject is an affected object,
// and a fix is a suggested manifest change. For a terminal, explanations are dropped so that the report fits
// on one screen if possible.

import type {
  FixResult,
  RehearsalReport,
  RehearsalResult,
} from '../../../features/rehearsals/shared/report.ts'
import { OUTCOMES, worstOutcome } from '../../../features/rehearsals/shared/terms.ts'
import { groupBy } from '../../../session/shared/group-by.ts'
import { shortName } from '../../../session/shared/names.ts'
import { formatLocalizedDuration } from '../../../simulator/localized-duration.ts'
import type { CompleteFinding } from '../../server/rehearsal-summary.ts'
import type { Block } from './blocks.ts'
import { inlineCode, renderMarkdown, renderText } from './blocks.ts'
import type { Gate } from './gate.ts'
import { countsAsFailure, hasRehearsedAnything, isIgnored, passesGate, thresholdOf } from './gate.ts'
import { formatCompactYaml } from './patches.ts'

/** The maximum number of names in a table cell and in a sentence. `--json` lists all names. */
const MAX_NAMES_IN_CELL = 2
const MAX_NAMES_IN_SENTENCE = 6
const MAX_LINES = 80
/** A shortened report lists this many reasons for unknown results and only counts the rest. */
const MAX_BRIEF_UNKNOWNS = 3

/**
 * The optional sections, in the order in which they are dropped to shorten a report.
 * - `rules`: the Kubernetes behavior behind each finding.
 * - `evidence`: a finding's subjects, and the rehearsal results of its fix.
 * - `limits`: why some subjects have no fix.
 * - `late patches`: the patches after the first two findings.
 * - `late unknowns`: the unknown reasons beyond `MAX_BRIEF_UNKNOWNS`.
 * - `patch`: the patches of the first two findings.
 */
const OPTIONAL_SECTIONS = [
  'notes',
  'rules',
  'evidence',
  'limits',
  'late patches',
  'late unknowns',
  'patch',
  'assumptions',
] as const
const SHORTENED_NOTICE = 'Shortened to fit a screen. --markdown prints all explanations.'
type OptionalSection = (typeof OPTIONAL_SECTIONS)[number]

/** These assumptions are already covered elsewhere in the report, or affect no object. */
const OMITTED_ASSUMPTION_KINDS = [
  'stand-ins',
  'more-machines',
  'other-file',
  'node-rule',
  'ignored-field',
  'unknown-kind',
  'no-operator',
]

const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`
const paragraph = (text: string): Block => ({ type: 'paragraph', text })

function formatNames(names: readonly string[], maxNames = MAX_NAMES_IN_SENTENCE): string {
  const visibleNames = names.slice(0, maxNames).map(inlineCode).join(', ')
  return names.length > maxNames ? `${visibleNames} and ${names.length - maxNames} more` : visibleNames
}

function describeWorstImpact(results: readonly RehearsalResult[]): string {
  const services = results.flatMap((rehearsal) => rehearsal.services)
  const outages = services.filter(({ recovered, downSeconds }) => recovered && downSeconds > 0)
  const longestOutage = formatLocalizedDuration(
    Math.max(0, ...outages.map(({ downSeconds }) => downSeconds)) * 1_000_000,
  ).en
  const degradedServices = services.filter(
    ({ recovered, downSeconds, failed }) => recovered && downSeconds === 0 && failed > 0,
  )
  const dataLosses = results.flatMap(({ blames }) => blames.filter(({ cause }) => cause === 'lost-data'))
  const impacts: readonly (readonly [label: string, subjects: readonly string[]])[] = [
    ['blocked by', results.flatMap(({ blocked }) => blocked)],
    ['not recovered:', services.filter(({ recovered }) => !recovered).map(({ service }) => service)],
    [`down ${outages.length > 1 ? 'up to ' : ''}${longestOutage}:`, outages.map(({ service }) => service)],
    ['replicas unavailable:', results.flatMap(({ pending }) => pending.map(({ subject }) => subject))],
    ['data lost:', dataLosses.map(({ subject }) => subject)],
    ['requests failed:', degradedServices.map(({ service }) => service)],
  ]
  const [label, subjects] = impacts.find(([, affectedSubjects]) => affectedSubjects.length > 0) ?? []
  if (results.every(({ isUnavoidable }) => isUnavoidable)) return 'only until the node is NotReady'
  if (results.every(({ finished }) => !finished)) return 'not finished in time'
  return subjects === undefined
    ? ''
    : `${label} ${formatNames([...new Set(subjects.map(shortName))], MAX_NAMES_IN_CELL)}`
}

/**
 * Each target is represented by its worst run. Targets with the same rehearsal kind and outcome share a row.
 */
function buildOutcomeTable({ rehearsals }: RehearsalReport): Block {
  const rows = [...groupBy(rehearsals, ({ kind }) => kind)].flatMap(([kind, kindRuns]) => {
    const targets = [...groupBy(kindRuns, ({ target }) => target).values()]
    const byOutcome = groupBy(targets, (runs) => worstOutcome(runs.map(({ outcome }) => outcome)))
    return OUTCOMES.toReversed().flatMap((outcome) => {
      const matchingTargets = byOutcome.get(outcome) ?? []
      if (matchingTargets.length === 0) return []
      const runs = matchingTargets.flat()
      const names = matchingTargets.map(([first]) => shortName(first?.target ?? ''))
      const matchingRuns = runs.filter((rehearsal) => rehearsal.outcome === outcome)
      const frequencySuffix =
        matchingRuns.length === runs.length ? '' : ` in ${matchingRuns.length} of ${runs.length}`
      const targetLabel =
        matchingTargets.length === targets.length && matchingTargets.length > 1
          ? `all ${matchingTargets.length}`
          : formatNames(names, 1)
      return [[kind, targetLabel, outcome + frequencySuffix, describeWorstImpact(matchingRuns)]]
    })
  })
  return { type: 'table', rows: [['Rehearsal', 'Target', 'Outcome', 'What happened'], ...rows] }
}

type SectionFilter = (optionalSection: OptionalSection) => boolean

/** Only the patch for the worst-affected subject is shown. */
function buildFixBlocks(
  fix: FixResult | null,
  showsPatch: boolean,
  isIncluded: SectionFilter,
): readonly Block[] {
  // A fix is `helped` if a rerun confirmed its benefit, and `useless` if the rerun showed none.
  if (fix?.state === 'useless') return [paragraph(fix.text.en)]
  if (fix?.state !== 'helped') return []
  const { title, text, cost, remainingIssues, changes, subjects } = fix
  const firstSubjectChanges = changes.filter(({ subject }) => subject === changes[0]?.subject)
  const hiddenSubjectCount = subjects.length - (showsPatch ? 1 : 0)
  const evidence = remainingIssues === null ? [text.en] : [text.en, `Remaining risk: ${remainingIssues.en}`]
  const items = [...(isIncluded('evidence') ? evidence : []), `Trade-off: ${cost.en}`]
  const patchesHint =
    hiddenSubjectCount === 0 ? '' : ` (\`--patches\` writes it for ${pluralize(subjects.length, 'workload')})`
  const patch: Block = {
    type: 'yaml',
    text: firstSubjectChanges.map(({ object }) => formatCompactYaml(object).join('\n')).join('\n---\n'),
  }
  return [
    {
      type: 'details',
      summary: `Suggested fix: ${title.en}${patchesHint}`,
      blocks: [{ type: 'list', items }, ...(showsPatch ? [patch] : [])],
    },
  ]
}

function buildFindingBlocks(
  finding: CompleteFinding,
  index: number,
  passCriteria: Gate,
  isIncluded: SectionFilter,
): readonly Block[] {
  const { title, outcome, cause, subjects, consequences, frequencyNote, why, noFix, fix, link } = finding
  const ignoredSubjects = subjects.filter((subject) => isIgnored(passCriteria, cause, subject))
  const subjectSuffix =
    ignoredSubjects.length === subjects.length ? '' : ` for ${formatNames(ignoredSubjects)}`
  const [worst, ...others] = consequences.map(({ text }) => text.en)
  const items = [
    [worst, frequencyNote?.en ?? [], others].flat().join(' '),
    // For the cause `other`, `why` is the diagnosis rather than a general explanation, so it is always
    // included.
    ...(isIncluded('rules') || finding.id === 'other' ? [why.en] : []),
    ...(noFix !== null && (isIncluded('limits') || fix?.state !== 'helped') ? [noFix.en] : []),
    ...(isIncluded('evidence') && subjects.length > 1 ? [`Subjects: ${formatNames(subjects)}`] : []),
  ]
  return [
    { type: 'heading', text: `${index + 1}. ${title.en} (${outcome}, ${inlineCode(cause)})` },
    { type: 'list', items },
    ...(ignoredSubjects.length === 0 ? [] : [paragraph(`Accepted with \`--ignore\`${subjectSuffix}.`)]),
    ...(link === null ? [] : [{ type: 'link', link } as const]),
    ...buildFixBlocks(fix, isIncluded(index < 2 ? 'patch' : 'late patches'), isIncluded),
  ]
}

const section = (text: string, items: readonly string[]): readonly Block[] =>
  items.length === 0
    ? []
    : [
        { type: 'heading', text },
        { type: 'list', items },
      ]

function buildUnknownItems({ unknown }: RehearsalReport, isIncluded: SectionFilter): readonly string[] {
  const items = [...groupBy(unknown, ({ why }) => why.en)].map(([why, entries]) => {
    const subjects = entries.map(({ subject }) => subject)
    return `${formatNames(subjects, MAX_NAMES_IN_CELL + 1)}: ${why}`
  })
  // Replacing a single reason with a count would not shorten the list.
  if (isIncluded('late unknowns') || items.length <= MAX_BRIEF_UNKNOWNS + 1) return items
  return [...items.slice(0, MAX_BRIEF_UNKNOWNS), `${items.length - MAX_BRIEF_UNKNOWNS} more reasons`]
}

/** Lists the assumptions, except for `OMITTED_ASSUMPTION_KINDS`. */
const buildAssumptionItems = ({ assumptions, loaded }: RehearsalReport): readonly string[] => [
  ...assumptions.map(({ title, text }) => `${title.en} ${text.en}`),
  ...(loaded?.assumptions ?? [])
    .filter(({ kind }) => !OMITTED_ASSUMPTION_KINDS.includes(kind))
    .map(({ text, subjects }) =>
      subjects.length === 0 ? text.en : `${text.en} (${formatNames(subjects, MAX_NAMES_IN_CELL)})`,
    ),
]

export function formatVerdict(report: RehearsalReport, passCriteria: Gate): string {
  const { rehearsals, workloads, unknown } = report
  const severeRuns = rehearsals.filter((rehearsal) =>
    countsAsFailure({ ...passCriteria, ignoreRules: [] }, rehearsal),
  )
  const failedCount = severeRuns.filter((rehearsal) => countsAsFailure(passCriteria, rehearsal)).length
  const unfinishedCount = rehearsals.filter(({ finished }) => !finished).length
  const unreadyCount = workloads.filter(({ ready }) => !ready).length
  const threshold = passCriteria.failOn === 'stuck' ? 'stuck' : `${thresholdOf(passCriteria)} or worse`
  const unknownCount = new Set(unknown.map(({ subject }) => subject)).size
  return [
    !hasRehearsedAnything(report)
      ? 'Failed: nothing could be rehearsed'
      : `${passesGate(passCriteria, report) ? 'Passed' : 'Failed'}: ${failedCount} of ${pluralize(rehearsals.length, 'run')} ended as ${threshold}`,
    ...(severeRuns.length > failedCount
      ? [`not counting ${severeRuns.length - failedCount} with accepted findings`]
      : []),
    ...(unfinishedCount > 0 ? [`${unfinishedCount} didn’t finish`] : []),
    ...(unreadyCount > 0 ? [`${pluralize(unreadyCount, 'workload')} never became ready`] : []),
    ...(unknownCount > 0 ? [`${pluralize(unknownCount, 'object')} unknown`] : []),
  ].join(', ')
}

function buildClusterSummary({ workloads, loaded, placements }: RehearsalReport): readonly Block[] {
  if (!loaded?.machines) return []
  const { nodes, zones, nodeCpu, nodeMemory } = loaded.machines
  const machines = `${pluralize(nodes, 'node')} (${nodeCpu} CPUs and ${nodeMemory} each) in ${pluralize(zones, 'zone')}`
  return [
    paragraph(
      `${pluralize(workloads.length, 'workload')} on ${machines}, scheduled with ${pluralize(placements.length, 'seed')}.`,
    ),
  ]
}

function buildReportBlocks(
  report: RehearsalReport,
  findings: readonly CompleteFinding[],
  passCriteria: Gate,
  includedSections: readonly OptionalSection[],
): readonly Block[] {
  const isIncluded: SectionFilter = (optionalSection) => includedSections.includes(optionalSection)
  return [
    { type: 'title', text: `Will it survive? ${formatVerdict(report, passCriteria)}` },
    ...buildClusterSummary(report),
    ...findings.flatMap((finding, index) => buildFindingBlocks(finding, index, passCriteria, isIncluded)),
    ...section('Unknown, so neither passed nor failed', buildUnknownItems(report, isIncluded)),
    ...(report.rehearsals.length === 0 ? [] : [buildOutcomeTable(report)]),
    ...section('Expected behavior', isIncluded('notes') ? report.notes.map(({ en }) => en) : []),
    ...section('Assumptions', isIncluded('assumptions') ? buildAssumptionItems(report) : []),
  ]
}

type ReportFormatter = (
  report: RehearsalReport,
  findings: readonly CompleteFinding[],
  passCriteria: Gate,
) => string

export const formatMarkdownReport: ReportFormatter = (report, findings, passCriteria) =>
  renderMarkdown(buildReportBlocks(report, findings, passCriteria, OPTIONAL_SECTIONS))

/**
 * Returns the most detailed text that fits in `MAX_LINES`. Findings are never omitted, so a report with many
 * findings may be longer.
 */
export const formatTextReport: ReportFormatter = (report, findings, passCriteria) => {
  const fullText = renderText(buildReportBlocks(report, findings, passCriteria, OPTIONAL_SECTIONS))
  const shortenedTexts = OPTIONAL_SECTIONS.map((_section, index) => {
    const remainingSections = OPTIONAL_SECTIONS.slice(index + 1)
    const blocks = buildReportBlocks(report, findings, passCriteria, remainingSections)
    return `${renderText(blocks)}\n\n${SHORTENED_NOTICE}`
  })
  return (
    [fullText, ...shortenedTexts].find((text) => text.split('\n').length <= MAX_LINES) ??
    shortenedTexts.at(-1) ??
    fullText
  )
}

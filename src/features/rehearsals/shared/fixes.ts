// Selects the rehearsals (simulated disruptions) that verify a suggested manifest fix, and compares their
// results before and after the fix. A fix consists of one remedy per subject, which is a workload written as
// `Kind/namespace/name`.

import { groupBy } from '../../../session/shared/group-by.ts'
import { formatLocalizedList } from '../../../session/shared/names.ts'
import type { Batch } from './batch.ts'
import type { ImpactCase } from './findings.ts'
import { buildFindings } from './findings.ts'
import type { Remedy } from './jobs.ts'
import type { Change, FixResult, Rehearsal, RehearsalReport } from './report.ts'
import type { RehearsalKind } from './terms.ts'
import { severityOf, worstOutcome } from './terms.ts'
import { formatSubjects, joinSentences } from './texts/findings.ts'
import { formatImprovement, formatRerunKinds, INEFFECTIVE_FIX_TEXTS, REMEDY_TEXTS } from './texts/fixes.ts'

/** The remedies of one finding, by subject. */
export type RemediesBySubject = ReadonlyMap<string, Extract<Remedy, { kind: unknown }>>

const KINDS_CHEAPEST_FIRST: readonly RehearsalKind[] = [
  'rollout',
  'release',
  'drain',
  'upgrade',
  'zone-loss',
  'node-loss',
]

/** Deduplicates the changes, because workloads that share a PodDisruptionBudget propose the same one. */
export const collectChanges = (remedies: RemediesBySubject): readonly Change[] => [
  ...new Map(
    [...remedies.values()].flatMap(({ changes }) => changes.map((change) => [change.text, change] as const)),
  ).values(),
]

/**
 * Returns a filter for the rehearsals that verify a fix. For each subject, it picks one kind and seed in
 * which the subject was affected, and includes every target node or zone because the fix moves the Pods.
 * A topology spread is preferably verified with a node or zone loss, because a PodDisruptionBudget can mask
 * co-located Pods during a drain. A spread across nodes also gets a drain, to test the budget that comes with
 * it.
 */
export function createSampleFilter(
  cases: readonly ImpactCase[],
  remedies: RemediesBySubject,
): (rehearsal: Rehearsal) => boolean {
  const samples = [...groupBy(cases, ({ impact }) => impact.subject)].flatMap(([subject, subjectCases]) => {
    const remedy = remedies.get(subject)
    const order = remedy?.kind.startsWith('spread') ? KINDS_CHEAPEST_FIRST.toReversed() : KINDS_CHEAPEST_FIRST
    const candidates = subjectCases
      .filter(({ impact }) => 'kind' in impact.remedy && impact.remedy.kind === remedy?.kind)
      .map(({ rehearsal }) => rehearsal)
    const [first] = candidates.sort(
      (a, b) => order.indexOf(a.kind) - order.indexOf(b.kind) || a.seed - b.seed,
    )
    if (first === undefined) return []
    // A second replica may use up the capacity that a rollout needs.
    if (remedy?.kind === 'two-replicas')
      return [first, { kind: 'rollout', seed: first.seed, target: subject }]
    return remedy?.kind === 'spread-nodes' ? [first, { ...first, kind: 'drain' }] : [first]
  })
  return ({ kind, seed, target }) =>
    samples.some(
      (sample) =>
        sample.kind === kind && sample.seed === seed && (kind !== 'rollout' || sample.target === target),
    )
}

export interface FixComparison {
  /** The id of the finding. */
  readonly reason: string
  readonly remedies: RemediesBySubject
  readonly before: Batch
  readonly after: Batch
  readonly isCompared: (rehearsal: Rehearsal) => boolean
}

/** Counts each reason once for each rehearsal. */
const countAtOrAboveSeverity = (severity: number, cases: readonly ImpactCase[]): number =>
  new Set(
    cases.flatMap(({ impact, rehearsal: { kind, seed, target } }) =>
      severityOf(impact.outcome) >= severity ? [`${impact.reason} ${kind} ${seed} ${target}`] : [],
    ),
  ).size

const countPermanentOutages = (cases: readonly ImpactCase[]): number =>
  new Set(cases.flatMap(({ impact, rehearsal }) => (impact.effect === 'stays-down' ? [rehearsal] : []))).size

/**
 * Returns the remedies that reduce the impact on their subject. An equally severe impact with a different
 * reason is not an improvement.
 */
export function filterEffectiveRemedies({
  reason,
  remedies,
  before,
  after,
  isCompared,
}: FixComparison): RemediesBySubject {
  const helps = (subject: string): boolean => {
    const [casesBefore = [], casesAfter = []] = [before, after].map(({ cases }) =>
      cases.filter(({ impact, rehearsal }) => impact.subject === subject && isCompared(rehearsal)),
    )
    const findingCases = casesBefore.filter(({ impact }) => impact.reason === reason)
    const severity = severityOf(worstOutcome(findingCases.map(({ impact }) => impact.outcome)))
    const isReady = after.report.workloads.some((workload) => workload.subject === subject && workload.ready)
    return (
      isReady &&
      countPermanentOutages(casesAfter) <= countPermanentOutages(casesBefore) &&
      countAtOrAboveSeverity(severity, casesAfter) < countAtOrAboveSeverity(severity, casesBefore)
    )
  }
  return new Map([...remedies].filter(([subject]) => helps(subject)))
}

export function evaluateFix(comparison: FixComparison): FixResult {
  const { reason, remedies, before, after: batch, isCompared } = comparison
  const after = batch.report
  const addsManifestErrors =
    (after.loaded?.mistakes.length ?? 0) > (before.report.loaded?.mistakes.length ?? 0)
  if (after.state !== 'over' || addsManifestErrors)
    return { state: 'useless', after, text: INEFFECTIVE_FIX_TEXTS.notRehearsed }
  const wasReady = (subject: string): boolean =>
    before.report.workloads.some((workload) => workload.subject === subject && workload.ready)
  const brokenWorkloads = after.workloads.flatMap(({ subject, ready }) =>
    !ready && wasReady(subject) ? [subject] : [],
  )
  if (brokenWorkloads.length > 0)
    return {
      state: 'useless',
      after,
      text: INEFFECTIVE_FIX_TEXTS.neverReady(formatSubjects(brokenWorkloads)),
    }
  // Unblocking a drain is not an improvement if it leaves a Service permanently down.
  const listUnrecoveredServices = ({ rehearsals }: RehearsalReport): readonly string[] =>
    rehearsals
      .filter(isCompared)
      .flatMap(({ services }) => services.flatMap(({ service, recovered }) => (recovered ? [] : [service])))
  const unrecoveredBefore = groupBy(listUnrecoveredServices(before.report), String)
  const regressedServices = [...groupBy(listUnrecoveredServices(after), String)].flatMap(
    ([service, occurrences]) =>
      occurrences.length > (unrecoveredBefore.get(service)?.length ?? 0) ? [service] : [],
  )
  if (regressedServices.length > 0)
    return {
      state: 'useless',
      after,
      text: INEFFECTIVE_FIX_TEXTS.staysDown(formatSubjects(regressedServices)),
    }
  const countStuck = ({ rehearsals }: RehearsalReport): number =>
    rehearsals.filter((rehearsal) => isCompared(rehearsal) && rehearsal.outcome === 'stuck').length
  if (countStuck(after) > countStuck(before.report))
    return { state: 'useless', after, text: INEFFECTIVE_FIX_TEXTS.worse }
  if (filterEffectiveRemedies(comparison).size < remedies.size)
    return { state: 'useless', after, text: INEFFECTIVE_FIX_TEXTS.noImprovement }

  const relevantCases = ({ cases }: Batch) =>
    cases.filter(({ impact, rehearsal }) => remedies.has(impact.subject) && isCompared(rehearsal))
  const countImpactedRehearsals = (comparedBatch: Batch): number =>
    new Set(
      relevantCases(comparedBatch).flatMap(({ impact, rehearsal }) =>
        impact.reason === reason ? [rehearsal] : [],
      ),
    ).size
  const remedyTexts = [...new Set([...remedies.values()].map(({ kind }) => REMEDY_TEXTS[kind]))]
  const remainingImpacts = [
    ...new Map(
      buildFindings(relevantCases(batch), []).map(({ consequences: [{ text }] }) => [text.en, text]),
    ).values(),
  ]
  const changes = collectChanges(remedies)
  const kinds = [...new Set(after.rehearsals.map(({ kind }) => kind))]
  const isPartial = before.report.rehearsals.some(({ kind }) => !kinds.includes(kind))
  return {
    state: 'helped',
    after,
    title: formatLocalizedList(remedyTexts.map(({ title }) => title)),
    text: joinSentences([
      formatImprovement(
        countImpactedRehearsals(before),
        countImpactedRehearsals(batch),
        after.rehearsals.length,
      ),
      ...(isPartial ? [formatRerunKinds(kinds)] : []),
    ]),
    cost: joinSentences(remedyTexts.map(({ cost }) => cost)),
    remainingIssues: remainingImpacts.length === 0 ? null : joinSentences(remainingImpacts),
    subjects: [...remedies.keys()],
    changes,
    patch: changes.map(({ text }) => text).join('---\n'),
  }
}

// Compares the results for one finding before and after its suggested fix: the disruptions, Pod placement,
// and the worst case over time. A rehearsal is one run of a simulated disruption, and a finding's subjects
// are its affected workloads.

import type {
  RehearsalFinding,
  RehearsalReport,
  RehearsalResult,
  ServiceResult,
} from '../../shared/report.ts'
import { severityOf } from '../../shared/terms.ts'
import type { Component, Row } from './rows.ts'
import { buildRows, compareRows, isCausedBy, isSevere } from './rows.ts'

export interface ComparedRow {
  readonly before: Row
  /** Undefined until a fix is rehearsed. */
  readonly after: Row | undefined
}

/**
 * Returns the disruptions in which the finding occurs, and those in which `components` fail after the fix.
 */
export function compareDisruptions(
  finding: RehearsalFinding,
  components: readonly Component[],
  report: RehearsalReport,
  fixedReport: RehearsalReport | undefined,
): readonly ComparedRow[] {
  const rowsAfter = fixedReport === undefined ? [] : buildRows(fixedReport, components)
  const hasFinding = (row: Row | undefined): boolean =>
    row?.runs.some((run) => isCausedBy(run, finding)) === true
  // This chooses the run that represents a row, whereas `compareRows` orders the rows.
  const preferRunsWithFinding = (a: RehearsalResult, b: RehearsalResult): number =>
    Number(isCausedBy(b, finding)) - Number(isCausedBy(a, finding))
  return buildRows(report, components, preferRunsWithFinding)
    .toSorted(compareRows)
    .map((before) => ({ before, after: rowsAfter.find(({ key }) => key === before.key) }))
    .filter(
      ({ before, after }) =>
        hasFinding(before) || hasFinding(after) || after?.impacts.some(({ effect }) => isSevere(effect)),
    )
}

export interface Placement {
  readonly seed: number
  readonly nodes: readonly { readonly name: string; readonly pods: number }[]
  /** True if all Pods share one node, or one zone if the finding is about zones. */
  readonly isColocated: boolean
}

export function listPlacements(
  { placements, nodes }: RehearsalReport,
  subject: string,
  isByZone: boolean,
): readonly Placement[] {
  return placements.map(({ seed, pods }) => {
    const podNodes = pods[subject] ?? []
    const domains = nodes
      .filter(({ name }) => podNodes.includes(name))
      .map(({ name, zone }) => (isByZone ? zone : name))
    return {
      seed,
      nodes: nodes.map(({ name }) => ({ name, pods: podNodes.filter((node) => node === name).length })),
      isColocated: new Set(domains).size === 1,
    }
  })
}

export interface ServiceCase {
  readonly rehearsal: RehearsalResult
  /** Null if no Service is affected. */
  readonly service: ServiceResult | null
}

const createServiceCase = (rehearsal: RehearsalResult, serviceId: string | null): ServiceCase => ({
  rehearsal,
  service: rehearsal.services.find(({ service }) => service === serviceId) ?? null,
})

/** @param preferred The rehearsal to choose in case of a tie. */
function findWorst(
  cases: readonly ServiceCase[],
  subjects: readonly string[],
  preferred: RehearsalResult,
): ServiceCase | null {
  const computeSortKeys = ({ rehearsal, service }: ServiceCase): readonly number[] => {
    const isStuck =
      service?.recovered === false || rehearsal.blocked.some((subject) => subjects.includes(subject))
    // Without a Service, there is no downtime to compare.
    const downtimeOrSeverity = service?.downSeconds ?? severityOf(rehearsal.outcome)
    const weightedFailureSeconds =
      service?.spans.reduce((sum, { from, to, failureRatio }) => sum + (to - from) * failureRatio, 0) ?? 0
    const isPreferred = rehearsal.target === preferred.target && rehearsal.seed === preferred.seed
    return [Number(isStuck), downtimeOrSeverity, weightedFailureSeconds, Number(isPreferred)]
  }
  const compareWorstFirst = (a: ServiceCase, b: ServiceCase): number => {
    const sortKeys = computeSortKeys(a)
    const differences = computeSortKeys(b).map((sortKey, index) => sortKey - (sortKeys[index] ?? 0))
    return differences.find((difference) => difference !== 0) ?? 0
  }
  return cases.toSorted(compareWorstFirst)[0] ?? null
}

/**
 * Returns the case to show as "before the fix": the run and Service that the finding affects most. If that
 * Service is outside `components`, returns the worst run in which the same cause affects a component.
 * @param components The compared parts of the application, each with workloads (`subjects`) and Services.
 */
export function findWorstBefore(
  { rehearsals }: RehearsalReport,
  { cause, subjects, consequences }: RehearsalFinding,
  components: readonly Component[],
): ServiceCase {
  const [{ rehearsal, service }] = consequences
  const example = createServiceCase(rehearsal, service)
  if (service === null || components.some(({ services }) => services.includes(service))) return example
  const cases = components.flatMap((component) =>
    rehearsals
      .filter(({ blames: impacts }) =>
        impacts.some((impact) => impact.cause === cause && component.subjects.includes(impact.subject)),
      )
      .map((run) => createServiceCase(run, component.services[0] ?? null)),
  )
  return findWorst(cases, subjects, rehearsal) ?? example
}

/** A fix can move Pods to other nodes, so this considers every run of the same kind of disruption. */
export function findWorstAfter(
  { rehearsals }: RehearsalReport,
  { rehearsal, service }: ServiceCase,
  subjects: readonly string[],
): ServiceCase | null {
  const cases = rehearsals
    .filter(
      ({ kind, target }) => kind === rehearsal.kind && (kind !== 'rollout' || target === rehearsal.target),
    )
    .map((run) => createServiceCase(run, service?.service ?? null))
  return findWorst(cases, subjects, rehearsal)
}

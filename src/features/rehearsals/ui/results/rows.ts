// The table of the "Will it survive?" report as data: one row per disruption, with the impact of its worst
// run on each part of the application. A rehearsal is one run of a disruption.

import type { ApplicationWorkload } from '../../../../session/protocol/views.ts'
import { groupBy } from '../../../../session/shared/group-by.ts'
import type {
  Rehearsal,
  RehearsalFinding,
  RehearsalReport,
  RehearsalResult,
  ReplayPoint,
  ServiceResult,
} from '../../shared/report.ts'
import { hasFailed, severityOf } from '../../shared/terms.ts'

/** A Service with the workloads that it selects, or a workload without a Service. */
export interface Component {
  readonly key: string
  /** Includes the namespace if another component has the same name. */
  readonly name: string
  /** The kind of its first workload, or `Service` if it has none. */
  readonly kind: string
  readonly replicas: number | null
  /** The ids of all Services that select its workloads. */
  readonly services: readonly string[]
  /** Its workloads, as `Kind/namespace/name`. */
  readonly subjects: readonly string[]
}

/**
 * From worst to mildest. `blocked` means that a drain or rollout never completes, and `indirect` that a
 * Service returned errors because a dependency failed.
 */
const EFFECTS = ['staysDown', 'blocked', 'down', 'indirect', 'dataLost', 'pending', 'errors'] as const
export type Effect = (typeof EFFECTS)[number]

export const isSevere = (effect: Effect): boolean => effect !== 'pending' && effect !== 'errors'

export interface ComponentImpact {
  readonly component: Component
  readonly effect: Effect
  /** How long the Service was down, or else how long it returned errors. 0 if `service` is null. */
  readonly seconds: number
  /** Null if the effect is on a workload instead of its Service. */
  readonly service: ServiceResult | null
  readonly moment: ReplayPoint
}

/**
 * The state of a component that was not impacted. `unmeasured` means that it has no Service that responded
 * before the disruption. `unreached` means that an upgrade was blocked before it reached one of the
 * component's nodes.
 */
export type Availability = 'available' | 'unmeasured' | 'unknown' | 'unreached'

export interface Row extends Pick<Rehearsal, 'kind' | 'target'> {
  readonly key: string
  /**
   * `degraded` means that there is a finding but no outage. `open` means that no run has failed so far and
   * some are unfinished.
   */
  readonly status: 'failed' | 'degraded' | 'unknown' | 'passed' | 'open'
  /** Set if the row stands for several disruptions of its kind that had the same result. */
  readonly mergedTargets?: readonly string[]
  /** The finished runs, one per seed and target. */
  readonly runs: readonly RehearsalResult[]
  readonly worstRun: RehearsalResult | null
  /** The impacts of `worstRun`, by descending severity. */
  readonly impacts: readonly ComponentImpact[]
}

export function listComponents({ application, workloads }: RehearsalReport): readonly Component[] {
  if (application === null) return []
  const subjects = new Map(workloads.map(({ key, subject }) => [key, subject]))
  const services = new Map(application.services.map((service) => [service.id, service]))
  const groups = groupBy(
    application.workloads,
    (workload) => services.get(workload.services[0] ?? '') ?? workload,
  )
  const backedServiceIds = new Set(application.workloads.flatMap((workload) => workload.services))
  for (const service of application.services) if (!backedServiceIds.has(service.id)) groups.set(service, [])
  const names = groupBy([...groups.keys()], ({ name }) => name)
  return [...groups].map(([primary, members]) => ({
    key: primary.key,
    name: names.get(primary.name)?.length === 1 ? primary.name : `${primary.namespace}/${primary.name}`,
    kind: members[0]?.kind ?? primary.kind,
    replicas: countReplicas(members),
    services: [
      ...new Set([...('id' in primary ? [primary.id] : []), ...members.flatMap((member) => member.services)]),
    ],
    subjects: members.flatMap(({ key }) => subjects.get(key) ?? []),
  }))
}

function countReplicas(workloads: readonly ApplicationWorkload[]): number | null {
  const counts = workloads.flatMap(({ progress }) =>
    progress === null || progress.runsToCompletion ? [] : progress.desired,
  )
  return counts.length === 0 ? null : counts.reduce((sum, count) => sum + count)
}

function findServiceEffect({
  failed,
  downSeconds,
  recovered,
  isIndirect,
  spans,
}: ServiceResult): Effect | null {
  if (failed === 0 && downSeconds === 0 && spans.length === 0) return null
  if (isIndirect) return 'indirect'
  if (downSeconds === 0) return 'errors'
  return recovered ? 'down' : 'staysDown'
}

const compareImpacts = (a: ComponentImpact, b: ComponentImpact): number =>
  EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect) || b.seconds - a.seconds

/** Returns at most one impact per effect, by descending severity. */
export function findImpacts(component: Component, run: RehearsalResult): readonly ComponentImpact[] {
  const serviceImpacts = run.services.flatMap((service): readonly ComponentImpact[] => {
    const effect = component.services.includes(service.service) ? findServiceEffect(service) : null
    if (effect === null) return []
    const seconds = service.downSeconds || service.spans.reduce((sum, { from, to }) => sum + to - from, 0)
    return [{ component, effect, seconds, service, moment: service.moment }]
  })
  // Missing replicas are not worth reporting if the Service stays down.
  const pending = serviceImpacts.some(({ effect }) => effect === 'staysDown') ? [] : run.pending
  const affectedSubjects = [
    ['blocked', run.blocked],
    ['pending', pending.map(({ subject }) => subject)],
    ['dataLost', run.blames.flatMap(({ cause, subject }) => (cause === 'lost-data' ? subject : []))],
  ] as const
  const workloadImpacts = affectedSubjects
    .filter(([, subjects]) => subjects.some((subject) => component.subjects.includes(subject)))
    .map(
      ([effect]): ComponentImpact => ({ component, effect, seconds: 0, service: null, moment: run.moment }),
    )
  return [...serviceImpacts, ...workloadImpacts]
    .sort(compareImpacts)
    .filter(({ effect }, index, impacts) => effect !== impacts[index - 1]?.effect)
}

export function findAvailability(
  report: RehearsalReport,
  component: Component,
  run: RehearsalResult,
): Availability {
  const { services, subjects } = component
  const { pods = {} } = report.placements.find(({ seed }) => seed === run.seed) ?? {}
  if (subjects.some((subject) => pods[subject]?.some((node) => run.unreachedNodes.includes(node))))
    return 'unreached'
  const isUnknown = report.unknown.some(
    ({ subject }) => subjects.includes(subject) || subject === `Service/${services[0]}`,
  )
  const isUnready = report.workloads.some(({ subject, ready }) => !ready && subjects.includes(subject))
  if (isUnknown || isUnready || !run.finished) return 'unknown'
  return run.services.some(({ service }) => services.includes(service)) ? 'available' : 'unmeasured'
}

export const isCausedBy = (run: RehearsalResult, { cause, subjects }: RehearsalFinding): boolean =>
  run.blames.some((impact) => impact.cause === cause && subjects.includes(impact.subject))

/** Sorts by the worst impact, and then by the number of impacts. */
function compareImpactLists(a: readonly ComponentImpact[], b: readonly ComponentImpact[]): number {
  return (a[0] && b[0] ? compareImpacts(a[0], b[0]) : 0) || b.length - a.length
}

function findStatus(runs: readonly RehearsalResult[], plannedRuns: number): Row['status'] {
  if (runs.some(hasFailed)) return 'failed'
  if (runs.length < plannedRuns) return 'open'
  if (runs.some(({ finished }) => !finished)) return 'unknown'
  return runs.some(({ blames }) => blames.length > 0) ? 'degraded' : 'passed'
}

const keyOf = ({ kind, target }: Rehearsal): string => `${kind} ${target}`

type CompareRuns = (a: RehearsalResult, b: RehearsalResult) => number

/**
 * One row per disruption, in the planned order, with the impacts on `components`.
 * @param compareRuns takes precedence over the impacts when the worst run is chosen
 */
export function buildRows(
  report: RehearsalReport,
  components: readonly Component[],
  compareRuns: CompareRuns = () => 0,
): readonly Row[] {
  const runsByKey = groupBy(report.rehearsals, keyOf)
  return [...groupBy(report.planned, keyOf)].flatMap(([key, planned]) => {
    const [disruption] = planned
    if (disruption === undefined) return []
    const { kind, target } = disruption
    const runs = runsByKey.get(key) ?? []
    const [worst] = runs
      .map((run) => ({
        run,
        impacts: components.flatMap((component) => findImpacts(component, run)).sort(compareImpacts),
      }))
      .sort((a, b) => compareRuns(a.run, b.run) || compareImpactLists(a.impacts, b.impacts))
    const status = findStatus(runs, planned.length)
    return [{ kind, target, key, status, runs, worstRun: worst?.run ?? null, impacts: worst?.impacts ?? [] }]
  })
}

const STATUS_ORDER: readonly Row['status'][] = ['failed', 'degraded', 'unknown', 'passed', 'open']

export const compareRows = (a: Row, b: Row): number =>
  STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) || compareImpactLists(a.impacts, b.impacts)

export const isRunning = ({ state }: RehearsalReport): boolean => state === 'preparing' || state === 'playing'

/**
 * Builds the rows for the whole application. They are sorted by severity only after the rehearsals have
 * ended, so that they don't move while results arrive.
 */
export function buildOverview(report: RehearsalReport, components: readonly Component[]): readonly Row[] {
  // Among runs with the same outcome, a row shows the one that the findings quote, so that their numbers agree.
  const citedRuns = report.findings.flatMap(({ consequences }) =>
    consequences.map(({ rehearsal }) => rehearsal),
  )
  const rank = (run: RehearsalResult | null): number =>
    run !== null && citedRuns.includes(run) ? citedRuns.indexOf(run) : citedRuns.length
  const rows = buildRows(
    report,
    components,
    (a, b) => severityOf(b.outcome) - severityOf(a.outcome) || rank(a) - rank(b),
  )
  if (isRunning(report)) return rows
  // Cited rows come first so that they represent the rows that are merged with them.
  const citedFirst = rows.toSorted((a, b) => rank(a.worstRun) - rank(b.worstRun) || compareRows(a, b))
  return mergeEqualRows(citedFirst).toSorted(compareRows)
}

/** Merges the rows that differ only in their target and in durations. The first row of each group represents it. */
function mergeEqualRows(rows: readonly Row[]): readonly Row[] {
  const describeResult = ({ kind, status, impacts, worstRun }: Row): string => {
    const effects = impacts.map(({ component, effect }) => `${component.key} ${effect}`)
    const causes = worstRun?.blames.map(({ cause, subject }) => `${subject} ${cause}`) ?? []
    return [kind, status, ...new Set([...effects, ...causes].sort())].join()
  }
  return [...groupBy(rows, describeResult).values()].flatMap((group) => {
    const [first] = group
    if (first === undefined || group.length === 1) return group
    const mergedTargets = group.map(({ target }) => target).sort()
    return [{ ...first, mergedTargets, runs: group.flatMap(({ runs }) => runs) }]
  })
}

/**
 * Verdicts count kinds of disruption. Which node matters depends on where the Pods were placed, so counting
 * targets would add up failures that no single placement has.
 */
export const countKinds = (disruptions: readonly Pick<Rehearsal, 'kind'>[]): number =>
  new Set(disruptions.map(({ kind }) => kind)).size

/** The number of kinds of disruption with at least one failed run. */
export const countFailures = ({ rehearsals }: RehearsalReport): number =>
  countKinds(rehearsals.filter(hasFailed))

export const countSeeds = ({ planned }: RehearsalReport): number =>
  new Set(planned.map(({ seed }) => seed)).size

// Tracks the rehearsals (simulated disruptions) of one version of an application: the worker pool jobs that
// still need to run, and the report of the completed ones.

import type { CallError } from '../../../session/protocol/calls.ts'
import type { Job } from '../../../session/protocol/runs.ts'
import type { RunPool } from '../../../session/shared/run-pool.ts'
import type { ImpactCase } from './findings.ts'
import { buildFindings } from './findings.ts'
import type { Impact, Note, RehearsalOutput, RehearsalPlan, RehearsalSetup } from './jobs.ts'
import { causeOf } from './jobs.ts'
import type { Rehearsal, RehearsalReport, RehearsalResult, UnknownEntry } from './report.ts'
import { listAssumptions, NOTES } from './texts/report.ts'

/**
 * The plan and jobs for one healthy cluster. Each seed has one such cluster, plus a second if a release is
 * rehearsed.
 */
interface SetupState {
  readonly job: Job<'rehearsal-plan'>
  plan?: RehearsalPlan
  jobs: readonly Job<'rehearsal'>[]
}

const toRehearsalResult = ({
  impacts,
  notes: _notes,
  unknown: _unknown,
  ...result
}: RehearsalOutput): RehearsalResult => ({
  ...result,
  blames: impacts.map(({ reason, subject, outcome }) => ({ cause: causeOf(reason), subject, outcome })),
})

/**
 * Withholds the remedy if the workload or Service is reported as unknown, because a fix can only be verified
 * against simulated behavior.
 */
function dropUnverifiableRemedy(impact: Impact, unknown: readonly UnknownEntry[]): Impact {
  const isUnknown = unknown.some(
    ({ subject }) => subject === impact.subject || subject === `Service/${impact.service}`,
  )
  return isUnknown && 'changes' in impact.remedy ? { ...impact, remedy: { noFixReason: 'in-doubt' } } : impact
}

export class Batch {
  report: RehearsalReport
  cases: readonly ImpactCase[] = []
  private readonly pool: RunPool
  private readonly setupStates: readonly SetupState[]
  private readonly isSelected: (rehearsal: Rehearsal) => boolean
  private readonly restartSeconds: number
  private readonly completedJobs = new Map<
    Job,
    { readonly output: RehearsalOutput; readonly result: RehearsalResult }
  >()
  private error: CallError | null = null
  private isCancelled = false

  constructor(
    pool: RunPool,
    setups: readonly RehearsalSetup[],
    isSelected: Batch['isSelected'],
    restartSeconds: number,
  ) {
    this.pool = pool
    this.setupStates = setups.map((setup) => ({ job: { kind: 'rehearsal-plan', setup }, jobs: [] }))
    this.isSelected = isSelected
    this.restartSeconds = restartSeconds
    this.report = this.buildReport()
  }

  get isRunning(): boolean {
    return this.report.state === 'preparing' || this.report.state === 'playing'
  }

  /** The pending jobs, ordered by seed so that a worker holds few clusters at a time. */
  get jobs(): readonly Job[] {
    if (!this.isRunning) return []
    return this.setupStates.flatMap<Job>(({ job, plan, jobs }) =>
      plan === undefined ? [job] : jobs.filter((rehearsalJob) => !this.completedJobs.has(rehearsalJob)),
    )
  }

  findPlan(setupId: string): RehearsalPlan | undefined {
    return this.setupStates.find(({ job }) => job.setup.id === setupId)?.plan
  }

  cancel(): void {
    this.isCancelled ||= this.isRunning
    this.report = this.buildReport()
  }

  /** Collects new results from the pool. Returns true if there were any. */
  update(): boolean {
    if (!this.isRunning) return false
    const changedFlags = this.setupStates.map((setupState) =>
      setupState.plan === undefined ? this.collectPlan(setupState) : this.collectResults(setupState),
    )
    if (changedFlags.includes(true)) this.report = this.buildReport()
    return changedFlags.includes(true)
  }

  /** Returns true if the report needs rebuilding, because the plan has arrived or a job has failed. */
  private collectPlan(setupState: SetupState): boolean {
    const outcome = this.pool.outcomeOf(setupState.job)
    if (outcome?.status === 'failed') this.error = outcome.error
    if (outcome?.status !== 'ended' || outcome.view === null) return this.error !== null
    const { restartSeconds } = this
    const { setup } = setupState.job
    setupState.plan = outcome.view
    setupState.jobs = outcome.view.rehearsals
      .filter(this.isSelected)
      .map((rehearsal) => ({ kind: 'rehearsal', setup, rehearsal, restartSeconds }))
    return true
  }

  private collectResults({ jobs }: SetupState): boolean {
    const previousCount = this.completedJobs.size
    for (const job of jobs) {
      const outcome = this.completedJobs.has(job) ? undefined : this.pool.outcomeOf(job)
      if (outcome?.status === 'failed') this.error = outcome.error
      if (outcome?.status === 'ended' && outcome.view !== null)
        this.completedJobs.set(job, { output: outcome.view, result: toRehearsalResult(outcome.view) })
    }
    return this.completedJobs.size > previousCount || this.error !== null
  }

  private buildReport(): RehearsalReport {
    const { setupStates, error } = this
    const selectPlans = ({
      isBeforeRelease,
    }: Pick<RehearsalSetup, 'isBeforeRelease'>): readonly RehearsalPlan[] =>
      setupStates.flatMap(({ job, plan }) =>
        job.setup.isBeforeRelease === isBeforeRelease ? (plan ?? []) : [],
      )
    const plans = selectPlans({ isBeforeRelease: false })
    const preReleasePlans = selectPlans({ isBeforeRelease: true })
    const [firstPlan] = plans
    const completedRehearsals = setupStates.flatMap(({ jobs }) =>
      jobs.flatMap((job) => this.completedJobs.get(job) ?? []),
    )
    const pendingSetups = setupStates.filter(
      ({ plan, jobs }) => plan === undefined || !jobs.every((job) => this.completedJobs.has(job)),
    )
    const completedSeeds = plans
      .map(({ seed }) => seed)
      .filter((seed) => !pendingSetups.some(({ job }) => job.setup.seed === seed))
    const parts = [...plans, ...preReleasePlans, ...completedRehearsals.map(({ output }) => output)]
    const unknown = [
      ...new Map(
        parts.flatMap((part) => part.unknown).map((entry) => [`${entry.subject} ${entry.why.en}`, entry]),
      ).values(),
    ]
    // A seed that has no plan yet is expected to have the same rehearsals as the first plan, provided that
    // the same workloads become ready.
    const planned = setupStates.flatMap(({ job: { setup }, plan }) => {
      const referencePlan = plan ?? (setup.isBeforeRelease ? preReleasePlans[0] : firstPlan)
      return (referencePlan?.rehearsals ?? [])
        .map((rehearsal) => ({ ...rehearsal, seed: setup.seed }))
        .filter(this.isSelected)
    })
    const notes = new Set<Note>(parts.flatMap((part) => part.notes))
    const assumedSeconds = { start: firstPlan?.startSeconds ?? null, restart: this.restartSeconds }
    const activeState = firstPlan === undefined ? 'preparing' : 'playing'
    const progress = pendingSetups.length === 0 ? 'over' : activeState
    const state = this.isCancelled ? 'cancelled' : progress
    this.cases = completedRehearsals.flatMap(({ output, result }) =>
      output.impacts.map((impact) => ({
        impact: dropUnverifiableRemedy(impact, unknown),
        rehearsal: result,
      })),
    )
    return {
      state: error !== null ? 'failed' : state,
      error,
      loaded: firstPlan?.loaded ?? null,
      runningReleaseErrors: preReleasePlans[0]?.loaded?.mistakes ?? [],
      application: firstPlan?.application ?? null,
      nodes: firstPlan?.nodes ?? [],
      workloads: (firstPlan?.workloads ?? []).map((workload) => ({
        ...workload,
        ready: plans.every(({ workloads }) =>
          workloads.every(({ subject, ready }) => ready || subject !== workload.subject),
        ),
      })),
      placements: plans.map(({ seed, pods }) => ({ seed, pods })),
      planned,
      rehearsals: completedRehearsals.map(({ result }) => result),
      findings: buildFindings(this.cases, completedSeeds),
      unknown,
      notes: Object.entries(NOTES).flatMap(([note, noteText]) => (notes.has(note as Note) ? [noteText] : [])),
      assumptions: listAssumptions(assumedSeconds, planned, firstPlan?.topics ?? []),
      assumedSeconds,
      mayContainSecrets: [...plans, ...preReleasePlans].some(({ mayContainSecrets }) => mayContainSecrets),
    }
  }
}

// Runs all rehearsals (simulated disruptions) of an application on a worker pool, and reruns them to verify
// suggested fixes. Used by the page, the CLI and the test kit.

import { HISTORY_FILE_PREFIX } from '../../../session/protocol/calls.ts'
import type { RunPool } from '../../../session/shared/run-pool.ts'
import { Batch } from './batch.ts'
import { selectRemedies } from './findings.ts'
import type { RemediesBySubject } from './fixes.ts'
import { collectChanges, createSampleFilter, evaluateFix, filterEffectiveRemedies } from './fixes.ts'
import type {
  Change,
  FixResult,
  Rehearsal,
  RehearsalOptions,
  RehearsalReport,
  RehearsalSource,
  ReplayPoint,
} from './report.ts'
import { DEFAULT_RESTART_SECONDS, DEFAULT_SEED_COUNT, REHEARSAL_KINDS } from './terms.ts'
import { INEFFECTIVE_FIX_TEXTS } from './texts/fixes.ts'

/** The counter is global because workers cache setups by ID and may serve several runs. */
let lastSetupId = 0

export class RehearsalRun {
  private readonly pool: RunPool
  private readonly source: RehearsalSource
  private readonly restartSeconds: number
  private readonly isSelected: (rehearsal: Rehearsal) => boolean
  private readonly mainBatch: Batch
  /** Ordered from newest to oldest. */
  private readonly batches: Batch[] = []
  private readonly fixes = new Map<string, FixResult>()
  private readonly attempts = new Map<string, Promise<FixResult>>()
  private readonly listeners = new Set<() => void>()

  /**
   * Starts the run immediately. The run needs exclusive use of the pool until it finishes. The caller must
   * close the pool.
   */
  constructor(pool: RunPool, source: RehearsalSource, options: RehearsalOptions = {}) {
    const {
      only = REHEARSAL_KINDS,
      seeds = DEFAULT_SEED_COUNT,
      restartSeconds = DEFAULT_RESTART_SECONDS,
    } = options
    this.pool = pool
    this.source = source
    this.restartSeconds = restartSeconds
    this.isSelected = ({ kind }) => only.includes(kind)
    pool.subscribe(() => {
      // Every batch must be updated, so this can't short-circuit with `some`.
      const changedFlags = this.batches.map((batch) => batch.update())
      if (changedFlags.includes(true)) this.handleChange()
    })
    const allSeeds = Array.from({ length: 'history' in source ? 1 : seeds }, (_, index) => index + 1)
    this.mainBatch = this.startBatch(allSeeds, [], this.isSelected)
  }

  /** The current report. Its identity is stable until it changes. */
  get report(): RehearsalReport {
    return this.mainBatch.report
  }

  /** Calls the listener whenever the report or a fix changes. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Resolves when the run completes, is canceled or fails. Never rejects. */
  finished(): Promise<RehearsalReport> {
    return this.waitForBatch(this.mainBatch)
  }

  /**
   * Rehearses the fix for a finding after the main run completes, and resolves with the verdict.
   * @param scope `all` repeats every rehearsal. `sample` repeats only those needed to verify the fix.
   */
  tryFix(id: string, scope: 'all' | 'sample'): Promise<FixResult> {
    const key = `${id} ${scope}`
    const attempt = this.attempts.get(key) ?? this.rehearseFix(id, scope)
    this.attempts.set(key, attempt)
    return attempt.then((fix) => {
      if (fix.after.state !== 'over') this.attempts.delete(key)
      return fix
    })
  }

  /**
   * Returns the fix result for a finding, or undefined if the fix has not been tried. Its identity is stable
   * until it changes.
   */
  getFix(id: string): FixResult | undefined {
    return this.fixes.get(id)
  }

  /**
   * Returns the contents of a history file that opens at the replay point. Throws if the point belongs to
   * another run.
   */
  serializeHistory({ setupId, commands, cursor, digest }: ReplayPoint): string {
    const baselineHistory = this.batches
      .map((batch) => batch.findPlan(setupId))
      .find((plan) => plan !== undefined)?.history
    if (baselineHistory === undefined) throw new Error('the replay point belongs to a different run')
    const history = {
      ...baselineHistory,
      commands: [...baselineHistory.commands, ...commands],
      cursor,
      digest,
    }
    // The extra brace closes the object that the prefix opens.
    return `${HISTORY_FILE_PREFIX}${JSON.stringify(history)}}\n`
  }

  /** Cancels all unfinished rehearsals and keeps the completed results. */
  cancel(): void {
    for (const batch of this.batches) if (batch.isRunning) batch.cancel()
    this.handleChange()
  }

  private startBatch(
    seeds: readonly number[],
    changes: readonly Change[],
    isSelected: (rehearsal: Rehearsal) => boolean,
  ): Batch {
    const { source } = this
    const setups = seeds.flatMap((seed) => {
      const hasRelease = 'from' in source && isSelected({ kind: 'release', target: 'all', seed })
      return (hasRelease ? [false, true] : [false]).map((isBeforeRelease) => ({
        id: `setup-${++lastSetupId}`,
        source,
        seed,
        changes,
        isBeforeRelease,
      }))
    })
    const batch = new Batch(this.pool, setups, isSelected, this.restartSeconds)
    this.batches.unshift(batch)
    this.pool.setJobs(this.batches.flatMap(({ jobs }) => jobs))
    return batch
  }

  private handleChange(): void {
    this.pool.setJobs(this.batches.flatMap(({ jobs }) => jobs))
    this.notify()
  }

  private notify(): void {
    for (const listener of [...this.listeners]) listener()
  }

  private waitForBatch(batch: Batch): Promise<RehearsalReport> {
    return new Promise((resolve) => {
      const resolveIfDone = (): void => {
        if (batch.isRunning) return
        unsubscribe()
        resolve(batch.report)
      }
      const unsubscribe = this.subscribe(resolveIfDone)
      resolveIfDone()
    })
  }

  private setFix(id: string, fix: FixResult): FixResult {
    this.fixes.set(id, fix)
    this.notify()
    return fix
  }

  private async rehearseFix(id: string, scope: 'all' | 'sample'): Promise<FixResult> {
    const report = await this.finished()
    const cases = this.mainBatch.cases.filter(({ impact }) => impact.reason === id)
    let remedies: RemediesBySubject = new Map(
      [...selectRemedies(cases)].flatMap(([subject, remedy]) =>
        'kind' in remedy ? [[subject, remedy]] : [],
      ),
    )
    if (report.state !== 'over' || remedies.size === 0)
      return this.setFix(id, { state: 'useless', after: report, text: INEFFECTIVE_FIX_TEXTS.notRehearsed })
    // A set of changes is only offered if exactly that set was rehearsed. If only some remedies helped, they
    // are rehearsed again without the others.
    for (;;) {
      const isSampled = createSampleFilter(cases, remedies)
      const isCompared = (rehearsal: Rehearsal): boolean =>
        this.isSelected(rehearsal) && (scope === 'all' || isSampled(rehearsal))
      const after = this.startBatch(
        [...new Set(report.planned.filter(isCompared).map(({ seed }) => seed))],
        collectChanges(remedies),
        isCompared,
      )
      const publishProgress = (): void => {
        if (after.isRunning && this.fixes.get(id)?.after !== after.report)
          this.setFix(id, { state: 'playing', after: after.report })
      }
      const unsubscribe = this.subscribe(publishProgress)
      publishProgress()
      await this.waitForBatch(after)
      unsubscribe()
      const comparison = { reason: id, remedies, before: this.mainBatch, after, isCompared }
      const effectiveRemedies = filterEffectiveRemedies(comparison)
      if (
        after.report.state !== 'over' ||
        effectiveRemedies.size === 0 ||
        effectiveRemedies.size === remedies.size
      )
        return this.setFix(id, evaluateFix(comparison))
      remedies = effectiveRemedies
    }
  }
}

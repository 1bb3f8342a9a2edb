// A worker pool that dispatches jobs in priority order, cancels jobs that are no longer needed, and caches
// the results of queued jobs. It is independent of the worker implementation, so both the page and Node.js
// use it.

import type { CallError } from '../protocol/calls.ts'
import type { Job, JobKind, JobView, RunnerMessage, RunnerRequest } from '../protocol/runs.ts'

export interface RunWorker {
  send(message: RunnerRequest): void
  stop(): void
}

/** @param onError called if the worker fails to start or crashes */
export type StartRunWorker = (
  onMessage: (message: RunnerMessage) => void,
  onError: (reason: string) => void,
) => RunWorker

/**
 * The state of a job. `view` is its result, which is partial while the status is `'growing'`, and `slices`
 * counts the chunks of work completed so far. The object keeps its identity until the job makes progress.
 */
export type JobOutcome<View> =
  | { readonly status: 'growing'; readonly view: View; readonly slices: number }
  | { readonly status: 'ended'; readonly view: View }
  | { readonly status: 'failed'; readonly error: CallError }

interface RunningJob {
  readonly job: Job
  readonly worker: RunWorker
  /** Set only for jobs started by `runImmediately`, which don't mark their worker as busy. */
  readonly onOutcome?: (outcome: JobOutcome<JobView>) => void
}

/**
 * The jobs of a group start from the same cluster, which a worker prepares for the first of them and then
 * reuses.
 */
const groupOf = (job: Job): string => ('setup' in job ? job.setup.id : '')

/** Jobs are compared by identity, so callers must reuse the same job object. */
export class RunPool {
  private readonly startWorker: StartRunWorker
  private readonly maxWorkers: number
  private readonly workers = new Set<RunWorker>()
  private readonly running = new Map<number, RunningJob>()
  private readonly outcomes = new Map<Job, JobOutcome<JobView>>()
  private readonly listeners = new Set<() => void>()
  /** The group of each worker's latest queued job. */
  private readonly lastGroups = new WeakMap<RunWorker, string>()
  private desiredJobs: readonly Job[] = []
  private lastId = 0
  private isClosed = false

  /** @param maxWorkers the pool size. Workers are started on demand. */
  constructor(startWorker: StartRunWorker, maxWorkers: number) {
    this.startWorker = startWorker
    this.maxWorkers = maxWorkers
  }

  /**
   * Replaces the list of jobs to run, in priority order. Unless it is already running or finished, the first
   * job starts immediately, preempting the lowest-priority job if necessary.
   */
  setJobs(jobs: readonly Job[]): void {
    this.desiredJobs = this.isClosed ? [] : jobs
    for (const [id, { job }] of this.activeJobs()) if (!jobs.includes(job)) this.cancel(id)
    const jobsByPriority = this.activeJobs().sort(([, a], [, b]) => jobs.indexOf(a.job) - jobs.indexOf(b.job))
    const [firstJob] = jobs
    const [lowestPriorityId] = jobsByPriority.at(-1) ?? []
    if (
      firstJob !== undefined &&
      lowestPriorityId !== undefined &&
      this.isPending(firstJob) &&
      jobsByPriority.length >= this.maxWorkers
    )
      this.cancel(lowestPriorityId)
    this.dispatchJobs()
  }

  outcomeOf<Kind extends JobKind>(job: Job & { readonly kind: Kind }): JobOutcome<JobView<Kind>> | undefined {
    // The cast is safe because a worker responds with the view type for the job's kind.
    return this.outcomes.get(job) as JobOutcome<JobView<Kind>> | undefined
  }

  /** Runs a short job alongside the active jobs, bypassing the queue. The result is not cached. */
  runImmediately<Kind extends JobKind>(
    job: Job & { readonly kind: Kind },
  ): Promise<Exclude<JobOutcome<JobView<Kind>>, { status: 'growing' }>> {
    return new Promise((resolve) => {
      const onOutcome = (outcome: JobOutcome<JobView>): void => {
        if (outcome.status !== 'growing')
          resolve(outcome as Exclude<JobOutcome<JobView<Kind>>, { status: 'growing' }>)
      }
      if (this.isClosed) return onOutcome(failedOutcome('The runner is closed.'))
      const [worker = this.addWorker()] = this.workers
      this.startJob({ job, worker, onOutcome })
    })
  }

  /** Calls the listener whenever an outcome changes. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Stops all workers. Cached outcomes remain available. */
  close(): void {
    this.isClosed = true
    this.desiredJobs = []
    for (const { onOutcome } of this.running.values()) onOutcome?.(failedOutcome('The runner is closed.'))
    this.running.clear()
    for (const worker of this.workers) worker.stop()
    this.workers.clear()
  }

  /** Returns the running jobs that came from `setJobs`, excluding those started by `runImmediately`. */
  private activeJobs(): [number, RunningJob][] {
    return [...this.running].filter(([, { onOutcome }]) => onOutcome === undefined)
  }

  private isPending(job: Job): boolean {
    const { status = 'growing' } = this.outcomes.get(job) ?? {}
    return status === 'growing' && !this.activeJobs().some(([, entry]) => entry.job === job)
  }

  private dispatchJobs(): void {
    for (;;) {
      const busyWorkers = this.activeJobs().map(([, { worker }]) => worker)
      if (busyWorkers.length >= this.maxWorkers) return
      const idleWorkers = [...this.workers].filter((worker) => !busyWorkers.includes(worker))
      const job = this.chooseJob(idleWorkers, busyWorkers)
      if (job === undefined) return
      const worker = this.findPreparedWorker(idleWorkers, job) ?? idleWorkers[0] ?? this.addWorker()
      this.lastGroups.set(worker, groupOf(job))
      this.startJob({ job, worker })
    }
  }

  /** After the first job, prefers an idle worker's group, and then a group that no worker has prepared. */
  private chooseJob(idleWorkers: readonly RunWorker[], busyWorkers: readonly RunWorker[]): Job | undefined {
    const pendingJobs = this.desiredJobs.filter((job) => this.isPending(job))
    return (
      pendingJobs.find((job) => job === this.desiredJobs[0] || this.findPreparedWorker(idleWorkers, job)) ??
      pendingJobs.find((job) => !this.findPreparedWorker(busyWorkers, job)) ??
      pendingJobs[0]
    )
  }

  private findPreparedWorker(workers: readonly RunWorker[], job: Job): RunWorker | undefined {
    return workers.find((worker) => this.lastGroups.get(worker) === groupOf(job))
  }

  private startJob(running: RunningJob): void {
    const id = ++this.lastId
    this.running.set(id, running)
    running.worker.send({ type: 'run', id, job: running.job })
  }

  private cancel(id: number): void {
    this.running.get(id)?.worker.send({ type: 'cancel-run', id })
    this.running.delete(id)
  }

  private addWorker(): RunWorker {
    const worker: RunWorker = this.startWorker(
      (message) => this.recordOutcome(message.id, messageToOutcome(message)),
      (reason) => {
        this.workers.delete(worker)
        worker.stop()
        for (const [id, entry] of [...this.running])
          if (entry.worker === worker) this.recordOutcome(id, failedOutcome(reason))
      },
    )
    this.workers.add(worker)
    return worker
  }

  private recordOutcome(id: number, outcome: JobOutcome<JobView>): void {
    const running = this.running.get(id)
    if (running === undefined) return
    if (outcome.status !== 'growing') this.running.delete(id)
    if (running.onOutcome !== undefined) return running.onOutcome(outcome)
    const previous = this.outcomes.get(running.job)
    // A canceled job restarts from the beginning. Keep its earlier partial result until the new run gets
    // further.
    if (outcome.status === 'growing' && previous?.status === 'growing' && outcome.slices <= previous.slices)
      return
    this.outcomes.set(running.job, outcome)
    // Notify first, because a listener may add jobs to the group of the worker that has just become idle.
    for (const listener of [...this.listeners]) listener()
    if (outcome.status !== 'growing') this.dispatchJobs()
  }
}

const failedOutcome = (message: string): JobOutcome<never> => ({
  status: 'failed',
  error: { code: 'HostLost', message },
})

function messageToOutcome(message: RunnerMessage): JobOutcome<JobView> {
  if (message.type === 'run-failed') return { status: 'failed', error: message.error }
  const { view } = message
  return message.type === 'run-ended'
    ? { status: 'ended', view }
    : { status: 'growing', view, slices: message.slices }
}

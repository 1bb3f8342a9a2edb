// The jobs of the runner, and the messages between its pool and its workers. To add a kind of job, add it here and to
// `hosts/session-host/run-jobs.ts`.

import type { CallError, FolderFiles } from './calls.ts'
import type { ExperimentView, Setting, TryView } from './experiment-view.ts'
import type { BenchmarkView } from './lesson-view.ts'
import type { Plan, Played, Setup } from './rehearsals/jobs.ts'
import type { Change, Rehearsal } from './rehearsals/report.ts'

/** The name of a built-in scenario, or the text of a file. */
export type ScenarioSource = { readonly scenario: string } | { readonly file: string }

interface OfTry {
  readonly source: ScenarioSource
  readonly setting: Setting
  /** Absent: the experiment's own. */
  readonly seed?: number
}

interface OfBenchmark {
  readonly source: ScenarioSource
  /** An index into the scenario's `benchmarks.clusters`. */
  readonly cluster: number
  readonly seed: number
}

export interface EditedFiles {
  /** All files, edited or not. */
  readonly files: FolderFiles
  /** The paths of those that have changed. One may be new, since a JSON file can't take a further object. */
  readonly edited: readonly string[]
  /** The changes that the reader has to make, such as those to a chart. */
  readonly left: readonly Change[]
}

interface OfRehearsal {
  readonly setup: Setup
  readonly rehearsal: Rehearsal
  readonly restartSeconds: number
}

interface Kinds {
  benchmark: { job: OfBenchmark; view: BenchmarkView }
  'edit-files': {
    job: { readonly files: FolderFiles; readonly changes: readonly Change[] }
    view: EditedFiles
  }
  experiment: { job: { readonly source: ScenarioSource }; view: ExperimentView }
  /** The views of these two are null until they have ended. */
  'rehearsal-plan': { job: { readonly setup: Setup }; view: Plan | null }
  rehearsal: { job: OfRehearsal; view: Played | null }
  'try-file': { job: OfTry; view: string }
  try: { job: OfTry; view: TryView }
}

export type JobKind = keyof Kinds
export type Job<Kind extends JobKind = JobKind> = {
  [One in Kind]: { readonly kind: One } & Kinds[One]['job']
}[Kind]
export type JobView<Kind extends JobKind = JobKind> = Kinds[Kind]['view']

export type ToRunner =
  | { readonly type: 'run'; readonly id: number; readonly job: Job }
  | { readonly type: 'cancel-run'; readonly id: number }

export type FromRunner =
  /** `slices` counts the pieces of work so far. They are the same in each run of a job. */
  | { readonly type: 'run-grown'; readonly id: number; readonly view: JobView; readonly slices: number }
  | { readonly type: 'run-ended'; readonly id: number; readonly view: JobView }
  | { readonly type: 'run-failed'; readonly id: number; readonly error: CallError }

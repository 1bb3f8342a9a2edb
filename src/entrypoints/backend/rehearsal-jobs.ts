// Runs rehearsal jobs in a background worker. A rehearsal simulates a disruption, such as a node drain,
// against the user's application. Each worker caches its most recent baselines (clusters before any
// disruption) and runs every rehearsal on a copy.

import type { Baseline, InputCluster } from '../../features/rehearsals/model/baseline/baseline.ts'
import { prepareBaseline } from '../../features/rehearsals/model/baseline/baseline.ts'
import type { Work } from '../../features/rehearsals/model/driver.ts'
import { withChanges } from '../../features/rehearsals/model/fixes/apply-changes.ts'
import { fitBothReleases } from '../../features/rehearsals/model/releases/release-diff.ts'
import { simulateRehearsal } from '../../features/rehearsals/model/simulate-rehearsal.ts'
import type { RehearsalOutput, RehearsalPlan, RehearsalSetup } from '../../features/rehearsals/shared/jobs.ts'
import type { RehearsalSource } from '../../features/rehearsals/shared/report.ts'
import { CommandError } from '../../session/input/command-error.ts'
import { applyApplication } from '../../session/loader/apply-application.ts'
import { fitApplication, readApplication, readReleases } from '../../session/loader/load-application.ts'
import { LoaderNotes } from '../../session/loader/notes.ts'
import type { OpenOptions } from '../../session/protocol/calls.ts'
import type { Job } from '../../session/protocol/runs.ts'
import { COMMON_SIMULATION_MODULES, loadModules } from './load-modules.ts'
import { loadScenariosToOpen, openScenario } from './open-session.ts'

const MAX_CACHED_BASELINES = 2

// cache: at most 2 baselines, keyed by setup ID, with the most recently used last.
const baselines = new Map<string, Baseline>()

const NO_WORKLOADS_MESSAGE = { en: 'there are no workloads to rehearse', 'zh-CN': '没有可以演练的工作负载' }

type FileSource = Extract<RehearsalSource, { files: unknown }>

/**
 * Loads the application that the cluster runs and, when rehearsing a release, its next version. The suggested
 * manifest edits in `changes` apply only to `files`, not to the previous version in `from`.
 */
function loadApplications(
  { files, from, machines, namespace }: FileSource,
  { changes, isBeforeRelease }: RehearsalSetup,
) {
  const options = namespace === undefined ? {} : { namespace }
  const installed = readApplication(files, options)
  // A chart may render its hooks only during an upgrade. That rendering may also fail, for example because
  // `lookup` returns nothing here.
  const checksReleaseType = Object.values(files).some((content) => String(content).includes('.Release.Is'))
  const upgraded = checksReleaseType ? readApplication(files, { ...options, isUpgrade: true }) : installed
  const upgradeErrors = installed.mistakes.length === 0 ? upgraded.mistakes : []
  const isUpgrade = upgradeErrors.length === 0
  if (isBeforeRelease && from !== undefined) {
    const releases = readReleases(from, files, { ...options, isUpgrade })
    const { running, next } = fitBothReleases(releases.running, releases.next, machines)
    return { application: running, upgradeHooks: [], upgradeErrors, next: withChanges(next, changes) }
  }
  const application = fitApplication(installed, machines)
  const { upgradeHooks } =
    checksReleaseType && isUpgrade ? fitApplication(upgraded, application.machines) : application
  return { application: withChanges(application, changes), upgradeHooks, upgradeErrors, next: null }
}

function openCluster(setup: RehearsalSetup): InputCluster {
  const { source, seed, changes } = setup
  const open = (options: OpenOptions) =>
    openScenario({ world: { isHeadless: true }, onOpening() {} }, options, null)
  if ('history' in source) {
    const { session, rawOptions } = open({ scenario: 'lab', history: source.history })
    // A lesson may have simulated past the cursor, so start a new branch at the cursor.
    if (session.branch.head > session.cursor) session.branchOffAt(session.cursor, '')
    return { session, texts: rawOptions, files: null, changes }
  }
  const { startSeconds, images } = source
  const applications = loadApplications(source, setup)
  const { nodes, ...size } = applications.application.machines
  const machines = { profile: 'cloud', ...size, ...(startSeconds !== undefined && { startSeconds }) } as const
  // Use a single etcd member for speed, because no rehearsal targets etcd.
  const { session, rawOptions } = open({
    scenario: 'lab',
    seed,
    nodes,
    etcd: 1,
    machines,
    ...(images !== undefined && { images }),
  })
  const notes = new LoaderNotes(applications.application)
  const report = applyApplication(session, applications.application, undefined, notes)
  return {
    session,
    texts: rawOptions,
    files: { ...applications, report, decisions: notes.decisions },
    changes: [],
  }
}

function* getOrCreateBaseline(setup: RehearsalSetup): Work<Baseline> {
  const baseline = baselines.get(setup.id) ?? (yield* prepareBaseline(setup.id, openCluster(setup)))
  // Reinserting the entry marks it as the most recently used.
  baselines.delete(setup.id)
  baselines.set(setup.id, baseline)
  for (const oldest of baselines.keys()) if (baselines.size > MAX_CACHED_BASELINES) baselines.delete(oldest)
  return baseline
}

function* runJob(job: Job<'rehearsal' | 'rehearsal-plan'>): Work<RehearsalPlan | RehearsalOutput> {
  const baseline = yield* getOrCreateBaseline(job.setup)
  if (job.kind === 'rehearsal') return yield* simulateRehearsal(baseline, job.rehearsal, job.restartSeconds)
  const { workloads, unknown, loaded } = baseline.plan
  // If the files have errors, return the plan, because its errors are more informative than `NoWorkloads`.
  const errorCount = loaded?.mistakes.length ?? 0
  const isEmpty = workloads.length === 0 && unknown.length === 0 && errorCount === 0
  if (isEmpty && !job.setup.isBeforeRelease) throw new CommandError('NoWorkloads', NO_WORKLOADS_MESSAGE)
  return baseline.plan
}

export async function createRehearsalWork(
  job: Job<'rehearsal' | 'rehearsal-plan'>,
): Promise<Work<RehearsalPlan | RehearsalOutput>> {
  const { id, source } = job.setup
  if (!baselines.has(id)) {
    await loadModules([...COMMON_SIMULATION_MODULES, 'links', 'replay', 'scenarioFile'])
    await loadScenariosToOpen('history' in source ? source : { scenario: 'lab' })
  }
  return runJob(job)
}

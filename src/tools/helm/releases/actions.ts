// Installs, upgrades, rolls back and uninstalls releases. Each install, upgrade and rollback creates a
// revision. Models pkg/action.

import type { Task } from '../../../simulator/task.ts'
import type { GoMap } from '../../go-template/value.ts'
import { createObject } from '../../kubectl/objects.ts'
import { findType } from '../../kubectl/resource-types.ts'
import { now } from '../../shared/effects.ts'
import { fetchCapabilities } from '../capabilities.ts'
import type { Chart } from '../chart/chart.ts'
import { collectCrds } from '../chart/crds.ts'
import type { Manifests } from '../chart/manifests.ts'
import { formatManifests, INSTALL_ORDER } from '../chart/manifests.ts'
import { cloneValues, coalesceTables, coalesceValues } from '../chart/values.ts'
import { HelmError } from '../errors.ts'
import { validateReleaseName } from '../release-names.ts'
import { renderManifests } from '../rendering.ts'
import { runHooks } from './hooks.ts'
import type { Resource } from './objects.ts'
import {
  buildResources,
  checkOwnership,
  createResources,
  deleteResources,
  hasKeepPolicy,
  statusMessageOf,
  updateResources,
} from './objects.ts'
import type { Release, ReleaseStatus } from './release.ts'
import {
  createRelease,
  deleteRelease,
  getRelease,
  listStoredReleases,
  NOT_FOUND,
  recordRelease,
  toStoredChart,
  updateRelease,
} from './release.ts'
import { waitUntilDeleted, waitUntilReady } from './wait.ts'

export interface ActionOptions {
  readonly namespace: string
  readonly wait: boolean
  readonly waitForJobs: boolean
  readonly timeout: string
  /** Whether to undo the action if it fails. */
  readonly isAtomic: boolean
  readonly runsHooks: boolean
  /**
   * A `client` dry run renders without looking up cluster objects, and a `server` dry run looks them up. Null
   * for a real run.
   */
  readonly dryRun: 'client' | 'server' | null
  readonly description: string
}

const newRelease = function* (
  name: string,
  version: number,
  chart: Chart,
  config: GoMap,
  options: ActionOptions,
  isUpgrade: boolean,
): Task<Release> {
  const { namespace, dryRun } = options
  const releaseInfo = { name, namespace, revision: version, isUpgrade }
  const capabilities = yield* fetchCapabilities()
  const manifests: Manifests = yield* renderManifests(chart, config, releaseInfo, {
    capabilities,
    enableLookup: dryRun !== 'client',
  })
  const at = yield* now()
  return {
    name,
    namespace,
    version,
    config,
    notes: manifests.notes,
    firstDeployed: at,
    lastDeployed: at,
    status: isUpgrade ? 'pending-upgrade' : 'pending-install',
    description: '',
    ...toStoredChart(chart),
    manifest: formatManifests(manifests.objects),
    hooks: manifests.hooks.map((hook) => ({ ...hook, startedAt: null, completedAt: null, phase: '' })),
  }
}

const withErrorPrefix = function* <T>(prefix: string, action: Task<T>): Task<T> {
  try {
    return yield* action
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    throw new HelmError(`${prefix}: ${error.message}`)
  }
}

const withStatus = (release: Release, status: ReleaseStatus, description: string): Release => ({
  ...release,
  status,
  description,
})

export interface InstallOptions extends ActionOptions {
  readonly createNamespace: boolean
  readonly skipCrds: boolean
  /** Whether the name of a failed or uninstalled release may be reused. */
  readonly replace: boolean
}

/**
 * Installs a chart as a new release.
 * @throws {HelmError} if the name is in use, or if rendering, a hook or creating the objects fails
 */
export function* install(name: string, chart: Chart, config: GoMap, options: InstallOptions): Task<Release> {
  validateReleaseName(name)
  const { namespace, dryRun } = options
  const previous = dryRun === null ? (yield* listStoredReleases(namespace, name)).at(-1) : undefined
  const isNameAvailable =
    previous === undefined || (options.replace && ['uninstalled', 'failed'].includes(previous.status))
  if (!isNameAvailable) throw new HelmError('cannot re-use a name that is still in use')
  if (dryRun === null && !options.skipCrds) yield* installCrds(chart, { name, namespace })
  const release = yield* newRelease(name, (previous?.version ?? 0) + 1, chart, config, options, false)
  const resources = yield* withErrorPrefix(
    'unable to build kubernetes objects from release manifest',
    buildResources(release.manifest, release),
  )
  const adoptedResources = yield* withErrorPrefix(
    'Unable to continue with install',
    checkOwnership(resources, release),
  )
  if (dryRun !== null) return withStatus(release, 'pending-install', 'Dry run complete')
  if (options.createNamespace) yield* createNamespace(namespace)
  yield* createRelease(withStatus(release, 'pending-install', 'Initial install underway'))
  const { release: result, problem } = yield* runWithHooks(
    release,
    'install',
    options,
    () =>
      adoptedResources.length === 0
        ? createResources(resources)
        : updateResources(adoptedResources, resources),
    resources,
  )
  if (problem === null) {
    const installed = withStatus(result, 'deployed', options.description || 'Install complete')
    yield* recordRelease(installed)
    return installed
  }
  yield* recordRelease(withStatus(result, 'failed', `Release ${JSON.stringify(name)} failed: ${problem}`))
  if (!options.isAtomic) throw new HelmError(problem)
  yield* uninstall(name, { ...options, keepHistory: false, propagation: 'Background' })
  throw new HelmError(`release ${name} failed, and has been uninstalled due to atomic being set: ${problem}`)
}

/**
 * Runs `applyChanges` between the action's pre and post hooks. With `wait` or `isAtomic`, waits for readiness
 * before the post hooks.
 */
function* runWithHooks(
  release: Release,
  action: 'install' | 'rollback' | 'upgrade',
  options: ActionOptions,
  applyChanges: () => Task<void>,
  resources: readonly Resource[],
): Task<{ readonly release: Release; readonly problem: string | null }> {
  const errorPrefixFor = (event: string): string => {
    if (action === 'install') return `failed ${event}`
    return action === 'upgrade' ? `${event} hooks failed` : ''
  }
  let current = release
  const execHooks = function* (event: string): Task<string | null> {
    if (!options.runsHooks) return null
    const run = yield* runHooks(current, event, options.timeout)
    current = run.release
    const prefix = errorPrefixFor(event)
    if (run.problem === null) return null
    return prefix === '' ? run.problem : `${prefix}: ${run.problem}`
  }
  let problem = yield* execHooks(`pre-${action}`)
  if (problem !== null) return { release: current, problem }
  try {
    yield* applyChanges()
    if (options.wait || options.isAtomic) yield* waitUntilReady(resources, options)
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    return { release: current, problem: error.message }
  }
  problem = yield* execHooks(`post-${action}`)
  return { release: current, problem }
}

function* createNamespace(name: string): Task<void> {
  const type = yield* findType('namespaces')
  const object = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } }
  const created = yield* createObject({ type, namespace: null, name }, object, { fieldManager: 'helm' })
  if (!created.ok && created.status.reason !== 'AlreadyExists')
    throw new HelmError(statusMessageOf(created.status))
}

/** Installs the chart's CRDs, which must precede all other objects. Existing CRDs are left unchanged. */
function* installCrds(chart: Chart, owner: Pick<Release, 'name' | 'namespace'>): Task<void> {
  for (const { text } of collectCrds(chart, chart.name)) {
    const resources = yield* buildResources(text, owner)
    for (const resource of resources) {
      const created = yield* createObject(resource, resource.object, { fieldManager: 'helm' })
      if (!created.ok && created.status.reason !== 'AlreadyExists')
        throw new HelmError(`failed to install CRD: ${statusMessageOf(created.status)}`)
    }
    yield* waitUntilReady(resources, { timeout: '60s', waitForJobs: false })
  }
}

export interface UpgradeOptions extends ActionOptions {
  /**
   * Which values of the current release to reuse. `all` reuses its user-supplied values and its chart's
   * defaults. `own` applies its user-supplied values on top of the new chart's defaults, and `if-none-given`
   * does so only if the upgrade supplies no values.
   */
  readonly reuseValues: 'all' | 'none' | 'own' | 'if-none-given'
  readonly maxHistory: number
}

/**
 * Upgrades a release to a new revision.
 * @throws {HelmError} if the release is missing or has a pending operation, or if the upgrade fails
 */
export function* upgrade(
  name: string,
  chart: Chart,
  userValues: GoMap,
  options: UpgradeOptions,
): Task<Release> {
  validateReleaseName(name)
  const history = yield* listStoredReleases(options.namespace, name)
  const last = history.at(-1)
  const current = history.findLast(({ status }) => status === 'deployed') ?? last
  if (last === undefined || current === undefined || last.status === 'uninstalled')
    throw new HelmError(`${JSON.stringify(name)} has no deployed releases`)
  if (last.status.startsWith('pending'))
    throw new HelmError('another operation (install/upgrade/rollback) is in progress')
  const reused = mergePreviousValues(chart, userValues, current, options.reuseValues)
  const release = {
    ...(yield* newRelease(name, last.version + 1, reused.chart, reused.config, options, true)),
    firstDeployed: current.firstDeployed,
  }
  const targetResources = yield* withErrorPrefix(
    'unable to build kubernetes objects from new release manifest',
    buildResources(release.manifest, release),
  )
  const currentResources = yield* buildResources(current.manifest, current)
  const isInCurrentRelease = (resource: Resource): boolean =>
    currentResources.some(
      (other) =>
        other.type.kind === resource.type.kind &&
        other.name === resource.name &&
        other.namespace === resource.namespace,
    )
  yield* withErrorPrefix(
    'Unable to continue with update',
    checkOwnership(
      targetResources.filter((resource) => !isInCurrentRelease(resource)),
      release,
    ),
  )
  if (options.dryRun !== null) return withStatus(release, 'pending-upgrade', 'Dry run complete')
  yield* pruneHistory(history, options.maxHistory)
  yield* createRelease(withStatus(release, 'pending-upgrade', 'Preparing upgrade'))
  const { release: result, problem } = yield* runWithHooks(
    release,
    'upgrade',
    options,
    () => updateResources(currentResources, targetResources),
    targetResources,
  )
  if (problem === null) {
    if (current.status !== 'superseded') yield* recordRelease({ ...current, status: 'superseded' })
    const upgraded = withStatus(result, 'deployed', options.description || 'Upgrade complete')
    yield* updateRelease(upgraded)
    return upgraded
  }
  yield* recordRelease(withStatus(result, 'failed', `Upgrade ${JSON.stringify(name)} failed: ${problem}`))
  if (!options.isAtomic) throw new HelmError(problem)
  yield* rollback(name, current.version, { ...options, isAtomic: false, wait: true })
  throw new HelmError(`release ${name} failed, and has been rolled back due to atomic being set: ${problem}`)
}

function mergePreviousValues(
  chart: Chart,
  userValues: GoMap,
  current: Release,
  reuseValues: UpgradeOptions['reuseValues'],
): { readonly chart: Chart; readonly config: GoMap } {
  if (reuseValues === 'none') return { chart, config: userValues }
  if (reuseValues === 'if-none-given')
    return { chart, config: Object.keys(userValues).length === 0 ? cloneValues(current.config) : userValues }
  const config = coalesceTables(cloneValues(userValues), cloneValues(current.config), false)
  if (reuseValues === 'own') return { chart, config }
  const values = coalesceValues({ ...chart, values: current.chartValues, dependencies: [] }, current.config)
  return { chart: { ...chart, values }, config }
}

/**
 * Deletes the oldest revisions that are not deployed, so that a new revision fits within `maxHistory`. A
 * value of 0 or less means no limit.
 */
function* pruneHistory(history: readonly Release[], maxHistory: number): Task<void> {
  if (maxHistory <= 0) return
  const removable = history.filter(({ status }) => status !== 'deployed')
  const excessCount = Math.max(0, history.length - maxHistory + 1)
  for (const release of removable.slice(0, excessCount)) yield* deleteRelease(release)
}

/** @param version The revision to roll back to, or 0 for the previous revision. */
export function* rollback(name: string, version: number, options: ActionOptions): Task<void> {
  const history = yield* listStoredReleases(options.namespace, name)
  const last = history.at(-1)
  if (last === undefined) throw new HelmError(NOT_FOUND)
  const targetVersion = version === 0 ? last.version - 1 : version
  const targetRelease = history.find((revision) => revision.version === targetVersion)
  if (targetRelease === undefined) throw new HelmError(`release has no ${targetVersion} version`)
  if (options.dryRun !== null) return
  const release: Release = {
    ...targetRelease,
    version: last.version + 1,
    firstDeployed: last.firstDeployed,
    lastDeployed: yield* now(),
    status: 'pending-rollback',
    description: `Rollback to ${targetVersion}`,
  }
  yield* createRelease(release)
  const targetResources = yield* buildResources(release.manifest, release)
  const currentResources = yield* buildResources(last.manifest, last)
  const { release: result, problem } = yield* runWithHooks(
    release,
    'rollback',
    options,
    () => updateResources(currentResources, targetResources),
    targetResources,
  )
  if (problem !== null) {
    yield* recordRelease({ ...last, status: 'superseded' })
    yield* recordRelease(withStatus(result, 'failed', `Rollback ${JSON.stringify(name)} failed: ${problem}`))
    throw new HelmError(options.wait ? `release ${name} failed: ${problem}` : problem)
  }
  for (const revision of history)
    if (revision.status === 'deployed') yield* recordRelease({ ...revision, status: 'superseded' })
  yield* updateRelease({ ...result, status: 'deployed' })
}

export interface UninstallOptions extends ActionOptions {
  readonly keepHistory: boolean
  readonly propagation: 'Background' | 'Foreground' | 'Orphan'
}

/** Uninstalls a release and returns the objects that were kept because of their resource policy. */
export function* uninstall(name: string, options: UninstallOptions): Task<readonly Resource[]> {
  const history = yield* listStoredReleases(options.namespace, name)
  const last = history.at(-1)
  if (last === undefined) throw new HelmError(`uninstall: Release not loaded: ${name}: ${NOT_FOUND}`)
  if (options.dryRun !== null) return []
  if (last.status === 'uninstalled') {
    if (options.keepHistory)
      throw new HelmError(`the release named ${JSON.stringify(name)} is already deleted`)
    for (const release of history) yield* deleteRelease(release)
    return []
  }
  let current = withStatus(last, 'uninstalling', 'Deletion in progress (or silently failed)')
  const execHooks = function* (event: string): Task<void> {
    if (!options.runsHooks) return
    const { release, problem } = yield* runHooks(current, event, options.timeout)
    current = release
    if (problem !== null) throw new HelmError(problem)
  }
  yield* execHooks('pre-delete')
  yield* recordRelease(current)
  const resources = yield* buildResources(last.manifest, last)
  const installRankOf = ({ type }: Resource): number => INSTALL_ORDER.indexOf(type.kind)
  const resourcesToDelete = resources
    .filter((resource) => !hasKeepPolicy(resource))
    .toSorted((a, b) => installRankOf(b) - installRankOf(a))
  if (!(yield* deleteResources(resourcesToDelete, options.propagation)))
    throw new HelmError(`failed to delete release: ${name}`)
  if (options.wait) yield* waitUntilDeleted(resourcesToDelete, options.timeout)
  yield* execHooks('post-delete')
  if (options.keepHistory)
    yield* recordRelease(withStatus(current, 'uninstalled', options.description || 'Uninstallation complete'))
  else for (const release of history) yield* deleteRelease(release)
  return resources.filter(hasKeepPolicy)
}

/** Runs the `test` hooks of the latest revision. */
export function* runReleaseTests(
  name: string,
  options: ActionOptions,
): Task<{ readonly release: Release; readonly problem: string | null }> {
  return yield* runHooks(yield* getRelease(options.namespace, name), 'test', options.timeout)
}

// The commands that change releases: install, upgrade, rollback, uninstall and test.

import { VIRTUAL_EPOCH_SECONDS } from '../../../linux/encodings/time.ts'
import { baseName } from '../../../linux/files/files.ts'
import type { Task } from '../../../simulator/task.ts'
import { now, print } from '../../shared/effects.ts'
import type { FlagSpec, Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import type { Chart } from '../chart/chart.ts'
import { locateInstallableChart } from '../chart-lookup.ts'
import type { Command, Invocation } from '../command.ts'
import { MAX_ARGS } from '../command.ts'
import { HelmError } from '../errors.ts'
import { formatStructuredOutput, OUTPUT_FLAG } from '../output.ts'
import type { ActionOptions, InstallOptions } from '../releases/actions.ts'
import * as actions from '../releases/actions.ts'
import type { Release } from '../releases/release.ts'
import { listStoredReleases, releaseToJson } from '../releases/release.ts'
import { formatReleaseStatus } from '../releases/status-text.ts'
import { REPOSITORY_FLAGS } from '../repositories.ts'
import { mergeValueOptions, VALUE_FLAGS } from '../value-options.ts'

const ACTION_FLAGS: readonly FlagSpec[] = [
  ...['wait', 'wait-for-jobs', 'atomic', 'no-hooks', 'force', 'cleanup-on-fail'].map((name) =>
    flag(name, 'bool'),
  ),
  flag('timeout', 'duration'),
  flag('description'),
  flag('dry-run', 'text', '', 'client'),
]

const CHART_FLAGS: readonly FlagSpec[] = [
  ...VALUE_FLAGS,
  ...REPOSITORY_FLAGS,
  ...ACTION_FLAGS,
  OUTPUT_FLAG,
  ...[
    'create-namespace',
    'skip-crds',
    'dependency-update',
    'disable-openapi-validation',
    'render-subchart-notes',
  ].map((name) => flag(name, 'bool')),
  ...['hide-notes', 'hide-secret', 'skip-schema-validation', 'take-ownership', 'enable-dns'].map((name) =>
    flag(name, 'bool'),
  ),
  flag('labels', 'slice', 'l'),
  flag('post-renderer'),
]

const DRY_RUN_MODES: Readonly<Record<string, ActionOptions['dryRun']>> = {
  client: 'client',
  server: 'server',
  true: 'client',
}

function parseActionOptions({ flags, namespace }: Invocation): ActionOptions {
  const dryRun = flags.text('dry-run')
  return {
    namespace,
    timeout: flags.text('timeout'),
    description: flags.text('description'),
    wait: flags.bool('wait'),
    waitForJobs: flags.bool('wait-for-jobs'),
    isAtomic: flags.bool('atomic'),
    runsHooks: !flags.bool('no-hooks'),
    dryRun: DRY_RUN_MODES[dryRun] ?? null,
  }
}

const installOptions = (invocation: Invocation): InstallOptions => ({
  ...parseActionOptions(invocation),
  createNamespace: invocation.flags.bool('create-namespace'),
  skipCrds: invocation.flags.bool('skip-crds'),
  replace: invocation.flags.bool('replace'),
})

/** Runs an action and prefixes the message of any `HelmError`, as in `UPGRADE FAILED: …`. */
function* withErrorPrefix(prefix: string, action: Task<void>): Task<void> {
  try {
    yield* action
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    throw new HelmError(`${prefix}: ${error.message}`)
  }
}

function* printRelease(flags: Flags, release: Release): Task<void> {
  const structuredOutput = formatStructuredOutput(flags, releaseToJson(release))
  const isDebug = flags.bool('debug')
  yield* print(
    structuredOutput ??
      formatReleaseStatus(release, { showAll: isDebug, showNotes: !flags.bool('hide-notes') }),
  )
}

/**
 * Returns the release name and chart reference from `[NAME] [CHART]`. An omitted name comes from
 * `--generate-name` or `defaultName`.
 */
export function* resolveNameAndChart(
  { args, flags }: Invocation,
  defaultName = '',
): Task<readonly [name: string, chart: string]> {
  const [first = '', second, ...extraArgs] = args
  if (extraArgs.length > 0)
    throw new HelmError(`expected at most two arguments, unexpected arguments: ${extraArgs.join(', ')}`)
  const generateName = flags.bool('generate-name')
  if (second !== undefined) {
    if (generateName) throw new HelmError('cannot set --generate-name and also specify a name')
    return [first, second]
  }
  if (!generateName) {
    if (defaultName === '') throw new HelmError('must either provide a name or specify --generate-name')
    return [defaultName, first]
  }
  const base = baseName(first).replace(/\..*$/, '') || 'chart'
  const unixSeconds = Math.floor((yield* now()) / 1_000_000) + VIRTUAL_EPOCH_SECONDS
  return [`${base}-${unixSeconds}`, first]
}

export const install: Command = {
  name: 'install',
  summary: 'install a chart',
  usage: '[NAME] [CHART]',
  argCountRange: [1, MAX_ARGS],
  flags: [...CHART_FLAGS, flag('generate-name', 'bool', 'g'), flag('replace', 'bool'), flag('name-template')],
  *run(invocation) {
    yield* withErrorPrefix('INSTALLATION FAILED', runInstall(invocation))
  },
}

function* runInstall(invocation: Invocation): Task<void> {
  const [name, reference] = yield* resolveNameAndChart(invocation)
  const chart = yield* locateInstallableChart(invocation, reference)
  const values = yield* mergeValueOptions(invocation)
  yield* printRelease(
    invocation.flags,
    yield* actions.install(name, chart, values, installOptions(invocation)),
  )
}

const DEFAULT_MAX_HISTORY = 10
const REUSE_FLAGS = ['reuse-values', 'reset-values', 'reset-then-reuse-values'] as const

export const upgrade: Command = {
  name: 'upgrade',
  summary: 'upgrade a release',
  usage: '[RELEASE] [CHART]',
  argCountRange: [2, 2],
  flags: [
    ...CHART_FLAGS,
    flag('install', 'bool', 'i'),
    ...REUSE_FLAGS.map((name) => flag(name, 'bool')),
    flag('history-max', 'number'),
  ],
  *run(invocation) {
    const { args, flags, namespace } = invocation
    const [name = '', reference = ''] = args
    if (flags.bool('install')) {
      const lastRevision = (yield* listStoredReleases(namespace, name)).at(-1)
      if (lastRevision === undefined || lastRevision.status === 'uninstalled') {
        if (['', 'table'].includes(flags.text('output')))
          yield* print(`Release ${JSON.stringify(name)} does not exist. Installing it now.\n`)
        const chart = yield* locateInstallableChart(invocation, reference)
        const values = yield* mergeValueOptions(invocation)
        const options = { ...installOptions(invocation), replace: true }
        yield* printRelease(flags, yield* actions.install(name, chart, values, options))
        return
      }
    }
    const chart: Chart = yield* locateInstallableChart(invocation, reference)
    const values = yield* mergeValueOptions(invocation)
    // Selects the values to carry over from the previous revision: `all` includes the old chart's defaults,
    // `own` is only the user-supplied values, and `if-none-given` is like `own` but applies only if this
    // upgrade sets no values.
    const getReusePolicy = (): 'none' | 'all' | 'own' | 'if-none-given' => {
      if (flags.bool('reset-values')) return 'none'
      if (flags.bool('reuse-values')) return 'all'
      return flags.bool('reset-then-reuse-values') ? 'own' : 'if-none-given'
    }
    const runUpgrade = function* (): Task<void> {
      const release = yield* actions.upgrade(name, chart, values, {
        ...parseActionOptions(invocation),
        maxHistory: flags.number('history-max') ?? DEFAULT_MAX_HISTORY,
        reuseValues: getReusePolicy(),
      })
      if (['', 'table'].includes(flags.text('output')))
        yield* print(`Release ${JSON.stringify(name)} has been upgraded. Happy Helming!\n`)
      yield* printRelease(flags, release)
    }
    yield* withErrorPrefix('UPGRADE FAILED', runUpgrade())
  },
}

export const rollback: Command = {
  name: 'rollback',
  summary: 'roll back a release to a previous revision',
  usage: '<RELEASE> [REVISION]',
  argCountRange: [1, MAX_ARGS],
  flags: [...ACTION_FLAGS, flag('recreate-pods', 'bool'), flag('history-max', 'number')],
  *run(invocation) {
    const [name = '', revision = '0'] = invocation.args
    if (!/^\d+$/.test(revision))
      throw new HelmError(
        `could not convert revision to a number: strconv.Atoi: parsing ${JSON.stringify(revision)}: invalid syntax`,
      )
    yield* actions.rollback(name, Number(revision), parseActionOptions(invocation))
    yield* print('Rollback was a success! Happy Helming!\n')
  },
}

const PROPAGATION_POLICIES = { background: 'Background', foreground: 'Foreground', orphan: 'Orphan' } as const

export const uninstall: Command = {
  name: 'uninstall',
  aliases: ['del', 'delete', 'un'],
  summary: 'uninstall a release',
  usage: 'RELEASE_NAME [...]',
  argCountRange: [1, MAX_ARGS],
  flags: [...ACTION_FLAGS, flag('keep-history', 'bool'), flag('ignore-not-found', 'bool'), flag('cascade')],
  *run(invocation) {
    const { args, flags } = invocation
    const cascade = flags.text('cascade') || 'background'
    const propagation = PROPAGATION_POLICIES[cascade as keyof typeof PROPAGATION_POLICIES]
    if (propagation === undefined)
      throw new HelmError(
        `invalid cascade value (${cascade}). Must be "background", "foreground", or "orphan"`,
      )
    for (const name of args) {
      const shouldUninstall =
        !flags.bool('ignore-not-found') || (yield* listStoredReleases(invocation.namespace, name)).length > 0
      const options = {
        ...parseActionOptions(invocation),
        keepHistory: flags.bool('keep-history'),
        propagation,
      }
      const retainedResources = shouldUninstall ? yield* actions.uninstall(name, options) : []
      if (retainedResources.length > 0)
        yield* print(
          `These resources were kept due to the resource policy:\n${retainedResources.map((resource) => `[${resource.type.kind}] ${resource.name}\n`).join('')}\n`,
        )
      yield* print(`release ${JSON.stringify(name)} uninstalled\n`)
    }
  },
}

export const test: Command = {
  name: 'test',
  summary: 'run the tests of a release',
  usage: '[RELEASE]',
  argCountRange: [1, 1],
  flags: [...ACTION_FLAGS, flag('logs', 'bool'), flag('filter', 'slice'), flag('hide-notes', 'bool')],
  *run(invocation) {
    const { release, problem } = yield* actions.runReleaseTests(
      invocation.args[0] ?? '',
      parseActionOptions(invocation),
    )
    yield* print(formatReleaseStatus(release, { showNotes: !invocation.flags.bool('hide-notes') }))
    if (problem !== null) throw new HelmError(problem)
  },
}

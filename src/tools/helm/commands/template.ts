// `helm template`: renders a chart without a cluster.

import type { Task } from '../../../simulator/task.ts'
import { print } from '../../shared/effects.ts'
import { flag } from '../../shared/flags.ts'
import { DEFAULT_CAPABILITIES } from '../capabilities.ts'
import { collectCrds } from '../chart/crds.ts'
import type { Manifest } from '../chart/manifests.ts'
import { formatManifests } from '../chart/manifests.ts'
import { locateInstallableChart } from '../chart-lookup.ts'
import type { Command } from '../command.ts'
import { MAX_ARGS } from '../command.ts'
import { HelmError, RenderError } from '../errors.ts'
import { validateReleaseName } from '../release-names.ts'
import { renderManifests } from '../rendering.ts'
import { REPOSITORY_FLAGS } from '../repositories.ts'
import { mergeValueOptions, VALUE_FLAGS } from '../value-options.ts'
import { resolveNameAndChart } from './releases.ts'

export const template: Command = {
  name: 'template',
  summary: 'locally render templates',
  usage: '[NAME] [CHART]',
  argCountRange: [1, MAX_ARGS],
  flags: [
    ...VALUE_FLAGS,
    ...REPOSITORY_FLAGS,
    flag('show-only', 'list', 's'),
    ...['include-crds', 'skip-crds', 'no-hooks', 'skip-tests', 'is-upgrade', 'validate', 'generate-name'].map(
      (name) => flag(name, 'bool', name === 'generate-name' ? 'g' : ''),
    ),
    ...['create-namespace', 'dependency-update', 'wait'].map((name) => flag(name, 'bool')),
    flag('api-versions', 'slice', 'a'),
    ...['kube-version', 'name-template', 'timeout', 'description'].map((name) => flag(name)),
    flag('dry-run', 'text', '', 'client'),
    flag('output-dir'),
  ],
  *run(invocation) {
    const { flags, namespace } = invocation
    const [name, reference] = yield* resolveNameAndChart(invocation, 'release-name')
    const chart = yield* locateInstallableChart(invocation, reference)
    validateReleaseName(name)
    const capabilities = {
      kubeVersion: flags.text('kube-version').replace(/^(?=\d)/, 'v') || DEFAULT_CAPABILITIES.kubeVersion,
      apiVersions: [...DEFAULT_CAPABILITIES.apiVersions, ...flags.list('api-versions')],
    }
    const release = { name, namespace, revision: 1, isUpgrade: flags.bool('is-upgrade') }
    const values = yield* mergeValueOptions(invocation)
    const { objects, hooks } = yield* withDebugHint(
      renderManifests(chart, values, release, { capabilities, enableLookup: false }),
    )
    const shouldIncludeHook = ({ events }: (typeof hooks)[number]): boolean =>
      !flags.bool('no-hooks') && !(flags.bool('skip-tests') && events.includes('test'))
    const manifests: readonly Manifest[] = [...objects, ...hooks.filter(shouldIncludeHook)]
    const crds = flags.bool('include-crds') ? collectCrds(chart, chart.name) : []
    yield* print(
      formatManifests(filterShowOnly([...crds, ...manifests], chart.name, flags.list('show-only'))) || '\n',
    )
  },
}

function* withDebugHint<T>(action: Task<T>): Task<T> {
  try {
    return yield* action
  } catch (error) {
    if (!(error instanceof RenderError)) throw error
    throw new HelmError(`${error.message}\n\nUse --debug flag to render out invalid YAML`)
  }
}

function filterShowOnly(
  manifests: readonly Manifest[],
  chart: string,
  names: readonly string[],
): readonly Manifest[] {
  if (names.length === 0) return manifests
  return names.flatMap((name) => {
    const matches = manifests.filter(({ path }) => path === `${chart}/${name}` || path.endsWith(`/${name}`))
    if (matches.length === 0) throw new HelmError(`could not find template ${name} in chart`)
    return matches
  })
}

// The commands that read releases: list, status, history and get.

import { formatMicroTime } from '../../../linux/encodings/time.ts'
import { compareBytewise } from '../../../linux/files/files.ts'
import { compileRegex, PatternError } from '../../../linux/shell/pattern.ts'
import type { Json } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { goValueToJson } from '../../go-template/value.ts'
import { print } from '../../shared/effects.ts'
import { getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { Command, Invocation } from '../command.ts'
import { HelmError } from '../errors.ts'
import { formatStructuredOutput, formatTable, OUTPUT_FLAG } from '../output.ts'
import type { Release, ReleaseStatus } from '../releases/release.ts'
import { chartLabel, getRelease, listStoredReleases, NOT_FOUND, releaseToJson } from '../releases/release.ts'
import {
  formatHooks,
  formatLongTime,
  formatReleaseStatus,
  formatShortTime,
  formatUserValues,
  getComputedValues,
} from '../releases/status-text.ts'

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'] as const

function matchesStateFilter({ flags }: Invocation, status: ReleaseStatus): boolean {
  if (flags.bool('all')) return true
  const requestedStates = STATES.filter((state) => flags.bool(state))
  const states = requestedStates.length === 0 ? ['deployed', 'failed'] : requestedStates
  return states.some((state) => status === state || (state === 'pending' && status.startsWith('pending')))
}

/** Returns the latest revision of each release, sorted by name and namespace. */
function filterLatestReleases(releases: readonly Release[]): readonly Release[] {
  const latestByKey = new Map(releases.map((release) => [`${release.namespace}/${release.name}`, release]))
  return [...latestByKey.values()].sort(
    (a, b) => compareBytewise(a.name, b.name) || compareBytewise(a.namespace, b.namespace),
  )
}

function compileNameFilter(filter: string): (name: string) => boolean {
  try {
    const pattern = compileRegex(filter, { dialect: 'perl' })
    return (name) => filter === '' || pattern.find(name) !== null
  } catch (error) {
    if (!(error instanceof PatternError)) throw error
    throw new HelmError(`error parsing regexp: ${error.message}: \`${filter}\``)
  }
}

export const list: Command = {
  name: 'list',
  aliases: ['ls'],
  summary: 'list releases',
  flags: [
    flag('all-namespaces', 'bool', 'A'),
    flag('all', 'bool', 'a'),
    flag('short', 'bool', 'q'),
    OUTPUT_FLAG,
    flag('filter', 'text', 'f'),
    flag('date', 'bool', 'd'),
    flag('reverse', 'bool', 'r'),
    flag('max', 'number', 'm'),
    flag('selector', 'text', 'l'),
    flag('no-headers', 'bool'),
    flag('offset', 'number'),
    flag('time-format'),
    ...STATES.map((state) => flag(state, 'bool')),
  ],
  *run(invocation) {
    const { flags } = invocation
    const revisions = yield* listStoredReleases(flags.bool('all-namespaces') ? null : invocation.namespace)
    const matchesName = compileNameFilter(flags.text('filter'))
    const matchingReleases = filterLatestReleases(revisions).filter(
      ({ name, status }) => matchesStateFilter(invocation, status) && matchesName(name),
    )
    const sortedReleases = flags.bool('date')
      ? matchingReleases.toSorted((a, b) => a.lastDeployed - b.lastDeployed)
      : matchingReleases
    const releases = flags.bool('reverse') ? sortedReleases.toReversed() : sortedReleases
    if (flags.bool('short')) {
      const names = releases.map(({ name }) => name)
      yield* print(formatStructuredOutput(flags, names) ?? names.map((name) => `${name}\n`).join(''))
      return
    }
    const rows = releases.map((release) => ({
      name: release.name,
      namespace: release.namespace,
      revision: String(release.version),
      updated: formatLongTime(release.lastDeployed),
      status: release.status,
      chart: chartLabel(release),
      app_version: getString(release.metadata, 'appVersion'),
    }))
    const header = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION']
    const cells = rows.map((row) => Object.values(row))
    yield* print(
      formatStructuredOutput(flags, rows) ??
        formatTable(flags.bool('no-headers') ? cells : [header, ...cells]),
    )
  },
}

const REVISION_FLAG = flag('revision', 'number')

const loadRequestedRelease = ({ args, flags, namespace }: Invocation): Task<Release> =>
  getRelease(namespace, args[0] ?? '', flags.number('revision') ?? 0)

export const status: Command = {
  name: 'status',
  summary: 'show the status of a release',
  usage: 'RELEASE_NAME',
  argCountRange: [1, 1],
  flags: [REVISION_FLAG, OUTPUT_FLAG, flag('show-desc', 'bool'), flag('show-resources', 'bool')],
  *run(invocation) {
    const release = yield* loadRequestedRelease(invocation)
    const { flags } = invocation
    yield* print(
      formatStructuredOutput(flags, releaseToJson(release)) ??
        formatReleaseStatus(release, { showDescription: flags.bool('show-desc') }),
    )
  },
}

const DEFAULT_MAX_REVISIONS = 256

export const history: Command = {
  name: 'history',
  aliases: ['hist'],
  summary: 'list the revisions of a release',
  usage: 'RELEASE_NAME',
  argCountRange: [1, 1],
  flags: [OUTPUT_FLAG, flag('max', 'number')],
  *run({ args, flags, namespace }) {
    const revisions = yield* listStoredReleases(namespace, args[0] ?? '')
    if (revisions.length === 0) throw new HelmError(NOT_FOUND)
    const maxRevisions = flags.number('max') ?? DEFAULT_MAX_REVISIONS
    const rows = revisions.slice(-maxRevisions).map((release) => ({
      revision: release.version,
      updated: formatMicroTime(release.lastDeployed),
      status: release.status,
      chart: chartLabel(release),
      app_version: getString(release.metadata, 'appVersion'),
      description: release.description,
      at: release.lastDeployed,
    }))
    const outputRows = rows.map(({ at: _at, ...row }) => row)
    const cells = rows.map((row) => [
      String(row.revision),
      formatShortTime(row.at),
      row.status,
      row.chart,
      row.app_version,
      row.description,
    ])
    const header = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION']
    yield* print(formatStructuredOutput(flags, outputRows) ?? formatTable([header, ...cells]))
  },
}

/** Builds a `helm get` subcommand that prints one part of a release. */
const createGetSubcommand = (
  name: string,
  format: (release: Release, invocation: Invocation) => string,
): Command => ({
  name,
  summary: name === 'all' ? 'print all of these' : `print the ${name} of a release`,
  usage: 'RELEASE_NAME',
  argCountRange: [1, 1],
  flags: [REVISION_FLAG, OUTPUT_FLAG, flag('all', 'bool', 'a'), flag('template')],
  *run(invocation) {
    yield* print(format(yield* loadRequestedRelease(invocation), invocation))
  },
})

function formatValues(release: Release, { flags }: Invocation): string {
  const showAll = flags.bool('all')
  const values: Json = showAll ? getComputedValues(release) : goValueToJson(release.config)
  const outputValues = !showAll && Object.keys(release.config).length === 0 ? null : values
  return (
    formatStructuredOutput(flags, outputValues) ??
    (showAll
      ? `COMPUTED VALUES:\n${toYamlText(values)}`
      : `USER-SUPPLIED VALUES:\n${formatUserValues(release)}`)
  )
}

function formatMetadata(release: Release, { flags }: Invocation): string {
  const { name, namespace, version, status: releaseStatus, metadata, lastDeployed } = release
  const info = {
    name,
    chart: getString(metadata, 'name'),
    version: getString(metadata, 'version'),
    appVersion: getString(metadata, 'appVersion'),
    namespace,
    revision: version,
    status: releaseStatus,
    deployedAt: formatMicroTime(lastDeployed).replace(/\.\d+/, ''),
  }
  const lines = Object.entries({
    NAME: info.name,
    CHART: info.chart,
    VERSION: info.version,
    APP_VERSION: info.appVersion,
    ANNOTATIONS: '',
    DEPENDENCIES: '',
    NAMESPACE: namespace,
    REVISION: version,
    STATUS: releaseStatus,
    DEPLOYED_AT: info.deployedAt,
  })
  return formatStructuredOutput(flags, info) ?? lines.map(([key, value]) => `${key}: ${value}\n`).join('')
}

export const get: Command = {
  name: 'get',
  summary: 'print parts of a release: its values, its manifest, its notes and its hooks',
  subcommands: [
    createGetSubcommand('all', (release) =>
      formatReleaseStatus(release, { showAll: true, showChart: true, isStored: true }),
    ),
    createGetSubcommand('hooks', formatHooks),
    createGetSubcommand('manifest', ({ manifest }) => `${manifest}\n`),
    createGetSubcommand('metadata', formatMetadata),
    createGetSubcommand('notes', ({ notes }) => (notes === '' ? '' : `NOTES:\n${notes}\n`)),
    createGetSubcommand('values', formatValues),
  ],
}

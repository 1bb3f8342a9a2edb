// The chart authoring commands: `create`, `package`, `show` and `dependency`.

import { joinPath, mkdirAll, parentOf } from '../../../linux/files/files.ts'
import { finishArchive, packEntry } from '../../../linux/shell/programs/tar-format.ts'
import { gzipText } from '../../../linux/shell/programs/text/gzip.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { getArray, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import type { Chart, ChartFile } from '../chart/chart.ts'
import { chartVersion } from '../chart/chart.ts'
import { collectCrds } from '../chart/crds.ts'
import { satisfiesConstraint } from '../chart/dependencies.ts'
import { starterChart } from '../chart/starter.ts'
import {
  findMissingDependencies,
  formatMissingDependencies,
  loadChartAt,
  locateChart,
} from '../chart-lookup.ts'
import type { Command, Invocation } from '../command.ts'
import { MAX_ARGS } from '../command.ts'
import { HelmError } from '../errors.ts'
import { formatTable } from '../output.ts'
import {
  formatRepoUpdated,
  formatRepoUpdateOutput,
  listPublishedCharts,
  loadDependencyChart,
  loadRepositories,
  REPOSITORY_FLAGS,
} from '../repositories.ts'

/** Writes files, creating their parent directories. Returns the paths that already existed. */
const writeChartFiles = (chartDir: string, files: readonly ChartFile[]): Task<readonly string[]> =>
  step((system) =>
    files.flatMap(({ name, text: content }) => {
      const path = `${chartDir}/${name}`
      const existed = system.files.find(path) !== undefined
      mkdirAll(system.files, parentOf(path))
      system.files.write(path, content)
      return existed ? [path] : []
    }),
  )

export const create: Command = {
  name: 'create',
  summary: 'create a new chart with the given name',
  usage: 'NAME',
  argCountRange: [1, 1],
  flags: [flag('starter', 'text', 'p')],
  *run({ args: [path = ''], directory }) {
    yield* print(`Creating ${path}\n`)
    const chartDir = joinPath(directory, path)
    const name = chartDir.slice(chartDir.lastIndexOf('/') + 1)
    if (!/^[a-zA-Z0-9._-]+$/.test(name))
      throw new HelmError('chart name must match the regular expression "^[a-zA-Z0-9._-]+$"')
    const overwrittenPaths = yield* writeChartFiles(chartDir, [...starterChart(name)])
    for (const file of overwrittenPaths)
      yield* printError(`WARNING: File ${JSON.stringify(file)} already exists. Overwriting.\n`)
    yield* step(({ files }) => mkdirAll(files, `${chartDir}/charts`))
  },
}

/** @throws {HelmError} unless the path is a chart */
function* requireChart({ directory }: Invocation, path: string): Task<Chart> {
  const chart = yield* loadChartAt(joinPath(directory, path))
  if (chart === null) throw new HelmError(`stat ${path}: no such file or directory`)
  return chart
}

export const createChartArchive = ({ name }: Pick<Chart, 'name'>, files: readonly ChartFile[]): string =>
  gzipText(
    finishArchive(
      files.map(
        (file) =>
          packEntry(`${name}/${file.name}`, { kind: 'file', text: file.text, mode: 0o644, at: 0 as never }) ??
          '',
      ),
    ),
  )

export const pack: Command = {
  name: 'package',
  summary: 'package a chart directory into a chart archive',
  usage: '[CHART_PATH] [...]',
  argCountRange: [1, MAX_ARGS],
  flags: [
    flag('destination', 'text', 'd'),
    flag('version'),
    flag('app-version'),
    flag('dependency-update', 'bool', 'u'),
  ],
  *run(invocation) {
    const { args, flags, directory } = invocation
    for (const path of args) {
      const chart = yield* requireChart(invocation, path)
      const missing = findMissingDependencies(chart)
      if (missing.length > 0 && !flags.bool('dependency-update'))
        throw new HelmError(formatMissingDependencies(missing))
      const [version, appVersion] = [flags.text('version'), flags.text('app-version')]
      const metadata = {
        ...chart.metadata,
        ...(version === '' ? {} : { version }),
        ...(appVersion === '' ? {} : { appVersion }),
      }
      const files = chart.raw.map((file) =>
        file.name === 'Chart.yaml'
          ? { name: file.name, text: toYamlText(normalizeMetadata(metadata)) }
          : file,
      )
      const name = `${chart.name}-${getString(metadata, 'version')}.tgz`
      const destination = flags.text('destination')
      yield* writeChartFiles(joinPath(directory, destination), [
        { name, text: createChartArchive(chart, files) },
      ])
      const displayPath =
        destination === '' || destination === '.'
          ? joinPath(directory, name)
          : `${destination.replace(/\/$/, '')}/${name}`
      yield* print(`Successfully packaged chart and saved it to: ${displayPath}\n`)
    }
  },
}

/** Helm always prints a dependency's `repository` field, even if it is empty. */
const normalizeMetadata = (metadata: JsonObject): JsonObject =>
  metadata.dependencies === undefined
    ? metadata
    : {
        ...metadata,
        dependencies: getArray(metadata, 'dependencies').map((entry) => ({
          repository: '',
          ...(entry as JsonObject),
        })),
      }

const readChartFile = ({ raw }: Chart, name: string): string =>
  raw.find((file) => file.name === name)?.text ?? ''
const readme = (chart: Chart): string => readChartFile(chart, 'README.md')
const formatCrds = (chart: Chart): string =>
  collectCrds(chart, chart.name)
    .map(({ text: content }) => `---\n${content}\n`)
    .join('')

const SHOW_SECTIONS: Readonly<Record<string, (chart: Chart) => string>> = {
  all: (chart) => {
    const readmeSection = readme(chart) === '' ? '' : `---\n${readme(chart)}\n`
    return `${toYamlText(normalizeMetadata(chart.metadata))}\n---\n${readChartFile(chart, 'values.yaml')}\n${readmeSection}${formatCrds(chart)}`
  },
  chart: ({ metadata }) => `${toYamlText(normalizeMetadata(metadata))}\n`,
  crds: formatCrds,
  readme: (chart) => (readme(chart) === '' ? '' : `${readme(chart)}\n`),
  values: (chart) => `${readChartFile(chart, 'values.yaml')}\n`,
}

export const show: Command = {
  name: 'show',
  aliases: ['inspect'],
  summary: 'show information of a chart',
  subcommands: Object.entries(SHOW_SECTIONS).map(([name, formatSection]) => ({
    name,
    summary: `show the chart's ${name === 'all' ? 'full details' : name}`,
    usage: '[CHART]',
    argCountRange: [1, 1],
    flags: REPOSITORY_FLAGS,
    *run(invocation) {
      yield* print(formatSection(yield* locateChart(invocation, invocation.args[0] ?? '')))
    },
  })),
}

function getDependencyStatus(requirement: Json, chart: Chart): string {
  const dependencyChart = chart.dependencies.find(
    (subchart) => subchart.name === getString(requirement, 'name'),
  )
  if (dependencyChart === undefined) return 'missing'
  if (!satisfiesConstraint(getString(requirement, 'version'), chartVersion(dependencyChart)))
    return 'wrong version'
  const isUnpacked = chart.raw.some(({ name }) => name.startsWith(`charts/${dependencyChart.name}/`))
  return isUnpacked ? 'unpacked' : 'ok'
}

const list: Command = {
  name: 'list',
  aliases: ['ls'],
  summary: 'list the dependencies for the given chart',
  usage: 'CHART',
  argCountRange: [0, 1],
  *run(invocation) {
    const chart = yield* requireChart(invocation, invocation.args[0] ?? '.')
    const requirements = getArray(chart.metadata, 'dependencies')
    if (requirements.length === 0) {
      yield* print(`WARNING: no dependencies at ${joinPath('', invocation.args[0] ?? '.').slice(1)}/charts\n`)
      return
    }
    const rows = requirements.map((entry) => [
      ...['name', 'version', 'repository'].map((field) => getString(entry, field)),
      getDependencyStatus(entry, chart),
    ])
    yield* print(`${formatTable([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows])}\n`)
  },
}

/**
 * Returns the output of a repository refresh. Unmanaged repositories (those not added with `helm repo add`)
 * come first. Throws `HelmError` if an unmanaged repository is unreachable.
 */
function* refreshRepositories(invocation: Invocation, urls: readonly string[]): Task<string> {
  const repositories = yield* loadRepositories(invocation)
  const unmanagedUrls = urls.filter((url) => !repositories.some((repository) => repository.url === url))
  for (const url of unmanagedUrls) listPublishedCharts(url)
  const unmanagedOutput = unmanagedUrls.map((url) => formatRepoUpdated(url)).join('')
  return (
    (unmanagedUrls.length === 0
      ? ''
      : `Getting updates for unmanaged Helm repositories...\n${unmanagedOutput}`) +
    (repositories.length === 0 ? '' : formatRepoUpdateOutput(repositories.map(({ name }) => name)))
  )
}

/** Builds a command that fetches a chart's dependencies from local directories and repositories. */
const createUpdateCommand = (name: string, summary: string): Command => ({
  name,
  ...(name === 'update' ? { aliases: ['up'] } : {}),
  summary,
  usage: 'CHART',
  argCountRange: [0, 1],
  flags: [flag('skip-refresh', 'bool')],
  *run(invocation) {
    const chartDir = joinPath(invocation.directory, invocation.args[0] ?? '.')
    const chart = yield* requireChart(invocation, invocation.args[0] ?? '.')
    const requirements = getArray(chart.metadata, 'dependencies').filter(
      (entry) => getString(entry, 'repository') !== '',
    )
    if (requirements.length === 0) return
    const remoteUrls = requirements
      .map((entry) => getString(entry, 'repository'))
      .filter((url) => /^https?:/.test(url))
    yield* print(yield* refreshRepositories(invocation, [...new Set(remoteUrls)]))
    yield* print(`Saving ${requirements.length} charts\n`)
    const downloads: { readonly requirement: Json; readonly chart: Chart }[] = []
    for (const entry of requirements) {
      const repository = getString(entry, 'repository')
      const localPath = repository.replace(/^file:\/\//, '')
      const isRemote = !repository.startsWith('file://')
      const dependencyChart = isRemote
        ? yield* loadDependencyChart(
            invocation,
            repository,
            getString(entry, 'name'),
            getString(entry, 'version'),
          )
        : yield* loadChartAt(joinPath(chartDir, localPath))
      if (dependencyChart === null)
        throw new HelmError(`directory ${joinPath(chartDir, localPath)} not found`)
      if (isRemote) yield* print(`Downloading ${getString(entry, 'name')} from repo ${repository}\n`)
      downloads.push({ requirement: entry, chart: dependencyChart })
    }
    yield* print('Deleting outdated charts\n')
    const archives = downloads.map((entry) => ({
      name: `charts/${entry.chart.name}-${chartVersion(entry.chart)}.tgz`,
      text: createChartArchive(entry.chart, entry.chart.raw),
    }))
    const lock = toYamlText({
      dependencies: downloads.map((entry) => ({
        name: entry.chart.name,
        repository: getString(entry.requirement, 'repository'),
        version: chartVersion(entry.chart),
      })),
    })
    const archivePaths = new Set(archives.map((file) => `${chartDir}/${file.name}`))
    yield* step(({ files }) => {
      if (!files.isDirectory(`${chartDir}/charts`)) return
      for (const file of files.list(`${chartDir}/charts`))
        if (file.endsWith('.tgz') && !archivePaths.has(`${chartDir}/charts/${file}`))
          files.remove(`${chartDir}/charts/${file}`)
    })
    yield* writeChartFiles(chartDir, [...archives, { name: 'Chart.lock', text: lock }])
  },
})

export const dependency: Command = {
  name: 'dependency',
  aliases: ['dep', 'dependencies'],
  summary: "manage a chart's dependencies",
  subcommands: [
    createUpdateCommand('build', 'rebuild the charts/ directory based on the Chart.lock file'),
    list,
    createUpdateCommand('update', 'update charts/ based on the contents of Chart.yaml'),
  ],
}

// `helm repo`, `helm search` and `helm pull`: the commands for published charts.
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { textToBytes } from '../../../linux/encodings/byte-text.ts'
import { formatMicroTime } from '../../../linux/encodings/time.ts'
import type { Files } from '../../../linux/files/files.ts'
import { compareBytewise, joinPath, mkdirAll, parentOf } from '../../../linux/files/files.ts'
import { step } from '../../../linux/shell/system.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import { print, printError } from '../../shared/effects.ts'
import { getMap, getString } from '../../shared/fields.ts'
import { flag } from '../../shared/flags.ts'
import { toYamlText } from '../../shared/print/yaml-text.ts'
import { chartVersion, loadChartArchive } from '../chart/chart.ts'
import { satisfiesConstraint } from '../chart/dependencies.ts'
import { locateChart } from '../chart-lookup.ts'
import type { Command } from '../command.ts'
import { MAX_ARGS } from '../command.ts'
import { HelmError } from '../errors.ts'
import { unmarshalYaml } from '../functions/encodings.ts'
import { formatStructuredOutput, formatTable, OUTPUT_FLAG } from '../output.ts'
import {
  formatRepoUpdateOutput,
  listPublishedCharts,
  loadRepositories,
  REPOSITORY_FLAGS,
  saveRepositories,
} from '../repositories.ts'
import { createChartArchive } from './charts.ts'

const add: Command = {
  name: 'add',
  summary: 'add a repository',
  usage: '[NAME] [URL]',
  argCountRange: [2, 2],
  flags: [flag('force-update', 'bool'), flag('no-update', 'bool'), ...REPOSITORY_FLAGS],
  *run(invocation) {
    const [name = '', url = ''] = invocation.args
    const repositories = yield* loadRepositories(invocation)
    const existing = repositories.find((repository) => repository.name === name)
    if (name.includes('/'))
      throw new HelmError(
        `repository name (${name}) contains '/', please specify a different name without '/'`,
      )
    if (existing?.url === url && !invocation.flags.bool('force-update')) {
      yield* print(`${JSON.stringify(name)} already exists with the same configuration, skipping\n`)
      return
    }
    if (existing !== undefined && !invocation.flags.bool('force-update'))
      throw new HelmError(`repository name (${name}) already exists, please specify a different name`)
    // Throws if the repository is unreachable.
    listPublishedCharts(url)
    yield* saveRepositories(invocation, [
      ...repositories.filter((repository) => repository.name !== name),
      { name, url },
    ])
    yield* print(`${JSON.stringify(name)} has been added to your repositories\n`)
  },
}

const list: Command = {
  name: 'list',
  aliases: ['ls'],
  summary: 'list the added repositories',
  flags: [OUTPUT_FLAG],
  *run(invocation) {
    const repositories = yield* loadRepositories(invocation)
    const structuredOutput = formatStructuredOutput(
      invocation.flags,
      repositories.map(({ name, url }) => ({ name, url })),
    )
    if (structuredOutput !== null) yield* print(structuredOutput)
    else if (repositories.length === 0) throw new HelmError('no repositories to show')
    else yield* print(formatTable([['NAME', 'URL'], ...repositories.map(({ name, url }) => [name, url])]))
  },
}

const update: Command = {
  name: 'update',
  aliases: ['up'],
  summary: 'download the latest repository indexes',
  usage: '[REPO1 [REPO2 ...]]',
  argCountRange: [0, MAX_ARGS],
  *run(invocation) {
    const repositories = yield* loadRepositories(invocation)
    if (repositories.length === 0)
      throw new HelmError('no repositories found. You must add one before updating')
    const unknownName = invocation.args.find(
      (name) => !repositories.some((repository) => repository.name === name),
    )
    if (unknownName !== undefined)
      throw new HelmError(`no repositories found matching '${unknownName}'.  Nothing will be updated`)
    const names = repositories.map(({ name }) => name)
    yield* print(
      formatRepoUpdateOutput(
        names.filter((name) => invocation.args.length === 0 || invocation.args.includes(name)),
      ),
    )
  },
}

const remove: Command = {
  name: 'remove',
  aliases: ['rm'],
  summary: 'remove repositories',
  usage: '[REPO1 [REPO2 ...]]',
  argCountRange: [1, MAX_ARGS],
  *run(invocation) {
    let repositories = yield* loadRepositories(invocation)
    if (repositories.length === 0) throw new HelmError('no repositories configured')
    for (const name of invocation.args) {
      if (!repositories.some((repository) => repository.name === name))
        throw new HelmError(`no repo named ${JSON.stringify(name)} found`)
      repositories = repositories.filter((repository) => repository.name !== name)
      yield* saveRepositories(invocation, repositories)
      yield* print(`${JSON.stringify(name)} has been removed from your repositories\n`)
    }
  },
}

const newestFirst = (a: JsonObject, b: JsonObject): number =>
  satisfiesConstraint(`>${getString(a, 'version')}`, getString(b, 'version')) ? 1 : -1

/** Generates `index.yaml` for the chart archives in a directory and its immediate subdirectories. */
const index: Command = {
  name: 'index',
  summary: 'generate an index file given a directory containing packaged charts',
  usage: '[DIR]',
  argCountRange: [1, 1],
  flags: [flag('url'), flag('merge'), flag('json', 'bool')],
  *run({ args: [dirArg = ''], flags, directory }) {
    const targetDir = joinPath(directory, dirArg)
    const url = flags.text('url').replace(/\/$/, '')
    const mergePath = flags.text('merge')
    yield* step(({ files, now }) => {
      const time = formatMicroTime(now)
      const newEntries = findChartArchives(files, targetDir).map(([path, content]): JsonObject => {
        const { metadata } = loadChartArchive(content)
        const provenance = { created: time, digest: bytesToHex(sha256(textToBytes(content))) }
        return { ...metadata, ...provenance, urls: [url === '' ? path : `${url}/${path}`] }
      })
      const mergeFile = mergePath === '' ? undefined : files.find(joinPath(directory, mergePath))
      const existingEntries =
        mergeFile?.kind === 'file'
          ? Object.values(getMap(unmarshalYaml(mergeFile.text) as JsonObject, 'entries'))
          : []
      const isNotReplaced = (entry: JsonObject): boolean =>
        !newEntries.some(({ name, version }) => name === entry.name && version === entry.version)
      const allEntries = [...newEntries, ...(existingEntries.flat() as JsonObject[]).filter(isNotReplaced)]
      const names = [...new Set(allEntries.map((entry) => getString(entry, 'name')))].sort(compareBytewise)
      const entries = Object.fromEntries(
        names.map((name) => [name, allEntries.filter((entry) => entry.name === name).sort(newestFirst)]),
      )
      const indexFile: JsonObject = { apiVersion: 'v1', entries, generated: time }
      files.write(
        `${targetDir}/index.yaml`,
        flags.bool('json') ? JSON.stringify(indexFile) : toYamlText(indexFile),
      )
    })
  },
}

/** Returns each archive's contents with its path relative to `targetDir`. */
function findChartArchives(
  files: Files,
  targetDir: string,
): readonly (readonly [path: string, text: string])[] {
  if (!files.isDirectory(targetDir)) return []
  const names = files.list(targetDir)
  const subdirectories = names.filter((name) => files.isDirectory(`${targetDir}/${name}`))
  return [
    ...names,
    ...subdirectories.flatMap((name) =>
      files.list(`${targetDir}/${name}`).map((child) => `${name}/${child}`),
    ),
  ]
    .filter((path) => path.endsWith('.tgz'))
    .map((path) => [path, files.read(`${targetDir}/${path}`)])
}

export const repo: Command = {
  name: 'repo',
  summary: 'add, list, remove and update chart repositories',
  subcommands: [add, index, list, remove, update],
}

const searchRepo: Command = {
  name: 'repo',
  summary: 'search the added repositories for a keyword',
  usage: '[keyword]',
  argCountRange: [0, MAX_ARGS],
  flags: [
    OUTPUT_FLAG,
    flag('versions', 'bool', 'l'),
    flag('version'),
    flag('devel', 'bool'),
    flag('regexp', 'bool', 'r'),
    flag('max-col-width', 'number'),
  ],
  *run(invocation) {
    const { args, flags } = invocation
    const repositories = yield* loadRepositories(invocation)
    if (repositories.length === 0) throw new HelmError('no repositories configured')
    const keyword = args.join(' ').toLowerCase()
    const results = repositories.flatMap(({ name, url }) =>
      listPublishedCharts(url)
        .filter((chart) => `${name}/${chart.name} ${chart.description}`.toLowerCase().includes(keyword))
        .flatMap((chart) => {
          const matchingVersions = chart.versions.filter(([version]) =>
            satisfiesConstraint(flags.text('version'), version),
          )
          return (flags.bool('versions') ? matchingVersions : matchingVersions.slice(0, 1)).map(
            ([version, appVersion]) => ({
              name: `${name}/${chart.name}`,
              version,
              app_version: appVersion,
              description: chart.description,
            }),
          )
        }),
    )
    const structuredOutput = formatStructuredOutput(flags, results)
    if (structuredOutput !== null) yield* print(structuredOutput)
    else if (results.length === 0) yield* print('No results found\n')
    else
      yield* print(
        formatTable([
          ['NAME', 'CHART VERSION', 'APP VERSION', 'DESCRIPTION'],
          ...results.map((result) => [
            result.name,
            result.version,
            result.app_version,
            truncate(result.description),
          ]),
        ]),
      )
  },
}

const MAX_COLUMN_WIDTH = 50
const truncate = (text: string): string =>
  text.length > MAX_COLUMN_WIDTH ? `${text.slice(0, MAX_COLUMN_WIDTH - 3)}...` : text

export const search: Command = {
  name: 'search',
  summary: 'search for charts',
  subcommands: [
    searchRepo,
    {
      name: 'hub',
      summary: 'search all public charts',
      usage: '[KEYWORD]',
      argCountRange: [0, MAX_ARGS],
      *run() {
        yield* printError('')
        throw new HelmError(
          'unable to perform search against "https://hub.helm.sh": dial tcp: lookup hub.helm.sh: no such host',
        )
      },
    },
  ],
}

export const pull: Command = {
  name: 'pull',
  aliases: ['fetch'],
  summary: 'download a chart and optionally unpack it',
  usage: '[chart URL | repo/chartname] [...]',
  argCountRange: [1, MAX_ARGS],
  flags: [
    ...REPOSITORY_FLAGS,
    flag('untar', 'bool'),
    flag('untardir'),
    flag('destination', 'text', 'd'),
    flag('prov', 'bool'),
  ],
  *run(invocation) {
    const { args, flags, directory } = invocation
    for (const reference of args) {
      const chart = yield* locateChart(invocation, reference)
      const targetDir = joinPath(directory, flags.text('destination') || flags.text('untardir'))
      const archive = {
        name: `${chart.name}-${chartVersion(chart)}.tgz`,
        text: createChartArchive(chart, chart.raw),
      }
      const unpackedFiles = chart.raw.map((file) => ({ name: `${chart.name}/${file.name}`, text: file.text }))
      const targetExists = yield* step(
        ({ files }) => flags.bool('untar') && files.find(`${targetDir}/${chart.name}`) !== undefined,
      )
      if (targetExists)
        throw new HelmError(
          `failed to untar: a file or directory with the name ${targetDir}/${chart.name} already exists`,
        )
      yield* step(({ files }) => {
        for (const file of flags.bool('untar') ? unpackedFiles : [archive]) {
          mkdirAll(files, parentOf(`${targetDir}/${file.name}`))
          files.write(`${targetDir}/${file.name}`, file.text)
        }
      })
    }
  },
}

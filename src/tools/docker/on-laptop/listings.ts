// Formats the tables of `docker ps` and `docker images`. Models cli/command/formatter, with ages formatted as
// in docker/go-units.

import type { DockerContainer } from '../../../cluster/api/docker-engine.ts'
import { compileGlob } from '../../../linux/shell/pattern.ts'
import type { Task } from '../../../simulator/task.ts'
import { compileGoTemplate } from '../../go-template/json-template.ts'
import { now, print } from '../../shared/effects.ts'
import type { Flags } from '../../shared/flags.ts'
import { formatHumanDuration, formatHumanSize } from '../../shared/print/human-units.ts'
import type { TabOptions } from '../../shared/print/tab-writer.ts'
import { alignTabs } from '../../shared/print/tab-writer.ts'
import { wrapTemplateError } from '../../shared/print/template-error.ts'
import { callDaemon } from './daemon-client.ts'

const TABS: TabOptions = { minWidth: 10, padding: 3 }
const ID_LENGTH = 12
const COMMAND_LENGTH = 20

const alignColumns = (lines: readonly string[]): string =>
  alignTabs(lines.map((line) => `${line}\n`).join(''), TABS)

/**
 * @param titles the column headers, keyed by template field name
 * @param format the value of `--format`, such as `table {{.Names}}`, or an empty string for all columns
 */
export function formatTable(
  titles: Readonly<Record<string, string>>,
  rows: readonly (readonly string[])[],
  format: string,
): string {
  if (format === '') return alignColumns([Object.values(titles), ...rows].map((cells) => cells.join('\t')))
  const isTable = format.startsWith('table ')
  const template = wrapTemplateError(
    () => compileGoTemplate(format.replace(/^table /, '').replaceAll('\\t', '\t'), ''),
    (reason) => `template parsing error: ${reason}`,
  )
  const renderRow = (row: Readonly<Record<string, string>>): string => wrapTemplateError(() => template(row))
  const lines = rows.map((cells) =>
    renderRow(Object.fromEntries(Object.keys(titles).map((name, column) => [name, cells[column] ?? '']))),
  )
  return isTable ? alignColumns([renderRow(titles), ...lines]) : lines.map((line) => `${line}\n`).join('')
}

const CONTAINER_TITLES = {
  ID: 'CONTAINER ID',
  Image: 'IMAGE',
  Command: 'COMMAND',
  RunningFor: 'CREATED',
  Status: 'STATUS',
  Ports: 'PORTS',
  Names: 'NAMES',
}
const IMAGE_TITLES = { Repository: 'REPOSITORY', Tag: 'TAG', ID: 'IMAGE ID', Size: 'SIZE' }

export function* listContainers(_args: readonly string[], flags: Flags): Task<void> {
  const { containers } = yield* callDaemon({ method: 'List' })
  const currentTime = yield* now()
  const visibleContainers = containers.filter(
    ({ state }) => flags.bool('all') || state === 'running' || state === 'restarting',
  )
  const newestFirst = visibleContainers.toReversed()
  if (flags.bool('quiet'))
    return yield* print(newestFirst.map(({ id }) => `${id.slice(0, ID_LENGTH)}\n`).join(''))
  const rows = newestFirst.map((container) => buildContainerRow(container, currentTime))
  yield* print(formatTable(CONTAINER_TITLES, rows, flags.text('format')))
}

function buildContainerRow(container: DockerContainer, currentTime: number): readonly string[] {
  const { id, name, config, createdAt, program } = container
  const fullCommand = program.join(' ')
  const command =
    fullCommand.length > COMMAND_LENGTH ? `${fullCommand.slice(0, COMMAND_LENGTH - 1)}…` : fullCommand
  const ports = config.ports.map(
    ({ hostPort, containerPort, protocol }) => `0.0.0.0:${hostPort}->${containerPort}/${protocol}`,
  )
  const created = `${formatHumanDuration(currentTime - createdAt)} ago`
  const publishedPorts = container.state === 'running' ? ports.join(', ') : ''
  return [
    id.slice(0, ID_LENGTH),
    config.image,
    `"${command}"`,
    created,
    formatStatus(container, currentTime),
    publishedPorts,
    name,
  ]
}

function formatStatus(
  { state, exitCode, startedAt, finishedAt }: DockerContainer,
  currentTime: number,
): string {
  if (state === 'created') return 'Created'
  if (state === 'running') return `Up ${formatHumanDuration(currentTime - startedAt)}`
  const exitDetails = `(${exitCode}) ${formatHumanDuration(currentTime - finishedAt)} ago`
  return state === 'restarting' ? `Restarting ${exitDetails}` : `Exited ${exitDetails}`
}

const toFamiliarName = (name: string): string => name.replace(/^docker\.io\/(?:library\/)?/, '')

/** Lists all images, or those that match the `REPOSITORY[:TAG]` argument, which may be a glob. */
export function* listImages([reference = '*']: readonly string[], flags: Flags): Task<void> {
  const { images } = yield* callDaemon({ method: 'Images' })
  const shortId = (id: string): string => id.replace('sha256:', '').slice(0, ID_LENGTH)
  const allRows = images.map(({ name, id, sizeBytes }) => {
    const colonIndex = name.lastIndexOf(':')
    const repository = toFamiliarName(name.slice(0, colonIndex))
    return [repository, name.slice(colonIndex + 1), shortId(id), formatHumanSize(sizeBytes)]
  })
  const pattern = compileGlob(toFamiliarName(reference))
  const rows = allRows.filter(
    ([repository = '', tag]) =>
      pattern.matchesFully(repository) || pattern.matchesFully(`${repository}:${tag}`),
  )
  if (flags.bool('quiet')) return yield* print(rows.map(([, , id]) => `${id}\n`).join(''))
  yield* print(formatTable(IMAGE_TITLES, rows, flags.text('format')))
}

// Lists images and containers for `podman` and `docker`: as tables, and as objects for `inspect`.

import type { ContainerStatus } from '../../../cluster/node/runtime/cri.ts'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { Run } from '../../../linux/shell/program.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Task } from '../../../simulator/task.ts'
import { compileGoTemplate } from '../../go-template/json-template.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import { formatHumanDuration, formatHumanSize } from '../../shared/print/human-units.ts'
import { wrapTemplateError } from '../../shared/print/template-error.ts'
import { formatTable } from '../on-laptop/listings.ts'
import { listContainerStatuses } from './containers.ts'
import type { LocalContainer, LocalImage } from './store.ts'
import { EXIT_CANNOT_RUN, findImage, loadStore, SHORT_ID_LENGTH } from './store.ts'

export const LIST_FLAGS = [
  flag('all', 'bool', 'a'),
  flag('quiet', 'bool', 'q'),
  flag('format'),
  flag('filter', 'list', 'f'),
  flag('no-trunc', 'bool'),
  flag('latest', 'bool', 'l'),
  flag('noheading', 'bool', 'n'),
]

/**
 * Formats an image name for `program`. `podman` prints fully qualified names, whereas `docker` omits its
 * default registry. `isLocallyBuilt` corresponds to `LocalImage.isOwn`.
 */
export function formatImageName(program: string, name: string, isLocallyBuilt: boolean): string {
  const hasRegistryHost = /^[^/]+[.:][^/]*\//.test(name)
  if (program !== 'podman' || hasRegistryHost) return name
  return isLocallyBuilt ? `localhost/${name}` : `docker.io/${name.includes('/') ? '' : 'library/'}${name}`
}

const currentTime = (): Task<number> => step(({ now }) => now)

export function* printImageTable(
  { name: program, streams }: Run,
  [nameFilter]: readonly string[],
  flags: Flags,
): Task<void> {
  const { images } = yield* loadStore()
  const now = yield* currentTime()
  const rows = images.flatMap(({ names, id, createdAt, sizeBytes, isOwn }) =>
    (names.length === 0 ? ['<none>:<none>'] : names).map((name) => {
      const displayName = names.length === 0 ? name : formatImageName(program, name, isOwn)
      const colonIndex = displayName.lastIndexOf(':')
      return [
        displayName.slice(0, colonIndex),
        displayName.slice(colonIndex + 1),
        id.slice(0, SHORT_ID_LENGTH),
        `${formatHumanDuration(now - createdAt)} ago`,
        formatHumanSize(sizeBytes),
      ]
    }),
  )
  const matchingRows = rows.filter(
    ([repository = '', tag]) => nameFilter === undefined || `${repository}:${tag}`.includes(nameFilter),
  )
  const text = flags.bool('quiet')
    ? matchingRows.map(([, , id]) => `${id}\n`).join('')
    : formatTable(
        { Repository: 'REPOSITORY', Tag: 'TAG', ID: 'IMAGE ID', CreatedSince: 'CREATED', Size: 'SIZE' },
        matchingRows,
        flags.text('format'),
      )
  yield* streams.stdout.write(text)
}

const TITLES = {
  ID: 'CONTAINER ID',
  Image: 'IMAGE',
  Command: 'COMMAND',
  RunningFor: 'CREATED',
  Status: 'STATUS',
  Ports: 'PORTS',
  Names: 'NAMES',
}

function formatStatus(status: ContainerStatus | undefined, now: number): string {
  if (status === undefined || status.state === 'CONTAINER_CREATED') return 'Created'
  return status.state === 'CONTAINER_RUNNING'
    ? `Up ${formatHumanDuration(now - status.startedAt)}`
    : `Exited (${status.exitCode}) ${formatHumanDuration(now - status.finishedAt)} ago`
}

const stateOf = (status: ContainerStatus | undefined): string =>
  status === undefined ? 'created' : status.state.replace('CONTAINER_', '').toLowerCase()

export const formatPorts = ({ ports }: LocalContainer): string =>
  ports.map(({ host, container }) => `0.0.0.0:${host}->${container}/tcp`).join(', ')

export function* printContainerTable({ name: program, streams }: Run, flags: Flags): Task<void> {
  const { containers, images } = yield* loadStore()
  const runtimeStatuses = yield* listContainerStatuses()
  const now = yield* currentTime()
  const filters = flags.list('filter').map((filter) => filter.split('='))
  const rows = containers.flatMap((container) => {
    const status = runtimeStatuses.find(({ id }) => id === container.id)
    const matchesFilters = filters.every(([key, value = '']) => {
      if (key === 'name') return container.name.includes(value.replace(/^\^|\$$/g, ''))
      if (key === 'status') return stateOf(status) === value
      if (key === 'ancestor') return container.image.startsWith(value)
      return true
    })
    const isVisible =
      flags.bool('all') || filters.some(([key]) => key === 'status') || stateOf(status) === 'running'
    if (!matchesFilters || !isVisible) return []
    const isLocallyBuilt = images.find(({ names }) => names.includes(container.image))?.isOwn === true
    const command = container.command.join(' ').slice(0, 20)
    return [
      [
        container.id.slice(0, SHORT_ID_LENGTH),
        formatImageName(program, container.image, isLocallyBuilt),
        program === 'podman' ? command : `"${command}"`,
        `${formatHumanDuration(now - container.createdAt)} ago`,
        formatStatus(status, now),
        formatPorts(container),
        container.name,
      ],
    ]
  })
  yield* streams.stdout.write(
    flags.bool('quiet')
      ? rows.map(([id]) => `${id}\n`).join('')
      : formatTable(TITLES, rows, flags.text('format')),
  )
}

const inspectImage = (image: LocalImage, program: string): object => ({
  Id: `${program === 'docker' ? 'sha256:' : ''}${image.id}`,
  RepoTags: image.names.map((name) => formatImageName(program, name, image.isOwn)),
  Created: formatTime(image.createdAt),
  Size: image.sizeBytes,
  Architecture: 'amd64',
  Os: 'linux',
  Config: {
    ...image.config,
    ExposedPorts: Object.fromEntries(image.config.ExposedPorts.map((port) => [port, {}])),
  },
  History: image.history.map((line) => ({ created_by: line })),
})

function* inspectContainer(localContainer: LocalContainer): Task<object> {
  const status = (yield* listContainerStatuses()).find(({ id }) => id === localContainer.id)
  const state = stateOf(status)
  const { exitCode = 0, startedAt = 0 } = status ?? {}
  return {
    Id: localContainer.id,
    Name: localContainer.name,
    Image: localContainer.image,
    Created: formatTime(localContainer.createdAt),
    State: {
      Status: state,
      Running: state === 'running',
      ExitCode: exitCode,
      StartedAt: formatTime(startedAt),
    },
    Config: { Image: localContainer.image, Cmd: localContainer.command },
    NetworkSettings: {
      IPAddress: localContainer.address,
      Ports: Object.fromEntries(
        localContainer.ports.map(({ host, container }) => [
          `${container}/tcp`,
          [{ HostIp: '0.0.0.0', HostPort: String(host) }],
        ]),
      ),
    },
  }
}

/**
 * Prints the named containers or images as JSON, or with the `--format` template.
 * With `--type=image`, it looks up only images.
 */
export function* inspect(
  { name: program, streams }: Run,
  names: readonly string[],
  flags: Flags,
): Task<void> {
  const objectType = flags.text('type') === 'image' ? 'image' : 'object'
  const results: object[] = []
  for (const name of names) {
    const container =
      objectType === 'image'
        ? undefined
        : (yield* loadStore()).containers.find(
            (candidate) => candidate.name === name || candidate.id.startsWith(name),
          )
    const image = container === undefined ? yield* findImage(name) : undefined
    if (container === undefined && image === undefined)
      throw new CommandFailure(
        `Error: no such ${objectType}: ${name}\n`,
        program === 'podman' ? EXIT_CANNOT_RUN : 1,
      )
    if (container !== undefined) results.push(yield* inspectContainer(container))
    if (image !== undefined) results.push(inspectImage(image, program))
  }
  const format = flags.text('format')
  if (format === '' || format === 'json')
    return yield* streams.stdout.write(`${JSON.stringify(results, null, 5)}\n`)
  const template = wrapTemplateError(
    () => compileGoTemplate(format, ''),
    (reason) => `template parsing error: ${reason}`,
  )
  for (const result of results)
    yield* streams.stdout.write(`${wrapTemplateError(() => template(result as never))}\n`)
}

// Formats the container, Pod and image tables of `crictl`, with the same columns as cri-tools. Options are
// keyed by letter (see `LONG_OPTIONS` in `index.ts`): for example, `N` is `--name`, `S` is `--namespace`, and
// `T` is `--no-trunc`.

import type { ContainerStatus } from '../../cluster/node/runtime/cri.ts'
import type { Options } from '../../linux/shell/options.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { formatHumanDuration, formatHumanSize } from '../shared/print/human-units.ts'
import { alignTabs } from '../shared/print/tab-writer.ts'
import { callCri, FatalError, listContainers, listSandboxes, shortId } from './runtime.ts'

type Rows = readonly (readonly string[])[]

const formatTable = (rows: Rows): string =>
  alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), { minWidth: 20, padding: 3 })

const formatJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

/** Applies `--last` and `--latest` to a list that is sorted newest first. */
function limitToNewest<T>(items: readonly T[], options: Options): readonly T[] {
  if (options.has('l')) return items.slice(0, 1)
  return options.has('n') ? items.slice(0, Number(options.get('n')) || items.length) : items
}

const STATE_LABELS: Readonly<Record<ContainerStatus['state'], string>> = {
  CONTAINER_CREATED: 'Created',
  CONTAINER_RUNNING: 'Running',
  CONTAINER_EXITED: 'Exited',
}

/**
 * Upstream treats the filter as a regular expression. Here it matches a substring, or a prefix if it starts
 * with `^`.
 */
const matchesFilter = (name: string, filter = ''): boolean =>
  filter.startsWith('^') ? name.startsWith(filter.slice(1)) : name.includes(filter)

export function* containerTable(options: Options): Task<string> {
  const pods = new Map((yield* listSandboxes()).map((pod) => [pod.id, pod.metadata] as const))
  const now = yield* step((system) => system.now)
  const state = options.get('s')?.toLowerCase()
  if (state !== undefined && !['created', 'running', 'exited', 'unknown'].includes(state))
    throw new FatalError(
      'listing containers: list containers: --state should be one of created, running, exited or unknown',
    )
  const matchesState = (container: ContainerStatus): boolean => {
    if (state !== undefined) return STATE_LABELS[container.state].toLowerCase() === state
    const includesStopped = options.has('a') || options.has('l') || options.has('n')
    return includesStopped || container.state === 'CONTAINER_RUNNING'
  }
  const matches = (yield* listContainers()).filter(
    (container) =>
      matchesState(container) &&
      matchesFilter(container.metadata.name, options.get('N')) &&
      container.sandboxId.startsWith(options.get('p') ?? '') &&
      container.id.startsWith(options.get('i') ?? '') &&
      matchesFilter(pods.get(container.sandboxId)?.namespace ?? '', options.get('S')),
  )
  const visibleContainers = limitToNewest(matches, options)
  if (options.has('q')) return visibleContainers.map(({ id }) => `${id}\n`).join('')
  if (options.get('o') === 'json') return formatJson({ containers: visibleContainers.map(toContainerJson) })
  const formatId = options.has('T') ? (id: string) => id : shortId
  const images = new Map((yield* callCri({ method: 'ListImages' })).images.map(({ name, id }) => [name, id]))
  const header = ['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE']
  const rows = visibleContainers.map(
    ({ id, image, imageRef, createdAt, state: containerState, metadata, sandboxId }) => {
      const pod = pods.get(sandboxId)
      const imageLabel = options.has('r')
        ? image
        : formatId(images.get(image) ?? imageRef.slice(imageRef.indexOf('@') + 1))
      return [
        formatId(id),
        imageLabel,
        `${formatHumanDuration(now - createdAt)} ago`,
        STATE_LABELS[containerState],
        metadata.name,
        String(metadata.attempt),
        formatId(sandboxId),
        pod?.name ?? 'unknown',
        pod?.namespace ?? 'unknown',
      ]
    },
  )
  return formatTable([header, ...rows])
}

const toContainerJson = ({
  id,
  sandboxId,
  metadata,
  image,
  imageRef,
  state,
  createdAt,
}: ContainerStatus) => ({
  id,
  podSandboxId: sandboxId,
  metadata,
  image: { image },
  imageRef,
  state,
  createdAt: String(createdAt * 1_000),
})

export function* podTable(options: Options): Task<string> {
  const now = yield* step((system) => system.now)
  const selectsReady = options.get('s')?.toLowerCase() === 'ready'
  const matches = (yield* listSandboxes()).filter(
    ({ id, metadata, state }) =>
      matchesFilter(metadata.name, options.get('N')) &&
      matchesFilter(metadata.namespace, options.get('S')) &&
      id.startsWith(options.get('i') ?? '') &&
      (!options.has('s') || (state === 'SANDBOX_READY') === selectsReady),
  )
  const visiblePods = limitToNewest(matches, options)
  if (options.has('q')) return visiblePods.map(({ id }) => `${id}\n`).join('')
  if (options.get('o') === 'json') return formatJson({ items: visiblePods })
  const formatId = options.has('T') ? (id: string) => id : shortId
  const header = ['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME']
  const rows = visiblePods.map(({ id, createdAt, state, metadata: { name, namespace, attempt } }) => [
    formatId(id),
    `${formatHumanDuration(now - createdAt)} ago`,
    state === 'SANDBOX_READY' ? 'Ready' : 'NotReady',
    name,
    namespace,
    String(attempt),
    '(default)',
  ])
  return formatTable([header, ...rows])
}

export function* imageTable(options: Options): Task<string> {
  const { images } = yield* callCri({ method: 'ListImages' }, 'listing images')
  const nameFilter = options.operands[0] ?? ''
  const visibleImages = images
    .filter(({ name }) => name.includes(nameFilter))
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
  if (options.has('q')) return visibleImages.map(({ id }) => `${id}\n`).join('')
  if (options.get('o') === 'json')
    return formatJson({
      images: visibleImages.map(({ id, name, repoDigest, sizeBytes }) => ({
        id,
        repoTags: [name],
        repoDigests: [repoDigest],
        size: String(sizeBytes),
      })),
    })
  const rows = visibleImages.map(({ id, name, sizeBytes }) => {
    const colonIndex = name.lastIndexOf(':')
    return [
      name.slice(0, colonIndex),
      name.slice(colonIndex + 1),
      options.has('T') ? id : shortId(id),
      formatHumanSize(sizeBytes),
    ]
  })
  return formatTable([['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows])
}

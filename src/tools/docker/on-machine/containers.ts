// `podman run` and the other container commands. The machine's container runtime runs each container in its
// own network namespace. The containers belong to no Kubernetes namespace, so the kubelet ignores them.

import type {
  ContainerMount,
  ContainerStatus,
  CriCall,
  CriMethod,
  CriResult,
  PodSandboxConfig,
} from '../../../cluster/node/runtime/cri.ts'
import { joinPath } from '../../../linux/files/files.ts'
import type { Run } from '../../../linux/shell/program.ts'
import { sleep, step } from '../../../linux/shell/system.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Task } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import { callMachineOrThrow, LOCAL_MACHINE } from '../../shared/machine-client.ts'
import { pullImage } from './pull.ts'
import type { LocalContainer, LocalImage } from './store.ts'
import {
  addContainer,
  EXIT_CANNOT_RUN,
  findContainer,
  findImage,
  layerPath,
  loadStore,
  newId,
  removeContainer,
} from './store.ts'

export const RUN_FLAGS = [
  flag('detach', 'bool', 'd'),
  flag('interactive', 'bool', 'i'),
  flag('tty', 'bool', 't'),
  flag('name'),
  flag('publish', 'list', 'p'),
  flag('env', 'list', 'e'),
  flag('volume', 'list', 'v'),
  flag('rm', 'bool'),
  flag('entrypoint'),
  flag('workdir', 'text', 'w'),
  flag('network'),
  flag('restart'),
  flag('user', 'text', 'u'),
  flag('memory', 'text', 'm'),
  flag('cpus'),
  flag('hostname', 'text', 'h'),
  flag('privileged', 'bool'),
  flag('read-only', 'bool'),
  flag('cap-add', 'list'),
  flag('cap-drop', 'list'),
  flag('security-opt', 'list'),
  flag('label', 'list', 'l'),
  flag('publish-all', 'bool', 'P'),
  flag('pull'),
  flag('init', 'bool'),
]

const POLL_INTERVAL = seconds(1)
const EXIT_CONTAINER_RUNNING = 2

/** Makes a CRI call on the local machine. Throws `CommandFailure` if it fails. */
export function* callCri<M extends CriMethod>(
  call: Extract<CriCall, { method: M }>,
): Task<Extract<CriResult<M>, { ok: true }>['value']> {
  const result = (yield* callMachineOrThrow(LOCAL_MACHINE, { method: 'Cri', call })) as CriResult<M>
  if (result.ok) return result.value
  throw new CommandFailure(`Error: ${result.error.message}\n`, EXIT_CANNOT_RUN)
}

export const listContainerStatuses = function* (): Task<readonly ContainerStatus[]> {
  return (yield* callCri({ method: 'ListContainers' })).containers
}

/**
 * Returns mounts for the paths that an image adds to its base. A new top-level directory such as `/app`
 * becomes a single mount. Files under a standard directory such as `/usr` are mounted individually, so that
 * the base image's files stay visible.
 */
function* layerMounts({ id }: LocalImage): Task<readonly ContainerMount[]> {
  const layer = layerPath(id)
  const paths = yield* step(({ files }) => {
    const mountPaths: string[] = []
    const visit = (path: string): void => {
      if (!files.isDirectory(`${layer}${path}`)) mountPaths.push(path)
      else if (BASE_IMAGE_DIRECTORY.test(path))
        for (const name of files.list(`${layer}${path}`)) visit(`${path}/${name}`)
      else mountPaths.push(path)
    }
    if (files.isDirectory(layer)) visit('')
    return mountPaths
  })
  const volume = `image-${id}`
  if (paths.length > 0) yield* callCri({ method: 'MountDirectory', volume, path: layer, type: '' })
  return paths.map((path) => ({ path, volume, subPath: path.slice(1), readOnly: false }))
}

/** Matches the root, the standard directories that most images have, and paths under those directories. */
const BASE_IMAGE_DIRECTORY = /^(?:\/(?:bin|etc|home|lib|opt|root|run|sbin|srv|tmp|usr|var)(?:\/.*)?)?$/

function* volumeMounts(
  { directory }: Run,
  id: string,
  specs: readonly string[],
): Task<readonly ContainerMount[]> {
  const mounts: ContainerMount[] = []
  for (const [index, spec] of specs.entries()) {
    const [source = '', path = source, options = ''] = spec.split(':')
    const volume = `${id}-${index}`
    const isHostPath = /^[./~]/.test(source)
    if (isHostPath)
      yield* callCri({
        method: 'MountDirectory',
        volume,
        path: joinPath(directory, source),
        type: 'DirectoryOrCreate',
      })
    mounts.push({ path, volume, subPath: '', readOnly: options.split(',').includes('ro') })
  }
  return mounts
}

const parsePortMappings = (specs: readonly string[]): LocalContainer['ports'] =>
  specs.map((spec) => {
    const [container = 0, host = container] = spec
      .replace(/\/\w+$/, '')
      .split(':')
      .toReversed()
      .map(Number)
    return { host, container }
  })

/** Implements `docker run`, or `docker create` if `shouldStart` is false. Returns the exit code. */
export function* runContainer(
  run: Run,
  [imageRef = '', ...args]: readonly string[],
  flags: Flags,
  shouldStart = true,
): Task<number> {
  const image = (yield* findImage(imageRef)) ?? (yield* pullImage(run, imageRef))
  const nameConflict = (yield* loadStore()).containers.find(({ name }) => name === flags.text('name'))
  if (nameConflict !== undefined)
    throw new CommandFailure(
      `Error: creating container storage: the container name "${nameConflict.name}" is already in use by ${nameConflict.id}. You have to remove that container to be able to reuse that name: that name is already in use\n`,
      EXIT_CANNOT_RUN,
    )
  const uid = yield* newId()
  const name = flags.text('name') || `quiet_${uid.slice(0, 6)}`
  const { config } = image
  const entrypoint = flags.has('entrypoint') ? flags.text('entrypoint').split(' ') : config.Entrypoint
  // `--entrypoint` also discards the image's default command.
  const defaultCommand = flags.has('entrypoint') ? [] : (config.Cmd ?? [])
  const command = args.length > 0 ? args : defaultCommand
  const env = [...config.Env, ...flags.list('env')].map((pair) => {
    const [key = '', ...value] = pair.split('=')
    return { name: key, value: value.join('=') }
  })
  const sandboxConfig: PodSandboxConfig = {
    metadata: { name, uid, namespace: '', attempt: 0 },
    hostname: flags.text('hostname') || uid.slice(0, 12),
    labels: {},
    annotations: {},
    hostNetwork: flags.text('network') === 'host',
    isBare: true,
    serviceAccount: '',
  }
  const { sandboxId } = yield* callCri({ method: 'RunPodSandbox', config: sandboxConfig })
  const mounts = [...(yield* layerMounts(image)), ...(yield* volumeMounts(run, uid, flags.list('volume')))]
  const argv = [...(entrypoint ?? []), ...command]
  const overridesBaseCommand = entrypoint !== undefined || config.Cmd !== undefined
  const workingDir = flags.text('workdir') || config.WorkingDir
  const { containerId } = yield* callCri({
    method: 'CreateContainer',
    sandboxId,
    sandboxConfig,
    config: {
      metadata: { name, attempt: 0 },
      image: image.base,
      mounts,
      env,
      ...(overridesBaseCommand ? { command: argv } : {}),
      ...(!overridesBaseCommand && args.length > 0 ? { args } : {}),
      ...(workingDir === '' ? {} : { workingDir }),
      ...(flags.bool('interactive') ? { stdin: true } : {}),
    },
  })
  const { ip } = yield* callCri({ method: 'PodSandboxStatus', sandboxId })
  const container: LocalContainer = {
    id: containerId,
    sandboxId,
    name,
    image: image.names[0] ?? image.id,
    command: argv,
    createdAt: yield* step(({ now }) => now),
    address: ip,
    ports: parsePortMappings(flags.list('publish')),
  }
  yield* addContainer(container)
  if (shouldStart) yield* callCri({ method: 'StartContainer', containerId })
  if (!shouldStart || flags.bool('detach')) {
    yield* run.streams.stdout.write(`${containerId}\n`)
    return 0
  }
  const exitCode = yield* followLogs(run, container)
  if (flags.bool('rm')) yield* destroyContainer(container.name, true)
  return exitCode
}

function lastLinesOf(text: string, count: number | null): string {
  if (count === null || count < 0) return text
  const lines = text.split(/(?<=\n)/)
  return count === 0 ? '' : lines.slice(-count).join('')
}

/** Prints the log until the container has ended. Returns its exit code. */
export function* followLogs(
  { streams }: Run,
  { id }: LocalContainer,
  tailLines: number | null = null,
  timestamps = false,
): Task<number> {
  for (let printedLength: number | null = null; ; ) {
    const status = (yield* listContainerStatuses()).find((candidate) => candidate.id === id)
    const { text } = yield* callCri({ method: 'ContainerLog', containerId: id, timestamps })
    yield* streams.stdout.write(
      printedLength === null ? lastLinesOf(text, tailLines) : text.slice(printedLength),
    )
    printedLength = text.length
    if (status?.state !== 'CONTAINER_RUNNING') return status?.exitCode ?? 0
    yield* sleep(POLL_INTERVAL)
  }
}

export function* stopContainer(nameOrId: string, timeoutSeconds: number): Task<void> {
  const { id } = yield* findContainer(nameOrId)
  yield* callCri({ method: 'StopContainer', containerId: id, timeoutSeconds })
}

export function* destroyContainer(nameOrId: string, force: boolean): Task<void> {
  const { id, sandboxId } = yield* findContainer(nameOrId)
  const status = (yield* listContainerStatuses()).find((candidate) => candidate.id === id)
  if (status?.state === 'CONTAINER_RUNNING' && !force)
    throw new CommandFailure(
      `Error: cannot remove container ${id} as it is running - running or paused containers cannot be removed without force: container state improper\n`,
      EXIT_CONTAINER_RUNNING,
    )
  if (status?.state === 'CONTAINER_RUNNING')
    yield* callCri({ method: 'StopContainer', containerId: id, timeoutSeconds: 0 })
  yield* callCri({ method: 'RemoveContainer', containerId: id })
  yield* callCri({ method: 'RemovePodSandbox', sandboxId })
  yield* removeContainer(id)
}

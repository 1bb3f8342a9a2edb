// `podman` and `docker` on a cluster machine. They build and save images, and run containers alongside those
// of Kubernetes. Networks, named volumes and Compose are not supported.

import { WRITE } from '../../../linux/files/identity.ts'
import type { LongProgram, Run } from '../../../linux/shell/program.ts'
import { step } from '../../../linux/shell/system.ts'
import type { Task } from '../../../simulator/task.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { FlagSpec, Flags } from '../../shared/flags.ts'
import { findFirstPositional, flag, parseFlags } from '../../shared/flags.ts'
import { NO_DAEMON_MESSAGE } from '../on-laptop/daemon-client.ts'
import { parseTailLines } from '../on-laptop/run.ts'
import { LOAD_FLAGS, loadImage, SAVE_FLAGS, saveImage } from './archives.ts'
import { BUILD_FLAGS, buildImage } from './build.ts'
import {
  callCri,
  destroyContainer,
  followLogs,
  RUN_FLAGS,
  runContainer,
  stopContainer,
} from './containers.ts'
import { DOCKER_SOCKET } from './daemon.ts'
import {
  formatImageName,
  formatPorts,
  inspect,
  LIST_FLAGS,
  printContainerTable,
  printImageTable,
} from './listings.ts'
import { pullImage } from './pull.ts'
import { pushImage } from './push.ts'
import type { LocalImage } from './store.ts'
import {
  addImage,
  EXIT_CANNOT_RUN,
  findContainer,
  findImage,
  normalizeImageName,
  removeImage,
} from './store.ts'

/** Starts a systemd unit. Returns false if the unit doesn't exist or fails to start. */
type StartUnit = (name: string) => Task<boolean>

interface Command {
  readonly flags: readonly FlagSpec[]
  /** True if everything after the first positional argument is the command to run in the container. */
  readonly runsProgram?: true
  /** Returns the exit code. Any result that is not a number means 0. */
  readonly action: (run: Run, args: readonly string[], flags: Flags) => Task<unknown>
}

const DEFAULT_STOP_SECONDS = 10
const STOP_FLAGS = [flag('time', 'number', 't')]
const REMOVE_FLAGS = [flag('force', 'bool', 'f'), flag('all', 'bool', 'a'), flag('volumes', 'bool', 'v')]

const printLine = ({ streams }: Run, text: string): Task<void> => streams.stdout.write(`${text}\n`)

/** Applies an action to each container and prints its name. */
const forEachContainer = (action: (name: string, flags: Flags) => Task<void>): Command['action'] =>
  function* (run, names, flags) {
    for (const name of names) {
      yield* action(name, flags)
      yield* printLine(run, name)
    }
  }

function* requireImage(imageRef: string): Task<LocalImage> {
  const image = yield* findImage(imageRef)
  if (image === undefined) throw new CommandFailure(`Error: ${imageRef}: image not known\n`, EXIT_CANNOT_RUN)
  return image
}

/** Saves the image to each destination given as `buildx build --output type=docker,dest=FILE`. */
function* exportBuildOutputs(run: Run, image: LocalImage, outputSpecs: readonly string[]): Task<void> {
  for (const spec of outputSpecs) {
    const fields = new Map(spec.split(',').map((pair) => pair.split('=') as [string, string]))
    const path = fields.get('dest')
    if (path === undefined) continue
    const format = fields.get('type') === 'oci' ? 'oci-archive' : 'docker-archive'
    const args = [`--output=${path}`, `--format=${format}`]
    yield* saveImage(run, [image.names[0] ?? image.id], parseFlags('save', args, SAVE_FLAGS).flags)
  }
}

const COMMANDS: Readonly<Record<string, Command>> = {
  build: {
    flags: BUILD_FLAGS,
    *action(run, args, flags) {
      const image = yield* buildImage(run, args, flags)
      const { id, names } = image
      yield* exportBuildOutputs(run, image, flags.list('output'))
      if (flags.bool('push')) for (const name of names) yield* pushImage(image, name)
      if (flags.bool('quiet')) return yield* printLine(run, id)
      for (const name of names)
        yield* printLine(run, `Successfully tagged ${formatImageName(run.name, name, true)}`)
      yield* printLine(run, id)
    },
  },
  images: { flags: LIST_FLAGS, action: printImageTable },
  inspect: { flags: [flag('format', 'text', 'f'), flag('type')], action: inspect },
  history: {
    flags: [flag('no-trunc', 'bool'), flag('quiet', 'bool', 'q')],
    *action(run, [name = '']) {
      const { id, history } = yield* requireImage(name)
      yield* printLine(run, 'ID            CREATED BY')
      for (const line of history.toReversed()) yield* printLine(run, `${id.slice(0, 12)}  ${line}`)
    },
  },
  tag: {
    flags: [],
    *action(_run, [from = '', ...names]) {
      const image = yield* requireImage(from)
      yield* addImage({ ...image, names: [...new Set([...image.names, ...names.map(normalizeImageName)])] })
    },
  },
  save: { flags: SAVE_FLAGS, action: saveImage },
  load: {
    flags: LOAD_FLAGS,
    *action(run, _args, flags) {
      yield* printLine(run, `Loaded image: ${formatImageName(run.name, yield* loadImage(run, flags), true)}`)
    },
  },
  pull: {
    flags: [flag('quiet', 'bool', 'q'), flag('platform'), flag('all-tags', 'bool', 'a')],
    *action(run, names) {
      for (const name of names) yield* printLine(run, (yield* pullImage(run, name)).id)
    },
  },
  push: {
    flags: [flag('tls-verify', 'text', '', 'true'), flag('quiet', 'bool', 'q')],
    *action(run, [name = '', destination = name]) {
      const image = yield* requireImage(name)
      yield* pushImage(image, destination.replace(/^docker:\/\//, ''))
      yield* printLine(run, `Writing manifest to image destination\n${image.id}`)
    },
  },
  rmi: {
    flags: REMOVE_FLAGS,
    *action(run, names) {
      for (const imageRef of names) {
        const { id, names: tags } = yield* requireImage(imageRef)
        yield* removeImage(id)
        yield* printLine(run, `Untagged: ${tags[0] ?? id}\nDeleted: ${id}`)
      }
    },
  },
  run: { flags: RUN_FLAGS, runsProgram: true, action: runContainer },
  create: {
    flags: RUN_FLAGS,
    runsProgram: true,
    action: (run, args, flags) => runContainer(run, args, flags, false),
  },
  ps: { flags: LIST_FLAGS, action: (run, _args, flags) => printContainerTable(run, flags) },
  stop: {
    flags: STOP_FLAGS,
    action: forEachContainer((name, flags) =>
      stopContainer(name, flags.number('time') ?? DEFAULT_STOP_SECONDS),
    ),
  },
  kill: { flags: [flag('signal', 'text', 's')], action: forEachContainer((name) => stopContainer(name, 0)) },
  start: {
    flags: [flag('attach', 'bool', 'a')],
    action: forEachContainer(function* (name) {
      yield* callCri({ method: 'StartContainer', containerId: (yield* findContainer(name)).id })
    }),
  },
  restart: {
    flags: STOP_FLAGS,
    action: forEachContainer(function* (name, flags) {
      yield* stopContainer(name, flags.number('time') ?? DEFAULT_STOP_SECONDS)
      yield* callCri({ method: 'StartContainer', containerId: (yield* findContainer(name)).id })
    }),
  },
  rm: {
    flags: [...REMOVE_FLAGS, ...STOP_FLAGS],
    action: forEachContainer((name, flags) => destroyContainer(name, flags.bool('force'))),
  },
  logs: {
    flags: [flag('follow', 'bool', 'f'), flag('tail', 'text', 'n'), flag('timestamps', 'bool', 't')],
    *action(run, [name = ''], flags) {
      const container = yield* findContainer(name)
      const tailLines = parseTailLines(flags)
      if (flags.bool('follow')) return yield* followLogs(run, container, tailLines, flags.bool('timestamps'))
      const { text } = yield* callCri({
        method: 'ContainerLog',
        containerId: container.id,
        timestamps: flags.bool('timestamps'),
        ...(tailLines === null ? {} : { tailLines }),
      })
      yield* run.streams.stdout.write(text)
    },
  },
  exec: {
    flags: [
      flag('interactive', 'bool', 'i'),
      flag('tty', 'bool', 't'),
      flag('env', 'list', 'e'),
      flag('user', 'text', 'u'),
    ],
    runsProgram: true,
    *action({ streams }, [name = '', ...command]) {
      const { id } = yield* findContainer(name)
      const result = yield* callCri({ method: 'ExecSync', containerId: id, command, timeoutSeconds: 0 })
      yield* streams.stdout.write(result.stdout)
      yield* streams.stderr.write(result.stderr)
      return result.exitCode
    },
  },
  port: {
    flags: [],
    *action(run, [name = '']) {
      const text = formatPorts(yield* findContainer(name))
      for (const mapping of text.split(', '))
        yield* printLine(run, mapping.replace(/^(.*)->(.*)$/, '$2 -> $1'))
    },
  },
  login: {
    flags: [flag('username', 'text', 'u'), flag('password', 'text', 'p'), flag('password-stdin', 'bool')],
    action: (run) => printLine(run, run.name === 'podman' ? 'Login Succeeded!' : 'Login Succeeded'),
  },
  version: {
    flags: [flag('format', 'text', 'f')],
    action: (run) =>
      printLine(
        run,
        run.name === 'podman'
          ? 'Client:       Podman Engine\nVersion:      5.4.2'
          : 'Client: Docker Engine - Community\n Version: 29.1',
      ),
  },
  info: {
    flags: [flag('format', 'text', 'f')],
    action: (run) => printLine(run, 'host:\n  arch: amd64\n  os: linux'),
  },
}

/** The subcommands of `image` that have a short form with the same name. */
const IMAGE_VERBS = ['build', 'history', 'load', 'pull', 'push', 'save', 'tag']

/**
 * Maps management commands to their short forms, such as `image ls` to `images` and `buildx build` to
 * `build`.
 */
function normalizeCommand([group = '', verb = '', ...rest]: readonly string[]): readonly string[] {
  if (group === 'image') {
    if (verb === 'inspect') return ['inspect', '--type=image', ...rest]
    if (verb === 'ls' || verb === 'list') return ['images', ...rest]
    if (verb === 'rm') return ['rmi', ...rest]
    // Any other verb keeps its group, so that it is reported instead of being applied to a container.
    return [IMAGE_VERBS.includes(verb) ? verb : `image ${verb}`.trim(), ...rest]
  }
  if (group === 'container') return [verb === 'ls' || verb === 'list' ? 'ps' : verb, ...rest]
  if (group === 'buildx' || group === 'builder')
    return [verb === 'build' || verb === 'version' ? verb : `${group} ${verb}`.trim(), ...rest]
  const name = group === '--version' || group === '-v' ? 'version' : group
  return verb === '' ? [name, ...rest] : [name, verb, ...rest]
}

/**
 * Connects to the Docker daemon, which is started by socket activation. `podman` is daemonless and skips
 * this.
 */
function* connectToDaemon(startUnit: StartUnit): Task<void> {
  const canWrite = yield* step(({ files }) => {
    const socket = files.find(DOCKER_SOCKET)
    return socket === undefined ? undefined : files.hasPermission(socket, WRITE)
  })
  if (canWrite === false)
    throw new CommandFailure(
      'permission denied while trying to connect to the docker API at unix:///var/run/docker.sock\n',
    )
  if (canWrite === undefined || !(yield* startUnit('docker'))) throw new CommandFailure(NO_DAEMON_MESSAGE)
}

function* runCommand(run: Run, startUnit: StartUnit): Task<number> {
  const { name: program, args, streams } = run
  const [name = '', ...commandArgs] = normalizeCommand(args)
  const command = Object.hasOwn(COMMANDS, name) ? COMMANDS[name] : undefined
  try {
    if (command === undefined)
      throw new CommandFailure(
        `Error: unrecognized command \`${program} ${name}\`; supported: ${Object.keys(COMMANDS).join(', ')}\n`,
        EXIT_CANNOT_RUN,
      )
    if (program === 'docker' && name !== 'version') yield* connectToDaemon(startUnit)
    const operandIndex = command.runsProgram === true ? findFirstPositional(commandArgs, command.flags) : -1
    const { args: positionals, flags } = parseFlags(
      `${program} ${name}`,
      operandIndex < 0 ? commandArgs : commandArgs.slice(0, operandIndex),
      command.flags,
    )
    const result = yield* command.action(
      run,
      operandIndex < 0 ? positionals : commandArgs.slice(operandIndex),
      flags,
    )
    return typeof result === 'number' ? result : 0
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    yield* streams.stderr.write(error.stderr)
    return error.exitCode
  }
}

/**
 * Creates the `docker` and `podman` programs. `docker` calls `startUnit` to model the socket activation of
 * its daemon.
 */
export function containerTools(startUnit: StartUnit): Readonly<Record<string, LongProgram>> {
  const program: LongProgram = (run) => runCommand(run, startUnit)
  return { docker: program, podman: program }
}

// The `docker` CLI on the user's computer, a client of the daemon on the optional Docker host outside the
// cluster. It supports the most common commands, but not builds, volumes or networks.

import type { DockerCall } from '../../../cluster/api/docker-engine.ts'
import type { Task } from '../../../simulator/task.ts'
import { print, printError } from '../../shared/effects.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { FlagSpec, Flags } from '../../shared/flags.ts'
import { findFirstPositional, flag, parseFlags } from '../../shared/flags.ts'
import { callDaemon, propagateExitCode, usageError } from './daemon-client.ts'
import { listContainers, listImages } from './listings.ts'
import { attachTerminal, followLogs, parseTailLines, RUN_FLAGS, run } from './run.ts'

interface Command {
  readonly flags: readonly FlagSpec[]
  readonly minArgs: number
  /** True if everything after the first positional argument is the command to run in the container. */
  readonly runsProgram?: true
  readonly action: (argv: readonly string[], flags: Flags) => Task<void>
}

/** Creates a command action that sends one request per container and then prints the container's name. */
const forEachContainer = (buildRequest: (container: string, flags: Flags) => DockerCall): Command['action'] =>
  function* action(containers, flags) {
    for (const containerName of containers) {
      yield* callDaemon(buildRequest(containerName, flags))
      yield* print(`${containerName}\n`)
    }
  }

const DEFAULT_STOP_SECONDS = 10
const stopSeconds = (flags: Flags): number => flags.number('time') ?? DEFAULT_STOP_SECONDS
const LIST_FLAGS = [flag('quiet', 'bool', 'q'), flag('format')]
const STOP_FLAGS = [flag('time', 'number', 't')]

const COMMANDS: ReadonlyMap<string, Command> = new Map(
  Object.entries<Command>({
    run: { flags: RUN_FLAGS, minArgs: 1, runsProgram: true, action: run },
    ps: { flags: [flag('all', 'bool', 'a'), ...LIST_FLAGS], minArgs: 0, action: listContainers },
    images: { flags: LIST_FLAGS, minArgs: 0, action: listImages },
    start: {
      flags: [],
      minArgs: 1,
      action: forEachContainer((container) => ({ method: 'Start', container })),
    },
    stop: {
      flags: STOP_FLAGS,
      minArgs: 1,
      action: forEachContainer((container, flags) => ({
        method: 'Stop',
        container,
        seconds: stopSeconds(flags),
      })),
    },
    kill: {
      flags: [],
      minArgs: 1,
      action: forEachContainer((container) => ({ method: 'Stop', container, seconds: 0 })),
    },
    restart: {
      flags: STOP_FLAGS,
      minArgs: 1,
      *action(containers, flags) {
        for (const container of containers) {
          yield* callDaemon({ method: 'Stop', container, seconds: stopSeconds(flags) })
          yield* callDaemon({ method: 'Start', container })
          yield* print(`${container}\n`)
        }
      },
    },
    rm: {
      flags: [flag('force', 'bool', 'f'), flag('volumes', 'bool', 'v')],
      minArgs: 1,
      action: forEachContainer((container, flags) => ({
        method: 'Remove',
        container,
        force: flags.bool('force'),
      })),
    },
    logs: {
      flags: [flag('follow', 'bool', 'f'), flag('tail', 'text', 'n'), flag('timestamps', 'bool', 't')],
      minArgs: 1,
      *action([container = ''], flags) {
        const options = { tailLines: parseTailLines(flags), timestamps: flags.bool('timestamps') }
        if (flags.bool('follow')) yield* followLogs(container, options)
        else yield* print((yield* callDaemon({ method: 'Logs', container, ...options })).text)
      },
    },
    exec: {
      flags: [flag('interactive', 'bool', 'i'), flag('tty', 'bool', 't')],
      minArgs: 2,
      runsProgram: true,
      *action([container = '', ...command], flags) {
        if (flags.bool('tty') && flags.bool('interactive'))
          return propagateExitCode(yield* attachTerminal(container, command))
        const { stdout, stderr, exitCode } = yield* callDaemon({ method: 'Exec', container, command })
        yield* print(stdout)
        if (stderr !== '') yield* printError(stderr)
        propagateExitCode(exitCode)
      },
    },
    pull: {
      flags: [],
      minArgs: 1,
      *action([image = '']) {
        const { name } = yield* callDaemon({ method: 'Pull', image })
        yield* print(`Status: Downloaded newer image for ${name}\n${name}\n`)
      },
    },
    version: {
      flags: [],
      minArgs: 0,
      *action() {
        // The result is unused. The request only checks that the daemon is reachable.
        yield* callDaemon({ method: 'List' })
        yield* print(
          'Client: Docker Engine - Community\n Version: 29.1\n\nServer: Docker Engine - Community\n Engine:\n  Version: 29.1\n',
        )
      },
    },
  }),
)

/** Runs a `docker` command line and returns its exit code. */
export function* docker(argv: readonly string[]): Task<number> {
  try {
    const [name = '', ...args] = toTopLevelCommand(argv)
    const command = COMMANDS.get(name)
    if (command === undefined) throw usageError(formatUnknownCommand(name, [...COMMANDS.keys()]))
    const operandIndex = command.runsProgram === true ? findFirstPositional(args, command.flags) : -1
    const dockerArgs = operandIndex < 0 ? args : args.slice(0, operandIndex)
    const { args: positionals, flags } = parseFlags(`docker ${name}`, dockerArgs, command.flags)
    const operands = operandIndex < 0 ? positionals : args.slice(operandIndex)
    if (operands.length < command.minArgs)
      throw usageError(
        `"docker ${name}" requires at least ${command.minArgs} argument${command.minArgs === 1 ? '' : 's'}.`,
      )
    yield* command.action(operands, flags)
    return 0
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    yield* printError(error.stderr)
    return error.exitCode
  }
}

/** Maps each simulated management command to its key in `COMMANDS`. */
const MANAGEMENT_COMMANDS: ReadonlyMap<string, string> = new Map<string, string>([
  ['image ls', 'images'],
  ['image list', 'images'],
  ['image pull', 'pull'],
  ['container ls', 'ps'],
  ['container list', 'ps'],
  ...['ps', 'run', 'start', 'stop', 'kill', 'restart', 'rm', 'logs', 'exec'].map(
    (name) => [`container ${name}`, name] as const,
  ),
])

/**
 * Converts `docker image …` and `docker container …` to the equivalent top-level command line.
 * @throws {CommandFailure} if the subcommand isn't simulated
 */
function toTopLevelCommand(argv: readonly string[]): readonly string[] {
  const [group, subcommand, ...args] = argv
  if (group !== 'image' && group !== 'container') return argv
  const fullName = subcommand === undefined ? '' : `${group} ${subcommand}`
  const topLevelName = MANAGEMENT_COMMANDS.get(fullName)
  if (topLevelName !== undefined) return [topLevelName, ...args]
  const supported = [...MANAGEMENT_COMMANDS.keys()].filter((name) => name.startsWith(group))
  throw usageError(formatUnknownCommand(fullName, supported))
}

const formatUnknownCommand = (name: string, supported: readonly string[]): string => {
  const problem = name === '' ? 'a command is missing' : `"${name}" is not available here`
  return `${problem}; supported: ${supported.join(', ')}`
}

// `docker run`: creates and starts a container. In the foreground, the client prints the container's output
// until the container exits.

import type {
  DockerContainerConfig,
  PublishedPort,
  RestartPolicy,
} from '../../../cluster/api/docker-engine.ts'
import { sleep } from '../../../cluster/client/index.ts'
import type { Task } from '../../../simulator/task.ts'
import { onInterrupt, openDockerStream, print, printError } from '../../shared/effects.ts'
import { CommandFailure } from '../../shared/failure.ts'
import type { Flags } from '../../shared/flags.ts'
import { flag } from '../../shared/flags.ts'
import { printChunk, pumpStream, TERMINAL_INPUT } from '../../shared/streams.ts'
import { callDaemon, propagateExitCode } from './daemon-client.ts'

export const RUN_FLAGS = [
  flag('detach', 'bool', 'd'),
  flag('name'),
  flag('publish', 'list', 'p'),
  flag('env', 'list', 'e'),
  flag('restart'),
  flag('entrypoint'),
  flag('rm', 'bool'),
  flag('interactive', 'bool', 'i'),
  flag('tty', 'bool', 't'),
]

const POLL_INTERVAL_MICROS = 500_000
const EXIT_CANNOT_RUN = 125

export function* run([image = '', ...command]: readonly string[], flags: Flags): Task<void> {
  let containerExitCode = 0
  try {
    const config = buildContainerConfig(image, command, flags)
    const { container, pulled } = yield* callDaemon({ method: 'Create', name: flags.text('name'), config })
    if (pulled !== '')
      yield* printError(
        `Unable to find image '${pulled}' locally\nStatus: Downloaded newer image for ${pulled}\n`,
      )
    const { id } = container
    yield* callDaemon({ method: 'Start', container: id })
    if (flags.bool('detach')) {
      return yield* print(`${id}\n`)
    }
    const exitCode = config.isInteractive
      ? yield* attachTerminal(id, [])
      : yield* runInForeground(id, flags.bool('rm'))
    if (flags.bool('rm')) yield* callDaemon({ method: 'Remove', container: id, force: true })
    containerExitCode = exitCode
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    throw new CommandFailure(`docker: ${error.stderr}`, EXIT_CANNOT_RUN)
  }
  propagateExitCode(containerExitCode)
}

/** Streams the container's log until it exits. Ctrl+C also stops the container. */
function* runInForeground(container: string, autoRemove: boolean): Task<number> {
  yield* onInterrupt(
    autoRemove ? { method: 'Remove', container, force: true } : { method: 'Stop', container, seconds: 1 },
  )
  const exitCode = yield* followLogs(container, { tailLines: null, timestamps: false })
  yield* onInterrupt(null)
  return exitCode
}

/**
 * Attaches the terminal to a process until it exits, and returns its exit code.
 * @param command the command to run, or an empty array to attach to the container's main process
 */
export function* attachTerminal(container: string, command: readonly string[]): Task<number> {
  // The real client pings the daemon before every command. A `List` request serves as the ping.
  yield* callDaemon({ method: 'List' })
  try {
    return yield* pumpStream(yield* openDockerStream(container, command), TERMINAL_INPUT, printChunk)
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    throw new CommandFailure(error.stderr.replace(/^error: /, 'Error response from daemon: '), error.exitCode)
  }
}

function buildContainerConfig(
  image: string,
  command: readonly string[],
  flags: Flags,
): DockerContainerConfig {
  const entrypoint = flags.text('entrypoint')
  return {
    image,
    command,
    entrypoint: entrypoint === '' ? [] : [entrypoint],
    env: flags.list('env').map(parseEnvVar),
    ports: flags.list('publish').map(parsePublishedPort),
    restart: parseRestartPolicy(flags.text('restart')),
    isInteractive: flags.bool('interactive') && flags.bool('tty') && !flags.bool('detach'),
  }
}

interface LogOptions {
  readonly tailLines: number | null
  readonly timestamps: boolean
}

/** Returns the line count of `--tail`, or null for the full log, which `all` or a negative number selects. */
export function parseTailLines(flags: Flags): number | null {
  const tail = flags.text('tail')
  return /^\d+$/.test(tail) ? Number(tail) : null
}

/** Prints the log until the container has ended. Returns its exit code. */
export function* followLogs(container: string, options: LogOptions): Task<number> {
  const initialLog = yield* callDaemon({ method: 'Logs', container, ...options })
  yield* print(initialLog.text)
  const fullLogOptions = { tailLines: null, timestamps: options.timestamps }
  let printedLength = (yield* callDaemon({ method: 'Logs', container, ...fullLogOptions })).text.length
  while (true) {
    const { containers } = yield* callDaemon({ method: 'List', isPoll: true })
    const status = containers.find(({ id, name }) => name === container || id.startsWith(container))
    const { text } = yield* callDaemon({ method: 'Logs', container, ...fullLogOptions, isPoll: true })
    if (text.length > printedLength) yield* print(text.slice(printedLength))
    printedLength = Math.max(printedLength, text.length)
    if (status?.state !== 'running' && status?.state !== 'restarting') return status?.exitCode ?? 0
    yield* sleep(POLL_INTERVAL_MICROS)
  }
}

function parseEnvVar(spec: string): { readonly name: string; readonly value: string } {
  const equalsIndex = spec.indexOf('=')
  return equalsIndex < 0
    ? { name: spec, value: '' }
    : { name: spec.slice(0, equalsIndex), value: spec.slice(equalsIndex + 1) }
}

/** Parses a port mapping such as `8080:80` or `127.0.0.1:8080:80/tcp`. */
function parsePublishedPort(spec: string): PublishedPort {
  const [ports = '', protocol = 'tcp'] = spec.split('/')
  const [containerPort, hostPort] = ports.split(':').toReversed().map(Number)
  const isPort = (port: number | undefined): port is number =>
    port !== undefined && Number.isInteger(port) && port > 0 && port < 65_536
  if (!isPort(containerPort) || (protocol !== 'tcp' && protocol !== 'udp'))
    throw new CommandFailure(`invalid containerPort: ${spec}\n`)
  if (!isPort(hostPort))
    throw new CommandFailure(`"-p ${spec}" also needs a host port: -p 8080:${containerPort}\n`)
  return { hostPort, containerPort, protocol }
}

function parseRestartPolicy(spec: string): RestartPolicy {
  const [name = '', maxRetries = '0'] = spec.split(':')
  if (name === '') return { name: 'no', maximumRetryCount: 0 }
  if (name === 'no' || name === 'always' || name === 'unless-stopped' || name === 'on-failure')
    return { name, maximumRetryCount: Number(maxRetries) || 0 }
  throw new CommandFailure(
    `invalid restart policy: unknown policy '${name}'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'\n`,
  )
}

// Streams input and output between a command and a program in a container.

import { formatBody } from '../../cluster/api/http-text.ts'
import { PODS, resourcePath } from '../../cluster/api/resources.ts'
import { api } from '../../cluster/client/index.ts'
import { END_OF_INPUT } from '../../linux/shell/system.ts'
import type { NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { JsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { completedTask, perform } from '../../simulator/task.ts'
import type { OpenStreamEffect, PodRequestEffect, StreamChunk } from './effects.ts'
import { nextChunk, openStream, print, printError, readLine, sendInput } from './effects.ts'
import { apiFailure, CommandFailure, failure } from './failure.ts'
import { getArray, getMap, getString, nameOf, namespaceOf } from './fields.ts'

const UPGRADE_HEADERS = { connection: 'upgrade', upgrade: 'websocket' }
/** Matches the kubelet's errors for `exec` and `attach` if the container isn't running. */
const CONTAINER_NOT_FOUND = /container (?:\S+ )?not found/

export const TERMINAL_INPUT = { source: 'terminal' } as const

export interface Connection {
  readonly pod: JsonObject
  readonly container: string
  /**
   * `TERMINAL_INPUT` reads input interactively, a string is sent as the complete stdin, and
   * null leaves stdin unattached.
   */
  readonly input: typeof TERMINAL_INPUT | string | null
  /** True to allocate a TTY. */
  readonly terminal: boolean
}

/** Creates the error for a stream that couldn't be opened or was disconnected. */
function streamFailure({ rejection, error = '' }: StreamChunk): CommandFailure {
  if (rejection === undefined || rejection === null) return failure(error)
  const { code, message = '' } = rejection
  // kubectl uses a dedicated message when the connection upgrade is rejected.
  if (code === 404 && CONTAINER_NOT_FOUND.test(message))
    return failure(`unable to upgrade connection: ${message}`)
  return code === 500 ? failure(message) : apiFailure(rejection)
}

/**
 * Execs into or attaches to a container, and prints the program's output until it exits. Returns its exit
 * code.
 */
export function* connect(
  verb: 'exec' | 'attach',
  connection: Connection,
  command?: readonly string[],
): Task<number> {
  return yield* streamToContainer(verb, connection, command, printChunk)
}

/**
 * Attaches to a container that the command has just created, and returns its exit code. A short program may
 * already have exited, in which case its log is printed, as in handleAttachPod of `kubectl run` and `debug`.
 */
export function* attachOrPrintLog(connection: Connection): Task<number> {
  const { pod, container } = connection
  if (!hasTerminated(connection)) {
    try {
      return yield* connect('attach', connection)
    } catch (error) {
      if (!(error instanceof CommandFailure) || !CONTAINER_NOT_FOUND.test(error.stderr)) throw error
      yield* printError(
        `warning: couldn't attach to pod/${nameOf(pod)}, falling back to streaming logs: ${error.aggregateMessage}`,
      )
    }
  }
  const path = resourcePath(PODS, namespaceOf(pod) ?? 'default', nameOf(pod), 'log')
  const stream = yield* openStream({ method: 'GET', path, query: { container, follow: 'true' }, headers: {} })
  return yield* pumpStream(stream, null, printChunk)
}

const hasTerminated = ({ pod, container }: Connection): boolean =>
  ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap((field) => getArray(pod, 'status', field))
    .some(
      (status) => getString(status, 'name') === container && getMap(status, 'state').terminated !== undefined,
    )

export function* printChunk({ stdout = '', stderr = '' }: StreamChunk): Task<void> {
  if (stderr !== '') yield* printError(stderr)
  if (stdout !== '') yield* print(stdout)
}

export interface ExecOutput {
  readonly exitCode: number
  readonly stdout: string
  readonly stderr: string
}

/** Runs a command in a container to completion and returns its output. */
export function* execAndCapture(connection: Connection, command: readonly string[]): Task<ExecOutput> {
  const output = { stdout: '', stderr: '' }
  const exitCode = yield* streamToContainer('exec', connection, command, ({ stdout = '', stderr = '' }) => {
    output.stdout += stdout
    output.stderr += stderr
    return completedTask(undefined)
  })
  return { ...output, exitCode }
}

function* streamToContainer(
  verb: 'exec' | 'attach',
  { pod, container, input, terminal }: Connection,
  command: readonly string[] | undefined,
  onChunk: (chunk: StreamChunk) => Task<void>,
): Task<number> {
  const path = resourcePath(PODS, namespaceOf(pod) ?? 'default', nameOf(pod), verb)
  const query = {
    container,
    ...(input === null ? {} : { stdin: 'true' }),
    stdout: 'true',
    stderr: terminal ? 'false' : 'true',
    ...(terminal ? { tty: 'true' } : {}),
  }
  const body = command === undefined ? {} : { body: { command } }
  return yield* pumpStream(
    yield* openStream({ method: 'POST', path, query, headers: UPGRADE_HEADERS, ...body }),
    input,
    onChunk,
  )
}

/** Forwards input to the stream and output to `onChunk` until the program exits. Returns its exit code. */
export function* pumpStream(
  id: number,
  input: Connection['input'],
  onChunk: (chunk: StreamChunk) => Task<void>,
): Task<number> {
  for (let isFirstChunk = true; ; isFirstChunk = false) {
    const chunk = yield* nextChunk([id])
    if (chunk.error !== undefined) throw streamFailure(chunk)
    yield* onChunk(chunk)
    if (chunk.exitCode !== undefined) return chunk.exitCode
    // Send stdin only after the first chunk arrives, because earlier input would be lost.
    if (isFirstChunk && typeof input === 'string') {
      yield* sendInput(id, input)
      yield* sendInput(id, null)
    }
    if (chunk.prompt !== undefined && input === TERMINAL_INPUT)
      yield* sendInput(id, (yield* readLine(chunk.prompt)) ?? END_OF_INPUT)
  }
}

export function throwOnNonzeroExit(exitCode: number): void {
  if (exitCode !== 0) throw new CommandFailure(`command terminated with exit code ${exitCode}\n`, exitCode)
}

/** Prints several streams at the same time, until all have ended. */
export function* followAll(
  sources: readonly (Omit<OpenStreamEffect, 'effect' | 'method' | 'headers'> & { readonly prefix: string })[],
  addPrefix: (prefix: string, text: string) => string,
): Task<void> {
  const prefixByStream = new Map<number, string>()
  for (const { prefix, ...source } of sources)
    prefixByStream.set(yield* openStream({ method: 'GET', headers: {}, ...source }), prefix)
  while (prefixByStream.size > 0) {
    const chunk = yield* nextChunk([...prefixByStream.keys()])
    const { stream, response, exitCode } = chunk
    // A response that isn't streamed has `error` set even if it succeeded.
    const isComplete = response?.status === 200
    if (chunk.error !== undefined && !isComplete)
      throw chunk.rejection ? apiFailure(chunk.rejection) : failure(chunk.error)
    const text = isComplete ? formatBody(response.body) : chunk.stdout
    if (text !== undefined) yield* print(addPrefix(prefixByStream.get(stream) ?? '', text))
    if (isComplete || exitCode !== undefined) prefixByStream.delete(stream)
  }
}

/** Sends a request to `localhost` in a Pod, whose current IP address is `address`. */
export type Tunnel = (address: string, request: NetworkRequest) => Task<NetworkResponse>

/** Opens a Pod's `portforward` subresource. Throws `CommandFailure` if the apiserver rejects the request. */
export function* openTunnel(pod: JsonObject): Task<Tunnel> {
  const [namespace, name] = [namespaceOf(pod) ?? 'default', nameOf(pod)]
  const path = resourcePath(PODS, namespace, name, 'portforward')
  const upgrade = yield* api.raw({ method: 'POST', path, query: {}, headers: UPGRADE_HEADERS })
  if (!upgrade.ok) throw failure(`error upgrading connection: ${upgrade.status.message}`)
  const node = getString(pod, 'spec', 'nodeName')
  return (address, request) => {
    const effect: PodRequestEffect = {
      effect: 'request-pod',
      pod: `${namespace}/${name}`,
      node,
      address,
      request,
    }
    return perform(effect)
  }
}

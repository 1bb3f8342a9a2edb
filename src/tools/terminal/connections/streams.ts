// Manages the streams of running commands: `exec`, `attach`, `logs -f`, raw watches and `kubectl proxy`.
import type { DockerStreamMessage } from '../../../cluster/api/docker-engine.ts'
import type { HttpRequest } from '../../../cluster/api/http.ts'
import { startsWatch, toStreamMessage } from '../../../cluster/api/http-text.ts'
import type {
  ApiMessage,
  CancelMessage,
  RequestMessage,
  StreamMessage,
} from '../../../cluster/api/messages.ts'
import { isStatus } from '../../../cluster/api/status.ts'
import { ensureConnected } from '../../../cluster/client/index.ts'
import type { NetworkResponse } from '../../../linux/sockets/requests.ts'
import { deepEqual } from '../../../simulator/json.ts'
import { seconds } from '../../../simulator/micros.ts'
import type { Context, Delivery, Message } from '../../../simulator/process.ts'
import type { Outcome, Token } from '../../../simulator/task.ts'
import type { OpenDockerStreamEffect, OpenStreamEffect, StreamChunk } from '../../shared/effects.ts'
import type { Identified } from '../../shared/identity.ts'
import type { OpenStream, TerminalState } from '../terminal-state.ts'
import { DOCKER_DAEMON } from './daemon-calls.ts'

type Resolve = (token: Token, value: unknown) => void

export function openStream(
  state: TerminalState,
  { method, path, query, body, ...effect }: Identified<OpenStreamEffect>,
  token: Token,
  context: Context,
): Outcome {
  const { client } = state
  const id = client.nextId++
  const headers = { 'user-agent': client.options.userAgent, ...effect.headers }
  const request: HttpRequest = { method, path, query, headers, ...(body === undefined ? {} : { body }) }
  const message: RequestMessage = { type: 'request', id, user: client.user, request }
  const server = ensureConnected(client, context)
  const seq = context.send(server, message)
  state.connections[id] = { id, server, task: token.task, seq, readToken: null, chunks: [] }
  return { value: id }
}

export function openDockerStream(
  { client, connections }: TerminalState,
  { container, command }: OpenDockerStreamEffect,
  token: Token,
  context: Context,
): number {
  const id = client.nextId++
  const message: DockerStreamMessage = { type: 'docker-stream', id, container, command }
  const seq = context.send(DOCKER_DAEMON, message as Message)
  connections[id] = { id, server: DOCKER_DAEMON, task: token.task, seq, readToken: null, chunks: [] }
  return id
}

/** Returns a buffered chunk from any of the streams, or waits for the next one. */
export function nextChunk(state: TerminalState, ids: readonly number[], token: Token): Outcome {
  for (const id of ids) {
    const chunk = state.connections[id]?.chunks.shift()
    if (chunk !== undefined) return { value: chunk }
  }
  for (const id of ids) {
    const stream = state.connections[id]
    if (stream !== undefined) stream.readToken = token
  }
  return 'pending'
}

/** The timer that ends a wait in `readProxiedStream`. */
interface ReadTimeoutMessage {
  readonly type: 'read-timeout'
  readonly id: number
  readonly token: Token
}

const PROXY_ADDRESS = '127.0.0.1'
const CONNECTION_CLOSED: NetworkResponse = Object.freeze({ kind: 'refused', address: PROXY_ADDRESS })

function toProxyResponse({ stream, stdout = '', exitCode, error }: StreamChunk): NetworkResponse {
  if (error !== undefined) return CONNECTION_CLOSED
  const response = {
    kind: 'answered',
    status: 200,
    headers: {},
    body: stdout,
    address: PROXY_ADDRESS,
  } as const
  return exitCode === undefined ? { ...response, stream } : response
}

/** Like `nextChunk`, for a client of the `kubectl proxy` that opened the stream. The result is a `NetworkResponse`. */
export function readProxiedStream(
  state: TerminalState,
  id: number,
  timeoutSeconds: number,
  token: Token,
  context: Context,
): Outcome {
  const stream = state.connections[id]
  if (stream === undefined) return { value: CONNECTION_CLOSED }
  stream.proxyClient = token.task
  const chunk = stream.chunks.shift()
  if (chunk !== undefined) return { value: toProxyResponse(chunk) }
  stream.readToken = token
  const timeout: ReadTimeoutMessage = { type: 'read-timeout', id, token }
  context.timer(seconds(timeoutSeconds), timeout, { continues: true })
  return 'pending'
}

export function sendInput(
  { connections }: TerminalState,
  id: number,
  stdin: string | null,
  context: Context,
): void {
  const stream = connections[id]
  if (stream === undefined) return
  const message: StreamMessage = { type: 'stream', id, stdin }
  context.send(stream.server, message as Message)
}

/** Closes the streams of a command. Streams that have already ended are only removed. */
export function closeTaskStreams(
  state: TerminalState,
  task: number,
  context: Context,
  resolve: Resolve,
): void {
  for (const { id, server, task: owner, isClosed, proxyClient, readToken } of Object.values(
    state.connections,
  )) {
    if (owner !== task && proxyClient !== task) continue
    delete state.connections[id]
    // A client of `kubectl proxy` may still be reading when the proxy exits.
    if (readToken !== null && readToken.task !== task) resolve(readToken, CONNECTION_CLOSED)
    const message: CancelMessage = { type: 'cancel', id }
    if (isClosed !== true) context.send(server, message)
  }
}

/**
 * Returns true if a stream consumed the delivery. A reset returns false, because other handlers need it too.
 */
export function handleStream(state: TerminalState, delivery: Delivery, resolve: Resolve): boolean {
  const message = delivery.message as
    | ApiMessage
    | StreamMessage
    | ReadTimeoutMessage
    | { readonly type: 'reset'; readonly peer: string; readonly upTo: number }
  // `upTo` is the sequence number of the last request that the connection reset affects.
  if (message.type === 'reset') {
    for (const stream of Object.values(state.connections))
      if (stream.server === message.peer && stream.seq <= message.upTo)
        deliver(state, stream, { stream: stream.id, error: 'error reading from error stream: EOF' }, resolve)
    return false
  }
  const stream = state.connections[message.id]
  if (stream === undefined) return message.type === 'stream' || message.type === 'read-timeout'
  switch (message.type) {
    case 'stream':
    case 'watch':
    case 'watch-end': {
      const { type: _type, id, ...chunk } = toStreamMessage(message)
      deliver(state, stream, { ...chunk, stream: id }, resolve)
      return true
    }
    case 'response': {
      const { id, response } = message
      const rejection = isStatus(response.body) ? response.body : null
      const error = `the server answered ${response.status}`
      deliver(
        state,
        stream,
        startsWatch(response) ? { stream: id } : { stream: id, response, rejection, error },
        resolve,
      )
      return true
    }
    case 'read-timeout':
      if (!deepEqual(stream.readToken, message.token)) return true
      stream.readToken = null
      resolve(message.token, { kind: 'timed-out', address: PROXY_ADDRESS })
      return true
    default:
      return false
  }
}

function deliver(state: TerminalState, stream: OpenStream, chunk: StreamChunk, resolve: Resolve): void {
  if (chunk.exitCode !== undefined || chunk.error !== undefined) stream.isClosed = true
  const token = stream.readToken
  if (token === null) {
    stream.chunks.push(chunk)
    return
  }
  // `nextChunk` may have waited on several streams, but the task must be resumed only once.
  for (const other of Object.values(state.connections))
    if (other.readToken !== null && other.readToken.task === token.task) other.readToken = null
  // A proxy keeps running, so it would otherwise collect a stream for each request.
  if (chunk.response !== undefined) delete state.connections[stream.id]
  resolve(token, stream.proxyClient === undefined ? chunk : toProxyResponse(chunk))
}

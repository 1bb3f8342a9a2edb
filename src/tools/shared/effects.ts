// The effects that commands can perform in addition to API requests: printing, reading the clock, watching,
// terminal I/O and contacting machines.

import type { DockerCall, DockerResult } from '../../cluster/api/docker-engine.ts'
import type { HttpMethod, HttpResponse, WatchEvent } from '../../cluster/api/http.ts'
import type { StreamMessage } from '../../cluster/api/messages.ts'
import type { ApiResult, FailureStatus } from '../../cluster/client/index.ts'
import type { MachineCall, MachineMethod, MachineResult } from '../../cluster/node/machine/machine-calls.ts'
import type { ProcessStart, ShellSnapshot } from '../../linux/shell/system.ts'
import type { DnsQuestion, NetworkRequest, NetworkResponse } from '../../linux/sockets/requests.ts'
import type { Effect, Task, Token } from '../../simulator/task.ts'
import { perform } from '../../simulator/task.ts'

export interface PrintEffect extends Effect {
  readonly effect: 'print'
  readonly stdout: string
  readonly stderr: string
}

export interface NowEffect extends Effect {
  readonly effect: 'now'
}

export interface OpenWatchEffect extends Effect {
  readonly effect: 'open-watch'
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly headers: Readonly<Record<string, string>>
}

export interface NextEventEffect extends Effect {
  readonly effect: 'next-event'
  readonly watch: number
  /** The virtual time at which to stop waiting, in microseconds, or null to wait indefinitely. */
  readonly deadline: number | null
}

export interface CloseWatchEffect extends Effect {
  readonly effect: 'close-watch'
  readonly watch: number
}

/** Copies a local image to a node's container runtime. */
export interface ImportImageEffect extends Effect {
  readonly effect: 'import-image'
  readonly node: string
  readonly image: string
}

/** Sends a request to the Docker daemon on the Docker host outside the cluster. */
export interface DockerRequestEffect extends Effect {
  readonly effect: 'call-docker'
  readonly call: DockerCall
}

/** Sends a request to a machine of the cluster. */
export interface MachineRequestEffect extends Effect {
  readonly effect: 'call-machine'
  /** The machine's name, or an empty string for the machine on which the program runs. */
  readonly machine: string
  readonly call: MachineCall
}

/**
 * Opens an interactive shell on a machine, which receives all subsequent terminal input. The result is the
 * shell's exit code.
 */
export interface LogInEffect extends Effect {
  readonly effect: 'log-in'
  readonly machine: string
  /** Defaults to root. */
  readonly user?: string
  readonly shell: ShellSnapshot
}

/** Starts a background program on a machine, like `&`. */
export interface StartRemoteProcessEffect extends Effect {
  readonly effect: 'start-on'
  readonly machine: string
  /** Default: root. */
  readonly user?: string
  readonly process: ProcessStart
}

/** Sends a network request or DNS query from a machine. */
export interface RemoteNetworkRequestEffect extends Effect {
  readonly effect: 'request-from-machine'
  readonly machine: string
  readonly request: NetworkRequest | DnsQuestion
}

/** Sends an API request whose response may be streamed: a container's input and output, or a raw watch. */
export interface OpenStreamEffect extends Effect {
  readonly effect: 'open-stream'
  readonly method: HttpMethod
  readonly path: string
  readonly query: Readonly<Record<string, string>>
  readonly headers: Readonly<Record<string, string>>
  readonly body?: unknown
}

/** Sets the request to send to the Docker daemon if the user presses ^C. */
interface OnInterruptEffect extends Effect {
  readonly effect: 'on-interrupt'
  readonly call: DockerCall | null
}

/** Connects the user's terminal to a program in a Docker container. */
export interface OpenDockerStreamEffect extends Effect {
  readonly effect: 'open-docker-stream'
  readonly container: string
  /** If empty, the stream attaches to the container's main process. */
  readonly command: readonly string[]
}

/** Waits for the next output chunk from any of the streams. */
export interface NextChunkEffect extends Effect {
  readonly effect: 'next-part'
  readonly streams: readonly number[]
}

export interface SendInputEffect extends Effect {
  readonly effect: 'send-input'
  readonly stream: number
  readonly stdin: string | null
}

/** Waits for the user to type a line. */
export interface ReadLineEffect extends Effect {
  readonly effect: 'read-line'
  readonly prompt: string
}

/** Opens an editor, and waits until the user closes it. */
export interface EditTextEffect extends Effect {
  readonly effect: 'edit-text'
  /** The editor command, such as `vi`. */
  readonly program: string
  /** The file name to show in the editor. */
  readonly name: string
  readonly text: string
}

/** Listens on ports of the user's computer, so that local programs can connect to them. */
export interface OpenPortsEffect extends Effect {
  readonly effect: 'open-ports'
  readonly ports: readonly number[]
}

/** A connection from a local program to a listening port. The program is blocked until it gets a response. */
export interface LocalConnection {
  readonly port: number
  readonly request: NetworkRequest
  /** Identifies the blocked program, so that the response can be delivered to it. */
  readonly waiter: Token
}

export interface AcceptConnectionEffect extends Effect {
  readonly effect: 'accept-connection'
}

export interface RespondToConnectionEffect extends Effect {
  readonly effect: 'respond-to-connection'
  readonly waiter: Token
  readonly response: NetworkResponse
}

/** Sends a request from within a Pod's network namespace. Only `openTunnel` creates it, after authorization. */
export interface PodRequestEffect extends Effect {
  readonly effect: 'request-pod'
  /** `namespace/name` */
  readonly pod: string
  readonly node: string
  readonly address: string
  readonly request: NetworkRequest
}

/** A chunk of a stream's output. A chunk with an exit code or an error ends the stream. */
export interface StreamChunk extends Omit<StreamMessage, 'type' | 'id' | 'stdin'> {
  readonly stream: number
  /** Set, together with `error`, if the server sent a complete response instead of a stream. */
  readonly response?: HttpResponse
  /** The server's reason for not opening the stream. */
  readonly rejection?: FailureStatus | null
}

export type ComputerEffect =
  | OpenStreamEffect
  | OpenDockerStreamEffect
  | OnInterruptEffect
  | NextChunkEffect
  | SendInputEffect
  | ReadLineEffect
  | EditTextEffect
  | OpenPortsEffect
  | AcceptConnectionEffect
  | RespondToConnectionEffect
  | PodRequestEffect
  | PrintEffect
  | NowEffect
  | OpenWatchEffect
  | NextEventEffect
  | CloseWatchEffect
  | ImportImageEffect
  | DockerRequestEffect
  | MachineRequestEffect
  | LogInEffect
  | StartRemoteProcessEffect
  | RemoteNetworkRequestEffect

/**
 * The next event of a watch. END means that the server closed the watch or disconnected, and DEADLINE that
 * the wait timed out.
 */
export type NextEvent = WatchEvent | { readonly type: 'END' } | { readonly type: 'DEADLINE' }

const performEffect = <R>(effect: ComputerEffect): Task<R> => perform<R>(effect)

export const print = (stdout: string): Task<void> => perform(printEffect(stdout, ''))
export const printError = (stderr: string): Task<void> => perform(printEffect('', stderr))
const printEffect = (stdout: string, stderr: string): PrintEffect => ({ effect: 'print', stdout, stderr })

/** The virtual time in microseconds. */
export const now = (): Task<number> => perform<number>({ effect: 'now' })

/** Starts a watch and returns its ID, for use with `nextEvent` and `closeWatch`. */
export function openWatch(
  path: string,
  query: Readonly<Record<string, string>>,
  headers: Readonly<Record<string, string>> = {},
): Task<ApiResult<number>> {
  const effect: OpenWatchEffect = { effect: 'open-watch', path, query: { ...query, watch: 'true' }, headers }
  return perform(effect)
}

export function nextEvent(watch: number, deadline: number | null): Task<NextEvent> {
  const effect: NextEventEffect = { effect: 'next-event', watch, deadline }
  return perform(effect)
}

export function importImage(node: string, image: string): Task<void> {
  const effect: ImportImageEffect = { effect: 'import-image', node, image }
  return perform(effect)
}

/** Returns null if the daemon doesn't respond. */
export const sendDockerRequest = (call: DockerCall): Task<DockerResult | null> =>
  performEffect({ effect: 'call-docker', call })

/** Returns null if the machine doesn't respond. */
export const sendMachineRequest = <M extends MachineMethod>(
  machine: string,
  call: Extract<MachineCall, { method: M }>,
): Task<MachineResult<M> | 'no-such-machine' | null> =>
  performEffect({ effect: 'call-machine', machine, call })

export const logIn = (machine: string, shell: ShellSnapshot, user?: string): Task<number> =>
  performEffect({ effect: 'log-in', machine, shell, ...(user === undefined ? {} : { user }) })

/** Returns the stream ID. The first chunk reports whether the stream was opened successfully. */
export const openStream = (stream: Omit<OpenStreamEffect, 'effect'>): Task<number> =>
  performEffect({ effect: 'open-stream', ...stream })

/** Sets the request that is sent to the Docker daemon if the user presses ^C. Pass null to clear it. */
export const onInterrupt = (call: DockerCall | null): Task<void> =>
  performEffect({ effect: 'on-interrupt', call })

export const openDockerStream = (container: string, command: readonly string[]): Task<number> =>
  performEffect({ effect: 'open-docker-stream', container, command })

/** Waits for the next chunk from any of the streams. */
export const nextChunk = (streams: readonly number[]): Task<StreamChunk> =>
  performEffect({ effect: 'next-part', streams })

/** Writes to the stream's stdin, or closes it if `stdin` is null. */
export const sendInput = (stream: number, stdin: string | null): Task<void> =>
  performEffect({ effect: 'send-input', stream, stdin })

/** Returns the line with its line feed, or null if the user has closed the input. */
export const readLine = (prompt: string): Task<string | null> =>
  performEffect({ effect: 'read-line', prompt })

/** Returns the saved text, or null if the user closed the editor without saving. */
export const editText = (program: string, name: string, text: string): Task<string | null> =>
  performEffect({ effect: 'edit-text', program, name, text })

/** Returns 0 after opening all ports, or the first port that is already in use. */
export const openPorts = (ports: readonly number[]): Task<number> =>
  performEffect({ effect: 'open-ports', ports })

/** Waits until a program connects to an open port. */
export const acceptConnection = (): Task<LocalConnection> => performEffect({ effect: 'accept-connection' })

export const respondToConnection = (waiter: Token, response: NetworkResponse): Task<void> =>
  performEffect({ effect: 'respond-to-connection', waiter, response })

export function closeWatch(watch: number): Task<void> {
  const effect: CloseWatchEffect = { effect: 'close-watch', watch }
  return perform(effect)
}

// The state of the terminal process: its client, its running commands and their connections. A `seq` is the
// sequence number of an event in the trace. An external program is a real one outside the simulation.

import type { ClusterProfile } from '../../cluster/api/profile.ts'
import type { ClientState } from '../../cluster/client/index.ts'
import type { PendingRequests } from '../../cluster/network/pending-requests.ts'
import type { RequestStreams } from '../../cluster/network/request-streams.ts'
import type { Address } from '../../simulator/address.ts'
import type { ProcessId } from '../../simulator/process.ts'
import type { TaskTable, Token } from '../../simulator/task.ts'
import type { LocalConnection, NextEvent, StreamChunk } from '../shared/effects.ts'
import type { DaemonCalls } from './connections/daemon-calls.ts'
import type { LaptopState } from './laptop.ts'
import type { AttachedFile } from './line.ts'

export interface TerminalConfig {
  readonly apiserver: Address
  readonly user: string
  /** Machines that receive client requests from this computer. Default: all nodes. */
  readonly entryMachines?: readonly string[] | undefined
  readonly profile: ClusterProfile
}

/** A command line to run. Its output is recorded under the `seq` of this message's command. */
export interface LineMessage {
  /** Used for every command line, not only for kubectl. */
  readonly type: 'kubectl'
  readonly line: string
  /** The files for `-f name`, by name. */
  readonly files: Readonly<Record<string, string>>
  /** The text for `-f -`. */
  readonly stdin?: string
  /** True if the line was typed interactively. If a program is waiting for input, it receives the line. */
  readonly typed?: boolean
}

/** A script that runs in a separate shell, concurrently with the user's commands. */
export interface ScriptMessage {
  readonly type: 'script'
  readonly name: string
  readonly text: string
  /** Files to write first. */
  readonly files: readonly AttachedFile[]
}

/** Stops a running command, like ^C. */
export interface InterruptMessage {
  readonly type: 'interrupt'
  readonly command: number
}

/** A watch of a running command. */
export interface OpenWatch {
  readonly id: number
  readonly server: ProcessId
  readonly task: number
  readonly seq: number
  /**
   * The token of the command that is waiting for the watch to open. It is null once the response has started.
   */
  openToken: Token | null
  readToken: Token | null
  /** Events that the command has not read yet. */
  readonly events: NextEvent[]
}

/** A pending request or open watch from an external program. */
export interface ProxiedRequest {
  /** The `seq` of the command that submitted the request. */
  readonly command: number
  /** The `seq` of the request message sent to the apiserver. */
  readonly seq: number
}

/** A request from the cluster that is waiting for a real program to respond. */
export interface ProgramCall {
  readonly client: ProcessId
  /** The request ID that the client assigned. */
  readonly id: number
}

/** A stream of a running command. */
export interface OpenStream {
  readonly id: number
  readonly server: ProcessId
  readonly task: number
  readonly seq: number
  readToken: Token | null
  /** Chunks that the command has not read yet. */
  readonly chunks: StreamChunk[]
  isClosed?: boolean
  /** The task of the local program that reads this stream through `kubectl proxy`. */
  proxyClient?: number
}

/** The name and content of a file that is open in an editor. */
export interface EditorBuffer {
  /** The editor command, such as `vi`. */
  readonly program: string
  readonly name: string
  readonly text: string
}

/** A running command that waits for a line, or for the user to close an editor. */
export interface PendingInput {
  readonly token: Token
  readonly prompt: string
  readonly editor: EditorBuffer | null
}

/** A port on which a running command is listening. */
export interface OpenPort {
  readonly task: number
  /** The machine on which the port is open, or an empty string for the user's computer. */
  readonly machine: string
  /** The command's token while it waits for the next connection, or null while it is handling one. */
  acceptToken: Token | null
  readonly backlog: LocalConnection[]
}

export interface TerminalState {
  readonly profile: ClusterProfile
  readonly client: ClientState
  readonly tasks: TaskTable
  /** Maps each running task to the `seq` of the line that shows its output. */
  readonly commands: Record<string, number>
  readonly watches: Record<string, OpenWatch>
  /** The streams of running commands, such as `exec`, `logs -f` and `kubectl proxy`, by request ID. */
  readonly connections: Record<string, OpenStream>
  /** Commands that are waiting for input, by task ID. */
  readonly inputs: Record<string, PendingInput>
  /** Open ports of this computer, by number. */
  readonly ports: Record<number, OpenPort>
  /** Requests from external programs, by request ID. */
  readonly proxied: Record<number, ProxiedRequest>
  /**
   * Requests from the cluster to real programs on this computer, by `seq`. It is null if the backend can't
   * reach such programs.
   */
  programCalls: Record<number, ProgramCall> | null
  /**
   * Pending requests from this computer to cluster Services. A numeric waiter is the `seq` of the command
   * that submitted an external request.
   */
  readonly networkRequests: PendingRequests<Token | number | null>
  /** The streams of requests that simulated external clients send to the cluster. */
  readonly streams: RequestStreams
  readonly daemons: DaemonCalls
  readonly laptop: LaptopState
}

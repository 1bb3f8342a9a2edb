// Tracks the terminal's pending requests to the Docker daemon and to machines.
import type {
  DockerCall,
  DockerRequestMessage,
  DockerResultMessage,
} from '../../../cluster/api/docker-engine.ts'
import { DOCKER_HOST } from '../../../cluster/api/machine-names.ts'
import { systemdOf } from '../../../cluster/network/addresses.ts'
import type {
  MachineRequestMessage,
  MachineResultMessage,
} from '../../../cluster/node/machine/machine-calls.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { micros, seconds } from '../../../simulator/micros.ts'
import type { Context, Message } from '../../../simulator/process.ts'
import { hostName, processId } from '../../../simulator/process.ts'
import type { Outcome, Token } from '../../../simulator/task.ts'
import type { MachineRequestEffect } from '../../shared/effects.ts'

export const DOCKER_DAEMON = processId(`${DOCKER_HOST}/dockerd`)
/** Requests to the Docker daemon need a timeout, because its host may be powered off. */
const DOCKER_TIMEOUT = seconds(15)
/** Methods that have no timeout, because they wait for a download or a program. */
const LONG_RUNNING_METHODS: ReadonlySet<DockerCall['method']> = new Set(['Create', 'Pull', 'Exec', 'Stop'])
/**
 * The timeout for a request to a machine. It models the delay until a router reports the host as unreachable.
 */
const MACHINE_TIMEOUT = seconds(3)

export interface DaemonCalls {
  nextId: number
  readonly pending: Record<number, Token>
  /** The request to send on ^C, by task ID. */
  readonly onInterrupt: Record<number, DockerCall>
}

/** The timer message that is sent when a call times out. */
export interface CallTimeoutMessage extends Message {
  readonly type: 'call-timeout'
  readonly id: number
}

export const createDaemonCalls = (now: number): DaemonCalls => ({
  nextId: now + 1,
  pending: {},
  onInterrupt: {},
})

/** Resolves with null if the daemon doesn't respond. */
export function startDockerCall(
  calls: DaemonCalls,
  call: DockerCall,
  token: Token,
  context: Context,
): Outcome {
  if (!context.hasProcess(DOCKER_DAEMON)) return { value: null }
  const timeout = LONG_RUNNING_METHODS.has(call.method) ? null : DOCKER_TIMEOUT
  const id = registerCall(calls, token, timeout, context)
  const message: DockerRequestMessage = { type: 'docker', id, call }
  context.send(DOCKER_DAEMON, message)
  return 'pending'
}

/** Resolves with null if the machine doesn't respond, or with `no-such-machine` if the name is unknown. */
export function startMachineCall(
  calls: DaemonCalls,
  { machine, call }: MachineRequestEffect,
  token: Token,
  context: Context,
): Outcome {
  const systemd = systemdOf(machine)
  if (machine === context.host || !context.activate(systemd, 'systemd', hostName(machine)))
    return { value: 'no-such-machine' }
  const callTimeoutMicros = 'timeoutMicros' in call ? call.timeoutMicros : 0
  const timeout = call.method === 'Cri' ? null : micros(MACHINE_TIMEOUT + callTimeoutMicros)
  const id = registerCall(calls, token, timeout, context)
  const message: MachineRequestMessage = { type: 'machine', id, call }
  context.send(systemd, message)
  return 'pending'
}

/** Registers a pending call and returns its ID. A null `timeout` waits indefinitely. */
function registerCall(calls: DaemonCalls, token: Token, timeout: Micros | null, context: Context): number {
  const id = calls.nextId++
  calls.pending[id] = token
  const timeoutMessage: CallTimeoutMessage = { type: 'call-timeout', id }
  if (timeout !== null) context.timer(timeout, timeoutMessage, { continues: true })
  return id
}

export type CallCompletion = DockerResultMessage | MachineResultMessage | CallTimeoutMessage

const COMPLETION_TYPES: ReadonlySet<string> = new Set(['docker-result', 'machine-result', 'call-timeout'])

export const isCallCompletion = (message: Message): message is CallCompletion =>
  COMPLETION_TYPES.has(message.type)

/** Resumes the program that is waiting for the call, unless the call has already completed. */
export function completeCall(
  { pending }: DaemonCalls,
  message: CallCompletion,
  resolve: (token: Token, value: unknown) => void,
): void {
  const token = pending[message.id]
  delete pending[message.id]
  if (token !== undefined) resolve(token, 'result' in message ? message.result : null)
}

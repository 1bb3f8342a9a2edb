// Manages the ports that `kubectl port-forward` listens on. The command forwards local connections to its Pod
// one at a time. The real command tunnels through the apiserver and the kubelet, whereas the simulation sends
// requests directly to the Pod's network.

import { networkProcessOf } from '../../../cluster/network/addresses.ts'
import { sendNetworkRequest } from '../../../cluster/network/pending-requests.ts'
import type { NetworkRequest, NetworkResponse } from '../../../linux/sockets/requests.ts'
import type { Context } from '../../../simulator/process.ts'
import type { Outcome, TaskState, Token } from '../../../simulator/task.ts'
import type { LocalConnection, OpenPortsEffect, PodRequestEffect } from '../../shared/effects.ts'
import type { CommandLine } from '../line.ts'
import type { OpenPort, TerminalState } from '../terminal-state.ts'

type Resolve = (token: Token, value: unknown) => void

const LOCAL_HOSTS: ReadonlySet<string> = new Set(['localhost', '127.0.0.1', '0.0.0.0', 'laptop'])

/** Opens the ports. The result is 0, or the first port that is already in use. */
export function openPorts(state: TerminalState, { ports }: OpenPortsEffect, task: TaskState): Outcome {
  const portInUse = ports.find((port) => state.ports[port] !== undefined)
  if (portInUse !== undefined) return { value: portInUse }
  const { machine = '' } = task.args[0] as CommandLine
  // All ports of a command share one entry, so that `acceptConnection` serves them from a single backlog.
  const port: OpenPort = { task: task.id, machine, acceptToken: null, backlog: [] }
  for (const number of ports) state.ports[number] = port
  return { value: 0 }
}

/**
 * Returns the next queued connection, or waits for one.
 * @param command the `seq` of the command line, which is reported as idle while it waits
 */
export function acceptConnection(
  state: TerminalState,
  token: Token,
  command: number,
  context: Context,
): Outcome {
  const port = Object.values(state.ports).find(({ task }) => task === token.task)
  const next = port?.backlog.shift()
  if (next !== undefined) return { value: next }
  if (port !== undefined) port.acceptToken = token
  // `rests` marks the command as idle.
  context.trace({ type: 'output', command, stdout: '', stderr: '', rests: true })
  return 'pending'
}

export function findLocalPort(
  state: TerminalState,
  machine: string,
  request: NetworkRequest,
): OpenPort | undefined {
  const port = LOCAL_HOSTS.has(request.host) ? state.ports[request.port] : undefined
  return port?.machine === machine ? port : undefined
}

/**
 * Hands a request to the command that is listening on its local port. Returns false if there is none.
 * @param machine the machine that sends the request, or an empty string for the user's computer
 */
export function connectLocally(
  state: TerminalState,
  machine: string,
  request: NetworkRequest,
  waiter: Token,
  resolve: Resolve,
): boolean {
  const port = findLocalPort(state, machine, request)
  if (port === undefined) return false
  const connection: LocalConnection = Object.freeze({ port: request.port, request, waiter })
  const { acceptToken } = port
  if (acceptToken === null) port.backlog.push(connection)
  else {
    port.acceptToken = null
    resolve(acceptToken, connection)
  }
  return true
}

/** A request to a port that a real `kubectl port-forward` has opened outside the page. */
export interface ForwardMessage {
  readonly type: 'forward'
  /** `namespace/name` */
  readonly pod: string
  readonly node: string
  readonly address: string
  readonly request: NetworkRequest
}

/**
 * Forwards the request to the Pod. The response is recorded as a `passed-on` event under the `seq` of the
 * command that submitted it.
 */
export function forward(state: TerminalState, message: ForwardMessage, context: Context): void {
  const command = context.cause
  if (!sendRequest(state, message, command, context))
    context.trace({ type: 'passed-on', command, part: 'network', content: REFUSED })
}

export function sendPodRequest(
  state: TerminalState,
  effect: PodRequestEffect,
  token: Token,
  context: Context,
): Outcome {
  return sendRequest(state, effect, token, context) ? 'pending' : { value: REFUSED }
}

const REFUSED: NetworkResponse = Object.freeze({ kind: 'refused', address: '127.0.0.1' })

/** Returns false if the node doesn't exist, which can happen because `spec.nodeName` accepts any name. */
function sendRequest(
  state: TerminalState,
  { node, address, pod, request }: Omit<ForwardMessage, 'type'>,
  waiter: Token | number,
  context: Context,
): boolean {
  const network = networkProcessOf(node)
  if (!context.hasProcess(network)) return false
  sendNetworkRequest(
    state.networkRequests,
    { address, pod },
    network,
    { ...request, host: 'localhost' },
    waiter,
    context,
  )
  return true
}

/** Closes the ports of a terminated task and refuses their queued connections. */
export function closePorts(state: TerminalState, task: number, resolve: Resolve): void {
  for (const [number, port] of Object.entries(state.ports)) {
    if (port.task !== task) continue
    delete state.ports[Number(number)]
    for (const { waiter } of port.backlog.splice(0)) resolve(waiter, REFUSED)
  }
}

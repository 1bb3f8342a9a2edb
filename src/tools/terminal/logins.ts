// Manages `ssh` logins. During a login, the terminal sends each typed line to the remote shell until the user
// runs `exit`.

import { getMachineAddress } from '../../cluster/api/machine-names.ts'
import { networkProcessOf } from '../../cluster/network/addresses.ts'
import {
  sendDnsRequest,
  sendExternalRequest,
  sendNetworkRequest,
} from '../../cluster/network/pending-requests.ts'
import { Variables } from '../../linux/shell/variables.ts'
import type { Context } from '../../simulator/process.ts'
import type { Outcome, TaskState, Token } from '../../simulator/task.ts'
import type { LogInEffect, RemoteNetworkRequestEffect } from '../shared/effects.ts'
import { ROOT_SHELL } from '../shared/new-shell.ts'
import type { Login } from './laptop.ts'
import { resolvePublicDns } from './laptop.ts'
import type { CommandLine, LineResult } from './line.ts'
import type { TerminalState } from './terminal-state.ts'

/**
 * Opens a login shell and blocks `waiter` until the user logs out.
 * @param command the `seq` of the command line under which the prompt is recorded
 */
export function pushLogin(
  { laptop }: TerminalState,
  { machine, user, shell }: LogInEffect,
  waiter: Token,
  command: number,
  context: Context,
): Outcome {
  const login: Login = Object.freeze({ machine, shell, waiter, ...(user === undefined ? {} : { user }) })
  laptop.logins = [...laptop.logins, login]
  context.trace({ type: 'output', command, stdout: '', stderr: '', prompt: formatPrompt(login) })
  return 'pending'
}

function formatPrompt({ machine, user = 'root', shell }: Login): string {
  const variables = new Variables(shell.variables)
  const directory = variables.get('PWD') ?? ''
  return `${user}@${machine}:${directory === variables.get('HOME') ? '~' : directory}${user === 'root' ? '#' : '$'} `
}

/** Returns the prompt of the current login, or an empty object in the laptop's shell. */
export function getLoginPrompt({ laptop }: TerminalState): { readonly prompt?: string } {
  const login = laptop.logins.at(-1)
  return login === undefined ? {} : { prompt: formatPrompt(login) }
}

type ExecutionTarget = Pick<CommandLine, 'shell' | 'machine' | 'user' | 'isIsolated'>

/** Returns the machine, user and saved shell state with which a typed line runs. */
export function getInteractiveTarget({ laptop }: TerminalState): ExecutionTarget {
  const login = laptop.logins.at(-1)
  if (login === undefined) return { shell: laptop.shell }
  const { shell, machine, user } = login
  return { shell, machine, ...(user === undefined ? {} : { user }) }
}

/**
 * Returns where non-interactive lines run: on a cluster machine if the terminal started logged in to one (the
 * console login), or else on the user's computer.
 */
export function getScriptTarget({ laptop }: TerminalState): ExecutionTarget {
  const consoleLogin = laptop.logins.find(({ waiter }) => waiter === null)
  return consoleLogin === undefined
    ? { shell: laptop.shell }
    : { shell: ROOT_SHELL, machine: consoleLogin.machine, isIsolated: true }
}

/**
 * Saves the shell state for the next line, unless the line ran in an isolated shell. If the line logged out,
 * returns the token of the program that opened the login. Otherwise, returns null.
 */
export function saveShellState({ laptop }: TerminalState, task: TaskState, result: LineResult): Token | null {
  const { machine, isIsolated } = task.args[0] as CommandLine
  const login = laptop.logins.at(-1)
  if (isIsolated === true) return null
  if (machine === undefined) {
    laptop.shell = result.shell
    return null
  }
  if (login === undefined) return null
  const outerLogins = laptop.logins.slice(0, -1)
  if (result.hasExited && login.waiter !== null) {
    laptop.logins = outerLogins
    return login.waiter
  }
  // The console login never ends, so `exit` only resets its shell.
  const shell = result.hasExited ? ROOT_SHELL : result.shell
  laptop.logins = [...outerLogins, Object.freeze({ ...login, shell })]
  return null
}

/** True if the task opened a login that is still active. */
export const isWaitingForLogout = ({ laptop }: TerminalState, task: number): boolean =>
  laptop.logins.some(({ waiter }) => waiter?.task === task)

/** Closes the login that a terminated task opened, and all logins nested in it. */
export function closeLogins({ laptop }: TerminalState, task: number): void {
  const index = laptop.logins.findIndex(({ waiter }) => waiter?.task === task)
  if (index >= 0) laptop.logins = laptop.logins.slice(0, index)
}

/** Sends a request from a machine. A machine without containers has the same view of the network as a computer outside the cluster. */
export function sendRequestFromMachine(
  { networkRequests }: TerminalState,
  { machine, request }: Pick<RemoteNetworkRequestEffect, 'machine' | 'request'>,
  token: Token,
  context: Context,
): Outcome {
  const network = networkProcessOf(machine)
  const isNode = context.hasProcess(network)
  const client = { address: getMachineAddress(machine), pod: '' }
  if ('name' in request) {
    if (!isNode) return { value: resolvePublicDns(request) }
    sendDnsRequest(networkRequests, client, network, request, token, context)
  } else if (isNode) sendNetworkRequest(networkRequests, client, network, request, token, context)
  else sendExternalRequest(networkRequests, request, token, context)
  return 'pending'
}

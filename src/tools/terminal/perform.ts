// Performs the terminal effects that commands yield: output, input, connections and jobs.

import { GET_PROFILE_EFFECT } from '../../cluster/api/profile.ts'
import { sendExternalRequest } from '../../cluster/network/pending-requests.ts'
import type { ProgramEffect } from '../../linux/shell/system.ts'
import type { DnsQuestion, NetworkRequest } from '../../linux/sockets/requests.ts'
import type { Context, Message } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import type { Effect, Outcome, TaskState, Token } from '../../simulator/task.ts'
import { handleWebRequest } from '../programs/lazy.ts'
import type { ComputerEffect } from '../shared/effects.ts'
import { startDockerCall, startMachineCall } from './connections/daemon-calls.ts'
import { setOnInterrupt } from './connections/interrupts.ts'
import {
  acceptConnection,
  connectLocally,
  findLocalPort,
  openPorts,
  sendPodRequest,
} from './connections/open-ports.ts'
import { nextChunk, openDockerStream, readProxiedStream, sendInput } from './connections/streams.ts'
import { closeWatch, nextEvent } from './connections/watches.ts'
import { waitForEditor, waitForLine } from './inputs.ts'
import { listRunningJobs, waitForJob } from './jobs.ts'
import { applyLaptopHosts, performProgramEffect } from './laptop.ts'
import type { Runner } from './line-lifecycle.ts'
import { commandSeqOf, killJob, startJob } from './line-lifecycle.ts'
import { pushLogin, sendRequestFromMachine } from './logins.ts'
import type { TerminalState } from './terminal-state.ts'

/** The machine name that refers to the user's computer. */
const LAPTOP = ''

export function performTerminalEffect(
  runner: Runner,
  state: TerminalState,
  effect: Effect,
  token: Token,
  context: Context,
  task: TaskState,
): Outcome {
  if (effect.effect === GET_PROFILE_EFFECT.effect) return { value: state.profile }
  const computerEffect = effect as ComputerEffect
  switch (computerEffect.effect) {
    case 'print':
      context.trace({
        type: 'output',
        command: commandSeqOf(state, task),
        stdout: computerEffect.stdout,
        stderr: computerEffect.stderr,
      })
      return { value: undefined }
    case 'now':
      return { value: context.now }
    case 'next-event':
      return nextEvent(state, computerEffect, token, context)
    case 'close-watch':
      closeWatch(state, computerEffect.watch, context)
      return { value: undefined }
    case 'next-part':
      return nextChunk(state, computerEffect.streams, token)
    case 'open-docker-stream':
      return { value: openDockerStream(state, computerEffect, token, context) }
    case 'on-interrupt':
      return setOnInterrupt(state.daemons, token.task, computerEffect.call)
    case 'send-input':
      sendInput(state, computerEffect.stream, computerEffect.stdin, context)
      return { value: undefined }
    case 'read-line':
      return waitForLine(state, computerEffect.prompt, token, commandSeqOf(state, task), context)
    case 'edit-text':
      return waitForEditor(state, computerEffect, token, commandSeqOf(state, task), context)
    case 'open-ports':
      return openPorts(state, computerEffect, task)
    case 'accept-connection':
      return acceptConnection(state, token, commandSeqOf(state, task), context)
    case 'respond-to-connection':
      runner.resolve(state, computerEffect.waiter, computerEffect.response, context)
      return { value: undefined }
    case 'call-docker':
      return startDockerCall(state.daemons, computerEffect.call, token, context)
    case 'call-machine':
      return startMachineCall(state.daemons, computerEffect, token, context)
    case 'log-in':
      return pushLogin(state, computerEffect, token, commandSeqOf(state, task), context)
    case 'start-on':
      return { value: startJob(runner, state, computerEffect, task, context) }
    case 'request-from-machine':
      return routeNetworkRequest(
        runner,
        state,
        computerEffect.machine,
        computerEffect.request,
        token,
        context,
      )
    case 'request-pod':
      return sendPodRequest(state, computerEffect, token, context)
    case 'import-image':
      context.send(processId(`${computerEffect.node}/containerd`), {
        type: 'import-image',
        image: computerEffect.image,
      } as Message)
      return { value: undefined }
    default:
      return performShellEffect(runner, state, effect as ProgramEffect, token, context, task)
  }
}

/**
 * Routes a program's request to the simulated web, to a command that is listening on the port, or to the
 * cluster.
 * @param machine the machine on which the program runs, or `LAPTOP`
 */
function routeNetworkRequest(
  runner: Runner,
  state: TerminalState,
  machine: string,
  request: NetworkRequest | DnsQuestion,
  token: Token,
  context: Context,
): Outcome {
  if ('name' in request) return sendRequestFromMachine(state, { machine, request }, token, context)
  const page = handleWebRequest(context.lazyCode, request)
  if (page !== null) return { value: page }
  const resolve = (waiter: Token, value: unknown): void => runner.resolve(state, waiter, value, context)
  if (request.readsStream !== undefined && findLocalPort(state, machine, request) !== undefined)
    return readProxiedStream(state, request.readsStream, request.timeoutSeconds, token, context)
  if (connectLocally(state, machine, request, token, resolve)) return 'pending'
  if (machine !== LAPTOP) return sendRequestFromMachine(state, { machine, request }, token, context)
  sendExternalRequest(
    state.networkRequests,
    applyLaptopHosts(state.laptop, request, context.clock),
    token,
    context,
  )
  return 'pending'
}

function performShellEffect(
  runner: Runner,
  state: TerminalState,
  effect: ProgramEffect,
  token: Token,
  context: Context,
  task: TaskState,
): Outcome {
  if (effect.effect === 'program-start') return { value: startJob(runner, state, effect, task, context) }
  if (effect.effect === 'program-wait')
    return waitForJob(state.laptop.jobs, state.tasks, effect, token, context)
  if (effect.effect === 'program-request')
    return routeNetworkRequest(runner, state, LAPTOP, effect.request, token, context)
  if (effect.effect === 'program-input')
    return waitForLine(state, effect.prompt, token, commandSeqOf(state, task), context)
  // `kill` only records its targets. The jobs are terminated after the effect has been performed.
  const exitCodeByKilledPid = new Map<number, number>()
  const processes = {
    running: listRunningJobs(state.tasks),
    kill: (pid: number, exitCode: number) => exitCodeByKilledPid.set(pid, exitCode),
  }
  const outcome = performProgramEffect(
    state.laptop,
    effect,
    token,
    context,
    processes,
    (descriptor, text) => {
      const [stdout, stderr] = descriptor === 1 ? [text, ''] : ['', text]
      context.trace({ type: 'output', command: commandSeqOf(state, task), stdout, stderr })
    },
  )
  for (const [pid, exitCode] of exitCodeByKilledPid) killJob(runner, state, pid, exitCode, context)
  return outcome
}

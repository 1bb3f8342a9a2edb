// The user's terminal as a simulated process. Each command line is a task, whose output is recorded as
// `output` events under the command's sequence number. Several commands may run concurrently. Models kubectl
// 1.35. `runLine` is injected so that the backend can load the commands lazily.

import { RELEASE } from '../../cluster/api/release.ts'
import { Client } from '../../cluster/client/index.ts'
import {
  createPendingRequests,
  isNetworkResponse,
  matchResponse,
} from '../../cluster/network/pending-requests.ts'
import { isRequestStreamMessage } from '../../cluster/network/request-streams.ts'
import type { TrafficRequest } from '../../cluster/network/traffic.ts'
import type { Context, Delivery, Message, ProcessDefinition } from '../../simulator/process.ts'
import type { Task } from '../../simulator/task.ts'
import { createTaskTable, TaskRunner } from '../../simulator/task.ts'
import { assertIdentified, isApiEffect } from '../shared/identity.ts'
import type { CancelProxyMessage, ForwardStdinMessage, ProxyMessage } from './connections/api-proxy.ts'
import { cancelProxiedRequest, forwardStdin, handleProxied, proxyRequest } from './connections/api-proxy.ts'
import type { CallCompletion } from './connections/daemon-calls.ts'
import { completeCall, createDaemonCalls, isCallCompletion } from './connections/daemon-calls.ts'
import { handleExternalClientCall } from './connections/external-client-call.ts'
import type { ForwardMessage } from './connections/open-ports.ts'
import { forward } from './connections/open-ports.ts'
import type { EnableProgramCallsMessage, ProgramResponseMessage } from './connections/program-calls.ts'
import { callProgram, completeProgramCall } from './connections/program-calls.ts'
import { handleStream, openStream } from './connections/streams.ts'
import { handleWatch, openWatch } from './connections/watches.ts'
import type { WaitTimeoutMessage } from './jobs.ts'
import { handleWaitTimeout } from './jobs.ts'
import type { WakeMessage } from './laptop.ts'
import { createLaptopState } from './laptop.ts'
import type { CommandLine, LineResult } from './line.ts'
import { createPanicRecovery } from './line.ts'
import type { Runner } from './line-lifecycle.ts'
import { finishLine, interrupt, startLine, startScript } from './line-lifecycle.ts'
import { performTerminalEffect } from './perform.ts'
import type {
  InterruptMessage,
  LineMessage,
  ScriptMessage,
  TerminalConfig,
  TerminalState,
} from './terminal-state.ts'

const USER_AGENT = `kubectl/${RELEASE} (linux/amd64) kubernetes/vitrine`

type RunLine = (commandLine: CommandLine) => Task<LineResult>

interface TerminalRuntime {
  readonly client: Client<TerminalState>
  readonly runner: Runner
}

function createRuntime(runLine: RunLine): TerminalRuntime {
  const client: Client<TerminalState> = new Client<TerminalState>({
    state: (state) => state.client,
    informers: [],
    onChange() {},
    onSynced() {},
    onResolved: (state, token, value, context) => runner.resolve(state, token, value, context),
  })
  const runner: Runner = new TaskRunner<TerminalState>({
    functions: { runLine },
    table: (state) => state.tasks,
    perform(state, effect, token, context, task) {
      if (isApiEffect(effect)) {
        assertIdentified(effect)
        if (effect.effect === 'open-watch') return openWatch(state, effect, token, context)
        if (effect.effect === 'open-stream') return openStream(state, effect, token, context)
      }
      return (
        client.perform(state, effect, token, context) ??
        performTerminalEffect(runner, state, effect, token, context, task)
      )
    },
    recovery: ({ args }) => createPanicRecovery(args[0] as CommandLine),
    finished: (state, task, result, context) =>
      finishLine(runner, state, task, result as LineResult, context),
  })
  return { client, runner }
}

/** Messages from the user, or from a program outside the cluster. */
type CommandMessage =
  | LineMessage
  | ScriptMessage
  | InterruptMessage
  | ProxyMessage
  | ForwardStdinMessage
  | ForwardMessage
  | CancelProxyMessage
  | EnableProgramCallsMessage
  | ProgramResponseMessage

function handle(runtime: TerminalRuntime, state: TerminalState, delivery: Delivery, context: Context): void {
  const { client, runner } = runtime
  const message = delivery.message as
    | CommandMessage
    | CallCompletion
    | WakeMessage
    | WaitTimeoutMessage
    | TrafficRequest
    | { readonly type: 'start' }
  // A `kubectl` message carries any command line. `reach-programs` enables requests from the cluster to real
  // programs on this computer.
  if (message.type === 'start') client.start(state, context)
  else if (message.type === 'kubectl') startLine(runner, state, message, context)
  else if (message.type === 'script') startScript(runner, state, message, context)
  else if (message.type === 'program-wakes') runner.resolve(state, message.token, undefined, context)
  else if (message.type === 'wait-timeout')
    handleWaitTimeout(state.laptop.jobs, message, (token, value) =>
      runner.resolve(state, token, value, context),
    )
  else if (isCallCompletion(message))
    completeCall(state.daemons, message, (token, value) => runner.resolve(state, token, value, context))
  else if (message.type === 'interrupt') interrupt(runner, state, message, context)
  else if (message.type === 'proxy') proxyRequest(state, message, context)
  else if (message.type === 'pass-input') forwardStdin(state, message, context)
  else if (message.type === 'forward') forward(state, message, context)
  else if (message.type === 'hang-up') cancelProxiedRequest(state, message, context)
  else if (message.type === 'reach-programs') state.programCalls ??= {}
  else if (message.type === 'answer-call') completeProgramCall(state, message, context)
  else if (message.type === 'traffic-request')
    callProgram(state, delivery as Delivery<Message & TrafficRequest>, context)
  else if (isNetworkResponse(delivery)) handleNetworkResponse(runtime, state, delivery, context)
  else if (isRequestStreamMessage(delivery)) handleExternalClientCall(state, delivery, context)
  else if (!dispatchToConnection(runtime, state, delivery, context)) client.handle(state, delivery, context)
}

/** Delivers a network response to the local or external program that sent the request. */
function handleNetworkResponse(
  { runner }: TerminalRuntime,
  state: TerminalState,
  delivery: Delivery,
  context: Context,
): void {
  const match = matchResponse(state.networkRequests, delivery, context)
  if (match === null || match.waiter === null) return
  const { waiter, response } = match
  // A numeric waiter is an external program's command, whose response is recorded in the trace as
  // `passed-on`.
  if (typeof waiter !== 'number') runner.resolve(state, waiter, response, context)
  else context.trace({ type: 'passed-on', command: waiter, part: 'network', content: response })
}

/** Dispatches a delivery to a proxied request, stream or watch. Returns true if one of them consumed it. */
const dispatchToConnection = (
  { runner }: TerminalRuntime,
  state: TerminalState,
  delivery: Delivery,
  context: Context,
): boolean =>
  handleProxied(state, delivery, context) ||
  handleStream(state, delivery, (token, value) => runner.resolve(state, token, value, context)) ||
  handleWatch(state, delivery, (token, value) => runner.resolve(state, token, value, context))

export function terminalProcess(runLine: RunLine): ProcessDefinition<TerminalState, TerminalConfig> {
  const runtime = createRuntime(runLine)
  return {
    kind: 'kubectl',
    pingedServerKinds: ['kube-apiserver'],
    init: (_id, { apiserver, user, profile }, { now }) => ({
      client: runtime.client.init(apiserver, user, { userAgent: USER_AGENT, redials: true }),
      tasks: createTaskTable(),
      commands: {},
      watches: {},
      connections: {},
      inputs: {},
      ports: {},
      proxied: {},
      programCalls: null,
      networkRequests: createPendingRequests(now),
      streams: {},
      daemons: createDaemonCalls(now),
      laptop: createLaptopState(profile),
      profile,
    }),
    handle: (state, delivery, context) => handle(runtime, state, delivery, context),
  }
}

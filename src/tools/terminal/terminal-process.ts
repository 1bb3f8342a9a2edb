// The user's terminal as a process of the simulation. Each command line is a task. Its output is recorded as `output` events
// under the `seq` of the command. Models kubectl 1.35. Several commands may run at once. `runLine` is passed in, so a host can
// load the commands lazily.

import { ASK_PROFILE } from '../../cluster/api/profile.ts'
import { Client } from '../../cluster/client/index.ts'
import { askFromOutside, asking, heard, isAnswer } from '../../cluster/network/pending-requests.ts'
import { isForRequestStreams } from '../../cluster/network/request-streams.ts'
import type { TrafficRequest } from '../../cluster/network/traffic.ts'
import { deepFreeze } from '../../kernel/plain-data.ts'
import type { Context, Delivery, Message, ProcessDefinition } from '../../kernel/process.ts'
import { processId } from '../../kernel/process.ts'
import type { Effect, Outcome, Task, TaskState, Token } from '../../kernel/task.ts'
import { TaskRunner, taskTable } from '../../kernel/task.ts'
import { baseName } from '../../linux/files/files.ts'
import type { ProcessStart, ProgramEffect } from '../../linux/shell/system.ts'
import { END_OF_INPUT, INTERRUPT } from '../../linux/shell/system.ts'
import type { DnsQuestion, NetworkRequest } from '../../linux/sockets/requests.ts'
import { webPage } from '../programs/lazy.ts'
import type { ComputerEffect } from '../shared/effects.ts'
import type { CallEnd } from './connections/daemon-calls.ts'
import { askDocker, askMachine, daemonCalls, endCall, isCallEnd } from './connections/daemon-calls.ts'
import { externalClientCall } from './connections/external-client-call.ts'
import { passInterruptOn, setOnInterrupt } from './connections/interrupts.ts'
import type { ForwardMessage } from './connections/open-ports.ts'
import {
  askPod,
  closePorts,
  connectLocally,
  forward,
  openPorts,
  takeConnection,
} from './connections/open-ports.ts'
import type { HangUpMessage, PassInputMessage, ProxyMessage } from './connections/outside-requests.ts'
import { handleProxied, hangUp, passInput, passOn } from './connections/outside-requests.ts'
import type { AnswerCallMessage, ReachProgramsMessage } from './connections/program-calls.ts'
import { answerCall, callProgram } from './connections/program-calls.ts'
import {
  closeStreamsOf,
  handleStream,
  nextPart,
  openDockerStream,
  openStream,
  sendInput,
} from './connections/streams.ts'
import { closeWatch, closeWatchesOf, handleWatch, nextEvent, openWatch } from './connections/watches.ts'
import { hearInput, waitForLine, waitForText } from './inputs.ts'
import type { WaitOverMessage } from './jobs.ts'
import { jobEnded, lineOfJob, runningJobs, stopWaiting, waitForJob } from './jobs.ts'
import type { WakeMessage } from './laptop.ts'
import { byOwnNames, laptopState, newlyGiven, performProgram } from './laptop.ts'
import type { CommandLine, LineEnd } from './line.ts'
import { recoveryOf } from './line.ts'
import { askFrom, closeLogins, enter, isAway, keepShell, placeBeside, placeOf, sign } from './logins.ts'
import type {
  InterruptMessage,
  LineMessage,
  ScriptMessage,
  TerminalConfig,
  TerminalState,
} from './terminal-state.ts'
import { inNameOf } from './terminal-state.ts'

const USER_AGENT = 'kubectl/v1.35.0 (linux/amd64) kubernetes/vitrine'
const INTERRUPTED = 130

type RunLine = (commandLine: CommandLine) => Task<LineEnd>

interface Parts {
  readonly client: Client<TerminalState>
  readonly runner: TaskRunner<TerminalState>
}

function partsOf(runLine: RunLine): Parts {
  const client: Client<TerminalState> = new Client<TerminalState>({
    state: (state) => state.client,
    informers: [],
    onChange() {},
    onSynced() {},
    onResolved: (state, token, value, context) => runner.resolve(state, token, value, context),
  })
  const runner: TaskRunner<TerminalState> = new TaskRunner<TerminalState>({
    functions: { runLine },
    table: (state) => state.tasks,
    perform(state, asked, token, context, task) {
      const effect = inNameOf(state.speaking[task.id], asked)
      return (
        client.perform(state, effect, token, context) ?? perform(runner, state, effect, token, context, task)
      )
    },
    recovery: ({ args }) => recoveryOf(args[0] as CommandLine),
    finished(state, task, result, context) {
      const lineEnd = result as LineEnd
      const { exitCode, shell, goesOn, stderr } = lineEnd
      if (stderr !== undefined)
        context.trace({ type: 'output', command: commandOf(state, task), stdout: '', stderr })
      if (!goesOn) noteEnd(runner, state, task, exitCode, context)
      if (goesOn) return goOn(parts, state, task, shell, context)
      if ((task.args[0] as CommandLine).isBackground === true) return forget(parts, state, task.id, context)
      const command = commandOf(state, task)
      const waiter = keepShell(state, task, lineEnd)
      if (waiter === null) return end(parts, state, task.id, command, exitCode, context)
      // After leaving a machine, the output belongs to the line that opened the login.
      forget(parts, state, task.id, context)
      state.commands[waiter.task] = command
      runner.resolve(state, waiter, exitCode, context)
    },
  })
  const parts: Parts = { client, runner }
  return parts
}

/** Continues a long loop in a new task, so that no transcript grows without limit. */
function goOn(
  { runner }: Parts,
  state: TerminalState,
  task: TaskState,
  shell: LineEnd['shell'],
  context: Context,
): void {
  const command = commandOf(state, task)
  delete state.commands[task.id]
  state.commands[state.tasks.nextId] = command
  context.cause = command
  const { stdin, machine, isBeside } = task.args[0] as CommandLine
  const place = { ...(machine === undefined ? {} : { machine }), ...(isBeside === true ? { isBeside } : {}) }
  runner.start(state, 'runLine', [deepFreeze({ stdin, shell, ...place })], context)
}

/** The `seq` of the line that shows the task's output: the line that started the task, or the last input for it. */
const commandOf = (state: TerminalState, { id, cause }: Pick<TaskState, 'id' | 'cause'>): number =>
  state.commands[id] ?? cause

function perform(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  effect: Effect,
  token: Token,
  context: Context,
  task: TaskState,
): Outcome {
  if (effect.effect === ASK_PROFILE.effect) return { value: state.profile }
  const own = effect as ComputerEffect
  switch (own.effect) {
    case 'print':
      context.trace({
        type: 'output',
        command: commandOf(state, task),
        stdout: own.stdout,
        stderr: own.stderr,
      })
      return { value: undefined }
    case 'now':
      return { value: context.now }
    case 'open-watch':
      return openWatch(state, own, token, context)
    case 'next-event':
      return nextEvent(state, own, token, context)
    case 'close-watch':
      closeWatch(state, own.watch, context)
      return { value: undefined }
    case 'open-stream':
      return openStream(state, own, token, context)
    case 'next-part':
      return nextPart(state, own.streams, token)
    case 'open-docker-stream':
      return { value: openDockerStream(state, own, token, context) }
    case 'on-interrupt':
      return setOnInterrupt(state.daemons, token.task, own.call)
    case 'send-input':
      sendInput(state, own.stream, own.stdin, context)
      return { value: undefined }
    case 'read-line':
      return waitForLine(state, own.prompt, token, commandOf(state, task), context)
    case 'edit-text':
      return waitForText(state, own, token, commandOf(state, task), context)
    case 'open-ports':
      return openPorts(state, own, task)
    case 'take-connection':
      return takeConnection(state, token, commandOf(state, task), context)
    case 'answer-connection':
      runner.resolve(state, own.waiter, own.answer, context)
      return { value: undefined }
    case 'ask-docker':
      return askDocker(state.daemons, own.call, token, context)
    case 'ask-machine':
      return askMachine(state.daemons, own, token, context)
    case 'log-in':
      return enter(state, own, token, commandOf(state, task), context)
    case 'start-on':
      return { value: beginBeside(runner, state, own.process, task, context, own.machine) }
    case 'ask-from':
      return askNetwork(runner, state, own.machine, own.request, token, context)
    case 'ask-pod':
      return askPod(state, own, token, context)
    case 'speak-as':
      state.speaking[task.id] = own.headers
      return { value: undefined }
    case 'import-image':
      context.send(processId(`${own.node}/containerd`), { type: 'import-image', image: own.image } as Message)
      return { value: undefined }
    default:
      return performForShell(runner, state, effect as ProgramEffect, token, context, task)
  }
}

/** The most commands that may run at once. */
const MAX_BESIDE = 20

/** Tells waiting commands that a job has ended. */
function noteEnd(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  { id, args }: TaskState,
  exitCode: number,
  context: Context,
): void {
  if ((args[0] as CommandLine).job === undefined) return
  const resolve = (token: Token, value: unknown): void => runner.resolve(state, token, value, context)
  jobEnded(state.laptop.jobs, state.tasks, id, exitCode, resolve)
}

/**
 * Starts a background job, as with `&`. Its output belongs to the line that started it. Returns the job's process id, or 0 if
 * too many are running.
 */
function beginBeside(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  process: ProcessStart,
  parent: TaskState,
  context: Context,
  machine?: string,
): number {
  if (Object.keys(state.commands).length >= MAX_BESIDE) return 0
  const id = state.tasks.nextId
  state.commands[id] = commandOf(state, parent)
  const line = lineOfJob(process, state.tasks, parent, context.clock)
  const place = machine === undefined ? {} : { machine }
  runner.start(state, 'runLine', [deepFreeze({ ...line, ...place })], context)
  return id
}

/**
 * Sends a program's request: to the web, to a command that has opened the port, or to the cluster.
 * @param machine the name of the machine with the program; empty: the user's computer
 */
function askNetwork(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  machine: string,
  request: NetworkRequest | DnsQuestion,
  token: Token,
  context: Context,
): Outcome {
  if ('name' in request) return askFrom(state, { machine, request }, token, context)
  const page = webPage(context.lazyCode, request)
  if (page !== null) return { value: page }
  const resolve = (waiter: Token, value: unknown): void => runner.resolve(state, waiter, value, context)
  if (connectLocally(state, machine, request, token, resolve)) return 'pending'
  if (machine !== '') return askFrom(state, { machine, request }, token, context)
  askFromOutside(state.asking, byOwnNames(state.laptop, request, context.clock), token, context)
  return 'pending'
}

function performForShell(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  effect: ProgramEffect,
  token: Token,
  context: Context,
  task: TaskState,
): Outcome {
  if (effect.effect === 'program-start')
    return { value: beginBeside(runner, state, effect.process, task, context) }
  if (effect.effect === 'program-wait')
    return waitForJob(state.laptop.jobs, state.tasks, effect, token, context)
  if (effect.effect === 'program-request')
    return askNetwork(runner, state, '', effect.request, token, context)
  if (effect.effect === 'program-input')
    return waitForLine(state, effect.prompt, token, commandOf(state, task), context)
  const killed = new Map<number, number>()
  const processes = { running: runningJobs(state.tasks), kill: killed.set.bind(killed) }
  const outcome = performProgram(state.laptop, effect, token, context, processes, (descriptor, text) => {
    const [stdout, stderr] = descriptor === 1 ? [text, ''] : ['', text]
    context.trace({ type: 'output', command: commandOf(state, task), stdout, stderr })
  })
  for (const [pid, exitCode] of killed) endJob(runner, state, pid, exitCode, context)
  return outcome
}

function endJob(
  runner: TaskRunner<TerminalState>,
  state: TerminalState,
  pid: number,
  exitCode: number,
  context: Context,
): void {
  const task = state.tasks.running.get(pid)
  if (task === undefined) return
  runner.cancel(state, pid)
  forget({ runner }, state, pid, context)
  noteEnd(runner, state, task, exitCode, context)
}

function forget(
  { runner }: Pick<Parts, 'runner'>,
  state: TerminalState,
  task: number,
  context: Context,
): void {
  closePorts(state, task, (waiter, value) => runner.resolve(state, waiter, value, context))
  closeWatchesOf(state, task, context)
  closeStreamsOf(state, task, context)
  closeLogins(state, task)
  delete state.inputs[task]
  delete state.commands[task]
  delete state.speaking[task]
}

function end(
  parts: Pick<Parts, 'runner'>,
  state: TerminalState,
  task: number,
  command: number,
  exitCode: number,
  context: Context,
): void {
  forget(parts, state, task, context)
  context.trace({ type: 'output', command, stdout: '', stderr: '', exitCode, ...sign(state) })
}

function start(parts: Parts, state: TerminalState, message: LineMessage, context: Context): void {
  if (message.typed === true && message.line === INTERRUPT) return interruptNewest(parts, state, context)
  if (message.typed === true && takeInput(parts, state, message, context)) return
  const { stdin = null, typed = false } = message
  const place = typed ? placeOf(state) : placeBeside(state)
  // ^D ends a login shell.
  const line = place.machine !== undefined && message.line === END_OF_INPUT ? 'exit' : message.line
  const files = newlyGiven(state.laptop, message.files)
  begin(parts, state, { ...place, stdin, isTyped: typed, files }, line, context)
}

function begin(
  { runner }: Parts,
  state: TerminalState,
  { files, ...place }: CommandLine,
  script: string,
  context: Context,
): void {
  const line: CommandLine = deepFreeze({
    ...place,
    shell: { ...place.shell, script, next: 0 },
    ...(files === undefined || files.length === 0 ? {} : { files }),
  })
  // Note the command first. A short one has already ended when `start` returns, and must not be listed as running then.
  state.commands[state.tasks.nextId] = context.cause
  runner.start(state, 'runLine', [line], context)
}

/** Starts a script with nothing to read. Messages of its shell have its name. */
function startScript(
  parts: Parts,
  state: TerminalState,
  { name, text, files }: ScriptMessage,
  context: Context,
): void {
  const { shell, ...place } = placeBeside(state)
  const named = { ...shell, name: `${state.profile.scriptFolder ?? '/tmp'}/${baseName(name)}` }
  begin(parts, state, { ...place, shell: named, stdin: '', isBeside: true, files }, text, context)
}

function interrupt(
  parts: Parts,
  state: TerminalState,
  { command }: Pick<InterruptMessage, 'command'>,
  context: Context,
): void {
  for (const [id, running] of Object.entries(state.commands)) {
    if (running !== command) continue
    parts.runner.cancel(state, Number(id))
    passInterruptOn(state.daemons, Number(id), context)
    end(parts, state, Number(id), command, INTERRUPTED, context)
  }
}

/** ^C ends the newest command that still runs in the foreground. */
function interruptNewest(parts: Parts, state: TerminalState, context: Context): void {
  const typed = context.cause
  const isAtTerminal = (id: string): boolean => {
    const [line] = state.tasks.running.get(Number(id))?.args ?? []
    return (line as CommandLine | undefined)?.isBackground !== true && !isAway(state, Number(id))
  }
  const newest = Object.keys(state.commands).findLast(isAtTerminal)
  if (newest !== undefined) interrupt(parts, state, { command: state.commands[newest] ?? 0 }, context)
  context.trace({ type: 'output', command: typed, stdout: '', stderr: '', exitCode: 0 })
}

/** Passes a line to the program that waits for input. Its later output belongs to this line. Returns false if no program waits. */
function takeInput({ runner }: Parts, state: TerminalState, message: LineMessage, context: Context): boolean {
  const heard = hearInput(state, message)
  if (heard === null) return false
  state.commands[heard.token.task] = context.cause
  runner.resolve(state, heard.token, heard.value, context)
  return true
}

/** Messages from the user, or from a program outside the cluster. */
type Order =
  | LineMessage
  | ScriptMessage
  | InterruptMessage
  | ProxyMessage
  | PassInputMessage
  | ForwardMessage
  | HangUpMessage
  | ReachProgramsMessage
  | AnswerCallMessage

function handle(parts: Parts, state: TerminalState, delivery: Delivery, context: Context): void {
  const { client } = parts
  const message = delivery.message as
    | Order
    | CallEnd
    | WakeMessage
    | WaitOverMessage
    | TrafficRequest
    | { readonly type: 'start' }
  if (message.type === 'start') client.start(state, context)
  else if (message.type === 'kubectl') start(parts, state, message, context)
  else if (message.type === 'script') startScript(parts, state, message, context)
  else if (message.type === 'program-wakes') parts.runner.resolve(state, message.token, undefined, context)
  else if (message.type === 'wait-over')
    stopWaiting(state.laptop.jobs, message, (token, value) =>
      parts.runner.resolve(state, token, value, context),
    )
  else if (isCallEnd(message))
    endCall(state.daemons, message, (token, value) => parts.runner.resolve(state, token, value, context))
  else if (message.type === 'interrupt') interrupt(parts, state, message, context)
  else if (message.type === 'proxy') passOn(state, message, context)
  else if (message.type === 'pass-input') passInput(state, message, context)
  else if (message.type === 'forward') forward(state, message, context)
  else if (message.type === 'hang-up') hangUp(state, message, context)
  else if (message.type === 'reach-programs') state.calls ??= {}
  else if (message.type === 'answer-call') answerCall(state, message, context)
  else if (message.type === 'traffic-request')
    callProgram(state, delivery as Delivery<Message & TrafficRequest>, context)
  else if (isAnswer(delivery)) answered(parts, state, delivery, context)
  else if (isForRequestStreams(delivery)) externalClientCall(state, delivery, context)
  else if (!isForCommand(parts, state, delivery, context)) client.handle(state, delivery, context)
}

/** Passes on the answer to a request that a program on this computer has sent. */
function answered({ runner }: Parts, state: TerminalState, delivery: Delivery, context: Context): void {
  const one = heard(state.asking, delivery, context)
  if (one === null || one.waiter === null) return
  const { waiter, answer } = one
  if (typeof waiter !== 'number') runner.resolve(state, waiter, answer, context)
  else context.trace({ type: 'passed-on', command: waiter, part: 'network', content: answer })
}

/** True if the message was for a program outside the cluster, or for a stream or watch of a running command. */
const isForCommand = (
  { runner }: Parts,
  state: TerminalState,
  delivery: Delivery,
  context: Context,
): boolean =>
  handleProxied(state, delivery, context) ||
  handleStream(state, delivery, (token, value) => runner.resolve(state, token, value, context)) ||
  handleWatch(state, delivery, (token, value) => runner.resolve(state, token, value, context))

export function terminalProcess(runLine: RunLine): ProcessDefinition<TerminalState, TerminalConfig> {
  const parts = partsOf(runLine)
  return {
    kind: 'kubectl',
    pings: ['kube-apiserver'],
    init: (_id, { apiserver, user, profile }, { now }) => ({
      client: parts.client.init(apiserver, user, { userAgent: USER_AGENT, redials: true }),
      tasks: taskTable(),
      commands: {},
      speaking: {},
      watches: {},
      connections: {},
      inputs: {},
      ports: {},
      proxied: {},
      calls: null,
      asking: asking(now),
      streams: {},
      daemons: daemonCalls(now),
      laptop: laptopState(profile),
      profile,
    }),
    handle: (state, delivery, context) => handle(parts, state, delivery, context),
  }
}

// Manages the lifecycle of a command line. It runs as a task, may start jobs and read input, and ends by
// exiting, ^C or `kill`. `state.commands` maps each task to the line under which its output is recorded.

import { baseName } from '../../linux/files/files.ts'
import type { ProcessStart } from '../../linux/shell/system.ts'
import { END_OF_INPUT, INTERRUPT } from '../../linux/shell/system.ts'
import { deepFreeze } from '../../simulator/plain-data.ts'
import type { Context } from '../../simulator/process.ts'
import type { TaskRunner, TaskState, Token } from '../../simulator/task.ts'
import { forwardInterrupt } from './connections/interrupts.ts'
import { closePorts } from './connections/open-ports.ts'
import { closeTaskStreams } from './connections/streams.ts'
import { closeTaskWatches } from './connections/watches.ts'
import { deliverInput } from './inputs.ts'
import { buildJobCommandLine, handleJobExit } from './jobs.ts'
import { updateAttachedFiles } from './laptop.ts'
import type { CommandLine, LineResult } from './line.ts'
import {
  closeLogins,
  getInteractiveTarget,
  getLoginPrompt,
  getScriptTarget,
  isWaitingForLogout,
  saveShellState,
} from './logins.ts'
import type { InterruptMessage, LineMessage, ScriptMessage, TerminalState } from './terminal-state.ts'

export type Runner = TaskRunner<TerminalState>

const SIGINT_EXIT_CODE = 130
/** No new job is started while this many commands are running. */
const MAX_CONCURRENT_COMMANDS = 20

/**
 * Returns the sequence number of the line under which the task's output is recorded: the line that started
 * the task, or the last line typed as its input.
 */
export const commandSeqOf = (state: TerminalState, { id, cause }: Pick<TaskState, 'id' | 'cause'>): number =>
  state.commands[id] ?? cause

type LineTarget = Pick<CommandLine, 'machine' | 'user'>

const pickTarget = ({ machine, user }: LineTarget): LineTarget => ({
  ...(machine === undefined ? {} : { machine }),
  ...(user === undefined ? {} : { user }),
})

export function startLine(
  runner: Runner,
  state: TerminalState,
  message: LineMessage,
  context: Context,
): void {
  if (message.typed === true && message.line === INTERRUPT) return interruptNewest(runner, state, context)
  if (message.typed === true && tryDeliverInput(runner, state, message, context)) return
  const { stdin = null, typed = false } = message
  const target = typed ? getInteractiveTarget(state) : getScriptTarget(state)
  // ^D ends a login shell.
  const line = target.machine !== undefined && message.line === END_OF_INPUT ? 'exit' : message.line
  const files = updateAttachedFiles(state.laptop, message.files)
  startLineTask(runner, state, { ...target, stdin, isTyped: typed, files }, line, context)
}

function startLineTask(
  runner: Runner,
  state: TerminalState,
  { files, ...target }: CommandLine,
  script: string,
  context: Context,
): void {
  const line: CommandLine = deepFreeze({
    ...target,
    shell: { ...target.shell, script, next: 0 },
    ...(files === undefined || files.length === 0 ? {} : { files }),
  })
  // Register the command first. A short command finishes before `runner.start` returns, so registering it
  // afterwards would leave a stale entry.
  state.commands[state.tasks.nextId] = context.cause
  runner.start(state, 'runLine', [line], context)
}

/**
 * Starts a script with empty stdin. The shell is named after the script, so that error messages include the
 * script's path.
 */
export function startScript(
  runner: Runner,
  state: TerminalState,
  { name, text, files }: ScriptMessage,
  context: Context,
): void {
  const { shell, ...target } = getScriptTarget(state)
  const namedShell = { ...shell, name: `${state.profile.scriptDirectory ?? '/tmp'}/${baseName(name)}` }
  startLineTask(
    runner,
    state,
    { ...target, shell: namedShell, stdin: '', isIsolated: true, files },
    text,
    context,
  )
}

/**
 * Starts a background job, as with `&`. Its output belongs to the line that started it. Returns the job's process id, or 0 if
 * too many are running.
 */
export function startJob(
  runner: Runner,
  state: TerminalState,
  start: LineTarget & { readonly process: ProcessStart },
  parent: TaskState,
  context: Context,
): number {
  if (Object.keys(state.commands).length >= MAX_CONCURRENT_COMMANDS) return 0
  const id = state.tasks.nextId
  state.commands[id] = commandSeqOf(state, parent)
  const line = buildJobCommandLine(start.process, state.tasks, parent, context.clock)
  runner.start(state, 'runLine', [deepFreeze({ ...line, ...pickTarget(start) })], context)
  return id
}

export function interrupt(
  runner: Runner,
  state: TerminalState,
  { command }: Pick<InterruptMessage, 'command'>,
  context: Context,
): void {
  for (const [id, commandSeq] of Object.entries(state.commands)) {
    if (commandSeq !== command) continue
    runner.cancel(state, Number(id))
    forwardInterrupt(state.daemons, Number(id), context)
    endCommand(runner, state, Number(id), command, SIGINT_EXIT_CODE, context)
  }
}

/** Handles ^C by interrupting the most recent foreground command. */
function interruptNewest(runner: Runner, state: TerminalState, context: Context): void {
  const interruptSeq = context.cause
  const isForeground = (id: string): boolean => {
    const [line] = state.tasks.running.get(Number(id))?.args ?? []
    return (line as CommandLine | undefined)?.isBackground !== true && !isWaitingForLogout(state, Number(id))
  }
  const newestTaskId = Object.keys(state.commands).findLast(isForeground)
  if (newestTaskId !== undefined)
    interrupt(runner, state, { command: state.commands[newestTaskId] ?? 0 }, context)
  context.trace({ type: 'output', command: interruptSeq, stdout: '', stderr: '', exitCode: 0 })
}

/**
 * Passes a line to the program that is waiting for input, whose subsequent output is then recorded under that
 * line. Returns false if no program is waiting.
 */
function tryDeliverInput(
  runner: Runner,
  state: TerminalState,
  message: LineMessage,
  context: Context,
): boolean {
  const input = deliverInput(state, message)
  if (input === null) return false
  state.commands[input.token.task] = context.cause
  runner.resolve(state, input.token, input.value, context)
  return true
}

/**
 * Handles a completed task, which normally ends its command line. The exceptions are a line that continues in
 * a new task, and a logout, which resumes the program that opened the login.
 */
export function finishLine(
  runner: Runner,
  state: TerminalState,
  task: TaskState,
  result: LineResult,
  context: Context,
): void {
  const { exitCode, shell, continuesInNewTask, stderr } = result
  if (stderr !== undefined)
    context.trace({ type: 'output', command: commandSeqOf(state, task), stdout: '', stderr })
  if (continuesInNewTask) return continueInNewTask(runner, state, task, shell, context)
  notifyJobExit(runner, state, task, exitCode, context)
  if ((task.args[0] as CommandLine).isBackground === true) return cleanUpTask(runner, state, task.id, context)
  const command = commandSeqOf(state, task)
  const waiter = saveShellState(state, task, result)
  if (waiter === null) return endCommand(runner, state, task.id, command, exitCode, context)
  // After logout, the remaining output of the program that opened the login is recorded under the current
  // line.
  cleanUpTask(runner, state, task.id, context)
  state.commands[waiter.task] = command
  runner.resolve(state, waiter, exitCode, context)
}

/**
 * Continues a long loop in a new task, because a task records every effect result for replay and would
 * otherwise grow without limit.
 */
function continueInNewTask(
  runner: Runner,
  state: TerminalState,
  task: TaskState,
  shell: LineResult['shell'],
  context: Context,
): void {
  const command = commandSeqOf(state, task)
  delete state.commands[task.id]
  state.commands[state.tasks.nextId] = command
  context.cause = command
  const line = task.args[0] as CommandLine
  const { stdin, isIsolated } = line
  const target = { ...pickTarget(line), ...(isIsolated === true ? { isIsolated } : {}) }
  runner.start(state, 'runLine', [deepFreeze({ stdin, shell, ...target })], context)
}

/** If the task is a job, notifies the commands that are waiting for it. */
function notifyJobExit(
  runner: Runner,
  state: TerminalState,
  { id, args }: TaskState,
  exitCode: number,
  context: Context,
): void {
  if ((args[0] as CommandLine).job === undefined) return
  const resolve = (token: Token, value: unknown): void => runner.resolve(state, token, value, context)
  handleJobExit(state.laptop.jobs, state.tasks, id, exitCode, resolve)
}

export function killJob(
  runner: Runner,
  state: TerminalState,
  pid: number,
  exitCode: number,
  context: Context,
): void {
  const task = state.tasks.running.get(pid)
  if (task === undefined) return
  runner.cancel(state, pid)
  cleanUpTask(runner, state, pid, context)
  notifyJobExit(runner, state, task, exitCode, context)
}

function cleanUpTask(runner: Runner, state: TerminalState, task: number, context: Context): void {
  closePorts(state, task, (waiter, value) => runner.resolve(state, waiter, value, context))
  closeTaskWatches(state, task, context)
  closeTaskStreams(state, task, context, (reader, value) => runner.resolve(state, reader, value, context))
  closeLogins(state, task)
  delete state.inputs[task]
  delete state.commands[task]
}

function endCommand(
  runner: Runner,
  state: TerminalState,
  task: number,
  command: number,
  exitCode: number,
  context: Context,
): void {
  cleanUpTask(runner, state, task, context)
  context.trace({ type: 'output', command, stdout: '', stderr: '', exitCode, ...getLoginPrompt(state) })
}

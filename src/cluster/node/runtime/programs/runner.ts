// Runs programs in containers: each is a task, and this module performs its effects. A busy program gets a limited number of
// commands a second, so that an endless one harms nobody; a container has a limited number of processes.
import { assert } from '../../../../kernel/assert.ts'
import type { Micros } from '../../../../kernel/micros.ts'
import { micros, seconds } from '../../../../kernel/micros.ts'
import { deepFreeze } from '../../../../kernel/plain-data.ts'
import type { Context, Message } from '../../../../kernel/process.ts'
import type { Effect, Outcome, TaskState, Token } from '../../../../kernel/task.ts'
import { TaskRunner } from '../../../../kernel/task.ts'
import { baseName } from '../../../../linux/files/files.ts'
import { runProcess } from '../../../../linux/shell/process.ts'
import { FOREVER } from '../../../../linux/shell/programs/dates/durations.ts'
import { isShell } from '../../../../linux/shell/shell-program.ts'
import { signalNumber } from '../../../../linux/shell/signals.ts'
import type { ProcessEnd, ProcessStart, ProgramEffect, Signal } from '../../../../linux/shell/system.ts'
import { INTERRUPT, PANICKED } from '../../../../linux/shell/system.ts'
import { ASK_PROFILE } from '../../../api/profile.ts'
import { CONTAINER_PROGRAMS } from '../../../images/index.ts'
import type { Caller } from '../caller.ts'
import { askNetwork } from '../program-requests.ts'
import type { ContainerdState } from '../runtime-state.ts'
import { endsBy } from '../shim.ts'
import type { SandboxRecord } from '../store.ts'
import type { AskMachineEffect } from './ask-machine.ts'
import { askMachine } from './ask-machine.ts'
import { ContainerSystem } from './container-system.ts'
import { noteDiskUse } from './disk-use.ts'
import { reportProgram } from './file-reports.ts'
import { endLog, flush, promptFor, tellEnd } from './output.ts'
import { nextPid, processesAround } from './process-ids.ts'
import type { Listener, Process, Programs, RunningProgram, Waiting } from './program-state.ts'
import { inherited, innermost } from './program-state.ts'
import { programsOf } from './programs-of.ts'

/** The number of commands that a container may run at once, and the number that each second adds. */
const MAX_CREDIT = 20_000
const CREDIT_PER_SECOND = 500
const MAX_PROCESSES = 100
const KILLED = 137
/** The number of ended children whose exit codes a program can still ask for. */
const MAX_ENDED = 100

/** A program has waited long enough, unless it waits for something else by now. */
export interface ProgramWakesMessage extends Message {
  readonly type: 'program-wakes'
  readonly program: number
  readonly at: Micros
}

/** A user on the node sends a signal to a program. */
export interface SignalMessage extends Message {
  readonly type: 'signal-program'
  readonly container: string
  readonly pid: number
  readonly signal: Signal
}

const runner = new TaskRunner<ContainerdState>({
  functions: { runProgram: (start: ProcessStart, _program: number) => runProcess(start, CONTAINER_PROGRAMS) },
  table: (state) => programsOf(state).tasks,
  perform,
  finished,
  recovery: ({ args }) => ({
    during: (args[0] as ProcessStart).command.join(' '),
    result: { ...PANICKED, next: null },
  }),
})

interface Beginning {
  readonly container: string
  readonly parent: number
  readonly listener: Listener | null
  readonly caller: Caller | null
}

/** The program's `id`, though it may be over by now; null: the container has too many processes already. */
export function beginProgram(
  state: ContainerdState,
  start: ProcessStart,
  { container, parent, listener, caller }: Beginning,
  context: Context,
): number | null {
  const programs = programsOf(state)
  const own = [...programs.running.values()].filter((one) => one.container === container)
  if (own.length >= MAX_PROCESSES) return null
  const isFirst = parent === 0 && listener === null && caller === null
  const record = state.disk.containers.get(container)
  if (record === undefined) assert(false, 'a program begins in a container that is gone')
  const pid = nextPid(state, record, isFirst)
  const starter = programs.running.get(parent)
  const program: RunningProgram = {
    id: programs.nextId++,
    pid,
    isFirst,
    parent,
    container,
    command: start.command,
    startedAt: context.now,
    listener,
    caller,
    task: 0,
    waiting: null,
    input: [],
    inputIsOpen: start.input === 'open',
    foreground: [],
    fatal: null,
    dispositions: starter === undefined ? {} : inherited(innermost(starter)),
    signals: [],
    ended: {},
    ports: [],
    offer: null,
    written: [],
    stdout: '',
    stderr: '',
  }
  programs.running.set(program.id, program)
  runTask(state, program, deepFreeze(start), context)
  return program.id
}

function runTask(
  state: ContainerdState,
  program: RunningProgram,
  start: ProcessStart,
  context: Context,
): void {
  // A short program is over before `start` returns.
  program.task = programsOf(state).tasks.nextId
  program.waiting = null
  runner.start(state, 'runProgram', [start, program.id], context)
}

const programOf = (state: ContainerdState, task: TaskState): RunningProgram => {
  const program = programsOf(state).running.get(Number(task.args[1]))
  if (program === undefined) assert(false, 'a program runs that is not known')
  return program
}

// ── effects of programs ─────────────────────────────────────────────────────────────────────────────────────────────

/** The effects that never wait. */
const IMMEDIATE: ReadonlySet<string> = new Set(['program-step', 'program-start', 'program-listen'])

function perform(
  state: ContainerdState,
  given: Effect,
  token: Token,
  context: Context,
  task: TaskState,
): Outcome {
  if (given.effect === ASK_PROFILE.effect) return { value: state.disk.profile }
  const effect = given as ProgramEffect | AskMachineEffect
  const program = programOf(state, task)
  const { fatal } = program
  if (fatal !== null && !IMMEDIATE.has(effect.effect)) {
    program.fatal = null
    return { value: fatal }
  }
  switch (effect.effect) {
    case 'program-step':
      return takeStep(state, program, effect.run, context)
    case 'program-work': {
      const wait = spend(programsOf(state), program.container, effect.commands, context.now)
      return wait === 0
        ? NOTHING
        : waits(state, program, { what: 'time', token, until: after(wait, context) }, context)
    }
    case 'program-sleep':
      return waits(state, program, { what: 'time', token, until: after(effect.micros, context) }, context)
    case 'program-input':
      return readInput(state, program, effect.prompt, token, context)
    case 'program-start': {
      const { container, id: parent, listener } = program
      const { nextId } = programsOf(state)
      const begun = beginProgram(
        state,
        effect.process,
        { container, parent, listener, caller: null },
        context,
      )
      return { value: begun === null ? 0 : pidOf(state, program, nextId) }
    }
    case 'program-wait':
      return waitForChild(state, program, effect, token, context)
    case 'program-listen':
      return { value: listen(state, program, effect) }
    case 'ask-machine':
      return waits(state, program, askMachine(programsOf(state), effect.call, token, context), context)
    case 'program-request':
    case 'program-resolve': {
      const outcome = waits(state, program, { what: 'network', token, until: null }, context)
      askNetwork(state, program.container, sandboxOf(state, program), effect, token, context)
      return outcome
    }
  }
}

function sandboxOf({ disk }: ContainerdState, { container }: RunningProgram): SandboxRecord {
  const sandbox = disk.sandboxes.get(disk.containers.get(container)?.status.sandboxId ?? '')
  if (sandbox === undefined) assert(false, 'a program runs without a sandbox')
  return sandbox
}

/** The network has answered a program; or it is gone by now. */
export function programAnswered(
  state: ContainerdState,
  token: Token,
  answer: unknown,
  context: Context,
): void {
  for (const program of programsOf(state).running.values())
    if (program.waiting?.what === 'network' && isSame(program.waiting.token, token))
      return goOn(state, program, answer, context)
}

export function machineAnswered(state: ContainerdState, id: number, result: unknown, context: Context): void {
  for (const program of state.disk.programs?.running.values() ?? [])
    if (program.waiting?.call === id) return goOn(state, program, result, context)
}

const isSame = (one: Token, other: Token): boolean => one.task === other.task && one.part === other.part

const NOTHING: Outcome = Object.freeze({ value: undefined })

const after = (wait: number, { now }: Context): Micros | null => (wait >= FOREVER ? null : micros(now + wait))

function takeStep(
  state: ContainerdState,
  program: RunningProgram,
  run: Extract<ProgramEffect, { effect: 'program-step' }>['run'],
  context: Context,
): Outcome {
  const container = state.disk.containers.get(program.container)
  if (container === undefined) assert(false, 'a program runs in a container that is gone')
  const system = new ContainerSystem(state, program, container, context)
  const value = deepFreeze(run(system))
  for (const path of system.written)
    if (!program.written.includes(path)) program.written = [...program.written, path]
  if (system.movedMuch) noteDiskUse(state, container.status.podUid, context)
  for (const { pid, signal } of system.sent) sendSignal(state, program.container, pid, signal, context)
  return { value }
}

/** The time in microseconds before a container's next commands; 0: it can go on. */
function spend({ credits }: Programs, container: string, spent: number, now: Micros): number {
  const { commands, at } = credits.get(container) ?? { commands: MAX_CREDIT, at: now }
  const earned = ((now - at) / 1_000_000) * CREDIT_PER_SECOND
  const left = Math.min(MAX_CREDIT, commands + earned) - spent
  credits.set(container, Object.freeze({ commands: left, at: now }))
  return left >= 0 ? 0 : Math.ceil((-left / CREDIT_PER_SECOND) * 1_000_000)
}

function waits(
  state: ContainerdState,
  program: RunningProgram,
  waiting: Omit<Waiting, 'pid' | 'prompt'> & Partial<Waiting>,
  context: Context,
): Outcome {
  program.waiting = Object.freeze({ pid: 0, prompt: '', ...waiting })
  reportProgram(state, program, context)
  flush(state, program, context)
  if (waiting.until !== null) remind(program.id, waiting.until, context)
  return 'pending'
}

function remind(program: number, at: Micros, context: Context): void {
  const message: ProgramWakesMessage = { type: 'program-wakes', program, at }
  context.timer(micros(Math.max(0, at - context.now)), message, { continues: true })
}

function readInput(
  state: ContainerdState,
  program: RunningProgram,
  prompt: string,
  token: Token,
  context: Context,
): Outcome {
  const [first, ...rest] = program.input
  if (first !== undefined) {
    program.input = rest
    return { value: first }
  }
  if (!program.inputIsOpen) return { value: null }
  const outcome = waits(state, program, { what: 'input', token, until: null, prompt }, context)
  promptFor(state, program, prompt, context)
  return outcome
}

function waitForChild(
  state: ContainerdState,
  program: RunningProgram,
  { pid, most }: Extract<ProgramEffect, { effect: 'program-wait' }>,
  token: Token,
  context: Context,
): Outcome {
  const [noted] = innermost(program).signals
  if (noted !== undefined) return { value: -signalNumber(noted) }
  const known = endedChild(state, program, pid)
  if (known !== null) return { value: known }
  return waits(
    state,
    program,
    { what: 'child', token, pid, until: most === null ? null : after(most, context) },
    context,
  )
}

/** Null: it still runs. */
function endedChild(state: ContainerdState, program: RunningProgram, pid: number): number | null {
  if (pid < 0) return null
  const children = [...programsOf(state).running.values()].filter(({ parent }) => parent === program.id)
  if (pid === 0) return children.length === 0 ? 0 : null
  return children.some((child) => child.pid === pid) ? null : (program.ended[pid] ?? 127)
}

/** False: somebody in the Pod listens there already. */
function listen(
  state: ContainerdState,
  program: RunningProgram,
  { port, offer }: ProgramEffect & { readonly effect: 'program-listen' },
): boolean {
  const { containers } = state.disk
  const sandbox = containers.get(program.container)?.status.sandboxId
  for (const { status, behaviour } of containers.values())
    if (
      status.sandboxId === sandbox &&
      status.state === 'CONTAINER_RUNNING' &&
      behaviour.ports?.includes(port) === true
    )
      return false
  for (const other of programsOf(state).running.values())
    if (other.ports.includes(port) && containers.get(other.container)?.status.sandboxId === sandbox)
      return false
  program.ports = [...program.ports, port]
  program.offer = offer
  return true
}

// ── events for programs ─────────────────────────────────────────────────────────────────────────────────────────────

function goOn(state: ContainerdState, program: RunningProgram, value: unknown, context: Context): void {
  const { waiting } = program
  if (waiting === null) return
  program.waiting = null
  runner.resolve(state, waiting.token, value, context)
}

export function programWakes(
  state: ContainerdState,
  { program: id, at }: ProgramWakesMessage,
  context: Context,
): void {
  const program = programsOf(state).running.get(id)
  if (program?.waiting?.until === at)
    goOn(state, program, program.waiting.what === 'child' ? -1 : undefined, context)
}

/** @param text null: there will be no more */
export function typeInto(
  state: ContainerdState,
  program: RunningProgram,
  text: string | null,
  context: Context,
): void {
  if (text === INTERRUPT) return interrupt(state, program, context)
  if (text === null) program.inputIsOpen = false
  if (program.waiting?.what === 'input') goOn(state, program, text, context)
  else if (text !== null) program.input = [...program.input, text]
}

/** Handles ^C. The kernel protects the first process of a container, but a shell there ends its current command. */
function interrupt(state: ContainerdState, program: RunningProgram, context: Context): void {
  if (innermost(program).pid !== 1 || isShell(baseName(program.command[0] ?? '')))
    goOn(state, program, INTERRUPT, context)
}

/** Sends a signal to a process, by the pid that it has for the programs of this container. */
export function sendSignal(
  state: ContainerdState,
  container: string,
  pid: number,
  signal: Signal,
  context: Context,
): void {
  const record = state.disk.containers.get(container)
  if (record === undefined) return
  const place = processesAround(state, record).find((one) => one.pid === pid)?.container ?? ''
  for (const program of programsOf(state).running.values()) {
    if (program.container !== place) continue
    const process = [program, ...program.foreground].find((one) => one.pid === pid)
    if (process !== undefined) return deliver(state, program, process, signal, context)
  }
  // The process is no program. A server ends in good order.
  const { behaviour } = state.disk.containers.get(place) ?? {}
  if (behaviour === undefined) return
  if (behaviour.stopSeconds === null || signal === 'KILL') {
    if (pid !== 1) endsBy(state, place, 128 + signalNumber(signal), micros(0), context)
  } else if (signal === 'TERM' || signal === 'INT' || signal === 'QUIT')
    endsBy(state, place, behaviour.stopExitCode, seconds(behaviour.stopSeconds), context)
}

/** Sends SIGTERM to the first process of a container, if that is a program. */
export function askToStop(state: ContainerdState, container: string, context: Context): void {
  for (const program of state.disk.programs?.running.values() ?? [])
    if (program.container === container && program.isFirst)
      return deliver(state, program, program, 'TERM', context)
}

/** Every signal for a program comes here. The kernel protects PID 1 from the signals that it has no handler for. */
function deliver(
  state: ContainerdState,
  program: RunningProgram,
  process: Process,
  signal: Signal,
  context: Context,
): void {
  const disposition = signal === 'KILL' ? undefined : process.dispositions[signal]
  if (disposition === 'ignore' || (disposition === undefined && process.pid === 1)) return
  if (disposition === 'note') {
    if (!process.signals.includes(signal)) process.signals = [...process.signals, signal]
    // A shell runs its trap only after the command in the foreground, but `wait` ends at once.
    if (process === innermost(program) && program.waiting?.what === 'child')
      goOn(state, program, -signalNumber(signal), context)
    return
  }
  const exitCode = 128 + signalNumber(signal)
  if (disposition === undefined && process === program) return endProgram(state, program, exitCode, context)
  const fatal = Object.freeze({ killedPid: process.pid, exitCode })
  if (program.waiting === null) program.fatal = fatal
  else goOn(state, program, fatal, context)
}

function finished(state: ContainerdState, task: TaskState, result: unknown, context: Context): void {
  const { exitCode, next, stderr = '' } = result as ProcessEnd
  const program = programOf(state, task)
  program.stderr += stderr
  if (next !== null) return runTask(state, program, next, context)
  endProgram(state, program, exitCode, context)
}

/** The pid of a process that was just started. One that is over already has left it with its exit code. */
function pidOf(state: ContainerdState, parent: RunningProgram, id: number): number {
  const running = programsOf(state).running.get(id)
  return running?.pid ?? Math.max(0, ...Object.keys(parent.ended).map(Number))
}

/** The end of a program; the end of a container's first one is the end of the container. */
export function endProgram(
  state: ContainerdState,
  program: RunningProgram,
  exitCode: number,
  context: Context,
): void {
  const { running, tasks } = programsOf(state)
  running.delete(program.id)
  if (tasks.running.get(program.task) !== undefined) runner.cancel(state, program.task)
  reportProgram(state, program, context)
  tellEnd(state, program, exitCode, context)
  if (program.isFirst) return endsBy(state, program.container, exitCode, micros(0), context)
  const parent = running.get(program.parent)
  if (parent === undefined) return
  parent.ended[program.pid] = exitCode
  for (const old of Object.keys(parent.ended).slice(0, -MAX_ENDED)) delete parent.ended[Number(old)]
  const { waiting } = parent
  const known = waiting?.what === 'child' ? endedChild(state, parent, waiting.pid) : null
  if (known !== null) goOn(state, parent, known, context)
}

/** The container has ended, and all that ran in it. */
export function endProgramsOf(state: ContainerdState, container: string, context: Context): void {
  if (state.disk.programs === null) return
  const { running, tasks, credits } = state.disk.programs
  credits.delete(container)
  for (const program of [...running.values()]) {
    if (program.container !== container) continue
    running.delete(program.id)
    if (tasks.running.get(program.task) !== undefined) runner.cancel(state, program.task)
    tellEnd(state, program, KILLED, context)
  }
  endLog(state, container, context)
}

/** After the daemon was away: sets the timers of programs that wait for a time. */
export function rearmPrograms({ disk }: ContainerdState, context: Context): void {
  for (const { id, waiting } of disk.programs?.running.values() ?? [])
    if (waiting !== null && waiting.until !== null) remind(id, waiting.until, context)
}

// Blocks a program in a container until a deadline, input or a child's exit. Busy programs are also throttled
// to a fixed number of commands per second, so that an infinite loop can't stall the simulation. `runner.ts`
// resumes blocked programs.

import { FOREVER } from '../../../../linux/shell/programs/dates/durations.ts'
import { signalNumber } from '../../../../linux/shell/signals.ts'
import type { ProgramEffect } from '../../../../linux/shell/system.ts'
import type { Micros } from '../../../../simulator/micros.ts'
import { micros } from '../../../../simulator/micros.ts'
import type { Context, Message } from '../../../../simulator/process.ts'
import type { Outcome, Token } from '../../../../simulator/task.ts'
import type { ContainerdState } from '../runtime-state.ts'
import { ensurePrograms } from './ensure-programs.ts'
import { reportProgramWrites } from './file-reports.ts'
import { flushOutput, sendPrompt } from './output.ts'
import type { Programs, RunningProgram, WaitState } from './program-state.ts'
import { getActiveProcess } from './program-state.ts'

/** The capacity of a container's command budget, which refills at `COMMANDS_PER_SECOND`. */
const COMMAND_BURST = 20_000
const COMMANDS_PER_SECOND = 500

/** The timer for a wait's deadline. It is ignored if the program is now waiting for something else. */
export interface ProgramWakeupMessage extends Message {
  readonly type: 'program-wakes'
  readonly program: number
  readonly at: Micros
}

export const deadlineAfter = (delayMicros: number, { now }: Context): Micros | null =>
  delayMicros >= FOREVER ? null : micros(now + delayMicros)

/**
 * Deducts commands from the container's budget. Returns the microseconds to wait before running more, or 0 if
 * budget remains.
 */
export function chargeCommands(
  { commandBudgets }: Programs,
  container: string,
  commandCount: number,
  now: Micros,
): number {
  const { commands, at } = commandBudgets.get(container) ?? { commands: COMMAND_BURST, at: now }
  const refill = ((now - at) / 1_000_000) * COMMANDS_PER_SECOND
  const remaining = Math.min(COMMAND_BURST, commands + refill) - commandCount
  commandBudgets.set(container, Object.freeze({ commands: remaining, at: now }))
  return remaining >= 0 ? 0 : Math.ceil((-remaining / COMMANDS_PER_SECOND) * 1_000_000)
}

export function blockProgram(
  state: ContainerdState,
  program: RunningProgram,
  waiting: Omit<WaitState, 'pid' | 'prompt'> & Partial<WaitState>,
  context: Context,
): Outcome {
  program.waiting = Object.freeze({ pid: 0, prompt: '', ...waiting })
  reportProgramWrites(state, program, context)
  flushOutput(state, program, context)
  if (waiting.until !== null) setWakeupTimer(program.id, waiting.until, context)
  return 'pending'
}

function setWakeupTimer(program: number, at: Micros, context: Context): void {
  const message: ProgramWakeupMessage = { type: 'program-wakes', program, at }
  context.timer(micros(Math.max(0, at - context.now)), message, { continues: true })
}

export function readInput(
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
  const outcome = blockProgram(state, program, { kind: 'input', token, until: null, prompt }, context)
  sendPrompt(state, program, prompt, context)
  return outcome
}

/** Resolves to the child's exit code, or to the negated number of a signal that interrupts the wait. */
export function waitForChild(
  state: ContainerdState,
  program: RunningProgram,
  { pid, timeout }: Extract<ProgramEffect, { effect: 'program-wait' }>,
  token: Token,
  context: Context,
): Outcome {
  const [pendingSignal] = getActiveProcess(program).signals
  if (pendingSignal !== undefined) return { value: -signalNumber(pendingSignal) }
  const exitCode = getChildExitCode(state, program, pid)
  if (exitCode !== null) return { value: exitCode }
  return blockProgram(
    state,
    program,
    { kind: 'child', token, pid, until: timeout === null ? null : deadlineAfter(timeout, context) },
    context,
  )
}

/** The exit code of `wait` for a PID that isn't a child of the shell. */
const NOT_A_CHILD_EXIT_CODE = 127

/** Returns the exit code that `wait` reports for `pid` (see `WaitState.pid`), or null to keep waiting. */
export function getChildExitCode(
  state: ContainerdState,
  program: RunningProgram,
  pid: number,
): number | null {
  if (pid < 0) return null
  const children = [...ensurePrograms(state).running.values()].filter(({ parent }) => parent === program.id)
  if (pid === 0) return children.length === 0 ? 0 : null
  const isRunning = children.some((child) => child.pid === pid)
  return isRunning ? null : (program.childExitCodes[pid] ?? NOT_A_CHILD_EXIT_CODE)
}

/** Recreates the timers of waiting programs after containerd restarts. */
export function rearmPrograms({ disk }: ContainerdState, context: Context): void {
  for (const { id, waiting } of disk.programs?.running.values() ?? [])
    if (waiting !== null && waiting.until !== null) setWakeupTimer(id, waiting.until, context)
}

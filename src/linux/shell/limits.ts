// Limits on a process's string length, nesting depth and command count. A process that exceeds a limit exits
// with a clear message, at the same point in every JavaScript engine.
import type { Task } from '../../simulator/task.ts'
import { countSteps } from '../../simulator/work-meter.ts'
import { MAX_TEXT_LENGTH } from '../files/files.ts'
import { ShellError } from './control-flow.ts'
import type { Signal } from './system.ts'
import { work } from './system.ts'

/** The maximum nesting of functions, subshells and scripts. */
const MAX_DEPTH = 100
/** Executed commands are reported as CPU work in batches of this size. */
const COMMAND_BATCH_SIZE = 50
/**
 * The maximum number of commands per task, needed because a task records every command that it runs. Only a
 * top-level loop can continue in a new task.
 */
const MAX_COMMANDS = 100_000
/** The total that one program may read. Programs such as `sort` need many times as much memory as their input. */
export const MAX_INPUT_LENGTH = 2 * MAX_TEXT_LENGTH
const CHARACTERS_PER_STEP = 1_000

/**
 * Terminates the entire process, not just the subshell that hit the limit. Otherwise the process would start
 * the next subshell.
 */
export class LimitExceededError extends ShellError {}

/**
 * Returns `text`, or throws `LimitExceededError` if it is too long. Call this as a string grows, not only at
 * the end.
 */
export function enforceLengthLimit(text: string): string {
  countSteps(1 + text.length / CHARACTERS_PER_STEP)
  if (text.length <= MAX_TEXT_LENGTH) return text
  throw new LimitExceededError(`out of memory: a string is limited to ${MAX_TEXT_LENGTH} characters here`)
}

/** Tracks the command count and nesting depth of a process. Shared by all shells in that process. */
export class ProcessBudget {
  private pendingCommands = 0
  private totalCommands = 0
  private readonly initialDepth: number
  depth: number
  /** The number of shells that were started inside this process. */
  private shellCount = 0
  /** Signals that were sent to shells inside this process and that no trap has handled yet. */
  private pendingSignals: readonly { readonly pid: number; readonly signal: Signal }[] = []

  /**
   * @param depth the number of enclosing functions, subshells and processes, so that recursively spawned
   * processes also hit the limit
   */
  constructor(depth = 0) {
    this.depth = depth
    this.initialDepth = depth
  }

  /** True while a function, subshell or nested script is running. */
  get isNested(): boolean {
    return this.depth > this.initialDepth
  }

  /** Allocates a PID for a shell that runs inside this process. */
  nextPid(basePid: number): number {
    return basePid + ++this.shellCount
  }

  queueSignal(pid: number, signal: Signal): void {
    this.pendingSignals = [...this.pendingSignals, { pid, signal }]
  }

  takeSignals(pid: number | undefined): readonly Signal[] {
    if (this.pendingSignals.length === 0) return []
    const matches = this.pendingSignals.filter((entry) => entry.pid === pid)
    this.pendingSignals = this.pendingSignals.filter((entry) => entry.pid !== pid)
    return matches.map(({ signal }) => signal)
  }

  /**
   * Counts `commands` against the budget. The total is checked once per batch, and `LimitExceededError` is
   * thrown if it exceeds `MAX_COMMANDS`.
   */
  *spend(commands: number): Task<void> {
    this.pendingCommands += commands
    if (this.pendingCommands < COMMAND_BATCH_SIZE) return
    const batchSize = this.pendingCommands
    this.pendingCommands = 0
    this.totalCommands += batchSize
    if (this.totalCommands > MAX_COMMANDS) {
      this.totalCommands = 0
      throw new LimitExceededError(
        `too long: at most ${MAX_COMMANDS} commands run here per command line; only a top-level while loop can run indefinitely`,
      )
    }
    yield* work(batchSize)
  }

  *runNested<R>(run: () => Task<R>): Task<R> {
    if (this.depth >= MAX_DEPTH)
      throw new LimitExceededError(
        `too deep: at most ${MAX_DEPTH} functions and subshells can be nested here`,
      )
    this.depth++
    try {
      return yield* run()
    } finally {
      this.depth--
    }
  }
}

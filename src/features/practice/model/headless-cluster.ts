// A headless cluster that runs commands at full speed and collects their output. It starts from a checkpoint
// without modifying it, so it is used for dry runs and for running exercises without the UI.

import type { SessionCommand } from '../../../session/commands/commands.ts'
import { performCommand } from '../../../session/commands/commands.ts'
import type { BranchWorld } from '../../../session/history/branch.ts'
import type { Checkpoint } from '../../../simulator/checkpoint.ts'
import type { Micros } from '../../../simulator/micros.ts'
import { seconds } from '../../../simulator/micros.ts'
import { Simulator } from '../../../simulator/simulator.ts'
import type { TraceEvent } from '../../../simulator/trace.ts'

/** A command that is still running after this time counts as failed. */
export const COMMAND_TIMEOUT = seconds(600)
/** The exit code that `timeout` returns when it terminates a program. */
export const TIMEOUT_EXIT_CODE = 124

/**
 * After a correct solution, new Pods need time to start and old ones to terminate. A failed check is retried
 * after these delays.
 */
const CHECK_RETRY_DELAYS = [seconds(10), seconds(40)]

export interface HeadlessClusterOptions {
  readonly world: Pick<BranchWorld, 'options'>
  readonly checkpoint: Checkpoint
}

export interface CommandResult {
  readonly stdout: string
  readonly stderr: string
  /** `TIMEOUT_EXIT_CODE` if the command is still running, and 0 if it is waiting for input. */
  readonly exitCode: number
}

/**
 * A command can itself exit with `TIMEOUT_EXIT_CODE`, so use `isFinished` to tell whether it is still
 * running.
 */
export interface CommandProgress {
  stdout: string
  stderr: string
  exitCode: number
  /** True if the terminal accepts the next line, because the command has exited or is waiting for input. */
  isFinished: boolean
}

export class HeadlessCluster {
  private readonly simulator: Simulator
  private readonly world: HeadlessClusterOptions['world']
  private readonly outputs = new Map<number, CommandProgress>()

  constructor({ world, checkpoint }: HeadlessClusterOptions, observe?: (event: TraceEvent) => void) {
    this.world = world
    const onEvent = (event: TraceEvent): void => {
      this.recordOutput(event)
      observe?.(event)
    }
    this.simulator = Simulator.restore({ ...world.options, digests: false, onEvent }, checkpoint)
  }

  /** Returns an independent copy of the cluster. */
  clone(): HeadlessCluster {
    return new HeadlessCluster({ world: this.world, checkpoint: this.simulator.checkpoint() })
  }

  private recordOutput(event: TraceEvent): void {
    if (event.type !== 'output' || !('command' in event) || typeof event.command !== 'number') return
    const progress = this.getProgress(event.command)
    progress.stdout += event.stdout
    progress.stderr += event.stderr
    progress.exitCode = event.exitCode ?? progress.exitCode
    // A command that hasn't exited reports `prompt` or `rests` when the terminal can accept the next line.
    progress.isFinished ||= (event.exitCode ?? event.prompt ?? event.rests) !== undefined
  }

  private getProgress(commandId: number): CommandProgress {
    const progress = this.outputs.get(commandId) ?? { stdout: '', stderr: '', exitCode: 0, isFinished: false }
    this.outputs.set(commandId, progress)
    return progress
  }

  advance(duration: Micros): void {
    this.simulator.runUntil((this.simulator.now + duration) as Micros)
  }

  /** Starts a command and returns its ID. */
  start(command: SessionCommand): number {
    return Number(performCommand(this.simulator, command))
  }

  /** Simulates until the command finishes, for at most `COMMAND_TIMEOUT`. */
  wait(commandId: number): Readonly<CommandProgress> {
    const deadline = this.simulator.now + COMMAND_TIMEOUT
    const progress = this.getProgress(commandId)
    while (this.simulator.now < deadline && !progress.isFinished) this.simulator.step()
    const { isFinished, stdout, stderr, exitCode } = progress
    return { stdout, stderr, isFinished, exitCode: isFinished ? exitCode : TIMEOUT_EXIT_CODE }
  }

  /**
   * Returns the first retry delay after which the check passes in a dry run, or undefined if it keeps
   * failing.
   */
  microsUntilPassing(check: SessionCommand): Micros | undefined {
    const waiting = this.clone()
    return CHECK_RETRY_DELAYS.find((duration) => {
      waiting.simulator.runUntil((this.simulator.now + duration) as Micros)
      const clone = waiting.clone()
      return clone.wait(clone.start(check)).exitCode === 0
    })
  }
}

// The error that ends the simulation when a process violates an invariant. It holds what a developer needs
// to reproduce the bug.
import { getPanicMessage } from './panic.ts'
import type { ProcessId } from './process.ts'

/** Wraps an exception from a process with the seed and the `seq` of the delivery that triggered it. */
export class SimulationFailure extends Error {
  override readonly name = 'SimulationFailure'
  readonly seed: number
  readonly seq: number
  readonly process: ProcessId

  constructor(seed: number, seq: number, process: ProcessId, cause: unknown) {
    super(getPanicMessage(cause), { cause })
    this.seed = seed
    this.seq = seq
    this.process = process
  }
}

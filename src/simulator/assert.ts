// Assertions for program invariants. A failed assertion is a panic (see `panic.ts`), which is always
// reported.

class AssertionFailure extends Error {
  override readonly name = 'AssertionFailure'
}

export function assert(condition: unknown, message: string): asserts condition {
  if (!condition) throw new AssertionFailure(message)
}

/** Throws. Call this in the default branch of a switch so that the compiler checks for exhaustiveness. */
export function unreachable(value: never): never {
  throw new AssertionFailure(`unreachable: ${JSON.stringify(value)}`)
}

/** Thrown when the simulator's internal state is inconsistent. It is always fatal. */
export class SimulatorInvariantError extends Error {
  override readonly name = 'BrokenKernel'
}

// The exceptions that leave a running script before its end.

/** `exit`, `return`, `break` and `continue`. */
export class ControlFlow extends Error {
  readonly way: 'exit' | 'return' | 'break' | 'continue'
  /** The exit code, or the number of loops still to leave. */
  readonly value: number

  constructor(way: ControlFlow['way'], value: number) {
    super(way)
    this.way = way
    this.value = value
  }
}

/** A mistake that ends a shell which is not interactive. */
export class ShellError extends Error {}

/** A required variable is unset. The shell exits with a different code than after a syntax error. */
export class FatalError extends ShellError {}

/** A word cannot be expanded. bash skips the rest of the line and continues; other shells exit. */
export class ExpansionError extends ShellError {}

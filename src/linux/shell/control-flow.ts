// The ways out of a running script that are not its end.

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

/** A variable that has to be set is not: the shell ends with another exit code than after a syntax error. */
export class FatalError extends ShellError {}

/** A word that cannot be expanded: bash leaves the rest of the line out, and goes on after it. Other shells end. */
export class ExpansionError extends ShellError {}

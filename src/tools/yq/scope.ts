// The surroundings of an expression that runs: its variables, the environment, files and its limit.
import type { Candidate } from './candidate.ts'
import type { Expression } from './expression.ts'

export interface Scope {
  readonly variables: ReadonlyMap<string, readonly Candidate[]>
  readonly environment: ReadonlyMap<string, string>
  /** Null: there is no such file. */
  readonly read: (path: string) => string | null
  /** Counts the work of an expression, which may have no end. */
  readonly effort: { left: number }
  /** True if all documents are taken together (`eval-all`). */
  readonly isTogether: boolean
}

/** Runs a part of an expression for a function. */
export type Run = (
  part: Expression | undefined,
  given: readonly Candidate[],
  scope?: Scope,
) => readonly Candidate[]

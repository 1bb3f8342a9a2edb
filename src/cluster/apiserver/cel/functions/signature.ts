// Functions with their signatures in cel-go's order: a call takes the first one that fits its values.
import type { Spending } from '../cost-budget.ts'
import type { Type } from '../types.ts'
import { partsOf, readType } from '../types.ts'
import type { Value } from '../values.ts'

export type Run = (given: readonly Value[], spending: Spending) => Value

export interface Signature {
  readonly name: string
  /** True if the first value stands before the dot. */
  readonly isMember: boolean
  readonly takes: readonly Type[]
  readonly result: Type
  readonly run: Run
}

/** Values arrive as the signature says, so a function may take them for that. */
type Typed = (...given: never[]) => Value

/** Functions by their signatures: `size(string): int`. */
export const functions = (table: Readonly<Record<string, Typed>>): readonly Signature[] =>
  Object.entries(table).map(([text, run]) => {
    const [, name = '', takes = '', result = ''] = /^([^( ]+)\((.*)\): (.+)$/.exec(text) ?? []
    return signature(name, false, partsOf(takes), result, run)
  })

/** Functions of a value: `string.contains(string): bool`. */
export const members = (table: Readonly<Record<string, Typed>>): readonly Signature[] =>
  Object.entries(table).map(([text, run]) => {
    const [, receiver = '', name = '', takes = '', result = ''] =
      /^(\w+(?:\([^.]*\))?)\.(\w+)\((.*)\): (.+)$/.exec(text) ?? []
    return signature(name, true, [receiver, ...partsOf(takes)], result, run)
  })

const signature = (
  name: string,
  isMember: boolean,
  takes: readonly string[],
  result: string,
  run: Typed,
): Signature => ({
  name,
  isMember,
  takes: takes.map(readType),
  result: readType(result),
  run: (given, spending) => run(...([...given, spending] as never[])),
})

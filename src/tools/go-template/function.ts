// The type of functions in Go templates. Each names the types of its arguments, because Go refuses others.
import type { Room } from '../shared/print/room.ts'
import type { GoMap, GoObject, GoValue } from './value.ts'
import { numberOf, typeName } from './value.ts'

/** Things that a function may use besides its arguments. */
export interface Surroundings {
  /** A function that makes text must count it here first. */
  readonly room: Room
  readonly has: (template: string) => boolean
  /** Runs a template by its name. */
  readonly run: (name: string, dot: GoValue) => string
  /** Runs a text as a template that can call all other templates. */
  readonly runText: (text: string, dot: GoValue) => string
}

interface Arguments {
  readonly any: GoValue
  readonly string: string
  readonly bool: boolean
  /** Go's `int`, as a JavaScript number. */
  readonly int: number
  readonly float64: number
  readonly map: GoMap
  readonly time: GoObject
}
export type ArgumentType = keyof Arguments

const TYPE_NAMES: Readonly<Partial<Record<ArgumentType, string>>> = {
  any: 'interface {}',
  map: 'map[string]interface {}',
  time: 'time.Time',
}

export const nameOfType = (type: ArgumentType): string => TYPE_NAMES[type] ?? type

export interface GoFunction {
  readonly takes: readonly ArgumentType[]
  /** The type of all remaining arguments. Null: there are none. */
  readonly rest: ArgumentType | null
  call(args: readonly GoValue[], surroundings: Surroundings): GoValue
}

type ValuesOf<Types extends readonly ArgumentType[]> = { [Place in keyof Types]: Arguments[Types[Place]] }

/** A function with a fixed number of arguments. */
export const takes = <const Types extends readonly ArgumentType[]>(
  types: Types,
  call: (args: ValuesOf<Types>, surroundings: Surroundings) => GoValue,
): GoFunction => ({ takes: types, rest: null, call })

/** A function whose last argument may be repeated or left out. */
export const takesMany = <const Types extends readonly ArgumentType[], Rest extends ArgumentType>(
  types: Types,
  rest: Rest,
  call: (args: readonly [...ValuesOf<Types>, ...Arguments[Rest][]], surroundings: Surroundings) => GoValue,
): GoFunction => ({ takes: types, rest, call })

/**
 * Converts an argument to the form in which functions get it.
 * @returns an error message in `problem` if it has another type
 */
export function argumentOf(value: GoValue, type: ArgumentType): { value: GoValue } | { problem: string } {
  if (type === 'any') return { value: value ?? null }
  const name = nameOfType(type)
  if (value === undefined)
    return type === 'map' ? { value: {} } : { problem: `invalid value; expected ${name}` }
  const found = value === null ? 'interface {}' : typeName(value)
  if (found !== name) return { problem: `wrong type for value; expected ${name}; got ${found}` }
  return { value: type === 'int' ? numberOf(value) : value }
}

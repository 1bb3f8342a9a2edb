// CEL operators. `&&`, `||` and `?:` are implemented in the evaluator because they short-circuit.

import type { CostBudget } from '../cost-budget.ts'
import { EvaluationError } from '../errors.ts'
import type { Value } from '../values.ts'
import { compare, DurationValue, equal, List, MapValue, Optional, TimestampValue, Uint } from '../values.ts'
import type { Signature } from './signature.ts'
import { defineFunctions } from './signature.ts'

export function fail(message: string): never {
  throw new EvaluationError(message)
}

const MAX_INT = (1n << 63n) - 1n

export const checkedInt = (value: bigint): bigint =>
  value > MAX_INT || value < -MAX_INT - 1n ? fail('integer overflow') : value

export const checkedUint = (value: bigint): Uint =>
  value < 0n || value >= 1n << 64n ? fail('unsigned integer overflow') : new Uint(value)

const NUMBERS = ['int', 'uint', 'double'] as const
/** Numbers of different types can be compared, although they can't be mixed in arithmetic. */
const COMPARABLE_PAIRS: readonly string[] = [
  'bool, bool',
  'string, string',
  'bytes, bytes',
  'timestamp, timestamp',
  'duration, duration',
  ...NUMBERS.flatMap((a) => NUMBERS.map((b) => `${a}, ${b}`)),
]

const defineComparison = (operator: string, test: (order: number) => boolean): readonly Signature[] =>
  defineFunctions(
    Object.fromEntries(
      COMPARABLE_PAIRS.map((paramTypes) => [
        `_${operator}_(${paramTypes}): bool`,
        (a: Value, b: Value, budget: CostBudget) => {
          if (typeof a === 'string') budget.spendOnString(a)
          return test(compare(a, b) ?? fail('NaN values cannot be ordered'))
        },
      ]),
    ),
  )

function getListItem(list: List, index: Value): Value {
  const position = index instanceof Uint ? Number(index.value) : Number(index)
  if (!(position in list.items)) return fail(`index out of bounds: ${position}`)
  return list.items[position] ?? null
}

export const getMapValue = (map: MapValue, key: Value): Value => {
  const value = map.get(key)
  return value === undefined ? fail(`no such key: ${key instanceof Uint ? key.value : String(key)}`) : value
}

/**
 * Concatenates two lists. If either has the list type `set` or `map`, and therefore a `getItemKey`, an item
 * of `y` replaces the item of `x` that has the same key.
 */
function concatLists(x: List, y: List, budget: CostBudget): List {
  budget.spend(Math.ceil((x.items.length + y.items.length) / 10))
  const getItemKey = x.getItemKey ?? y.getItemKey
  if (getItemKey === undefined) return new List([...x.items, ...y.items])
  const itemsByKey = new Map<string, Value>()
  for (const item of [...x.items, ...y.items]) itemsByKey.set(getItemKey(item), item)
  return new List([...itemsByKey.values()], getItemKey)
}

function concatStrings(a: string, b: string, budget: CostBudget): string {
  const text = a + b
  budget.spendOnString(text)
  return text
}

function getOptionalItem(container: Value, key: Value): Value {
  if (container instanceof Optional)
    return container.value === undefined ? container : getOptionalItem(container.value, key)
  if (container instanceof MapValue) return new Optional(container.get(key))
  if (!(container instanceof List)) return fail('no such overload')
  return new Optional(container.items[key instanceof Uint ? Number(key.value) : Number(key)])
}

const inList = (value: Value, { items }: List, budget: CostBudget): boolean =>
  items.some((item) => equal(value, item, budget))

export const OPERATORS: readonly Signature[] = [
  ...defineComparison('<', (order) => order < 0),
  ...defineComparison('<=', (order) => order <= 0),
  ...defineComparison('>', (order) => order > 0),
  ...defineComparison('>=', (order) => order >= 0),
  ...defineFunctions({
    '_?_:_(bool, A, A): A': () => fail('no such overload'),
    '!_(bool): bool': (a: boolean) => !a,
    '_==_(A, A): bool': (a: Value, b: Value, budget: CostBudget) => equal(a, b, budget),
    '_!=_(A, A): bool': (a: Value, b: Value, budget: CostBudget) => !equal(a, b, budget),
    '@in(A, list(A)): bool': inList,
    '@in(A, map(A, B)): bool': (key: Value, map: MapValue) => map.has(key),
    '_[_](list(A), int): A': getListItem,
    '_[_](map(A, B), A): B': getMapValue,
    '_[_](optional(list(A)), int): optional(A)': getOptionalItem,
    '_[_](optional(map(A, B)), A): optional(B)': getOptionalItem,
    '_[?_](list(A), int): optional(A)': getOptionalItem,
    '_[?_](map(A, B), A): optional(B)': getOptionalItem,
    '_[?_](optional(list(A)), int): optional(A)': getOptionalItem,
    '_[?_](optional(map(A, B)), A): optional(B)': getOptionalItem,
    '-_(int): int': (a: bigint) => checkedInt(-a),
    '-_(double): double': (a: number) => -a,
    '_+_(int, int): int': (a: bigint, b: bigint) => checkedInt(a + b),
    '_+_(uint, uint): uint': (a: Uint, b: Uint) => checkedUint(a.value + b.value),
    '_+_(double, double): double': (a: number, b: number) => a + b,
    '_+_(string, string): string': concatStrings,
    '_+_(bytes, bytes): bytes': (a: Uint8Array, b: Uint8Array, budget: CostBudget) => {
      budget.spend(Math.ceil((a.length + b.length) / 10))
      return Uint8Array.from([...a, ...b])
    },
    '_+_(list(A), list(A)): list(A)': concatLists,
    '_+_(duration, duration): duration': (a: DurationValue, b: DurationValue) =>
      new DurationValue(a.micros + b.micros),
    '_+_(duration, timestamp): timestamp': (a: DurationValue, b: TimestampValue) =>
      new TimestampValue(a.micros + b.micros),
    '_+_(timestamp, duration): timestamp': (a: TimestampValue, b: DurationValue) =>
      new TimestampValue(a.micros + b.micros),
    '_-_(int, int): int': (a: bigint, b: bigint) => checkedInt(a - b),
    '_-_(uint, uint): uint': (a: Uint, b: Uint) => checkedUint(a.value - b.value),
    '_-_(double, double): double': (a: number, b: number) => a - b,
    '_-_(duration, duration): duration': (a: DurationValue, b: DurationValue) =>
      new DurationValue(a.micros - b.micros),
    '_-_(timestamp, duration): timestamp': (a: TimestampValue, b: DurationValue) =>
      new TimestampValue(a.micros - b.micros),
    '_-_(timestamp, timestamp): duration': (a: TimestampValue, b: TimestampValue) =>
      new DurationValue(a.micros - b.micros),
    '_*_(int, int): int': (a: bigint, b: bigint) => checkedInt(a * b),
    '_*_(uint, uint): uint': (a: Uint, b: Uint) => checkedUint(a.value * b.value),
    '_*_(double, double): double': (a: number, b: number) => a * b,
    '_/_(int, int): int': (a: bigint, b: bigint) => (b === 0n ? fail('division by zero') : checkedInt(a / b)),
    '_/_(uint, uint): uint': (a: Uint, b: Uint) =>
      b.value === 0n ? fail('division by zero') : checkedUint(a.value / b.value),
    '_/_(double, double): double': (a: number, b: number) => a / b,
    '_%_(int, int): int': (a: bigint, b: bigint) => (b === 0n ? fail('modulus by zero') : a % b),
    '_%_(uint, uint): uint': (a: Uint, b: Uint) =>
      b.value === 0n ? fail('modulus by zero') : checkedUint(a.value % b.value),
  }),
]

// The operators of Python for numbers, texts and lists.
import { elementsOf } from './methods.ts'
import type { Slice, Value } from './values.ts'
import { Bytes, List, raised, Tuple, toIndex, typeName } from './values.ts'

/** Elements of a list, and characters of a text, that one operation makes. */
export const MOST_ELEMENTS = 4_000_000

export function arithmetic(
  sign: string,
  first: bigint | number | boolean,
  second: bigint | number | boolean,
): Value {
  const [a, b] = [first, second].map((one) => (typeof one === 'boolean' ? BigInt(one) : one)) as [
    bigint | number,
    bigint | number,
  ]
  if (/^(?:\/|\/\/|%)$/.test(sign) && Number(b) === 0)
    throw raised(
      'ZeroDivisionError',
      sign === '/' ? 'division by zero' : 'integer division or modulo by zero',
    )
  if (sign === '/') return Number(a) / Number(b)
  if (typeof a === 'bigint' && typeof b === 'bigint') {
    const floor = (): bigint => a / b - (a % b !== 0n && a < 0n !== b < 0n ? 1n : 0n)
    switch (sign) {
      case '+':
        return a + b
      case '-':
        return a - b
      case '*':
        return a * b
      case '//':
        return floor()
      case '%':
        return a - floor() * b
      case '**':
        if (b < 0n) return Number(a) ** Number(b)
        if (b > 100_000n) throw raised('OverflowError', 'the number is too large here')
        return a ** b
      case '<<':
        if (b > 100_000n) throw raised('OverflowError', 'the number is too large here')
        return a << b
      case '>>':
        return a >> b
      case '&':
        return a & b
      case '|':
        return a | b
      case '^':
        return a ^ b
    }
  }
  const [x, y] = [Number(a), Number(b)]
  switch (sign) {
    case '+':
      return x + y
    case '-':
      return x - y
    case '*':
      return x * y
    case '//':
      return Math.floor(x / y)
    case '%':
      return x - Math.floor(x / y) * y
    case '**':
      return x ** y
    default:
      throw raised(
        'TypeError',
        `unsupported operand type(s) for ${sign}: '${typeName(first)}' and '${typeName(second)}'`,
      )
  }
}

/** `//` and `%` together. */
export const floored = (a: bigint | number | boolean, b: bigint | number | boolean): readonly Value[] => [
  arithmetic('//', a, b),
  arithmetic('%', a, b),
]

export const limited = (text: string): string => {
  if (text.length > MOST_ELEMENTS) throw raised('RuntimeError', 'out of memory')
  return text
}

export function repeated(many: Value, count: number): Value {
  const length = elementsOf(many)?.length ?? 0
  if (length * count > MOST_ELEMENTS) throw raised('RuntimeError', 'out of memory')
  if (typeof many === 'string') return many.repeat(count)
  if (many instanceof Bytes) return new Bytes(many.text.repeat(count))
  const all = (items: readonly Value[]): readonly Value[] => Array.from({ length: count }, () => items).flat()
  if (many instanceof List) return new List(all(many.items))
  if (many instanceof Tuple) return new Tuple(all(many.items))
  throw raised('TypeError', `can't multiply sequence by non-int of type '${typeName(many)}'`)
}

export function placeIn(length: number, key: Value, what: string): number {
  const at = toIndex(key)
  const index = at < 0 ? length + at : at
  if (index < 0 || index >= length) throw raised('IndexError', `${what} index out of range`)
  return index
}

export function bounds({ from, to }: Slice, length: number): readonly [number, number] {
  const edge = (value: Value, other: number): number => {
    if (value === null) return other
    const at = toIndex(value)
    return Math.min(length, Math.max(0, at < 0 ? length + at : at))
  }
  return [edge(from, 0), edge(to, length)]
}

export function sliced(all: readonly Value[], slice: Slice): readonly Value[] {
  const by = slice.by === null ? 1 : toIndex(slice.by)
  if (by === 0) throw raised('ValueError', 'slice step cannot be zero')
  if (by > 0) return all.slice(...bounds(slice, all.length)).filter((_item, at) => at % by === 0)
  const edge = (value: Value, other: number): number => {
    if (value === null) return other
    const at = toIndex(value)
    return Math.min(all.length - 1, at < 0 ? all.length + at : at)
  }
  const part: Value[] = []
  for (let at = edge(slice.from, all.length - 1); at > edge(slice.to, -1); at += by)
    part.push(all[at] ?? null)
  return part
}

// The types of the language itself, which also make values: `int("12")`, `dict(a=1)`.
import { atOnce } from '../../kernel/task.ts'
import type { Machine } from './machine.ts'
import { dictFrom, fromBytes, toBytes } from './methods.ts'
import { repr } from './text.ts'
import type { Value } from './values.ts'
import {
  Bytes,
  Class,
  Group,
  Instance,
  isNumber,
  List,
  raised,
  Tuple,
  toIndex,
  typeName,
  typeNamed,
} from './values.ts'

const PREFIX: Readonly<Record<number, RegExp>> = { 2: /^0b/i, 8: /^0o/i, 16: /^0x/i }

function toInt(value: Value, base: number): bigint {
  if (typeof value === 'bigint') return value
  if (typeof value === 'boolean') return BigInt(value)
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) throw raised('OverflowError', 'cannot convert float infinity to integer')
    return BigInt(Math.trunc(value))
  }
  const written = value instanceof Bytes ? value.text : value
  if (typeof written !== 'string')
    throw raised(
      'TypeError',
      `int() argument must be a string, a bytes-like object or a real number, not '${typeName(value)}'`,
    )
  const [, sign = '', digits = ''] = /^([+-]?)(\w+)$/.exec(written.trim()) ?? []
  const plain = digits
    .replace(PREFIX[base] ?? /^$/, '')
    .replaceAll('_', '')
    .toLowerCase()
  const values = [...plain].map((digit) => Number.parseInt(digit, 36))
  if (plain === '' || !values.every((digit) => digit < base))
    throw raised('ValueError', `invalid literal for int() with base ${base}: ${repr(value)}`)
  const number = values.reduce((sum, digit) => sum * BigInt(base) + BigInt(digit), 0n)
  return sign === '-' ? -number : number
}

function toFloat(value: Value): number {
  if (isNumber(value)) return Number(value)
  if (typeof value !== 'string')
    throw raised('TypeError', `float() argument must be a string or a real number, not '${typeName(value)}'`)
  const text = value.trim().replaceAll('_', '')
  if (/^[+-]?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i.test(text)) return Number(text)
  const [, sign = '', word = ''] = /^([+-]?)(inf|infinity|nan)$/i.exec(text) ?? []
  if (word === '') throw raised('ValueError', `could not convert string to float: ${repr(value)}`)
  return word.toLowerCase() === 'nan' ? Number.NaN : sign === '-' ? -Infinity : Infinity
}

export function typesOf(machine: Machine): readonly Class[] {
  const kind = (name: string, make: NonNullable<Class['make']>, base = 'object'): Class =>
    new Class(name, [typeNamed(base)], [], make)
  return [
    kind('int', function* ([value = 0n, base = 10n], named) {
      if (value instanceof Instance && value.of.find('__int__') !== undefined)
        return yield* machine.callMethod(value, '__int__', [])
      return toInt(value, toIndex(named.get('base') ?? base))
    }),
    kind('float', ([value = 0]) => atOnce(toFloat(value))),
    kind(
      'bool',
      function* ([value = false]) {
        return yield* machine.truth(value)
      },
      'int',
    ),
    kind('str', function* ([value = '', encoding], named) {
      const isDecoded = encoding !== undefined || named.has('encoding')
      return value instanceof Bytes && isDecoded ? fromBytes(value) : yield* machine.str(value)
    }),
    kind('list', function* ([value]) {
      return new List(value === undefined ? [] : yield* machine.items(value))
    }),
    kind('tuple', function* ([value]) {
      return new Tuple(value === undefined ? [] : yield* machine.items(value))
    }),
    ...['set', 'frozenset'].map((name) =>
      kind(name, function* ([value]) {
        return new Group(value === undefined ? [] : yield* machine.items(value))
      }),
    ),
    kind('dict', function* ([value], named) {
      const pairs =
        value === undefined || typeName(value) === 'dict' ? value : new List(yield* machine.items(value))
      return dictFrom(pairs, named)
    }),
    ...['bytes', 'bytearray'].map((name) =>
      kind(name, function* ([value = '']) {
        if (typeof value === 'string') return toBytes(value)
        if (value instanceof Bytes) return value
        if (typeof value === 'bigint') return new Bytes('\0'.repeat(Math.min(1_000_000, Number(value))))
        return new Bytes(
          (yield* machine.items(value)).map((code) => String.fromCharCode(toIndex(code) & 255)).join(''),
        )
      }),
    ),
  ]
}

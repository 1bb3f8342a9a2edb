// CEL string formatting, such as `'%s is %d'.format([a, b])`. Models cel-go's ext/formatting.go.
import { encodeUtf8 } from '../../../../linux/encodings/base64.ts'
import { bytesToText } from '../../../../linux/encodings/byte-text.ts'
import { formatGoFloat, padExponent } from '../../../api/formats/go-value.ts'
import { formatQuantity } from '../../../api/formats/quantity.ts'
import type { CostBudget } from '../cost-budget.ts'
import type { List, Value } from '../values.ts'
import {
  DurationValue,
  MapValue,
  OpaqueValue,
  QuantityValue,
  runtimeTypeName,
  TimestampValue,
  TypeValue,
  Uint,
  List as ValueList,
} from '../values.ts'
import { formatDurationValue, formatTimestampValue } from './conversions.ts'
import { fail } from './operators.ts'

const ESCAPES: Readonly<Record<string, string>> = {
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
  '"': '\\"',
}

export const quoteString = (text: string): string =>
  `"${[...text].map((character) => ESCAPES[character] ?? character).join('')}"`

/** Formats a value for the `%s` clause. `isNested` is true for the contents of lists and maps. */
export function formatValue(value: Value, isNested = false): string {
  if (typeof value === 'string') return isNested ? quoteString(value) : value
  if (value === null) return 'null'
  if (value instanceof Uint8Array) return bytesToText(value)
  if (typeof value === 'number') return isNested ? value.toFixed(6) : formatGoFloat(value)
  if (typeof value === 'bigint' || typeof value === 'boolean') return String(value)
  if (value instanceof Uint) return String(value.value)
  if (value instanceof TimestampValue)
    return isNested ? `timestamp("${formatTimestampValue(value)}")` : formatTimestampValue(value)
  if (value instanceof DurationValue)
    return isNested ? `duration("${formatDurationValue(value)}")` : formatDurationValue(value)
  if (value instanceof ValueList) return `[${value.items.map((item) => formatValue(item, true)).join(', ')}]`
  if (value instanceof MapValue) {
    const pairs = value.keys.map(
      (key) => `${formatValue(key, true)}:${formatValue(value.get(key) ?? null, true)}`,
    )
    return `{${pairs.sort().join(', ')}}`
  }
  if (value instanceof TypeValue) return value.name
  if (value instanceof OpaqueValue) return value.text
  if (value instanceof QuantityValue) return formatQuantity(value.quantity)
  return fail(`no formatting function for ${runtimeTypeName(value)}`)
}

/** Go's default for `%f` and `%e`. */
const DEFAULT_PRECISION = 6
/** The maximum that `toFixed` accepts. */
const MAX_PRECISION = 100
/** Matches `%%` or a clause such as `%.2f`, and captures its precision and letter. */
const CLAUSE = /%(?:%|(?:\.([0-9]+))?([a-zA-Z]))/g
/** For each formatting clause, the error message for a wrong argument, followed by the accepted types. */
const CLAUSE_TYPES: Readonly<Record<string, readonly [message: string, ...types: string[]]>> = {
  d: ['decimal clause can only be used on integers', 'int', 'uint'],
  f: ['fixed-point clause can only be used on doubles', 'double'],
  e: ['scientific clause can only be used on doubles', 'double'],
  b: ['only integers and bools can be formatted as binary', 'int', 'uint', 'bool'],
  x: ['only integers, byte buffers, and strings can be formatted as hex', 'int', 'uint', 'string', 'bytes'],
  o: ['octal clause can only be used on integers', 'int', 'uint'],
}

/** Inserts thousands separators, because upstream formats numbers in the en_US locale. */
const groupThousands = (text: string): string => {
  const [integerPart = '', decimals] = text.split('.')
  const groups = integerPart.replace(/\B(?=(?:[0-9]{3})+$)/g, ',')
  return decimals === undefined ? groups : `${groups}.${decimals}`
}

export function formatString(pattern: string, { items }: List, budget: CostBudget): string {
  let argIndex = 0
  const text = pattern.replace(
    CLAUSE,
    (clause, precision: string | undefined, letter: string | undefined) => {
      if (clause === '%%' || letter === undefined) return '%'
      if (argIndex >= items.length) return fail(`index ${argIndex} out of range`)
      const digits = Math.min(Number(precision ?? DEFAULT_PRECISION), MAX_PRECISION)
      const formatted = formatClause(letter, items[argIndex++] ?? null, digits)
      budget.spendOnString(formatted)
      return formatted
    },
  )
  budget.spendOnString(text)
  return text
}

const SUPERSCRIPTS: Readonly<Record<string, string>> = {
  0: '⁰',
  1: '¹',
  2: '²',
  3: '³',
  4: '⁴',
  5: '⁵',
  6: '⁶',
  7: '⁷',
  8: '⁸',
  9: '⁹',
  '-': '⁻',
}

function formatClause(letter: string, value: Value, precision: number): string {
  if (letter === 's') return formatValue(value)
  const [message, ...types] = CLAUSE_TYPES[letter.toLowerCase()] ?? [
    `unrecognized formatting clause "${letter}"`,
  ]
  const type = runtimeTypeName(value)
  if (!types.includes(type)) return fail(types.length === 0 ? message : `${message}, was given ${type}`)
  const unwrapped = value instanceof Uint ? value.value : value
  switch (letter) {
    case 'd':
      return String(unwrapped)
    case 'f':
      return groupThousands(Number(unwrapped).toFixed(precision))
    case 'e':
      return padExponent(Number(unwrapped).toExponential(precision)).replace(
        /e\+?(.*)$/,
        (_, power: string) => `×10${[...power].map((character) => SUPERSCRIPTS[character]).join('')}`,
      )
    case 'b':
      return typeof unwrapped === 'bigint' ? unwrapped.toString(2) : String(Number(unwrapped))
    case 'o':
      return BigInt(unwrapped as bigint).toString(8)
    default: {
      const hex = toHex(unwrapped)
      return letter === 'X' ? hex.toUpperCase() : hex
    }
  }
}

function toHex(value: Value): string {
  if (typeof value === 'bigint') return value.toString(16)
  const bytes = typeof value === 'string' ? encodeUtf8(value) : [...(value as Uint8Array)]
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')
}

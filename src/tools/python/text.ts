// Writes values of Python: `str`, `repr`, and the formats of `f"{x:>8.2f}"` and `"%5d" % x`.
import type { Value } from './values.ts'
import {
  Bytes,
  Class,
  Dict,
  Func,
  Group,
  Instance,
  Iterator,
  isNumber,
  List,
  Module,
  Native,
  raised,
  Tuple,
  typeName,
} from './values.ts'

/** The shortest number that reads the same, written as Python does. */
export function floatText(value: number): string {
  if (Number.isNaN(value)) return 'nan'
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf'
  const size = Math.abs(value)
  if (size !== 0 && (size >= 1e16 || size < 1e-4)) return longExponent(value.toExponential())
  const text = String(value)
  return /[.e]/.test(text) ? text : `${Object.is(value, -0) ? '-0' : text}.0`
}

const quoted = (text: string): string => {
  const mark = text.includes("'") && !text.includes('"') ? '"' : "'"
  const inner = text
    .replaceAll('\\', '\\\\')
    .replaceAll(mark, `\\${mark}`)
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t')
    .replaceAll('\r', '\\r')
    .replace(/\p{Cc}/gu, (sign) => `\\x${sign.charCodeAt(0).toString(16).padStart(2, '0')}`)
  return mark + inner + mark
}

/** Values inside each other; a list can even contain itself. */
const MOST_DEPTH = 100

export function repr(value: Value, depth = 0): string {
  if (depth > MOST_DEPTH) return '...'
  const inner = (one: Value): string => repr(one, depth + 1)
  if (value === null) return 'None'
  if (typeof value === 'boolean') return value ? 'True' : 'False'
  if (typeof value === 'number') return floatText(value)
  if (typeof value === 'bigint') return String(value)
  if (typeof value === 'string') return quoted(value)
  if (value instanceof Bytes)
    return `b${quoted(value.text).replace(/[\x80-\xff]/g, (sign) => `\\x${sign.charCodeAt(0).toString(16)}`)}`
  if (value instanceof List) return `[${value.items.map(inner).join(', ')}]`
  if (value instanceof Tuple)
    return value.items.length === 1
      ? `(${inner(value.items[0] ?? null)},)`
      : `(${value.items.map(inner).join(', ')})`
  if (value instanceof Dict)
    return `{${value
      .entries()
      .map(([key, one]) => `${inner(key)}: ${inner(one)}`)
      .join(', ')}}`
  if (value instanceof Group)
    return value.items.length === 0 ? 'set()' : `{${value.items.map(inner).join(', ')}}`
  if (value instanceof Class) return `<class '${value.name}'>`
  if (value instanceof Func) return `<function ${value.name} at 0x7f3a5c1d4e50>`
  if (value instanceof Native) return `<built-in function ${value.name}>`
  if (value instanceof Module) return `<module '${value.name}'>`
  if (value instanceof Instance && value.members.get('args') instanceof Tuple)
    return `${value.of.name}(${(value.members.get('args') as Tuple).items.map(inner).join(', ')})`
  return `<${value instanceof Iterator ? value.kind : `__main__.${typeName(value)}`} object at 0x7f3a5c1d4e50>`
}

export function str(value: Value): string {
  if (typeof value === 'string') return value
  if (value instanceof Instance) {
    const args = value.members.get('args')
    if (!(args instanceof Tuple)) return repr(value)
    const [first] = args.items
    if (args.items.length === 0) return ''
    if (args.items.length > 1) return repr(args)
    return value.of.name === 'KeyError' ? repr(first ?? null) : str(first ?? null)
  }
  return repr(value)
}

const SPEC = /^(?:(.)?([<>=^]))?([ +-])?(#)?(0)?(\d+)?([,_])?(?:\.(\d+))?([bcdeEfFgGnosxX%])?$/su

const grouped = (digits: string, sign: string | undefined): string => {
  if (sign === undefined) return digits
  const [whole = '', ...rest] = digits.split('.')
  return [whole.replace(/\B(?=(\d{3})+$)/g, sign), ...rest].join('.')
}

/** Python writes at least two digits: `1e+20`, `1e-05`. */
const longExponent = (text: string): string => text.replace(/e([+-])(\d)$/, 'e$10$2')

function general(value: number, digits: number): string {
  const places = digits === 0 ? 1 : digits
  const exponent = value === 0 ? 0 : Math.floor(Math.log10(Math.abs(value)))
  if (exponent < -4 || exponent >= places)
    return longExponent(value.toExponential(places - 1).replace(/\.?0+e/, 'e'))
  const text = value.toFixed(Math.min(100, Math.max(0, places - 1 - exponent)))
  return text.includes('.') ? text.replace(/\.?0+$/, '') : text
}

function numberText(
  value: bigint | number | boolean,
  type: string,
  precision: string | undefined,
  isLong: boolean,
): string {
  const digits = precision === undefined ? 6 : Math.min(100, Number(precision))
  const number = Number(value)
  switch (type) {
    case 'f':
    case 'F':
      return number.toFixed(digits)
    case '%':
      return `${(number * 100).toFixed(digits)}%`
    case 'e':
    case 'E':
      return longExponent(number.toExponential(digits))
    case 'g':
    case 'G':
      return general(number, digits)
    case 'x':
    case 'X':
    case 'o':
    case 'b': {
      if (typeof value === 'number')
        throw raised('ValueError', `Unknown format code '${type}' for object of type 'float'`)
      const base = type === 'b' ? 2 : type === 'o' ? 8 : 16
      const text = BigInt(value).toString(base)
      return isLong ? text.replace(/^-?/, `$&0${type.toLowerCase()}`) : text
    }
    case 'c':
      return String.fromCodePoint(number)
    default:
      if (type === 'd' && typeof value === 'number')
        throw raised('ValueError', "Unknown format code 'd' for object of type 'float'")
      if (typeof value !== 'number') return String(BigInt(value))
      return precision === undefined ? floatText(value) : general(value, digits)
  }
}

/** `format(value, spec)` */
export function formatted(value: Value, spec: string): string {
  if (spec === '') return str(value)
  const [found, fill, align, sign, hash, zero, width, comma, precision, type = ''] = SPEC.exec(spec) ?? []
  if (found === undefined)
    throw raised('ValueError', `Invalid format specifier '${spec}' for object of type '${typeName(value)}'`)
  const isOfNumber = isNumber(value) && type !== 's'
  let text = ''
  let head = ''
  if (isOfNumber) {
    const plain = numberText(value, type, precision, hash !== undefined)
    const isNegative = plain.startsWith('-')
    head = isNegative ? '-' : sign === '+' ? '+' : sign === ' ' ? ' ' : ''
    text = grouped(isNegative ? plain.slice(1) : plain, comma)
    if (/[EGX]/.test(type)) text = text.toUpperCase()
  } else {
    if (type !== '' && type !== 's')
      throw raised('ValueError', `Unknown format code '${type}' for object of type '${typeName(value)}'`)
    text = precision === undefined ? str(value) : [...str(value)].slice(0, Number(precision)).join('')
  }
  const room = Math.min(100_000, Number(width ?? 0)) - [...head, ...text].length
  if (room <= 0) return head + text
  const by = fill ?? (zero === undefined ? ' ' : '0')
  const where = align ?? (zero === undefined ? (isOfNumber ? '>' : '<') : '=')
  if (where === '=') return head + by.repeat(room) + text
  const before = where === '>' ? room : where === '^' ? Math.floor(room / 2) : 0
  return by.repeat(before) + head + text + by.repeat(room - before)
}

/** `"%s has %d" % (a, b)` */
export function percentFormatted(pattern: string, given: Value): string {
  const values = given instanceof Tuple ? [...given.items] : [given]
  const text = pattern.replace(
    /%(?:\((\w+)\))?([-+ #0]*)(\d+)?(?:\.(\d+))?([%a-zA-Z])/g,
    (
      _all,
      name: string | undefined,
      flags: string,
      width = '',
      precision: string | undefined,
      type: string,
    ) => {
      if (type === '%') return '%'
      const value = name === undefined ? values.shift() : given instanceof Dict ? given.get(name) : undefined
      if (value === undefined) throw raised('TypeError', 'not enough arguments for format string')
      const shown = type === 'r' ? repr(value) : value
      const isText = type === 's' || type === 'r'
      const whole = /[di]/.test(type) && typeof shown === 'number' ? BigInt(Math.trunc(shown)) : shown
      const align = flags.includes('-') ? '<' : flags.includes('0') && !isText ? '' : '>'
      const spec = `${align}${flags.includes('+') ? '+' : ''}${flags.includes('#') ? '#' : ''}${flags.includes('0') && align === '' ? '0' : ''}${width}${precision === undefined ? '' : `.${precision}`}${isText ? 's' : type.replace(/[iu]/, 'd')}`
      return formatted(isText ? str(shown) : whole, spec)
    },
  )
  if (values.length > 0 && !(given instanceof Dict))
    throw raised('TypeError', 'not all arguments converted during string formatting')
  return text
}

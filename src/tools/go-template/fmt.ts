// Formats values as Go's `fmt` package does, with `%v` and the other printf verbs.
import { formatGoFloat, padExponent } from '../../cluster/api/formats/go-value.ts'
import type { OutputBudget } from '../shared/print/output-budget.ts'
import { consumeBudget, STEP_COST } from '../shared/print/output-budget.ts'
import type { GoValue } from './value.ts'
import { chargeTraversal, GoInt, GoObject, isGoList, isGoMap, toJsNumber, typeName } from './value.ts'

/** Formats a value with `%v`, such as `map[a:1 b:2]`, `[x y]` or `<nil>`. */
export function formatGoValue(value: GoValue, budget: OutputBudget, depth = 0): string {
  chargeTraversal(budget, depth)
  if (typeof value === 'string') consumeBudget(budget, value.length)
  if (value === undefined || value === null) return '<nil>'
  if (typeof value === 'number') return formatGoFloat(value)
  if (value instanceof GoObject) return value.text()
  if (isGoList(value)) return `[${value.map((item) => formatGoValue(item, budget, depth + 1)).join(' ')}]`
  if (!isGoMap(value)) return String(value)
  const members = Object.keys(value)
    .sort()
    .map((key) => `${formatGoValue(key, budget)}:${formatGoValue(value[key], budget, depth + 1)}`)
  return `map[${members.join(' ')}]`
}

const ESCAPES: Readonly<Record<string, string>> = {
  '\x07': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '"': '\\"',
  '\\': '\\\\',
}

/** Formats a string as a Go string literal, like `strconv.Quote`. */
export const goQuote = (text: string): string =>
  `"${text.replace(/["\\\p{C}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu, (character) => {
    const code = character.codePointAt(0) ?? 0
    const hex = code.toString(16)
    if (ESCAPES[character] !== undefined) return ESCAPES[character]
    if (code < 0x80) return `\\x${hex.padStart(2, '0')}`
    return code > 0xffff ? `\\U${hex.padStart(8, '0')}` : `\\u${hex.padStart(4, '0')}`
  })}"`

/** `fmt.Sprint`: puts a space between two operands if neither is a string. */
export const sprint = (args: readonly GoValue[], budget: OutputBudget): string =>
  args
    .map((arg, i) => {
      const needsSpace = i > 0 && typeof arg !== 'string' && typeof args[i - 1] !== 'string'
      return `${needsSpace ? ' ' : ''}${formatGoValue(arg, budget)}`
    })
    .join('')

const DIRECTIVE = /%([-+# 0]*)(\*|\d*)(?:\.(\*|\d*))?(.?)/gsu

interface Directive {
  readonly flags: string
  readonly width: number
  /** Undefined selects the verb's default precision. */
  readonly precision: number | undefined
  readonly verb: string
}

/** Models `fmt.Sprintf`. Bad verbs and missing operands are reported in the output, as in `%!d(string=x)`. */
export function sprintf(format: string, args: readonly GoValue[], budget: OutputBudget): string {
  let argIndex = 0
  let hasEnoughArgs = true
  const parseSize = (spec: string | undefined): number | undefined => {
    if (spec === undefined) return undefined
    if (spec === '*') return toJsNumber(args[argIndex++]) ?? 0
    return Number(spec)
  }
  const text = format.replace(
    DIRECTIVE,
    (_match, flags: string, width: string, precisionSpec: string, verb: string) => {
      const signedWidth = parseSize(width === '' ? undefined : width) ?? 0
      const precision = parseSize(precisionSpec)
      consumeBudget(budget, Math.abs(signedWidth) + Math.abs(precision ?? 0) + STEP_COST)
      if (verb === '%') return '%'
      if (verb === '') return '%!(NOVERB)'
      if (argIndex >= args.length) {
        hasEnoughArgs = false
        return `%!${verb}(MISSING)`
      }
      const directive = {
        flags: signedWidth < 0 ? `${flags}-` : flags,
        width: Math.abs(signedWidth),
        precision,
        verb,
      }
      return formatArg(args[argIndex++], directive, budget)
    },
  )
  if (argIndex >= args.length || !hasEnoughArgs) return text
  const extra = args
    .slice(argIndex)
    .map((arg) => (arg === null ? '<nil>' : `${typeName(arg)}=${formatGoValue(arg, budget)}`))
  return `${text}%!(EXTRA ${extra.join(', ')})`
}

function formatArg(value: GoValue, directive: Directive, budget: OutputBudget, depth = 0): string {
  chargeTraversal(budget, depth)
  const { verb, width, precision = 0 } = directive
  // The directive applies to each item of a list or map.
  if (depth > 0)
    consumeBudget(budget, width + Math.abs(precision) + (typeof value === 'string' ? value.length : 0))
  if (verb === 'T') return pad(typeName(value), directive)
  if (value === undefined || value === null)
    return pad(verb === 'v' ? '<nil>' : `%!${verb}(<nil>)`, directive)
  if (isGoList(value) && verb !== 'v')
    return `[${value.map((item) => formatArg(item, directive, budget, depth + 1)).join(' ')}]`
  if (isGoMap(value) && verb !== 'v') {
    const formatMember = (key: string): string =>
      `${formatArg(key, directive, budget, depth + 1)}:${formatArg(value[key], directive, budget, depth + 1)}`
    return `map[${Object.keys(value).sort().map(formatMember).join(' ')}]`
  }
  const text = formatVerb(value, directive, budget)
  return text === undefined
    ? `%!${verb}(${typeName(value)}=${formatGoValue(value, budget)})`
    : pad(text, directive, toJsNumber(value) !== undefined)
}

/** Returns undefined if the verb is not valid for the value's type. */
function formatVerb(value: GoValue, directive: Directive, budget: OutputBudget): string | undefined {
  const { verb, precision, flags } = directive
  if (verb === 'v' && !flags.includes('#')) return applySignFlag(formatGoValue(value, budget), value, flags)
  if (typeof value === 'string') return formatString(value, directive)
  if (typeof value === 'boolean') return verb === 't' || verb === 'v' ? String(value) : undefined
  if (typeof value === 'number') {
    if (/^[eEfFgG]$/.test(verb)) return applySignFlag(formatFloat(value, verb, precision), value, flags)
    return verb === 'v' ? formatGoFloat(value) : undefined
  }
  if (typeof value === 'bigint') return formatInteger(value, directive)
  if (value instanceof GoInt) return formatInteger(BigInt(toJsNumber(value) ?? 0), directive)
  return verb === 's' || verb === 'v' ? formatGoValue(value, budget) : undefined
}

function getPositiveSign(flags: string): string {
  if (flags.includes('+')) return '+'
  return flags.includes(' ') ? ' ' : ''
}

const applySignFlag = (text: string, value: GoValue, flags: string): string => {
  if (toJsNumber(value) === undefined || text.startsWith('-') || text.startsWith('+')) return text
  return `${getPositiveSign(flags)}${text}`
}

function formatString(value: string, { verb, precision, flags }: Directive): string | undefined {
  const text = precision === undefined ? value : [...value].slice(0, precision).join('')
  if (verb === 's') return text
  if (verb === 'q' || verb === 'v') return goQuote(text)
  if (verb !== 'x' && verb !== 'X') return undefined
  const hex = [...new TextEncoder().encode(text)].map((byte) => byte.toString(16).padStart(2, '0'))
  const joined = hex.join(flags.includes(' ') ? ' ' : '')
  return verb === 'x' ? joined : joined.toUpperCase()
}

const BASES: Readonly<Record<string, number>> = { b: 2, o: 8, d: 10, v: 10, x: 16, X: 16 }

function formatInteger(value: bigint, { verb, precision, flags }: Directive): string | undefined {
  if (verb === 'c') return String.fromCodePoint(Number(value))
  if (verb === 'q') return `'${String.fromCodePoint(Number(value))}'`
  if (verb === 'U') return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`
  const base = BASES[verb]
  if (base === undefined) return undefined
  const digits = (value < 0n ? -value : value).toString(base).padStart(precision ?? 0, '0')
  const prefix = flags.includes('#') ? ({ x: '0x', X: '0X', o: '0', b: '0b' }[verb] ?? '') : ''
  const text = `${value < 0n ? '-' : ''}${prefix}${verb === 'X' ? digits.toUpperCase() : digits}`
  return value < 0n ? text : `${getPositiveSign(flags)}${text}`
}

const DEFAULT_DECIMALS = 6
/** `toFixed` and `toExponential` throw for more digits. */
const MAX_DECIMALS = 100

function formatFloat(value: number, verb: string, precision: number | undefined): string {
  const decimals = Math.min(MAX_DECIMALS, precision ?? DEFAULT_DECIMALS)
  const lower = verb.toLowerCase()
  if (lower === 'f') return toFixedHalfEven(value, decimals)
  const text =
    lower === 'e'
      ? padExponent(value.toExponential(decimals))
      : formatGoFloat(precision === undefined ? value : Number(value.toPrecision(Math.max(1, decimals))))
  return verb === lower ? text : text.toUpperCase()
}

/** Like `toFixed`, but rounds ties to even, so 2.25 becomes 2.2. */
function toFixedHalfEven(value: number, decimals: number): string {
  const text = value.toFixed(decimals)
  const remainingDigits = value.toFixed(Math.min(MAX_DECIMALS, decimals + 30)).slice(text.length)
  const isTie = /^\.?50*$/.test(remainingDigits)
  if (!isTie || !/[13579]$/.test(text)) return text
  // The tie was rounded away from zero to an odd digit. A slightly smaller magnitude rounds to the even one.
  return (value - Math.sign(value) * 0.1 * 10 ** -decimals).toFixed(decimals)
}

/** Pads to the directive's width. Zero padding goes between the sign and the digits. */
function pad(text: string, { flags, width }: Directive, isNumber = false): string {
  const padding = width - [...text].length
  if (padding <= 0) return text
  if (flags.includes('-')) return text + ' '.repeat(padding)
  if (!flags.includes('0')) return ' '.repeat(padding) + text
  const sign = isNumber && /^[+-]/.test(text) ? text.charAt(0) : ''
  return sign + '0'.repeat(padding) + text.slice(sign.length)
}

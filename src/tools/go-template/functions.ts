// The built-in functions of Go templates, except `call` and `slice`. Models text/template/funcs.go.
import { TemplateError } from '../../cluster/api/json-path/template-error.ts'
import type { OutputBudget } from '../shared/print/output-budget.ts'
import { consumeBudget } from '../shared/print/output-budget.ts'
import { formatGoValue, sprint, sprintf } from './fmt.ts'
import type { GoFunction, TemplateContext } from './function.ts'
import { defineFunction, defineVariadic } from './function.ts'
import type { GoValue } from './value.ts'
import { GoInt, GoObject, isGoList, isGoMap, isTrue, toJsNumber, typeName } from './value.ts'

export function indexValue([collection, ...keys]: readonly GoValue[], { budget }: TemplateContext): GoValue {
  let value = collection
  for (const key of keys) {
    if (value === undefined || value === null) throw new TemplateError('index of untyped nil')
    if (isGoList(value) || typeof value === 'string') {
      if (typeof key !== 'bigint' && !(key instanceof GoInt))
        throw new TemplateError(
          key === undefined || key === null
            ? 'cannot index slice/array with nil'
            : `cannot index slice/array with type ${typeName(key)}`,
        )
      const index = toJsNumber(key) ?? 0
      // Go indexes a string by byte, and encoding it takes linear time.
      if (typeof value === 'string') consumeBudget(budget, value.length)
      const items = typeof value === 'string' ? new TextEncoder().encode(value) : value
      if (index < 0 || index >= items.length) throw new TemplateError(`index out of range: ${index}`)
      value = items instanceof Uint8Array ? new GoInt(items[index] ?? 0) : items[index]
    } else if (isGoMap(value)) {
      if (typeof key !== 'string')
        throw new TemplateError(
          key === undefined || key === null
            ? 'value is nil; should be of type string'
            : `value has type ${typeName(key)}; should be string`,
        )
      value = Object.hasOwn(value, key) ? value[key] : undefined
    } else throw new TemplateError(`can't index item of type ${typeName(value)}`)
  }
  return value
}

function lengthOf(value: GoValue): number {
  if (typeof value === 'string') return new TextEncoder().encode(value).length
  if (isGoList(value)) return value.length
  if (isGoMap(value)) return Object.keys(value).length
  throw new TemplateError(
    value === undefined || value === null ? 'len of nil pointer' : `len of type ${typeName(value)}`,
  )
}

/** Only values of the same kind are comparable. All integer types share one kind. */
function basicKind(value: GoValue): string {
  if (value === undefined || value === null) return 'nil'
  return typeof value === 'bigint' || value instanceof GoInt ? 'integer' : typeof value
}

function equals(first: GoValue, others: readonly GoValue[], budget: OutputBudget): boolean {
  if (others.length === 0) throw new TemplateError('missing argument for comparison')
  return others.some((other) => {
    const [a, b] = [basicKind(first), basicKind(other)]
    if (a === 'nil' || b === 'nil') return a === b
    if (a !== b) throw new TemplateError('incompatible types for comparison')
    if (a === 'object' && !(first instanceof GoObject))
      throw new TemplateError(`non-comparable type ${formatGoValue(first, budget)}: ${typeName(first)}`)
    return a === 'integer' ? !isLess(first, other) && !isLess(other, first) : first === other
  })
}

/** Keeps a bigint, which would lose precision as a number. */
const toExactNumber = (value: GoValue): number | bigint =>
  typeof value === 'bigint' ? value : (toJsNumber(value) ?? 0)

function isLess(a: GoValue, b: GoValue): boolean {
  for (const value of [a, b])
    if (!['integer', 'number', 'string'].includes(basicKind(value)))
      throw new TemplateError('invalid type for comparison')
  if (basicKind(a) !== basicKind(b)) throw new TemplateError('incompatible types for comparison')
  return typeof a === 'string' && typeof b === 'string' ? a < b : toExactNumber(a) < toExactNumber(b)
}

/** The worst case is `urlquery`, which turns one UTF-16 code unit into three bytes of the form `%XX`. */
const MAX_ESCAPE_EXPANSION = 9

/** Charges the budget up front, because escaping can expand each character into several. */
const defineEscaper = (escapeText: (text: string) => string): GoFunction =>
  defineVariadic([], 'any', (args, { budget }) => {
    const text = sprint(args, budget)
    consumeBudget(budget, MAX_ESCAPE_EXPANSION * text.length)
    return escapeText(text)
  })

const HTML_ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
}

const unicodeEscape = (char: string): string =>
  `\\u${char.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`

/** Lone surrogates can't be encoded as UTF-8, so they are replaced with U+FFFD. */
const urlQuery = (text: string): string =>
  encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd'))
    .replace(/[!'()*]/g, (char) => `%${char.charCodeAt(0).toString(16).toUpperCase()}`)
    .replaceAll('%20', '+')

const BINARY = ['any', 'any'] as const

export const BUILT_IN_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  // These two entries are placeholders. `execution.ts` evaluates `and` and `or` itself, because they
  // short-circuit.
  and: defineVariadic(['any'], 'any', ([first]) => first),
  or: defineVariadic(['any'], 'any', ([first]) => first),
  not: defineFunction(['any'], ([value]) => !isTrue(value)),
  len: defineFunction(['any'], ([value]) => new GoInt(lengthOf(value))),
  index: defineVariadic(['any'], 'any', indexValue),
  eq: defineVariadic(['any'], 'any', ([first, ...others], { budget }) => equals(first, others, budget)),
  ne: defineFunction(BINARY, ([a, b], { budget }) => !equals(a, [b], budget)),
  lt: defineFunction(BINARY, ([a, b]) => isLess(a, b)),
  le: defineFunction(BINARY, ([a, b], { budget }) => isLess(a, b) || equals(a, [b], budget)),
  gt: defineFunction(BINARY, ([a, b], { budget }) => !isLess(a, b) && !equals(a, [b], budget)),
  ge: defineFunction(BINARY, ([a, b]) => !isLess(a, b)),
  print: defineVariadic([], 'any', (args, { budget }) => sprint(args, budget)),
  println: defineVariadic(
    [],
    'any',
    (args, { budget }) => `${args.map((arg) => formatGoValue(arg, budget)).join(' ')}\n`,
  ),
  printf: defineVariadic(['string'], 'any', ([format, ...args], { budget }) => sprintf(format, args, budget)),
  html: defineEscaper((text) => text.replace(/[&<>"']/g, (char) => HTML_ENTITIES[char] ?? char)),
  js: defineEscaper((text) => text.replace(/[\\'"]/g, '\\$&').replace(/[<>&=\p{Cc}]/gu, unicodeEscape)),
  urlquery: defineEscaper(urlQuery),
}

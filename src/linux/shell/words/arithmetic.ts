// `$(( ))`: the shell's 64-bit integer arithmetic. Works on the syntax tree of the expression.
import type { ArithmeticExpression } from 'unbash'
import { parse } from 'unbash'
import type { Task } from '../../../simulator/task.ts'
import { ExpansionError } from '../control-flow.ts'

export interface ArithmeticContext {
  /** Returns the value of a variable or of an element such as `list[1]`. */
  get(reference: string): Task<string | undefined>
  set(reference: string, value: string): Task<void>
  /** Expands an operand that may contain `$` expansions. */
  expand(word: Extract<ArithmeticExpression, { type: 'ArithmeticWord' }>): Task<string>
  substitute(part: Extract<ArithmeticExpression, { type: 'ArithmeticCommandExpansion' }>): Task<string>
  /** False for dash and busybox, where a variable has to hold a number. */
  readonly isBash: boolean
}

const MAX_DEPTH = 50
const REFERENCE = /^[A-Za-z_]\w*(?:\[.*\])?$/s
/** Matches two operands that have no operator between them. */
const TWO_OPERANDS = /^\w+\s+(\w.*)$/s
const DIGITS = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_'

const wrapInt64 = (value: bigint): bigint => BigInt.asIntN(64, value)
const fromBoolean = (value: boolean): bigint => (value ? 1n : 0n)

/**
 * Evaluates an expression given as text, such as an array subscript, the length in `${x:1:n}` or the value of
 * an integer variable.
 */
export function* calculateText(text: string, context: ArithmeticContext, depth = 0): Task<bigint> {
  if (text.trim() === '') return 0n
  if (depth > MAX_DEPTH) throw new ExpansionError(`${text}: expression recursion level exceeded`)
  const command = parse(`((${text}\n))`).commands[0]?.command
  if (command?.type !== 'ArithmeticCommand' || command.expression === undefined)
    throw new ExpansionError(`${text}: syntax error: operand expected`)
  return yield* calculate(command.expression, context, depth)
}

export function* calculate(
  expression: ArithmeticExpression,
  context: ArithmeticContext,
  depth = 0,
): Task<bigint> {
  switch (expression.type) {
    case 'ArithmeticGroup':
      return yield* calculate(expression.expression, context, depth)
    case 'ArithmeticWord':
      return yield* evaluateOperand(yield* context.expand(expression), context, depth)
    case 'ArithmeticCommandExpansion':
      return yield* evaluateOperand(yield* context.substitute(expression), context, depth)
    case 'ArithmeticTernary': {
      const condition = yield* calculate(expression.test, context, depth)
      return yield* calculate(condition !== 0n ? expression.consequent : expression.alternate, context, depth)
    }
    case 'ArithmeticUnary': {
      const { operator, operand, prefix } = expression
      const value = yield* calculate(operand, context, depth)
      if (operator !== '++' && operator !== '--') return applyUnary(operator, value)
      const next = wrapInt64(operator === '++' ? value + 1n : value - 1n)
      yield* context.set(yield* resolveTarget(operand, context), String(next))
      return prefix ? next : value
    }
    case 'ArithmeticBinary': {
      const { operator, left, right } = expression
      if (right.type === 'ArithmeticWord' && right.value === '') throw new ExpansionError('operand expected')
      const isAssignment = operator.endsWith('=') && !['==', '!=', '<=', '>='].includes(operator)
      const a = operator === '=' ? 0n : yield* calculate(left, context, depth)
      if (operator === '&&' && a === 0n) return 0n
      if (operator === '||' && a !== 0n) return 1n
      const b = yield* calculate(right, context, depth)
      if (!isAssignment) return applyBinary(operator, a, b)
      const value = operator === '=' ? b : applyBinary(operator.slice(0, -1), a, b)
      yield* context.set(yield* resolveTarget(left, context), String(value))
      return value
    }
  }
}

function* resolveTarget(target: ArithmeticExpression, context: ArithmeticContext): Task<string> {
  const reference = target.type === 'ArithmeticWord' ? yield* context.expand(target) : ''
  if (REFERENCE.test(reference)) return reference
  throw new ExpansionError(`${reference}: attempted assignment to non-variable`)
}

function* evaluateOperand(text: string, context: ArithmeticContext, depth: number): Task<bigint> {
  const word = text.trim()
  if (word === '') return 0n
  if (/^\d/.test(word) && /^[\w#@]+$/.test(word)) return parseLiteral(word, context)
  if (!REFERENCE.test(word)) {
    const [, next] = TWO_OPERANDS.exec(word) ?? []
    if (next !== undefined)
      throw new ExpansionError(`${word}: syntax error in expression (error token is "${next}")`)
    return yield* calculateText(word, context, depth + 1)
  }
  const value = (yield* context.get(word)) ?? ''
  if (!context.isBash && !/^\s*[-+]?\w*\s*$/.test(value)) throw new ExpansionError(`Illegal number: ${value}`)
  // A decimal of up to 18 digits fits in 64 bits. Any other value is evaluated as an expression.
  return /^-?[1-9]\d{0,17}$/.test(value) ? BigInt(value) : yield* evaluateOperand(value, context, depth + 1)
}

/** Parses an integer literal such as `12`, `017`, `0x1f` or `2#101`. */
function parseLiteral(word: string, { isBash }: ArithmeticContext): bigint {
  const [, base = '', digits = ''] = /^(\d+)#(.*)$/.exec(word) ?? /^(0)[xX](.*)$/.exec(word) ?? ['', '', word]
  let radix = 10
  // For the `0x` prefix, the pattern captures `0` as the base.
  if (base === '0') radix = 16
  else if (base !== '') radix = Number(base)
  else if (/^0\d/.test(word)) radix = 8
  let value = 0n
  for (const character of radix <= 36 ? digits.toLowerCase() : digits) {
    const digit = DIGITS.indexOf(character)
    if (digit < 0 || digit >= radix) {
      if (isBash) throw new ExpansionError(`${word}: value too great for base (error token is "${word}")`)
      throw new ExpansionError(`Illegal number: ${word}`)
    }
    value = value * BigInt(radix) + BigInt(digit)
  }
  return wrapInt64(value)
}

function applyUnary(operator: string, value: bigint): bigint {
  if (operator === '-') return wrapInt64(-value)
  if (operator === '!') return fromBoolean(value === 0n)
  return operator === '~' ? ~value : value
}

function applyBinary(operator: string, a: bigint, b: bigint): bigint {
  switch (operator) {
    case '+':
      return wrapInt64(a + b)
    case '-':
      return wrapInt64(a - b)
    case '*':
      return wrapInt64(a * b)
    case '**':
      if (b < 0n) throw new ExpansionError('exponent less than 0')
      return power(a, b)
    case '/':
    case '%':
      if (b === 0n) throw new ExpansionError('division by 0')
      return wrapInt64(operator === '/' ? a / b : a % b)
    case '==':
      return fromBoolean(a === b)
    case '!=':
      return fromBoolean(a !== b)
    case '<':
      return fromBoolean(a < b)
    case '>':
      return fromBoolean(a > b)
    case '<=':
      return fromBoolean(a <= b)
    case '>=':
      return fromBoolean(a >= b)
    case '&&':
      return fromBoolean(a !== 0n && b !== 0n)
    case '||':
      return fromBoolean(a !== 0n || b !== 0n)
    case ',':
      return b
    case '<<':
      return wrapInt64(a << (b & 63n))
    case '>>':
      return a >> (b & 63n)
    case '&':
      return a & b
    case '|':
      return a | b
    case '^':
      return a ^ b
    default:
      throw new ExpansionError('syntax error in expression')
  }
}

function power(base: bigint, exponent: bigint): bigint {
  let [result, factor] = [1n, base]
  for (let remaining = exponent; remaining > 0n; remaining >>= 1n) {
    if ((remaining & 1n) === 1n) result = wrapInt64(result * factor)
    factor = wrapInt64(factor * factor)
  }
  return result
}

// Programs that count or calculate: `wc`, `seq`, `expr`, `numfmt` and `factor`.
import { textToBytes } from '../../../encodings/byte-text.ts'
import { compareBytewise } from '../../../files/files.ts'
import { parseOptions } from '../../options.ts'
import { compileRegex, PatternError } from '../../pattern.ts'
import type { Program } from '../../program.ts'
import { expandFormat, formatNumberDirective } from '../printf-format.ts'
import { linesOf } from './lines.ts'

/** Keeps a floating-point error from changing the result of rounding. */
const EPSILON = 1e-9

const wc: Program = (call) => {
  const options = parseOptions(call.args, 'lwcmL', {
    lines: 'l',
    words: 'w',
    bytes: 'c',
    chars: 'm',
    'max-line-length': 'L',
  })
  if (options.error !== '') return call.usageError(options.error)
  const requestedKinds = ['l', 'w', 'm', 'c', 'L'].filter(options.has)
  const kinds = requestedKinds.length === 0 ? ['l', 'w', 'c'] : requestedKinds
  const countText = (text: string): readonly number[] =>
    kinds.map((kind) => {
      if (kind === 'l') return text.split('\n').length - 1
      if (kind === 'w') return text.split(/\s+/).filter((word) => word !== '').length
      if (kind === 'L') return Math.max(0, ...text.split('\n').map((line) => [...line].length))
      return kind === 'c' ? textToBytes(text).length : [...text].length
    })
  const { operands } = options
  const texts = call.readInputs(operands)
  const size = texts.reduce((sum, text) => sum + textToBytes(text ?? '').length, 0)
  const isSingle = kinds.length === 1 && operands.length < 2
  const readsStdin = operands.length === 0 || operands.includes('-')
  const defaultWidth = isSingle ? 1 : readsStdin ? 7 : String(size).length
  const width = call.isBusybox && !isSingle ? 9 : defaultWidth
  const formatRow = (counts: readonly number[], name: string): string =>
    `${counts.map((count) => String(count).padStart(width)).join(' ')}${name === '' ? '' : ` ${name}`}\n`
  const total = kinds.map(() => 0)
  for (const [i, text] of texts.entries()) {
    if (text === null) continue
    const counts = countText(text)
    for (const [k, count] of counts.entries())
      total[k] = kinds[k] === 'L' ? Math.max(total[k] ?? 0, count) : (total[k] ?? 0) + count
    call.out += formatRow(counts, operands[i] ?? '')
  }
  if (operands.length > 1) call.out += formatRow(total, 'total')
  return texts.includes(null) ? 1 : 0
}

/** A longer sequence would exceed the maximum text length. */
const MAX_NUMBERS = 1_000_000

const seq: Program = (call) => {
  // Negative numbers get a leading space, so that they aren't parsed as options.
  const options = parseOptions(
    call.args.map((arg) => (/^-[\d.]/.test(arg) ? ` ${arg}` : arg)),
    's:wf:',
    { separator: 's', 'equal-width': 'w', format: 'f' },
  )
  const operands = options.operands.map((arg) => arg.trim())
  if (operands.length === 0) return call.usageError('missing operand')
  const invalidArg = operands.find((arg) => arg === '' || Number.isNaN(Number(arg)))
  if (invalidArg !== undefined)
    return call.usageError(`invalid floating point argument: ${call.quote(invalidArg)}`)
  const first = operands.length > 1 ? (operands[0] ?? '1') : '1'
  const step = operands.length > 2 ? (operands[1] ?? '1') : '1'
  const last = operands.at(-1) ?? '0'
  const [from, increment, to] = [Number(first), Number(step), Number(last)]
  if (increment === 0) return call.usageError(`invalid Zero increment value: ${call.quote(step)}`)
  const digits = Math.max(...[first, step].map((arg) => (arg.split('.')[1] ?? '').length))
  const count = Math.floor((to - from) / increment + EPSILON)
  if (count > MAX_NUMBERS) return call.fail(`out of memory: at most ${MAX_NUMBERS} numbers here`)
  const formatValue = (value: number): string => value.toFixed(digits)
  const format = options.get('f')
  const width = options.has('w') ? Math.max(formatValue(from).length, formatValue(to).length) : 0
  const parts = Array.from({ length: Math.max(0, count + 1) }, (_none, i) => {
    const value = from + i * increment
    if (format !== undefined)
      return expandFormat(
        format,
        () => 0,
        (directive) => formatNumberDirective(value, directive),
      )
    const text = formatValue(value)
    return text.startsWith('-') ? `-${text.slice(1).padStart(width - 1, '0')}` : text.padStart(width, '0')
  })
  call.out = parts.length === 0 ? '' : `${parts.join(options.get('s') ?? '\n')}\n`
  return 0
}

class ExprError extends Error {}

const COMPARISONS = ['<', '<=', '=', '==', '!=', '>=', '>']

/** The operators of `expr`, from lowest to highest precedence. */
const PRECEDENCE_LEVELS: readonly (readonly string[])[] = [
  ['|'],
  ['&'],
  COMPARISONS,
  ['+', '-'],
  ['*', '/', '%'],
  [':'],
]

class ExprParser {
  private position = 0
  private readonly tokens: readonly string[]

  constructor(tokens: readonly string[]) {
    this.tokens = tokens
  }

  evaluate(): string {
    const value = this.parseLevel(0)
    const next = this.tokens[this.position]
    if (next !== undefined) throw new ExprError(`syntax error: unexpected argument ‘${next}’`)
    return value
  }

  private parseLevel(index: number): string {
    const operators = PRECEDENCE_LEVELS[index]
    if (operators === undefined) return this.parsePrimary()
    let left = this.parseLevel(index + 1)
    for (
      let token = this.tokens[this.position];
      token !== undefined && operators.includes(token);
      token = this.tokens[this.position]
    ) {
      this.position++
      left = this.applyOperator(left, token, this.parseLevel(index + 1))
    }
    return left
  }

  private parsePrimary(): string {
    const token = this.tokens[this.position++]
    if (token === undefined) {
      const previous = this.tokens[this.position - 2]
      throw new ExprError(
        previous === undefined ? 'missing operand' : `syntax error: missing argument after ‘${previous}’`,
      )
    }
    if (token === '(') {
      const value = this.parseLevel(0)
      if (this.tokens[this.position++] !== ')')
        throw new ExprError(`syntax error: expecting ')' after ‘${this.tokens[this.position - 2]}’`)
      return value
    }
    const hasMore = this.tokens[this.position] !== undefined
    if (token === '+' && hasMore) return this.tokens[this.position++] ?? ''
    if (token === 'length' && hasMore) return String([...this.parsePrimary()].length)
    if (token === 'match' && hasMore) return this.applyOperator(this.parsePrimary(), ':', this.parsePrimary())
    if (token === 'index' && hasMore) {
      const [text, set] = [this.parsePrimary(), this.parsePrimary()]
      return String([...text].findIndex((character) => set.includes(character)) + 1)
    }
    if (token === 'substr' && hasMore) {
      const [text, start, length] = [
        this.parsePrimary(),
        Number(this.parsePrimary()),
        Number(this.parsePrimary()),
      ]
      return start > 0 && length > 0 ? text.slice(start - 1, start - 1 + length) : ''
    }
    return token
  }

  private applyOperator(left: string, operator: string, right: string): string {
    const isNull = (text: string): boolean => text === '' || /^-?0+$/.test(text)
    if (operator === '|') return isNull(left) ? (isNull(right) ? '0' : right) : left
    if (operator === '&') return isNull(left) || isNull(right) ? '0' : left
    if (operator === ':') {
      const match = compileRegex(`^${right.replace(/^\^/, '')}`).find(left)
      if (right.includes('\\(')) return match?.groups[0] ?? ''
      return String(match === null ? 0 : match.end)
    }
    const areNumbers = [left, right].every((text) => /^-?\d+$/.test(text))
    if (COMPARISONS.includes(operator)) {
      const order = areNumbers ? Number(BigInt(left) - BigInt(right)) : compareBytewise(left, right)
      const results: Readonly<Record<string, boolean>> = {
        '<': order < 0,
        '<=': order <= 0,
        '=': order === 0,
        '==': order === 0,
        '!=': order !== 0,
        '>=': order >= 0,
        '>': order > 0,
      }
      return results[operator] === true ? '1' : '0'
    }
    if (!areNumbers) throw new ExprError('non-integer argument')
    const [a, b] = [BigInt(left), BigInt(right)]
    if (operator === '+') return String(a + b)
    if (operator === '-') return String(a - b)
    if (operator === '*') return String(a * b)
    if (b === 0n) throw new ExprError('division by zero')
    return String(operator === '/' ? a / b : a % b)
  }
}

const expr: Program = (call) => {
  const operands = call.args[0] === '--' ? call.args.slice(1) : call.args
  if (operands.length === 0) return call.usageError('missing operand', 2)
  try {
    const value = new ExprParser(operands).evaluate()
    call.out = `${value}\n`
    return value === '' || /^-?0+$/.test(value) ? 1 : 0
  } catch (error) {
    if (error instanceof ExprError || error instanceof PatternError)
      return call.fail(call.isBusybox ? 'syntax error' : error.message, 2)
    throw error
  }
}

const SCALES = ['', 'K', 'M', 'G', 'T', 'P', 'E']

const numfmt: Program = (call) => {
  const options = parseOptions(
    call.args,
    'd:',
    { to: 't', from: 'f', suffix: 's', padding: 'p', format: 'F', field: 'i' },
    't:f:s:p:F:i:',
  )
  const [to, from, suffix = ''] = [options.get('t'), options.get('f'), options.get('s')]
  const convert = (text: string): string => {
    const [, digits = '0', unit = ''] = /^(-?[\d.]+)([KMGTPE]?)/i.exec(text.trim()) ?? []
    const base = (kind: string | undefined): number => (kind?.startsWith('iec') === true ? 1024 : 1000)
    let value = Number(digits)
    for (let i = SCALES.indexOf(unit.toUpperCase()); i > 0 && from !== undefined; i--) value *= base(from)
    if (to === undefined) return String(value) + suffix
    let scale = 0
    for (; Math.abs(value) >= base(to); scale++) value /= base(to)
    // Round up, keeping one decimal for values below ten.
    let rounded: string
    if (scale === 0) rounded = String(value)
    else if (value < 10) rounded = (Math.ceil(value * 10 - EPSILON) / 10).toFixed(1)
    else rounded = String(Math.ceil(value - EPSILON))
    return rounded + (SCALES[scale] ?? '') + (to === 'iec-i' && scale > 0 ? 'i' : '') + suffix
  }
  const operands = options.operands.length > 0 ? options.operands : linesOf(call.stdin)
  call.out = operands.map((arg) => `${convert(arg)}\n`).join('')
  return 0
}

const factor: Program = (call) => {
  const operands = call.args.length > 0 ? call.args : call.stdin.split(/\s+/).filter((word) => word !== '')
  for (const arg of operands) {
    if (!/^\d{1,15}$/.test(arg)) return call.fail(`${call.quote(arg)} is not a valid positive integer`)
    const factors: number[] = []
    let rest = Number(arg)
    for (let prime = 2; prime * prime <= rest; prime++)
      for (; rest % prime === 0; rest /= prime) factors.push(prime)
    call.out += `${arg}:${[...factors, ...(rest > 1 ? [rest] : [])].map((prime) => ` ${prime}`).join('')}\n`
  }
  return 0
}

export const NUMERIC_PROGRAMS: Readonly<Record<string, Program>> = { wc, seq, expr, numfmt, factor }

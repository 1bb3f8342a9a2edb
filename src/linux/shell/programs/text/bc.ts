// `bc`, the arbitrary-precision calculator. It supports expressions, variables, `scale`, `ibase`, `obase`,
// `sqrt`, `if` and `while`, but not user-defined functions. The `-l` math library is limited to `scale=20`,
// `e`, `l`, `s`, `c` and `a`.

import { countSteps } from '../../../../simulator/work-meter.ts'
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import type { RealFunction } from '../real-functions.ts'
import { evaluateFixedPoint, integerPower, integerSqrt, powerOfTen } from '../real-functions.ts'

/** The functions of the `-l` math library, by name. */
const LIBRARY: Readonly<Record<string, RealFunction>> = { e: 'exp', l: 'ln', s: 'sin', c: 'cos', a: 'atan' }

/** A number with the value `digits / 10^scale`. */
interface Decimal {
  readonly digits: bigint
  readonly scale: number
}

class BcError extends Error {}

const MAX_STEPS = 100_000
/** One operator may work on thousands of digits. */
const STEPS_PER_TOKEN = 16
const MAX_DIGITS = 100_000
const ZERO: Decimal = { digits: 0n, scale: 0 }
const ONE: Decimal = { digits: 1n, scale: 0 }

const boundedPowerOfTen = (power: number): bigint => powerOfTen(Math.min(MAX_DIGITS, Math.max(0, power)))
const rescale = ({ digits, scale }: Decimal, targetScale: number): Decimal => ({
  digits:
    targetScale >= scale
      ? digits * boundedPowerOfTen(targetScale - scale)
      : digits / boundedPowerOfTen(scale - targetScale),
  scale: targetScale,
})

const TOKEN =
  /^(?:[ \t]+|\/\*[\s\S]*?\*\/|#[^\n]*|(\d*\.?\d+|\d+\.|[0-9A-F]*\.?[0-9A-F]+)|([a-z_][a-z0-9_]*)|("[^"]*")|(\+\+|--|&&|\|\||[-+*/%^=!<>]=|[-+*/%^=<>!(){};,\n[\]]))/

/** `text` is a string literal, and `sign` is an operator or punctuation. */
type TokenKind = 'number' | 'name' | 'text' | 'sign' | 'end'

class Calculator {
  out = ''
  private text: string
  private token = ''
  private kind: TokenKind = 'end'
  private readonly variables = new Map<string, Decimal>([
    ['scale', ZERO],
    ['ibase', { digits: 10n, scale: 0 }],
    ['obase', { digits: 10n, scale: 0 }],
  ])
  private last: Decimal = ZERO
  private steps = 0
  /** True while parsing a branch that isn't taken. */
  private isSkipping = false

  constructor(text: string, hasLibrary: boolean) {
    this.text = text
    if (hasLibrary) this.variables.set('scale', { digits: 20n, scale: 0 })
    this.next()
  }

  private next(): string {
    countSteps(STEPS_PER_TOKEN)
    const previousToken = this.token
    for (;;) {
      const match = TOKEN.exec(this.text)
      if (match === null) {
        if (this.text !== '') throw new BcError('syntax error')
        this.kind = 'end'
        this.token = ''
        return previousToken
      }
      this.text = this.text.slice(match[0].length)
      const [, number, name, text, operator] = match
      const token = number ?? name ?? text ?? operator
      if (token === undefined) continue
      this.token = token
      if (number !== undefined) this.kind = 'number'
      else if (name !== undefined) this.kind = 'name'
      else this.kind = text !== undefined ? 'text' : 'sign'
      return previousToken
    }
  }

  private is(kind: TokenKind): boolean {
    return this.kind === kind
  }

  private accept(token: string): boolean {
    if (this.token !== token || this.kind === 'text') return false
    this.next()
    return true
  }

  private expect(token: string): void {
    if (!this.accept(token)) throw new BcError('syntax error')
  }

  run(): void {
    while (this.kind !== 'end') if (!this.accept('\n') && !this.accept(';')) this.runStatement()
  }

  private runStatement(): void {
    if (++this.steps > MAX_STEPS) throw new BcError('the calculation takes too long')
    if (this.accept('{')) {
      while (!this.accept('}')) if (!this.accept('\n') && !this.accept(';')) this.runStatement()
      return
    }
    if (this.kind === 'text') return this.print(this.next().slice(1, -1))
    if (this.accept('quit')) {
      this.text = ''
      this.next()
      return
    }
    if (this.accept('print')) {
      do
        this.print(
          this.is('text')
            ? this.next().slice(1, -1).replaceAll('\\n', '\n')
            : this.formatNumber(this.parseExpression()),
        )
      while (this.accept(','))
      return
    }
    if (this.accept('if')) return this.runIf()
    if (this.accept('while')) return this.runWhile()
    const isAssignment = this.kind === 'name' && /^[ \t]*(?:[-+*/%^]?=(?!=))/.test(this.text)
    const value = this.parseExpression()
    if (isAssignment) return
    this.last = value
    this.print(`${this.formatNumber(value)}\n`)
  }

  private print(text: string): void {
    if (!this.isSkipping) this.out += text
  }

  private parseCondition(): boolean {
    this.expect('(')
    const value = this.parseExpression()
    this.expect(')')
    while (this.accept('\n'));
    return value.digits !== 0n
  }

  private runOrSkip(isTaken: boolean): void {
    const wasSkipping = this.isSkipping
    this.isSkipping ||= !isTaken
    this.runStatement()
    this.isSkipping = wasSkipping
  }

  private runIf(): void {
    const isTrue = this.parseCondition()
    this.runOrSkip(isTrue)
    if (this.accept('else')) this.runOrSkip(!isTrue)
  }

  private runWhile(): void {
    const start = { text: this.text, token: this.token, kind: this.kind }
    while (this.parseCondition() && !this.isSkipping) {
      this.runStatement()
      // There is no syntax tree, so each iteration rewinds the tokenizer to the condition.
      Object.assign(this, start)
    }
    this.runOrSkip(false)
  }

  private parseExpression(): Decimal {
    let left = this.parseAnd()
    while (this.accept('||')) left = fromBoolean(this.parseAnd().digits !== 0n || left.digits !== 0n)
    return left
  }

  private parseAnd(): Decimal {
    let left = this.parseNot()
    while (this.accept('&&')) left = fromBoolean(this.parseNot().digits !== 0n && left.digits !== 0n)
    return left
  }

  private parseNot(): Decimal {
    return this.accept('!') ? fromBoolean(this.parseNot().digits === 0n) : this.parseComparison()
  }

  private parseComparison(): Decimal {
    const left = this.parseAdditive()
    if (!['==', '!=', '<', '>', '<=', '>='].includes(this.token) || this.kind !== 'sign') return left
    const operator = this.next()
    const right = this.parseAdditive()
    const scale = Math.max(left.scale, right.scale)
    const order = rescale(left, scale).digits - rescale(right, scale).digits
    if (operator === '==') return fromBoolean(order === 0n)
    if (operator === '!=') return fromBoolean(order !== 0n)
    if (operator.endsWith('=') && order === 0n) return ONE
    return fromBoolean(operator.startsWith('<') ? order < 0n : order > 0n)
  }

  private parseAdditive(): Decimal {
    let left = this.parseMultiplicative()
    while (this.kind === 'sign' && (this.token === '+' || this.token === '-'))
      left = this.applyOperator(this.next(), left, this.parseMultiplicative())
    return left
  }

  private parseMultiplicative(): Decimal {
    let left = this.parsePower()
    while (this.kind === 'sign' && ['*', '/', '%'].includes(this.token))
      left = this.applyOperator(this.next(), left, this.parsePower())
    return left
  }

  private parsePower(): Decimal {
    const base = this.parseUnary()
    return this.accept('^') ? this.applyOperator('^', base, this.parsePower()) : base
  }

  private parseUnary(): Decimal {
    if (!this.accept('-')) return this.parsePrimary()
    const { digits, scale } = this.parseUnary()
    return { digits: -digits, scale }
  }

  private get scale(): number {
    return Number(this.variables.get('scale')?.digits ?? 0n)
  }

  private applyOperator(operator: string, left: Decimal, right: Decimal): Decimal {
    const scale = Math.max(left.scale, right.scale)
    switch (operator) {
      case '+':
        return { digits: rescale(left, scale).digits + rescale(right, scale).digits, scale }
      case '-':
        return { digits: rescale(left, scale).digits - rescale(right, scale).digits, scale }
      case '*': {
        const product = { digits: left.digits * right.digits, scale: left.scale + right.scale }
        return rescale(product, Math.min(product.scale, Math.max(this.scale, scale)))
      }
      case '^':
        return this.raiseToPower(left, Number(rescale(right, 0).digits))
    }
    if (this.isSkipping) return ZERO
    if (right.digits === 0n) throw new BcError('Divide by zero')
    const quotient = {
      digits:
        (left.digits * boundedPowerOfTen(this.scale + right.scale)) /
        (right.digits * boundedPowerOfTen(left.scale)),
      scale: this.scale,
    }
    if (operator === '/') return quotient
    const product = { digits: quotient.digits * right.digits, scale: quotient.scale + right.scale }
    const remainderScale = Math.max(this.scale + right.scale, left.scale)
    return {
      digits: rescale(left, remainderScale).digits - rescale(product, remainderScale).digits,
      scale: remainderScale,
    }
  }

  private raiseToPower(base: Decimal, exponent: number): Decimal {
    const times = Math.abs(exponent)
    if (String(base.digits).length * times > MAX_DIGITS) throw new BcError('exponent too large')
    const scale = Math.min(base.scale * times, Math.max(this.scale, base.scale))
    const power = { digits: integerPower(base.digits, times), scale: base.scale * times }
    return exponent < 0 ? this.applyOperator('/', ONE, power) : rescale(power, scale)
  }

  private parsePrimary(): Decimal {
    if (this.accept('(')) {
      const value = this.parseExpression()
      this.expect(')')
      return value
    }
    if (this.kind === 'number') return this.parseNumber(this.next())
    if (this.kind !== 'name') throw new BcError('syntax error')
    const name = this.next()
    if (this.accept('(')) {
      const value = this.parseExpression()
      this.expect(')')
      return this.call(name, value)
    }
    const currentValue = (): Decimal => (name === 'last' ? this.last : (this.variables.get(name) ?? ZERO))
    const operator = this.token
    if (!this.is('sign')) return currentValue()
    if (operator === '++' || operator === '--') {
      this.next()
      const oldValue = currentValue()
      this.set(name, this.applyOperator(operator.charAt(0), oldValue, ONE))
      return oldValue
    }
    if (!/^[-+*/%^]?=$/.test(operator)) return currentValue()
    this.next()
    const right = this.parseExpression()
    const value = operator === '=' ? right : this.applyOperator(operator.charAt(0), currentValue(), right)
    this.set(name, value)
    return value
  }

  private set(name: string, value: Decimal): void {
    if (!this.isSkipping) this.variables.set(name, value)
  }

  private parseNumber(text: string): Decimal {
    const [integerPart = '', fraction = ''] = text.split('.')
    const base = Number(this.variables.get('ibase')?.digits ?? 10n)
    if (base === 10) return { digits: BigInt(integerPart + fraction || '0'), scale: fraction.length }
    const digits = [...integerPart].reduce(
      (sum, digit) => sum * BigInt(base) + BigInt(Number.parseInt(digit, 16)),
      0n,
    )
    return { digits, scale: 0 }
  }

  private call(name: string, value: Decimal): Decimal {
    if (name === 'length') return { digits: BigInt(String(value.digits).replace('-', '').length), scale: 0 }
    if (name === 'scale') return { digits: BigInt(value.scale), scale: 0 }
    if (name === 'sqrt') {
      if (value.digits < 0n) throw new BcError('Square root of a negative number')
      const scale = Math.max(this.scale, value.scale)
      return { digits: integerSqrt(rescale(value, 2 * scale).digits), scale }
    }
    const libraryFunction = Object.hasOwn(LIBRARY, name) ? LIBRARY[name] : undefined
    if (libraryFunction === undefined) throw new BcError(`Function ${name} not defined.`)
    const scale = Math.max(this.scale, value.scale)
    return rescale(
      { digits: evaluateFixedPoint(libraryFunction, rescale(value, scale).digits, scale), scale },
      this.scale,
    )
  }

  private formatNumber({ digits, scale }: Decimal): string {
    const base = this.variables.get('obase')?.digits ?? 10n
    const sign = digits < 0n ? '-' : ''
    const amount = digits < 0n ? -digits : digits
    if (base !== 10n) return sign + (amount / boundedPowerOfTen(scale)).toString(Number(base)).toUpperCase()
    if (scale === 0) return sign + String(amount)
    const text = String(amount).padStart(scale + 1, '0')
    const [integerPart, fraction] = [text.slice(0, -scale), text.slice(-scale)]
    if (amount === 0n) return '0'
    return `${sign}${integerPart === '0' ? '' : integerPart}.${fraction}`
  }
}

const fromBoolean = (value: boolean): Decimal => (value ? ONE : ZERO)

export const bc: Program = (call) => {
  const options = parseOptions(call.args, 'lqsiw', { mathlib: 'l', quiet: 'q' })
  const files = options.operands.map((name) => call.readFile(name))
  if (files.includes(null)) return 1
  const calculator = new Calculator([...files, call.stdin].join('\n'), options.has('l'))
  try {
    calculator.run()
  } catch (error) {
    if (!(error instanceof BcError)) throw error
    call.err += error.message.startsWith('syntax')
      ? '(standard_in) 1: syntax error\n'
      : `Runtime error (func=(main), adr=3): ${error.message}\n`
  }
  call.out = calculator.out
  return 0
}

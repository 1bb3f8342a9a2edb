// Helm's arithmetic template functions. Models sprig's numeric.go, in which functions accept numbers, strings
// and booleans, and treat unparsable values as 0.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import type { GoFunction } from '../../go-template/function.ts'
import { defineFunction, defineVariadic } from '../../go-template/function.ts'
import type { GoValue } from '../../go-template/value.ts'
import { GoInt, toJsNumber } from '../../go-template/value.ts'
import { consumeBudget } from '../../shared/print/output-budget.ts'

export function toInt64(value: GoValue): bigint {
  if (typeof value === 'bigint') return value
  if (typeof value === 'boolean') return value ? 1n : 0n
  if (typeof value === 'string') return parseInt64(value)
  const number = toJsNumber(value) ?? 0
  return Number.isFinite(number) ? BigInt(Math.trunc(number)) : 0n
}

/** The length of the longest 64-bit literal, which is `0b` followed by 64 digits. */
const MAX_INT64_LITERAL_LENGTH = 66

/** Accepts `12` and `12.0`. A leading zero means octal, so `012` is 10. */
function parseInt64(text: string): bigint {
  const [, sign = '', digits = '0'] =
    /^([+-]?)(0[xX][\da-fA-F]+|0[oO]?[0-7]+|0[bB][01]+|0|[1-9]\d*)(?:\.0*)?$/.exec(text) ?? []
  if (digits.length > MAX_INT64_LITERAL_LENGTH) return 0n
  const parsed = BigInt(digits.replace(/^0(?=[0-7])/, '0o'))
  const value = BigInt.asIntN(64, parsed) === parsed ? parsed : 0n
  return sign === '-' ? -value : value
}

function toFloat64(value: GoValue): number {
  if (typeof value === 'string') return value.trim() === '' || Number.isNaN(Number(value)) ? 0 : Number(value)
  if (typeof value === 'boolean') return value ? 1 : 0
  return toJsNumber(value) ?? 0
}

const wrapInt64 = (value: bigint): bigint => BigInt.asIntN(64, value)

const defineIntOperator = (calculate: (a: bigint, b: bigint) => bigint): GoFunction =>
  defineFunction(['any', 'any'], ([a, b]) => wrapInt64(calculate(toInt64(a), toInt64(b))))

const defineDivision = (calculate: (a: bigint, b: bigint) => bigint): GoFunction =>
  defineIntOperator((a, b) => {
    if (b === 0n) throw new TemplateError('runtime error: integer divide by zero')
    return calculate(a, b)
  })

/**
 * Rounds each result to 15 significant digits to approximate decimal arithmetic, so that 0.1 + 0.2 is 0.3.
 */
const defineFloatOperator = (calculate: (a: number, b: number) => number): GoFunction =>
  defineVariadic(['any'], 'any', ([first, ...others]) =>
    others.reduce<number>(
      (result, operand) => Number(calculate(result, toFloat64(operand)).toPrecision(15)),
      toFloat64(first),
    ),
  )

const defineExtremum = (isBetter: (a: bigint, b: bigint) => boolean): GoFunction =>
  defineVariadic(['any'], 'any', ([first, ...others]) =>
    others.map(toInt64).reduce((best, operand) => (isBetter(operand, best) ? operand : best), toInt64(first)),
  )

/** @param budget charged before the list is allocated */
function untilStep(
  start: number,
  stop: number,
  step: number,
  budget: { remaining: number },
): readonly number[] {
  const isDescending = stop < start
  const stepsDown = step < 0
  if (step === 0 || isDescending !== stepsDown) return []
  const length = Math.max(0, Math.ceil((stop - start) / step))
  consumeBudget(budget, 16 * length)
  return Array.from({ length }, (_, i) => start + i * step)
}

const asInts = (numbers: readonly number[]): readonly GoInt[] => numbers.map((number) => new GoInt(number))

/** Like the shell's `seq`, takes `END`, `START END` or `START STEP END`. */
function sequence(params: readonly number[], budget: { remaining: number }): string {
  const [first = 1, second = 1, third] = params
  if (params.length === 0 || params.length > 3) return ''
  const start = params.length === 1 ? 1 : first
  const end = third ?? (params.length === 1 ? first : second)
  const direction = end < start ? -1 : 1
  const step = third === undefined ? direction : second
  return untilStep(start, end + direction, step, budget).join(' ')
}

function roundTo(value: number, decimals: number, roundOn = 0.5): number {
  const power = 10 ** decimals
  const scaled = power * value
  return (scaled - Math.trunc(scaled) >= roundOn ? Math.ceil(scaled) : Math.floor(scaled)) / power
}

export const NUMERIC_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  int: defineFunction(['any'], ([value]) => new GoInt(Number(toInt64(value)))),
  int64: defineFunction(['any'], ([value]) => toInt64(value)),
  float64: defineFunction(['any'], ([value]) => toFloat64(value)),
  atoi: defineFunction(['string'], ([text]) => new GoInt(/^[+-]?\d+$/.test(text) ? Number(text) : 0)),
  toDecimal: defineFunction(['any'], ([value]) => {
    const digits = String(typeof value === 'string' ? value : (toJsNumber(value) ?? ''))
    return BigInt(/^[0-7]+$/.test(digits) ? Number.parseInt(digits, 8) : 0)
  }),
  add1: defineFunction(['any'], ([value]) => wrapInt64(toInt64(value) + 1n)),
  add: defineVariadic([], 'any', (values) =>
    values.reduce<bigint>((sum, operand) => wrapInt64(sum + toInt64(operand)), 0n),
  ),
  sub: defineIntOperator((a, b) => a - b),
  div: defineDivision((a, b) => a / b),
  mod: defineDivision((a, b) => a % b),
  mul: defineVariadic(['any'], 'any', ([first, ...others]) =>
    others.reduce<bigint>((product, operand) => wrapInt64(product * toInt64(operand)), toInt64(first)),
  ),
  add1f: defineFunction(['any'], ([value]) => toFloat64(value) + 1),
  addf: defineFloatOperator((a, b) => a + b),
  subf: defineFloatOperator((a, b) => a - b),
  mulf: defineFloatOperator((a, b) => a * b),
  divf: defineFloatOperator((a, b) => a / b),
  max: defineExtremum((a, b) => a > b),
  biggest: defineExtremum((a, b) => a > b),
  min: defineExtremum((a, b) => a < b),
  maxf: defineFloatOperator(Math.max),
  minf: defineFloatOperator(Math.min),
  floor: defineFunction(['any'], ([value]) => Math.floor(toFloat64(value))),
  ceil: defineFunction(['any'], ([value]) => Math.ceil(toFloat64(value))),
  round: defineVariadic(['any', 'int'], 'float64', ([value, decimals, roundOn]) =>
    roundTo(toFloat64(value), decimals, roundOn),
  ),
  until: defineFunction(['int'], ([count], { budget }) =>
    asInts(untilStep(0, count, count < 0 ? -1 : 1, budget)),
  ),
  untilStep: defineFunction(['int', 'int', 'int'], ([start, stop, step], { budget }) =>
    asInts(untilStep(start, stop, step, budget)),
  ),
  seq: defineVariadic([], 'int', (params, { budget }) => sequence(params, budget)),
}

// Arbitrary-precision exponentials, logarithms and trigonometry. They use integer arithmetic because `Math`
// functions round differently across JavaScript engines. Numbers are fixed-point, scaled by `unit`, which is
// a power of ten.

/** Extra digits of precision that absorb accumulated rounding errors. */
const GUARD_DIGITS = 12

/** The decimal digits used to compute a double, before adding those that its magnitude requires. */
const BASE_DIGITS = 30
/** Beyond this magnitude, `exp` overflows a double or underflows to zero. */
const MAX_EXP_ARGUMENT = 750

export const powerOfTen = (power: number): bigint => BigInt(`1${'0'.repeat(power)}`)

export function integerPower(base: bigint, exponent: number): bigint {
  if (exponent === 0) return 1n
  const half = integerPower(base, Math.floor(exponent / 2))
  return half * half * (exponent % 2 === 1 ? base : 1n)
}

/** Returns the square root, rounded down. */
export function integerSqrt(value: bigint): bigint {
  if (value < 2n) return value
  let guess = 1n << BigInt(Math.ceil(value.toString(2).length / 2))
  for (;;) {
    const nextGuess = (guess + value / guess) / 2n
    if (nextGuess >= guess) return guess
    guess = nextGuess
  }
}

/** Sums a series until its terms round to zero. */
function sumSeries(first: bigint, next: (term: bigint, index: bigint) => bigint): bigint {
  let [sum, term] = [first, first]
  for (let i = 1n; term !== 0n; i++) {
    term = next(term, i)
    sum += term
  }
  return sum
}

/** The Taylor series of atanh (`sign` 1) or atan (`sign` -1). The magnitude of `x` must be well below 1. */
function arcSeries(x: bigint, unit: bigint, sign: 1n | -1n): bigint {
  const square = (x * x) / unit
  let [power, sum] = [x, 0n]
  for (let i = 1n; power !== 0n; i += 2n) {
    sum += power / i
    power = (sign * power * square) / unit
  }
  return sum
}

function exponential(x: bigint, unit: bigint): bigint {
  if (x < 0n) return (unit * unit) / exponential(-x, unit)
  // Halve `x` until it is below 1/16, where the series converges quickly, then square once per halving.
  const halvings = BigInt((x / unit).toString(2).length + 4)
  // Each squaring doubles the error.
  const guardScale = powerOfTen(Number(halvings))
  const workingUnit = unit * guardScale
  const reduced = (x * guardScale) >> halvings
  let result = sumSeries(workingUnit, (term, i) => (term * reduced) / (workingUnit * i))
  for (let i = 0n; i < halvings; i++) result = (result * result) / workingUnit
  return result / guardScale
}

function logarithm(x: bigint, unit: bigint): bigint {
  let binaryExponent = 0n
  let mantissa = x
  for (; mantissa > 2n * unit; mantissa /= 2n) binaryExponent++
  for (; mantissa < unit; mantissa *= 2n) binaryExponent--
  const ln2 = 2n * arcSeries(unit / 3n, unit, 1n)
  return binaryExponent * ln2 + 2n * arcSeries(((mantissa - unit) * unit) / (mantissa + unit), unit, 1n)
}

function arcTangent(x: bigint, unit: bigint): bigint {
  let reduced = x
  // Halve the angle three times so that the series converges quickly.
  for (let i = 0; i < 3; i++)
    reduced = (reduced * unit) / (unit + integerSqrt(unit * unit + reduced * reduced))
  return 8n * arcSeries(reduced, unit, -1n)
}

function sine(x: bigint, unit: bigint): bigint {
  const twoPi = 8n * arcTangent(unit, unit)
  const angle = x % twoPi
  return sumSeries(angle, (term, i) => (-term * angle * angle) / (unit * unit * 2n * i * (2n * i + 1n)))
}

const cosine = (x: bigint, unit: bigint): bigint => sine(x + 2n * arcTangent(unit, unit), unit)

const FUNCTIONS = { exp: exponential, ln: logarithm, atan: arcTangent, sin: sine, cos: cosine } as const
export type RealFunction = keyof typeof FUNCTIONS

/** @param x The argument, scaled by 10^`digits`. The result has the same scale. */
export const evaluateFixedPoint = (name: RealFunction, x: bigint, digits: number): bigint =>
  FUNCTIONS[name](x * powerOfTen(GUARD_DIGITS), powerOfTen(digits + GUARD_DIGITS)) / powerOfTen(GUARD_DIGITS)

/** Converts a number to fixed-point. The conversion is exact if `digits` is large enough. */
function toFixedPoint(x: number, digits: number): bigint {
  let [mantissa, halvings] = [x, 0n]
  for (; !Number.isInteger(mantissa); mantissa *= 2) halvings++
  return (BigInt(mantissa) * powerOfTen(digits)) >> halvings
}

const absDecimalExponent = (x: number): number => Math.abs(Number(x.toExponential().split('e')[1]))
const fromFixedPoint = (x: bigint, digits: number): number => Number(`${x}e-${digits}`)

/** Like `evaluateFixedPoint`, but for JavaScript numbers. */
export function calculateReal(name: RealFunction, x: number): number {
  if (Number.isNaN(x) || (name === 'ln' && x < 0)) return Number.NaN
  if (name === 'ln' && x === 0) return -Infinity
  if (name === 'exp' && Math.abs(x) > MAX_EXP_ARGUMENT) return x < 0 ? 0 : Infinity
  if (!Number.isFinite(x)) {
    if (name === 'atan') return Math.sign(x) * calculateReal('atan', 1e300)
    return x === Infinity && name === 'ln' ? x : Number.NaN
  }
  const digits = BASE_DIGITS + (name === 'exp' ? Math.ceil(Math.abs(x) / 2) : absDecimalExponent(x))
  return fromFixedPoint(evaluateFixedPoint(name, toFixedPoint(x, digits), digits), digits)
}

/** Returns the angle of the point (x, y) in radians. */
export function atan2(y: number, x: number): number {
  const pi = 4 * calculateReal('atan', 1)
  if (x === 0) return (Math.sign(y) * pi) / 2
  return calculateReal('atan', y / x) + (x > 0 ? 0 : y < 0 ? -pi : pi)
}

export function realPower(base: number, exponent: number): number {
  if (base <= 0) return base === 0 ? (exponent > 0 ? 0 : Infinity) : Number.NaN
  const digits = BASE_DIGITS + absDecimalExponent(base) + absDecimalExponent(exponent)
  const product =
    (evaluateFixedPoint('ln', toFixedPoint(base, digits), digits) * toFixedPoint(exponent, digits)) /
    powerOfTen(digits)
  const logResult = fromFixedPoint(product, digits)
  if (Math.abs(logResult) > MAX_EXP_ARGUMENT) return logResult < 0 ? 0 : Infinity
  const extraDigits = Math.ceil(Math.abs(logResult) / 2)
  return fromFixedPoint(
    evaluateFixedPoint('exp', product * powerOfTen(extraDigits), digits + extraDigits),
    digits + extraDigits,
  )
}

// Resource quantities such as `100m`, `1.5Gi` or `12e6`: exact fixed-point numbers that retain their format.
// Models apimachinery/pkg/api/resource. Values are integer multiples of 10^-9, and finer amounts round away
// from zero. The canonical form uses the largest suffix that needs no fraction.

export type QuantityFormat = 'BinarySI' | 'DecimalSI' | 'DecimalExponent'

export interface Quantity {
  readonly nano: bigint
  readonly format: QuantityFormat
}

const QUANTITY_FORMAT_ERROR =
  "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
const SUFFIX_ERROR = "unable to parse quantity's suffix"

const NUMERIC_ERROR = 'unable to parse numeric part of quantity'

/** The largest power of ten that `scaleToNano` multiplies or divides by. */
const MAX_EXPONENT = 400
/** The powers of ten of a nano-unit and a milli-unit. */
const NANO_SCALE = -9
const MILLI_SCALE = -3
/** Every number with this many decimal digits fits in an int64. */
const MAX_INT64_DIGITS = 18
const NANO_PER_UNIT = 1_000_000_000n
const NANO_PER_MILLI = 1_000_000n
const MAX_NANO = 9_223_372_036_854_775_807n * NANO_PER_UNIT
const SYNTAX = /^([+-]?)([0-9]*)(?:\.([0-9]*))?([eEinumkKMGTP]*[-+]?[0-9]*)$/

interface Suffix {
  readonly base: 2 | 10
  readonly exponent: number
  readonly format: QuantityFormat
}

const SUFFIXES: Readonly<Record<string, Suffix>> = {
  Ki: { base: 2, exponent: 10, format: 'BinarySI' },
  Mi: { base: 2, exponent: 20, format: 'BinarySI' },
  Gi: { base: 2, exponent: 30, format: 'BinarySI' },
  Ti: { base: 2, exponent: 40, format: 'BinarySI' },
  Pi: { base: 2, exponent: 50, format: 'BinarySI' },
  Ei: { base: 2, exponent: 60, format: 'BinarySI' },
  n: { base: 10, exponent: -9, format: 'DecimalSI' },
  u: { base: 10, exponent: -6, format: 'DecimalSI' },
  m: { base: 10, exponent: -3, format: 'DecimalSI' },
  '': { base: 10, exponent: 0, format: 'DecimalSI' },
  k: { base: 10, exponent: 3, format: 'DecimalSI' },
  M: { base: 10, exponent: 6, format: 'DecimalSI' },
  G: { base: 10, exponent: 9, format: 'DecimalSI' },
  T: { base: 10, exponent: 12, format: 'DecimalSI' },
  P: { base: 10, exponent: 15, format: 'DecimalSI' },
  E: { base: 10, exponent: 18, format: 'DecimalSI' },
}

const DECIMAL_SUFFIXES: readonly string[] = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E']
const BINARY_SUFFIXES: readonly string[] = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']

/** Parses a quantity, or returns the apiserver's error message if it is invalid. */
export function parseQuantity(text: string): Quantity | { readonly error: string } {
  const match = text === '' ? null : SYNTAX.exec(text)
  if (match === null) return { error: QUANTITY_FORMAT_ERROR }
  const [, sign = '', integer = '', fraction = '', suffixText = ''] = match
  const suffix = parseSuffix(suffixText)
  if (suffix === undefined) return { error: SUFFIX_ERROR }
  // Upstream's int64 parser treats a missing number as zero, so `Mi` parses as 0. Its arbitrary-precision
  // parser requires digits.
  const needsArbitraryPrecision = suffix.base === 2 ? suffix.exponent >= 50 : suffix.exponent < NANO_SCALE
  if (integer + fraction === '' && needsArbitraryPrecision) return { error: NUMERIC_ERROR }

  let nano = scaleToNano(BigInt(`0${integer}${fraction}`), fraction.length, suffix)
  let format = suffix.format
  if (format === 'BinarySI') {
    if (nano > MAX_NANO) nano = MAX_NANO
    if (nano > 0n && nano < NANO_PER_UNIT) format = 'DecimalSI'
  }
  return { nano: sign === '-' ? -nano : nano, format }
}

/** Parses a quantity that has passed validation. Throws if it is invalid. */
export function mustParseQuantity(text: string): Quantity {
  const parsed = parseQuantity(text)
  if ('error' in parsed) throw new Error(`${parsed.error}: "${text}"`)
  return parsed
}

function isQuantityError(
  parsed: Quantity | { readonly error: string },
): parsed is { readonly error: string } {
  return 'error' in parsed
}

/**
 * Returns the string that the apiserver stores for a quantity, or an error if the quantity is invalid.
 * Upstream preserves short input that it considers canonical, which includes `1.500` and `+4Gi`. In a
 * ResourceList, defaulting also rounds up to milli-units.
 */
export function normalizeQuantity(
  text: string,
  inResourceList: boolean,
): { readonly text: string } | { readonly error: string } {
  const trimmed = text.trim()
  const scale = getPreservedScale(trimmed)
  if (scale !== undefined && (!inResourceList || scale >= MILLI_SCALE)) return { text: trimmed }
  const parsed = parseQuantity(trimmed)
  if ('error' in parsed) return parsed
  if (!inResourceList) return { text: formatQuantity(parsed) }
  const nano = roundUp(parsed.nano, NANO_PER_MILLI) * NANO_PER_MILLI
  return { text: formatQuantity({ nano, format: parsed.format }) }
}

/**
 * Returns undefined if upstream would reformat the input. Otherwise, returns the power of ten of the last
 * digit, or 0 for a binary suffix. Only upstream's int64 parser preserves input.
 */
function getPreservedScale(text: string): number | undefined {
  if (text === '0') return 0
  const [, , integer = '', fraction = '', suffixText = ''] = SYNTAX.exec(text) ?? []
  const suffix = parseSuffix(suffixText)
  const digits = integer.replace(/^0+/, '') || '0'
  if (suffix === undefined) return undefined
  if (suffix.base === 2) {
    // Upstream's int64 parser allows 14 decimal digits, minus about three for each factor of 1024.
    const spareDigits = 14 - digits.length - Math.trunc((suffix.exponent * 3) / 10)
    return fraction === '' && spareDigits >= 0 && BigInt(digits) % 8n !== 0n ? 0 : undefined
  }
  const shifted = digits + fraction
  const scale = suffix.exponent - fraction.length
  const fits = shifted.length <= MAX_INT64_DIGITS && scale >= NANO_SCALE && scale % 3 === 0
  return fits && !shifted.endsWith('000') && !shifted.startsWith('0') ? scale : undefined
}

function parseSuffix(text: string): Suffix | undefined {
  const suffix = Object.hasOwn(SUFFIXES, text) ? SUFFIXES[text] : undefined
  if (suffix !== undefined) return suffix
  const exponent = /^[eE]([+-]?[0-9]{1,9})$/.exec(text)?.[1]
  return exponent === undefined
    ? undefined
    : { base: 10, exponent: Number(exponent), format: 'DecimalExponent' }
}

/** Computes digits × 10^-fractionDigits × suffix in nano-units, rounding away from zero. */
function scaleToNano(digits: bigint, fractionDigits: number, suffix: Suffix): bigint {
  if (digits === 0n) return 0n
  if (suffix.base === 2) {
    const scaled = (digits << BigInt(suffix.exponent)) * NANO_PER_UNIT
    return divideUp(scaled, powerOfTen(fractionDigits))
  }
  const exponent = suffix.exponent - fractionDigits - NANO_SCALE
  // Clamp extreme exponents, whose powers of ten would be too large to compute.
  if (exponent < -MAX_EXPONENT) return 1n
  if (exponent > MAX_EXPONENT) return digits * powerOfTen(MAX_EXPONENT)
  return exponent >= 0 ? digits * powerOfTen(exponent) : divideUp(digits, powerOfTen(-exponent))
}

function powerOfTen(exponent: number): bigint {
  return BigInt(`1${'0'.repeat(exponent)}`)
}

function divideUp(dividend: bigint, divisor: bigint): bigint {
  return (dividend + divisor - 1n) / divisor
}

/** Formats a quantity in canonical form. */
export function formatQuantity({ nano, format }: Quantity): string {
  if (nano === 0n) return '0'
  if (format === 'BinarySI') {
    const isSmall = nano > -1024n * NANO_PER_UNIT && nano < 1024n * NANO_PER_UNIT
    if (!isSmall && nano % NANO_PER_UNIT === 0n) return formatBinary(nano / NANO_PER_UNIT)
  }
  return formatDecimal(nano, format === 'DecimalExponent')
}

function formatBinary(value: bigint): string {
  let mantissa = value
  let step = 0
  while (mantissa % 1024n === 0n && step < BINARY_SUFFIXES.length - 1) {
    mantissa /= 1024n
    step++
  }
  return `${mantissa}${BINARY_SUFFIXES[step] ?? ''}`
}

function formatDecimal(nano: bigint, asExponent: boolean): string {
  let mantissa = nano
  let step = 0
  const maxStep = asExponent ? Number.MAX_SAFE_INTEGER : DECIMAL_SUFFIXES.length - 1
  while (mantissa % 1000n === 0n && step < maxStep) {
    mantissa /= 1000n
    step++
  }
  const exponent = step * 3 + NANO_SCALE
  if (asExponent) return exponent === 0 ? `${mantissa}` : `${mantissa}e${exponent}`
  return `${mantissa}${DECIMAL_SUFFIXES[step] ?? ''}`
}

/** Returns the canonical form of a quantity string, or undefined if it is invalid. */
export function canonicalizeQuantity(text: string): string | undefined {
  const parsed = parseQuantity(text)
  return isQuantityError(parsed) ? undefined : formatQuantity(parsed)
}

export function compareQuantities(a: Quantity, b: Quantity): -1 | 0 | 1 {
  if (a.nano === b.nano) return 0
  return a.nano < b.nano ? -1 : 1
}

/** The result has the format of `a`, or of `b` if `a` is zero. */
export function addQuantities(a: Quantity, b: Quantity): Quantity {
  return { nano: a.nano + b.nano, format: a.nano === 0n ? b.format : a.format }
}

export function subtractQuantities(a: Quantity, b: Quantity): Quantity {
  return { nano: a.nano - b.nano, format: a.nano === 0n ? b.format : a.format }
}

// The scheduler and the kubelet read CPU in millicores and other resources in whole units, as plain numbers.
// Nearly all quantities are an integer with one of these suffixes, so that case has a fast path.

const MILLI_PER_SUFFIX: Readonly<Record<string, number>> = {
  '': 1000,
  m: 1,
  Ki: 1024 * 1000,
  Mi: 1024 * 1024 * 1000,
  Gi: 1024 * 1024 * 1024 * 1000,
  k: 1_000_000,
  M: 1_000_000_000,
  G: 1_000_000_000_000,
}

/** Returns a valid quantity in milli-units, rounded up. */
export function milliValue(text: string): number {
  return parseMilliFast(text) ?? Number(roundUp(mustParseQuantity(text).nano, NANO_PER_MILLI))
}

/** Returns a valid quantity in whole units, rounded up, so `100m` is 1. */
export function unitValue(text: string): number {
  const milli = parseMilliFast(text)
  return milli === undefined
    ? Number(roundUp(mustParseQuantity(text).nano, NANO_PER_UNIT))
    : Math.ceil(milli / 1000)
}

/**
 * Returns undefined if the text is not an integer with a common suffix, or the result exceeds the safe
 * integer range.
 */
function parseMilliFast(text: string): number | undefined {
  let end = 0
  let value = 0
  for (; end < text.length; end++) {
    const digit = text.charCodeAt(end) - 48
    if (digit < 0 || digit > 9) break
    value = value * 10 + digit
  }
  if (end === 0) return undefined
  const factor = MILLI_PER_SUFFIX[text.slice(end)]
  if (factor === undefined) return undefined
  const milli = value * factor
  return milli <= Number.MAX_SAFE_INTEGER ? milli : undefined
}

function roundUp(nano: bigint, divisor: bigint): bigint {
  return nano >= 0n ? divideUp(nano, divisor) : -divideUp(-nano, divisor)
}

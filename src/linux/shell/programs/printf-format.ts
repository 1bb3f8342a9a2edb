// Formats values like C's printf, for `printf`, `awk` and `seq`.

export interface Directive {
  readonly flags: string
  readonly width: number
  /** Undefined selects the default precision. */
  readonly precision: number | undefined
  /** The conversion character, such as `d` or `s`, or a time format such as `(%F)T`. */
  readonly kind: string
}

const MAX_WIDTH = 10_000
const MAX_DIGITS = 100

export function formatNumberDirective(value: number | bigint, directive: Directive): string {
  const { kind, precision } = directive
  if ('diouxX'.includes(kind))
    return padNumber(formatInteger(value, directive), directive, precision === undefined)
  const number = Number(value)
  if (!Number.isFinite(number)) {
    const text = Number.isNaN(number) ? 'nan' : number > 0 ? 'inf' : '-inf'
    return padNumber(kind === kind.toUpperCase() ? text.toUpperCase() : text, directive, false)
  }
  const digits = Math.min(precision ?? 6, MAX_DIGITS)
  const lower = kind.toLowerCase()
  let text: string
  if (lower === 'f') text = formatFixed(number, digits)
  else if (lower === 'e') text = formatScientific(number, digits)
  else text = formatGeneral(number, digits, directive)
  return padNumber(kind === lower ? text : text.toUpperCase(), directive, true)
}

/**
 * Only `%d` and `%i` are signed. The other conversions print a negative number as its 64-bit two's
 * complement.
 */
function formatInteger(value: number | bigint, { kind, flags, precision }: Directive): string {
  const integer = typeof value === 'bigint' ? value : BigInt(Number.isFinite(value) ? Math.trunc(value) : 0)
  const isSigned = kind === 'd' || kind === 'i'
  const amount = isSigned ? integer : BigInt.asUintN(64, integer)
  const base = kind === 'o' ? 8 : kind.toLowerCase() === 'x' ? 16 : 10
  const isNegative = amount < 0n
  const digits = (isNegative ? -amount : amount).toString(base).padStart(precision ?? 0, '0')
  const radixPrefix = base === 16 ? '0x' : base === 8 ? '0' : ''
  const prefix = flags.includes('#') && amount !== 0n ? radixPrefix : ''
  const text = (isNegative ? '-' : '') + prefix + digits
  return kind === 'X' ? text.toUpperCase() : text
}

/** Like `toFixed`, but rounds ties to even, as C does. */
function formatFixed(value: number, digits: number): string {
  const rounded = value.toFixed(digits)
  if (digits > 60 || Math.abs(value) >= 1e15) return rounded
  const exact = value.toFixed(Math.min(MAX_DIGITS, digits + 40))
  const rest = exact.slice(exact.indexOf('.') + 1 + digits)
  const isTie = /^50*$/.test(rest)
  if (!isTie) return rounded
  const truncated = exact.slice(0, exact.indexOf('.') + (digits === 0 ? 0 : 1 + digits))
  return Number(truncated.at(-1)) % 2 === 0 ? truncated : rounded
}

/** Formats as `1.5e+04`, with at least two exponent digits. */
const formatScientific = (value: number, digits: number): string =>
  value.toExponential(digits).replace(/e([-+])(\d)$/, 'e$10$2')

function formatGeneral(value: number, precision: number, { flags }: Directive): string {
  const digits = Math.max(1, precision)
  const exponent = value === 0 ? 0 : Number(value.toExponential(digits - 1).split('e')[1])
  const usesExponent = exponent < -4 || exponent >= digits
  const text = usesExponent ? formatScientific(value, digits - 1) : formatFixed(value, digits - 1 - exponent)
  if (flags.includes('#') || !text.includes('.')) return text
  return text.replace(/\.?0+(?=e|$)/, '')
}

function padNumber(text: string, { flags, width }: Directive, allowsZeroPadding: boolean): string {
  const sign = flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : ''
  const signed = text.startsWith('-') ? text : sign + text
  const fieldWidth = Math.min(width, MAX_WIDTH)
  if (flags.includes('-')) return signed.padEnd(fieldWidth)
  if (!flags.includes('0') || !allowsZeroPadding) return signed.padStart(fieldWidth)
  const [prefix = ''] = /^[-+ ]?(?:0[xX])?/.exec(signed) ?? []
  return prefix + signed.slice(prefix.length).padStart(fieldWidth - prefix.length, '0')
}

export function formatStringDirective(text: string, { flags, width, precision }: Directive): string {
  const truncated = precision === undefined ? text : [...text].slice(0, precision).join('')
  const padding = ' '.repeat(Math.max(0, Math.min(width, MAX_WIDTH) - [...truncated].length))
  return flags.includes('-') ? truncated + padding : padding + truncated
}

const DIRECTIVE = /%(?:%|([-+ 0#']*)(\*|\d+)?(?:\.(\*|-?\d*))?(?:hh?|ll?|L|j|z|t)?(\([^)]*\)T|[\s\S]))/g

/**
 * Replaces the directives in a format string.
 * @param nextNumber Supplies the value of a `*` width or precision.
 * @param formatDirective Returns the text for a directive, whose `kind` may be any character.
 */
export function expandFormat(
  format: string,
  nextNumber: () => number,
  formatDirective: (directive: Directive) => string,
): string {
  return format.replace(
    DIRECTIVE,
    (match: string, flags?: string, width?: string, precision?: string, kind?: string) => {
      if (match === '%%' || kind === undefined) return '%'
      const fieldWidth = width === '*' ? nextNumber() : Number(width ?? 0)
      const fieldPrecision =
        precision === '*' ? nextNumber() : precision === undefined ? undefined : Number(precision)
      return formatDirective({
        flags: (flags ?? '') + (fieldWidth < 0 ? '-' : ''),
        width: Math.abs(fieldWidth),
        kind,
        precision: fieldPrecision !== undefined && fieldPrecision < 0 ? undefined : fieldPrecision,
      })
    },
  )
}

/**
 * Computes an integer power by repeated multiplication, because JavaScript engines may round exponentiation
 * differently.
 */
export function power(base: number, exponent: number): number {
  let result = 1
  // The loop is capped at 1,100 iterations, by which point any base of 2 or more has overflowed.
  for (let i = 0; i < Math.min(Math.abs(Math.trunc(exponent)), 1_100); i++) result *= base
  return exponent < 0 ? 1 / result : result
}

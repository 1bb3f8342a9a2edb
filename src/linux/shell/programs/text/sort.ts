// `sort`, including per-key options.
import { compareBytewise } from '../../../files/files.ts'
import type { Options } from '../../options.ts'
import { parseOptions } from '../../options.ts'
import type { Program } from '../../program.ts'
import { tryFileOperation } from '../../program.ts'
import { joinLines, linesOf } from './lines.ts'
import { byVersion } from './version-order.ts'

interface Position {
  readonly field: number
  /** The 1-based position in the field, or 0 for the end of the field. */
  readonly character: number
}

interface SortKey {
  readonly from: Position
  /** Null if the key extends to the end of the line. */
  readonly to: Position | null
  /** The key's option letters. */
  readonly flags: string
}

type Compare = (a: string, b: string) => number

const LONG_OPTIONS = {
  reverse: 'r',
  'numeric-sort': 'n',
  unique: 'u',
  key: 'k',
  'field-separator': 't',
  'ignore-case': 'f',
  'human-numeric-sort': 'h',
  'version-sort': 'V',
  'general-numeric-sort': 'g',
  'month-sort': 'M',
  'ignore-leading-blanks': 'b',
  output: 'o',
  stable: 's',
  check: 'c',
  'zero-terminated': 'z',
  'random-sort': 'R',
  'dictionary-order': 'd',
  merge: 'm',
}
const MONTHS = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC']

/** Parses a `-k` argument. Returns null if it is invalid. */
function parseKey(spec: string): SortKey | null {
  const match = /^(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*)(?:,(\d+)(?:\.(\d+))?([bdfgiMhnRrV]*))?$/.exec(spec)
  if (match === null) return null
  const [, field, character, startFlags = '', endField, endCharacter, endFlags = ''] = match
  return {
    from: { field: Number(field), character: Number(character ?? 1) },
    to: endField === undefined ? null : { field: Number(endField), character: Number(endCharacter ?? 0) },
    flags: startFlags + endFlags,
  }
}

/**
 * Returns the start and end offset of each field. Without a separator, a field includes its leading blanks.
 */
function findFieldBounds(
  line: string,
  separator: string | undefined,
): readonly (readonly [start: number, end: number])[] {
  const fields: (readonly [number, number])[] = []
  if (separator === undefined) {
    for (const match of line.matchAll(/[ \t]*[^ \t]+|[ \t]+$/g))
      fields.push([match.index, match.index + match[0].length])
    return fields
  }
  let start = 0
  for (let end = line.indexOf(separator); end >= 0; end = line.indexOf(separator, start)) {
    fields.push([start, end])
    start = end + separator.length
  }
  return [...fields, [start, line.length]]
}

function extractKey(line: string, { from, to, flags }: SortKey, separator: string | undefined): string {
  const fields = findFieldBounds(line, separator)
  const toOffset = ({ field, character }: Position): number => {
    const [start, end] = fields[field - 1] ?? [line.length, line.length]
    if (character === 0) return end
    const blanks = flags.includes('b') ? (/^[ \t]*/.exec(line.slice(start))?.[0].length ?? 0) : 0
    return Math.min(line.length, start + blanks + character - 1)
  }
  const start = toOffset(from)
  if (to === null) return line.slice(start)
  return line.slice(start, Math.max(start, toOffset(to) + (to.character === 0 ? 0 : 1)))
}

const parseLeadingNumber = (text: string): number => Number(/^\s*(-?\d*\.?\d*)/.exec(text)?.[1] || 0) || 0

function rankHumanSize(text: string): number {
  const [, digits = '0', unit = ''] = /^\s*(-?[\d.]+)\s*([kKMGTPEZY]?)/.exec(text) ?? []
  const size = ' KMGTPEZY'.indexOf(unit === '' ? ' ' : unit.toUpperCase())
  // The unit takes precedence over the number.
  return (Number(digits) || 0) === 0
    ? 0
    : Math.sign(Number(digits)) * (size * 1e15 + Math.abs(Number(digits)))
}

function createComparator(flags: string): Compare {
  const compareBy =
    (amount: (text: string) => number): Compare =>
    (a, b) =>
      amount(a) - amount(b)
  if (flags.includes('V')) return byVersion
  if (flags.includes('h')) return compareBy(rankHumanSize)
  if (flags.includes('n')) return compareBy(parseLeadingNumber)
  if (flags.includes('g')) return compareBy((text) => Number.parseFloat(text) || 0)
  if (flags.includes('M')) return compareBy((text) => MONTHS.indexOf(text.trim().slice(0, 3).toUpperCase()))
  const normalize = (text: string): string => {
    const filtered = flags.includes('d') ? text.replace(/[^\w\s]/g, '') : text
    const trimmed = flags.includes('b') ? filtered.replace(/^[ \t]+/, '') : filtered
    return flags.includes('f') ? trimmed.toUpperCase() : trimmed
  }
  return (a, b) => compareBytewise(normalize(a), normalize(b))
}

function buildComparators(
  options: Options,
  keys: readonly SortKey[],
): { readonly byKeys: Compare; readonly lastResort: Compare } {
  const globalFlags = [...'bdfgMhnRV'].filter(options.has).join('')
  const separator = options.get('t') === '\\0' ? '\0' : options.get('t')
  const isReversed = options.has('r')
  const keyComparators = keys.map((key) => {
    const effectiveKey = key.flags === '' ? { ...key, flags: globalFlags + (isReversed ? 'r' : '') } : key
    const compare = createComparator(effectiveKey.flags)
    const sign = effectiveKey.flags.includes('r') ? -1 : 1
    return (a: string, b: string): number =>
      sign * compare(extractKey(a, effectiveKey, separator), extractKey(b, effectiveKey, separator))
  })
  const compareLines = createComparator(globalFlags)
  const byKeys: Compare =
    keys.length === 0
      ? (a, b) => (isReversed ? compareLines(b, a) : compareLines(a, b))
      : (a, b) => {
          for (const compare of keyComparators) {
            const order = compare(a, b)
            if (order !== 0) return order
          }
          return 0
        }
  return { byKeys, lastResort: (a, b) => (isReversed ? compareBytewise(b, a) : compareBytewise(a, b)) }
}

export const sort: Program = (call) => {
  const options = parseOptions(call.args, 'rnuk:t:hVfbo:gMcCszmRdiS:T:', LONG_OPTIONS)
  if (options.error !== '') return call.usageError(options.error, 2)
  const zeroFieldKey = options.all('k').find((key) => /^0|,0/.test(key))
  if (zeroFieldKey !== undefined)
    return call.fail(`field number is zero: invalid field specification ${call.quote(zeroFieldKey)}`, 2)
  const keys = options.all('k').map(parseKey)
  if (keys.includes(null))
    return call.fail(
      `invalid number at field start: invalid count at start of ${call.quote(options.get('k') ?? '')}`,
      2,
    )
  const { byKeys, lastResort } = buildComparators(
    options,
    keys.filter((key) => key !== null),
  )
  const lineTerminator = options.has('z') ? '\0' : '\n'
  const texts = call.readInputs(options.operands)
  if (texts.includes(null)) return 2
  const lines = texts.flatMap((text) => linesOf(text ?? '', lineTerminator))
  const skipsLastResort = options.has('s') || options.has('u')
  const compare: Compare = (a, b) => byKeys(a, b) || (skipsLastResort ? 0 : lastResort(a, b))
  if (options.has('c') || options.has('C')) {
    // With `-u`, equal neighbors also count as out of order.
    const disorderIndex = lines.findIndex(
      (line, i) => i > 0 && compare(lines[i - 1] ?? '', line) > (options.has('u') ? -1 : 0),
    )
    if (disorderIndex < 0) return 0
    return options.has('C')
      ? 1
      : call.fail(`${options.operands[0] ?? '-'}:${disorderIndex + 1}: disorder: ${lines[disorderIndex]}`)
  }
  const sorted = options.has('R') ? toShuffled(lines, () => call.system.random()) : [...lines].sort(compare)
  const outputLines = options.has('u')
    ? sorted.filter((line, i) => i === 0 || byKeys(sorted[i - 1] ?? '', line) !== 0)
    : sorted
  const file = options.get('o')
  if (file !== undefined)
    return tryFileOperation(call, file, () => call.writeFile(file, joinLines(outputLines, lineTerminator)))
  call.out = joinLines(outputLines, lineTerminator)
  return 0
}

export function toShuffled<T>(items: readonly T[], random: () => number): T[] {
  const result = [...items]
  for (let i = result.length - 1; i > 0; i--) {
    const j = Math.floor(random() * (i + 1))
    const [a, b] = [result[i], result[j]]
    if (a !== undefined && b !== undefined) [result[i], result[j]] = [b, a]
  }
  return result
}

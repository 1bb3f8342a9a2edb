// The built-in functions of awk.

import { micros } from '../../../../simulator/micros.ts'
import { countStored } from '../../../../simulator/work-meter.ts'
import { VIRTUAL_EPOCH_SECONDS } from '../../../encodings/time.ts'
import { compareBytewise } from '../../../files/files.ts'
import { enforceLengthLimit } from '../../limits.ts'
import { parseDateString } from '../dates/parse-date.ts'
import { strftime } from '../dates/strftime.ts'
import { atan2, calculateReal } from '../real-functions.ts'
import type { Expression } from './ast.ts'
import { AwkError } from './ast.ts'
import type { AwkIo } from './io.ts'
import { compileAwkPattern, splitByPattern, splitIntoFields } from './records.ts'
import type { Value } from './values.ts'
import { compareValues, parseInputValue, sprintf, toNumber, toText } from './values.ts'

/** The memory of an array's element, with its key. */
const BYTES_PER_ELEMENT = 64

export type AwkArray = Map<string, Value>

/** The interpreter state that the built-in functions need. */
export interface AwkRuntime {
  /** The current record. */
  readonly record: string
  readonly environment: Pick<AwkEnvironment, 'random' | 'now' | 'io'>
  get(name: string): Value
  set(name: string, value: Value): void
  getArray(name: string): AwkArray
  /** True if an expression names an array. */
  isArray(expression: Expression | undefined): expression is Extract<Expression, { kind: 'name' }>
  evaluate(expression: Expression): Value
  evaluateString(expression: Expression | undefined): string
  /** Returns the source of a regex literal, or the string value of any other expression. */
  evaluateRegexSource(expression: Expression | undefined): string
  assign(target: Expression, value: Value): Value
}

/** A command-line operand, which is either an input file or a `name=value` assignment. */
export interface Input {
  readonly name: string
  /** Reads the file. If it can't be read, reports the error and returns null. */
  readonly text: () => string | null
}

export interface AwkEnvironment {
  readonly io: AwkIo
  readonly inputs: () => readonly Input[]
  readonly random: () => number
  /** In microseconds of virtual time. */
  readonly now: number
}

type Arguments = readonly Expression[]
type BuiltIn = (runtime: AwkRuntime, args: Arguments) => Value

const evaluateNumber = (runtime: AwkRuntime, expression: Expression | undefined): number =>
  expression === undefined ? 0 : toNumber(runtime.evaluate(expression))

const createMathBuiltIn =
  (calculate: (value: number) => number): BuiltIn =>
  (runtime, [value]) =>
    calculate(evaluateNumber(runtime, value))

const createBitwiseBuiltIn =
  (calculate: (left: bigint, right: bigint) => bigint): BuiltIn =>
  (runtime, args) =>
    Number(args.map((arg) => BigInt(Math.trunc(evaluateNumber(runtime, arg)))).reduce(calculate))

function requireArray(
  runtime: AwkRuntime,
  expression: Expression | undefined,
  functionName: string,
): AwkArray {
  if (expression?.kind !== 'name') throw new AwkError(`${functionName} needs an array`)
  return runtime.getArray(expression.name)
}

/**
 * Expands `&` in a replacement string and, if `hasGroups` is set (for `gensub`), backreferences such as `\1`.
 */
const expandReplacement = (
  replacement: string,
  match: string,
  groups: readonly (string | undefined)[],
  hasGroups: boolean,
): string =>
  replacement.replace(/\\([\s\S])|&/g, (token: string, escaped?: string) => {
    if (token === '&') return match
    if (hasGroups && /\d/.test(escaped ?? ''))
      return escaped === '0' ? match : (groups[Number(escaped) - 1] ?? '')
    return escaped === '&' || escaped === '\\' ? escaped : token
  })

const ALL_MATCHES = 0

/** @param nth The 1-based index of the match to replace, or `ALL_MATCHES`. */
function replaceMatches(
  text: string,
  pattern: string,
  replacement: string,
  nth: number,
  hasGroups = false,
): readonly [text: string, count: number] {
  const regex = compileAwkPattern(pattern)
  let [result, from, matchCount, count] = ['', 0, 0, 0]
  let lastEnd = -1
  while (from <= text.length && (nth === ALL_MATCHES || matchCount < nth)) {
    const match = regex.find(text, from)
    if (match === null) break
    const { start, end, groups } = match
    // Skip an empty match that directly follows the previous match.
    if (end === start && start === lastEnd) {
      result += text.slice(from, start + 1)
      from = start + 1
      continue
    }
    matchCount++
    const shouldReplace = nth === ALL_MATCHES || matchCount === nth
    if (shouldReplace) count++
    const matchText = text.slice(start, end)
    result = enforceLengthLimit(
      result +
        text.slice(from, start) +
        (shouldReplace ? expandReplacement(replacement, matchText, groups, hasGroups) : matchText),
    )
    from = end
    lastEnd = end
    if (end === start) result += text.charAt(from++)
  }
  return [result + text.slice(from), count]
}

const createSubBuiltIn =
  (nth: number): BuiltIn =>
  (runtime, [pattern, replacement, target = { kind: 'field', index: { kind: 'number', value: 0 } }]) => {
    const [text, count] = replaceMatches(
      runtime.evaluateString(target),
      runtime.evaluateRegexSource(pattern),
      runtime.evaluateString(replacement),
      nth,
    )
    if (count > 0) runtime.assign(target, text)
    return count
  }

const createSortBuiltIn =
  (byKey: boolean): BuiltIn =>
  (runtime, [source, target]) => {
    const array = requireArray(runtime, source, 'asort')
    const values = [...(byKey ? [...array.keys()].map(parseInputValue) : array.values())]
    values.sort((a, b) => {
      if (compareValues('<', a, b, '%.6g')) return -1
      if (compareValues('>', a, b, '%.6g')) return 1
      return compareBytewise(toText(a), toText(b))
    })
    const destination = target === undefined ? array : requireArray(runtime, target, 'asort')
    destination.clear()
    for (const [i, value] of values.entries()) destination.set(String(i + 1), value)
    return values.length
  }

const FUNCTIONS: Readonly<Record<string, BuiltIn>> = {
  length(runtime, [value]) {
    if (runtime.isArray(value)) return runtime.getArray(value.name).size
    return [...(value === undefined ? runtime.record : runtime.evaluateString(value))].length
  },
  toupper: (runtime, [value]) => runtime.evaluateString(value).toUpperCase(),
  tolower: (runtime, [value]) => runtime.evaluateString(value).toLowerCase(),
  index: (runtime, [text, part]) => runtime.evaluateString(text).indexOf(runtime.evaluateString(part)) + 1,
  substr(runtime, [value, start, length]) {
    const text = runtime.evaluateString(value)
    const from = Math.round(evaluateNumber(runtime, start)) - 1
    const to = length === undefined ? text.length : from + Math.round(evaluateNumber(runtime, length))
    return text.slice(Math.max(0, from), Math.max(0, to))
  },
  sprintf: (runtime, [format, ...values]) =>
    sprintf(
      runtime.evaluateString(format),
      values.map((arg) => runtime.evaluate(arg)),
    ),
  split(runtime, [value, target, separator, separatorsArg]) {
    const text = runtime.evaluateString(value)
    const array = requireArray(runtime, target, 'split')
    const fieldSeparator =
      separator === undefined ? toText(runtime.get('FS')) : runtime.evaluateRegexSource(separator)
    const isRegex = separator?.kind === 'pattern' || fieldSeparator.length > 1
    const parts =
      text !== '' && isRegex
        ? splitByPattern(text, compileAwkPattern(fieldSeparator))[0]
        : splitIntoFields(text, fieldSeparator)
    countStored(parts.length * BYTES_PER_ELEMENT)
    array.clear()
    for (const [i, part] of parts.entries()) array.set(String(i + 1), parseInputValue(part))
    if (separatorsArg !== undefined) {
      const seps = requireArray(runtime, separatorsArg, 'split')
      seps.clear()
      const separatorPattern = compileAwkPattern(fieldSeparator === ' ' ? '[ \\t\\n]+' : fieldSeparator)
      const [, separators] = splitByPattern(text, separatorPattern)
      for (const [i, match] of separators.entries()) seps.set(String(i + 1), match)
    }
    return parts.length
  },
  match(runtime, [value, pattern, target]) {
    const text = runtime.evaluateString(value)
    const match = compileAwkPattern(runtime.evaluateRegexSource(pattern)).find(text)
    runtime.set('RSTART', match === null ? 0 : match.start + 1)
    runtime.set('RLENGTH', match === null ? -1 : match.end - match.start)
    if (target !== undefined) {
      const array = requireArray(runtime, target, 'match')
      array.clear()
      if (match !== null)
        for (const [i, group] of [text.slice(match.start, match.end), ...match.groups].entries())
          if (group !== undefined) array.set(String(i), parseInputValue(group))
    }
    return match === null ? 0 : match.start + 1
  },
  sub: createSubBuiltIn(1),
  gsub: createSubBuiltIn(ALL_MATCHES),
  gensub(runtime, [pattern, replacement, how, target]) {
    const selector = runtime.evaluateString(how)
    const text = target === undefined ? runtime.record : runtime.evaluateString(target)
    const nth = /^[gG]/.test(selector) ? ALL_MATCHES : Math.max(1, Number(selector) || 1)
    return replaceMatches(
      text,
      runtime.evaluateRegexSource(pattern),
      runtime.evaluateString(replacement),
      nth,
      true,
    )[0]
  },
  int: createMathBuiltIn(Math.trunc),
  sqrt: createMathBuiltIn(Math.sqrt),
  exp: createMathBuiltIn((x) => calculateReal('exp', x)),
  log: createMathBuiltIn((x) => calculateReal('ln', x)),
  sin: createMathBuiltIn((x) => calculateReal('sin', x)),
  cos: createMathBuiltIn((x) => calculateReal('cos', x)),
  atan2: (runtime, [y, x]) => atan2(evaluateNumber(runtime, y), evaluateNumber(runtime, x)),
  rand: (runtime) => runtime.environment.random(),
  srand: () => 0,
  system: (runtime, [command]) => runtime.environment.io.system(runtime.evaluateString(command)),
  close: (runtime, [name]) => runtime.environment.io.close(runtime.evaluateString(name)),
  fflush: () => 0,
  systime: ({ environment }) => Math.floor(environment.now / 1_000_000) + VIRTUAL_EPOCH_SECONDS,
  strftime(runtime, [format, time]) {
    const { now } = runtime.environment
    const at = time === undefined ? now : (evaluateNumber(runtime, time) - VIRTUAL_EPOCH_SECONDS) * 1_000_000
    return strftime(
      format === undefined ? '%a %b %e %H:%M:%S %Z %Y' : runtime.evaluateString(format),
      micros(at),
    )
  },
  mktime(runtime, [dateSpec]) {
    const [year, month, day, hour = '0', minute = '0', second = '0'] = runtime
      .evaluateString(dateSpec)
      .split(' ')
    const padTwoDigits = (text: string): string => text.padStart(2, '0')
    const at = parseDateString(
      `${year}-${month}-${day} ${padTwoDigits(hour)}:${padTwoDigits(minute)}:${padTwoDigits(second)}`,
      micros(0),
    )
    return at === undefined ? -1 : at / 1_000_000 + VIRTUAL_EPOCH_SECONDS
  },
  strtonum(runtime, [value]) {
    const text = runtime.evaluateString(value).trim()
    if (/^0[xX]/.test(text)) return Number(text) || 0
    if (/^0[0-7]+$/.test(text)) return Number.parseInt(text, 8)
    return toNumber(parseInputValue(text))
  },
  asort: createSortBuiltIn(false),
  asorti: createSortBuiltIn(true),
  and: createBitwiseBuiltIn((a, b) => a & b),
  or: createBitwiseBuiltIn((a, b) => a | b),
  xor: createBitwiseBuiltIn((a, b) => a ^ b),
  lshift: createBitwiseBuiltIn((a, b) => a << b),
  rshift: createBitwiseBuiltIn((a, b) => a >> b),
  compl: (runtime, [value]) =>
    Number(BigInt.asUintN(53, ~BigInt(Math.trunc(evaluateNumber(runtime, value))))),
}

export function callBuiltIn(runtime: AwkRuntime, name: string, args: Arguments): Value {
  const builtIn = Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined
  if (builtIn === undefined) throw new AwkError(`function ${name} not defined`)
  return builtIn(runtime, args)
}

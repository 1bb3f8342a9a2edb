// CEL string functions. Models version 2 of cel-go's ext/strings.go, and apiserver/pkg/cel/library/regex.go.
// As in upstream, indexes count code points.
import type { RE2JS } from 're2js'
import { compileGoRegexp } from '../../../api/formats/go-regexp.ts'
import type { CostBudget } from '../cost-budget.ts'
import { List } from '../values.ts'
import { formatString, quoteString } from './formatting.ts'
import { fail } from './operators.ts'
import type { Signature } from './signature.ts'
import { defineFunctions, defineMethods } from './signature.ts'

/** As in Go, a negative `maxCount` means that there is no limit. */
const NO_LIMIT = -1n

const toCodePoints = (text: string, budget: CostBudget): readonly string[] => {
  budget.spendOnString(text)
  return [...text]
}

function checkIndex(index: bigint, codePoints: readonly string[]): number {
  if (index < 0n || index > codePoints.length) fail(`index out of range: ${index}`)
  return Number(index)
}

function indexOf(text: string, searchText: string, from: bigint, budget: CostBudget): bigint {
  if (from < 0n) fail(`index out of range: ${from}`)
  const codePoints = toCodePoints(text, budget)
  if (searchText === '') return from > codePoints.length ? BigInt(codePoints.length) : from
  const start = codePoints.slice(0, Number(from)).join('').length
  const offset = from >= codePoints.length ? -1 : text.indexOf(searchText, start)
  return offset < 0 ? -1n : BigInt([...text.slice(0, offset)].length)
}

function lastIndexOf(text: string, searchText: string, from: bigint | null, budget: CostBudget): bigint {
  if (from !== null && from < 0n) fail(`index out of range: ${from}`)
  const codePoints = toCodePoints(text, budget)
  if (searchText === '') return from === null || from > codePoints.length ? BigInt(codePoints.length) : from
  if (from !== null && from >= codePoints.length) return -1n
  const last = from === null ? text.length : codePoints.slice(0, Number(from)).join('').length
  const offset = text.lastIndexOf(searchText, last)
  return offset < 0 ? -1n : BigInt([...text.slice(0, offset)].length)
}

function substring(text: string, from: bigint, to: bigint | null, budget: CostBudget): string {
  const codePoints = toCodePoints(text, budget)
  if (to !== null && from > to) fail(`invalid substring range. start: ${from}, end: ${to}`)
  return codePoints
    .slice(checkIndex(from, codePoints), to === null ? undefined : checkIndex(to, codePoints))
    .join('')
}

function split(text: string, separator: string, maxCount: bigint, budget: CostBudget): List {
  budget.spendOnString(text)
  if (maxCount === 0n) return new List([])
  const parts = separator === '' ? [...text] : text.split(separator)
  if (maxCount < 0n || parts.length <= maxCount) return new List(parts)
  const lastIndex = Number(maxCount) - 1
  return new List([...parts.slice(0, lastIndex), parts.slice(lastIndex).join(separator)])
}

function replace(
  text: string,
  old: string,
  replacement: string,
  maxCount: bigint,
  budget: CostBudget,
): string {
  const { items } = split(text, old, maxCount < 0n ? NO_LIMIT : maxCount + 1n, budget)
  budget.spend(Math.ceil((items.length * replacement.length + text.length) / 10))
  if (old !== '') return items.join(replacement)
  // An empty search string matches before each code point and at the end.
  const limit = maxCount < 0n ? Number.POSITIVE_INFINITY : Number(maxCount)
  const codePoints = [...text]
  const replaced = codePoints.map((point, index) => (index < limit ? replacement : '') + point).join('')
  return replaced + (codePoints.length < limit ? replacement : '')
}

function join({ items }: List, separator: string, budget: CostBudget): string {
  const text = items
    .map((item) => (typeof item === 'string' ? item : fail(`join: invalid input: ${String(item)}`)))
    .join(separator)
  budget.spendOnString(text)
  return text
}

/** Charges upstream's cost for a regex search, then returns the compiled pattern or an error message. */
function prepareRegexSearch(text: string, pattern: string, budget: CostBudget): RE2JS | string {
  // The factors are one unit per 10 characters of text, and one per 4 characters of pattern.
  budget.spend(Math.ceil((text.length + 1) / 10) * Math.ceil((pattern.length + 1) / 4))
  return compileGoRegexp(pattern)
}

function matches(text: string, pattern: string, budget: CostBudget): boolean {
  const regex = prepareRegexSearch(text, pattern, budget)
  return typeof regex === 'string' ? fail(regex) : regex.matcher(text).find()
}

function findAll(text: string, pattern: string, maxCount: bigint, budget: CostBudget): List {
  const regex = prepareRegexSearch(text, pattern, budget)
  if (typeof regex === 'string') return fail(`Illegal regex: ${regex}`)
  const matcher = regex.matcher(text)
  const results: string[] = []
  while ((maxCount < 0n || results.length < maxCount) && matcher.find()) results.push(matcher.group() ?? '')
  return new List(results)
}

const ASCII_UPPER = /[A-Z]+/g
const ASCII_LOWER = /[a-z]+/g

export const STRING_FUNCTIONS: readonly Signature[] = [
  ...defineFunctions({
    'matches(string, string): bool': matches,
    'strings.quote(string): string': quoteString,
  }),
  ...defineMethods({
    'string.contains(string): bool': (text: string, searchText: string, budget: CostBudget) => {
      budget.spendOnString(text)
      return text.includes(searchText)
    },
    'string.startsWith(string): bool': (text: string, searchText: string) => text.startsWith(searchText),
    'string.endsWith(string): bool': (text: string, searchText: string) => text.endsWith(searchText),
    'string.matches(string): bool': matches,
    'string.find(string): string': (text: string, pattern: string, budget: CostBudget) =>
      findAll(text, pattern, 1n, budget).items[0] ?? '',
    'string.findAll(string): list(string)': (text: string, pattern: string, budget: CostBudget) =>
      findAll(text, pattern, NO_LIMIT, budget),
    'string.findAll(string, int): list(string)': findAll,
    'string.charAt(int): string': (text: string, index: bigint, budget: CostBudget) => {
      const codePoints = toCodePoints(text, budget)
      return codePoints[checkIndex(index, codePoints)] ?? ''
    },
    'string.indexOf(string): int': (text: string, searchText: string, budget: CostBudget) =>
      indexOf(text, searchText, 0n, budget),
    'string.indexOf(string, int): int': indexOf,
    'string.lastIndexOf(string): int': (text: string, searchText: string, budget: CostBudget) =>
      lastIndexOf(text, searchText, null, budget),
    'string.lastIndexOf(string, int): int': lastIndexOf,
    'string.lowerAscii(): string': (text: string) =>
      text.replace(ASCII_UPPER, (letters) => letters.toLowerCase()),
    'string.upperAscii(): string': (text: string) =>
      text.replace(ASCII_LOWER, (letters) => letters.toUpperCase()),
    'string.replace(string, string): string': (
      text: string,
      old: string,
      replacement: string,
      budget: CostBudget,
    ) => replace(text, old, replacement, NO_LIMIT, budget),
    'string.replace(string, string, int): string': replace,
    'string.split(string): list(string)': (text: string, separator: string, budget: CostBudget) =>
      split(text, separator, NO_LIMIT, budget),
    'string.split(string, int): list(string)': split,
    'string.substring(int): string': (text: string, from: bigint, budget: CostBudget) =>
      substring(text, from, null, budget),
    'string.substring(int, int): string': substring,
    'string.trim(): string': (text: string) => text.trim(),
    'string.format(list(dyn)): string': formatString,
    'list(string).join(): string': (list: List, budget: CostBudget) => join(list, '', budget),
    'list(string).join(string): string': join,
  }),
]

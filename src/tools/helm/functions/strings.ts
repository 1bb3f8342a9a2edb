// Helm's template functions for strings. Models sprig's strings.go. Go measures strings in bytes, so lengths
// and offsets match upstream only for ASCII text.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import { decodeBase64, encodeBase64 } from '../../../linux/encodings/base64.ts'
import { setOwnProperty } from '../../../simulator/json.ts'
import { formatGoValue, goQuote } from '../../go-template/fmt.ts'
import type { GoFunction } from '../../go-template/function.ts'
import { defineFunction, defineVariadic } from '../../go-template/function.ts'
import type { GoList, GoMap, GoValue } from '../../go-template/value.ts'
import { isGoList } from '../../go-template/value.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { consumeBudget } from '../../shared/print/output-budget.ts'

const isSet = (value: GoValue): boolean => value !== undefined && value !== null

/** Converts a list or a single value to a list of strings, omitting nils. */
function toStringList(value: GoValue, budget: OutputBudget): readonly string[] {
  const list = isGoList(value) ? value : [value]
  return list.filter(isSet).map((item) => formatGoValue(item, budget))
}

const defineStringTransform = (transform: (text: string) => string): GoFunction =>
  defineFunction(['string'], ([text]) => transform(text))

const capitalize = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1)

const trimCutset = (text: string, characters: string): string => {
  const cutset = new Set(characters.split(''))
  let [start, end] = [0, text.length]
  while (start < end && cutset.has(text.charAt(start))) start++
  while (end > start && cutset.has(text.charAt(end - 1))) end--
  return text.slice(start, end)
}

function truncate(length: number, text: string): string {
  if (length < 0 && text.length + length > 0) return text.slice(text.length + length)
  return length >= 0 ? text.slice(0, length) : text
}

function indentLines(spaces: number, text: string, budget: OutputBudget): string {
  if (spaces < 0) throw new TemplateError('strings: negative Repeat count')
  const lines = text.split('\n')
  consumeBudget(budget, spaces * lines.length + text.length)
  return lines.map((line) => ' '.repeat(spaces) + line).join('\n')
}

/** Splits a camelCase, snake_case, kebab-case or space-separated name into words. */
const splitIdentifier = (text: string): readonly string[] =>
  text
    .replace(/([a-z\d])([A-Z])/g, '$1 $2')
    .replace(/([A-Z])(?=[A-Z][a-z])/g, '$1 ')
    .split(/[\s_-]+/)
    .filter((word) => word !== '')

const swapCase = (letter: string): string =>
  letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase()

/** Wraps text at spaces. If `wrapLongWords` is true, words longer than a line are also split. */
function wrapText(text: string, width: number, newline: string, wrapLongWords: boolean): string {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(' ')) {
    let rest = word
    if (line !== '' && line.length + 1 + rest.length > width) {
      lines.push(line)
      line = ''
    }
    while (wrapLongWords && width > 0 && rest.length > width) {
      lines.push(rest.slice(0, width))
      rest = rest.slice(width)
    }
    line = line === '' ? rest : `${line} ${rest}`
  }
  return [...lines, line].join(newline)
}

/**
 * Shortens `text` to `maxWidth` characters with ellipses, keeping the character at `offset`. Models
 * `AbbreviateFull` in Masterminds/goutils.
 */
function abbreviate(offset: number, maxWidth: number, text: string): string {
  const ellipsisLength = '...'.length
  const widthWithOneEllipsis = maxWidth - ellipsisLength
  const widthWithTwoEllipses = maxWidth - 2 * ellipsisLength
  const isTooNarrow = (offset > 0 ? widthWithTwoEllipses : widthWithOneEllipsis) < 1
  if (isTooNarrow || text.length <= maxWidth) return text
  const tailStart = text.length - widthWithOneEllipsis
  const from = Math.min(offset, tailStart)
  if (from <= ellipsisLength + 1) return `${text.slice(0, widthWithOneEllipsis)}...`
  if (from < tailStart) return `...${text.slice(from, from + widthWithTwoEllipses)}...`
  return `...${text.slice(tailStart)}`
}

/** Returns a map with the keys `_0`, `_1` and so on. */
function toIndexedMap(parts: readonly string[]): GoMap {
  const map: GoMap = {}
  for (const [i, part] of parts.entries()) setOwnProperty(map, `_${i}`, part)
  return map
}

function splitN(separator: string, limit: number, text: string): readonly string[] {
  if (limit === 0) return []
  const parts = text.split(separator)
  if (limit < 0 || parts.length <= limit) return parts
  return [...parts.slice(0, limit - 1), parts.slice(limit - 1).join(separator)]
}

const joinStrings = (separator: string, parts: readonly string[], budget: OutputBudget): string => {
  consumeBudget(budget, separator.length * parts.length)
  return parts.join(separator)
}

const defineQuoter = (quote: (text: string) => string): GoFunction =>
  defineVariadic([], 'any', (values: GoList, { budget }) =>
    values
      .filter(isSet)
      .map((value) => quote(formatGoValue(value, budget)))
      .join(' '),
  )

const repeatString = (count: number, text: string, budget: OutputBudget): string => {
  if (count < 0) throw new TemplateError('strings: negative Repeat count')
  consumeBudget(budget, count * text.length)
  return text.repeat(count)
}

export const STRING_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  trim: defineStringTransform((text) => text.trim()),
  upper: defineStringTransform((text) => text.toUpperCase()),
  lower: defineStringTransform((text) => text.toLowerCase()),
  title: defineStringTransform((text) =>
    text.replace(/(?<![\p{L}\p{N}_'])\p{Ll}/gu, (letter) => letter.toUpperCase()),
  ),
  untitle: defineStringTransform((text) =>
    text.replace(/(^|\s)(\S)/g, (_match, before: string, letter: string) => before + letter.toLowerCase()),
  ),
  swapcase: defineStringTransform((text) => [...text].map(swapCase).join('')),
  nospace: defineStringTransform((text) => text.replace(/\s/g, '')),
  initials: defineStringTransform((text) =>
    text
      .split(/\s+/)
      .map((word) => word.charAt(0))
      .join(''),
  ),
  snakecase: defineStringTransform((text) => splitIdentifier(text).join('_').toLowerCase()),
  kebabcase: defineStringTransform((text) => splitIdentifier(text).join('-').toLowerCase()),
  camelcase: defineStringTransform((text) =>
    text
      .split(/[\s_-]+/)
      .map(capitalize)
      .join(''),
  ),
  trunc: defineFunction(['int', 'string'], ([length, text]) => truncate(length, text)),
  substr: defineFunction(['int', 'int', 'string'], ([start, end, text]) => {
    if (start < 0) return text.slice(0, end)
    return end < 0 || end > text.length ? text.slice(start) : text.slice(start, end)
  }),
  repeat: defineFunction(['int', 'string'], ([count, text], { budget }) => repeatString(count, text, budget)),
  trimAll: defineFunction(['string', 'string'], ([characters, text]) => trimCutset(text, characters)),
  trimall: defineFunction(['string', 'string'], ([characters, text]) => trimCutset(text, characters)),
  trimSuffix: defineFunction(['string', 'string'], ([end, text]) =>
    end !== '' && text.endsWith(end) ? text.slice(0, -end.length) : text,
  ),
  trimPrefix: defineFunction(['string', 'string'], ([start, text]) =>
    text.startsWith(start) ? text.slice(start.length) : text,
  ),
  contains: defineFunction(['string', 'string'], ([part, text]) => text.includes(part)),
  hasPrefix: defineFunction(['string', 'string'], ([start, text]) => text.startsWith(start)),
  hasSuffix: defineFunction(['string', 'string'], ([end, text]) => text.endsWith(end)),
  replace: defineFunction(['string', 'string', 'string'], ([search, replacement, text], { budget }) => {
    consumeBudget(budget, text.length * (replacement.length + 1))
    return text.split(search).join(replacement)
  }),
  plural: defineFunction(['string', 'string', 'int'], ([singular, plural, count]) =>
    count === 1 ? singular : plural,
  ),
  abbrev: defineFunction(['int', 'string'], ([width, text]) => abbreviate(0, width, text)),
  abbrevboth: defineFunction(['int', 'int', 'string'], ([offset, maxWidth, text]) =>
    abbreviate(offset, maxWidth, text),
  ),
  wrap: defineFunction(['int', 'string'], ([width, text]) => wrapText(text, width, '\n', false)),
  wrapWith: defineFunction(['int', 'string', 'string'], ([width, newline, text], { budget }) => {
    consumeBudget(budget, text.length * (newline.length + 1))
    return wrapText(text, width, newline, true)
  }),
  indent: defineFunction(['int', 'string'], ([spaces, text], { budget }) =>
    indentLines(spaces, text, budget),
  ),
  nindent: defineFunction(
    ['int', 'string'],
    ([spaces, text], { budget }) => `\n${indentLines(spaces, text, budget)}`,
  ),
  quote: defineQuoter(goQuote),
  squote: defineQuoter((text) => `'${text}'`),
  cat: defineVariadic([], 'any', (values: GoList, { budget }) =>
    values
      .filter(isSet)
      .map((value) => formatGoValue(value, budget))
      .join(' '),
  ),
  toString: defineFunction(['any'], ([value], { budget }) => formatGoValue(value, budget)),
  toStrings: defineFunction(['any'], ([value], { budget }) => toStringList(value, budget)),
  join: defineFunction(['string', 'any'], ([separator, value], { budget }) =>
    joinStrings(separator, toStringList(value, budget), budget),
  ),
  sortAlpha: defineFunction(['any'], ([value], { budget }) => [...toStringList(value, budget)].sort()),
  split: defineFunction(['string', 'string'], ([separator, text]) => toIndexedMap(text.split(separator))),
  splitList: defineFunction(['string', 'string'], ([separator, text]) => text.split(separator)),
  splitn: defineFunction(['string', 'int', 'string'], ([separator, limit, text]) =>
    toIndexedMap(splitN(separator, limit, text)),
  ),
  b64enc: defineFunction(['string'], ([text], { budget }) => {
    consumeBudget(budget, 2 * text.length)
    return encodeBase64(text)
  }),
  b64dec: defineFunction(['string'], ([text]) => decodeBase64(text) ?? 'illegal base64 data at input byte 0'),
}

// Finds the secrets that only YAML's structure gives away: a Secret's data, and what stands below a sensitive key.
// It reads lines instead of parsing, because the text may be a Helm template or a manifest with a syntax error.

import { rateName } from './secret-names.ts'
import { fitsRating, isSecretUnder } from './secret-values.ts'
import type { SecretSpan } from './spans.ts'
import {
  compile,
  FLOW_SCALAR,
  field,
  findSpans,
  LINE_SCALAR,
  NAME,
  QUOTED,
  toMatchedSpan,
  toSpan,
} from './spans.ts'

interface Line {
  readonly text: string
  readonly start: number
  /** The column of the first key, or infinity for a blank line, a comment or a template's action. */
  readonly column: number
}

const splitLines = (text: string): Line[] =>
  [...text.matchAll(/^.*/gm)].map(({ 0: line, index }) => {
    const column = line.search(/[^\s-]/)
    const isContent = line.startsWith('---') || (column >= 0 && !/^(?:#|\{\{)/.test(line.slice(column)))
    return {
      text: line,
      start: index,
      column: isContent ? Math.max(0, line.startsWith('---') ? 0 : column) : Infinity,
    }
  })

const SECRET_KIND = /\bkind["']?\s?:\s{0,9}["']?Secret\b|\bpatch\b.{0,80}\bsecrets?\b/i
/** A Secret has fewer fields. It bounds the search for a mapping's `kind`. */
const MAX_FIELDS = 16

/** True if the mapping that contains the line has `kind: Secret`. */
function isInSecret(lines: readonly Line[], index: number, { column }: Line): boolean {
  const isItem = ({ text }: Line): boolean => text.trimStart().startsWith('-')
  return [-1, 1].some((direction) => {
    for (let [distance, fieldCount] = [0, 0]; fieldCount < MAX_FIELDS; distance++) {
      const line = lines[index + direction * distance]
      if (line === undefined || line.column < column) return false
      if (line.column > column) continue
      fieldCount++
      if (direction > 0 && distance > 0 && isItem(line)) return false
      if (/^[\s"'-]*kind\b/i.test(line.text)) return SECRET_KIND.test(line.text)
      if (direction < 0 && isItem(line)) return false
    }
    return false
  })
}

const ENTRY = compile(`^[ \\t]*${field(`(?<key>${NAME})`)}(?<value>${LINE_SCALAR}|[|>"'].*)?`)

/** Returns the value of the entry that starts at a line, which may continue on the lines below it. */
function locateEntry(text: string, lines: readonly Line[], index: number, isData: boolean): SecretSpan[] {
  const line = lines[index]
  const [entry] = line?.text.matchAll(ENTRY) ?? []
  if (line === undefined || entry === undefined) return []
  const { key = '', value = '' } = entry.groups ?? {}
  const isBlock = /^[|>]/.test(value)
  const continuation: Line[] = []
  for (let next = index + 1; next < lines.length; next++) {
    const candidate = lines[next]
    const indent = candidate?.text.search(/\S/) ?? -1
    if (candidate === undefined || indent < 0 || (!isBlock && candidate.column === Infinity)) continue
    if (indent <= line.column) break
    continuation.push(candidate)
  }
  const [first, last] = [continuation[0], continuation.at(-1)]
  const valueStart = line.start + (entry.indices?.groups?.value?.[0] ?? 0)
  if (first === undefined || last === undefined) return isBlock ? [] : toSpan(key, value, valueStart, isData)
  const start = isBlock || value === '' ? first.start + first.text.search(/\S/) : valueStart
  return toSpan(key, text.slice(start, last.start + last.text.trimEnd().length), start, isData)
}

const DATA_FIELD = /(?<![\w.])(string_?)?data["']?[ \t]{0,9}:[ \t]{0,80}/gi
const FLOW_MAPPING = new RegExp(String.raw`\{(?!\{)(?:${QUOTED}|\$\{\w{1,100}\}|[^{}"']){0,8192}`, 'y')
const FLOW_ENTRY = compile(String.raw`[{,]\s{0,200}${field(`(?<key>${NAME})`)}(?<value>${FLOW_SCALAR})`)

function locateFlowEntries(text: string, start: number, isData: boolean): SecretSpan[] {
  FLOW_MAPPING.lastIndex = start
  return [...(FLOW_MAPPING.exec(text)?.[0] ?? '').matchAll(FLOW_ENTRY)].flatMap((match) =>
    toMatchedSpan(match, match.groups?.key ?? '', start, isData),
  )
}

function locateBlockEntries(
  text: string,
  lines: readonly Line[],
  index: number,
  isData: boolean,
): SecretSpan[] {
  const spans: SecretSpan[] = []
  const parentColumn = lines[index]?.column ?? 0
  for (let next = index + 1; (lines[next]?.column ?? 0) > parentColumn; next++) {
    const isInPreviousValue = (lines[next]?.start ?? 0) < (spans.at(-1)?.end ?? 0)
    if (!isInPreviousValue) spans.push(...locateEntry(text, lines, next, isData))
  }
  return spans
}

function locateSecretData(text: string, lines: readonly Line[], index: number, line: Line): SecretSpan[] {
  const fields = [...line.text.matchAll(DATA_FIELD)]
  const isSecret = fields.length > 0 && (SECRET_KIND.test(line.text) || isInSecret(lines, index, line))
  return fields.flatMap(({ 0: name, 1: prefix, index: offset }) => {
    const isData = prefix === undefined
    if (isData && !isSecret) return []
    const end = line.start + offset + name.length
    if (text[end] === '{') return locateFlowEntries(text, end, isData)
    return offset === line.column ? locateBlockEntries(text, lines, index, isData) : []
  })
}

/** A key whose value is a block scalar, a list, or on the lines below it. */
const HEADING = /^\s*["']?([\w.-]+)["']?(?::| =)(?: ([|>[])|\s*$)/
const CHILD = compile(
  String.raw`^[ \t]*(?:- )?(?:${field(`(?<key>${NAME})`)}(?<=\s))?(?!-\s|[\w.-]+:(?!\S))(?<value>${LINE_SCALAR})`,
)
const ITEM = compile(String.raw`[[,]\s{0,80}(?<value>${FLOW_SCALAR})`)
/** The fields of a reference to a Secret. */
const REFERENCE_FIELD = /name|key$|path|ref|mode|user|host|id$/i
const MAX_CHILDREN = 20

function locateNestedValues(text: string, lines: readonly Line[], index: number, line: Line): SecretSpan[] {
  const [, key = '', indicator] = HEADING.exec(line.text) ?? []
  const name =
    key === 'value' ? (/\bname: ["']?([\w.-]+)/.exec(lines[index - 1]?.text ?? '')?.[1] ?? '') : key
  const rating = rateName(name)
  if (rating === null || rating === 'possible' || /PullSecrets/.test(name)) return []
  if (indicator === '[')
    return findSpans(line.text, ITEM, line.start).filter(({ value }) => fitsRating('likely', value))
  if (indicator !== undefined)
    return locateEntry(text, lines, index, false).filter(({ value }) => isSecretUnder(name, value))
  const below = lines.slice(index + 1, index + 1 + MAX_CHILDREN)
  const end = below.findIndex(({ column }) => column <= line.column)
  return below.slice(0, end < 0 ? undefined : end).flatMap((child) =>
    findSpans(child.text, CHILD, child.start).flatMap((span) => {
      const isOwnValue = span.key === 'value' || !/[:-]/.test(child.text.slice(0, span.start - child.start))
      const isSecret =
        !REFERENCE_FIELD.test(span.key) && fitsRating(isOwnValue ? rating : 'likely', span.value)
      return isSecret ? [{ ...span, key: name }] : []
    }),
  )
}

export function locateYamlValues(text: string): SecretSpan[] {
  const lines = splitLines(text)
  return lines.flatMap((line, index) => [
    ...locateSecretData(text, lines, index, line),
    ...locateNestedValues(text, lines, index, line),
  ])
}

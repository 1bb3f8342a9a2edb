// Field selectors: `metadata.name=x,status.phase!=Running`. Models apimachinery/pkg/fields. Each kind defines the fields
// that it supports.
import type { ParseResult } from './label-syntax.ts'

export interface FieldTerm {
  readonly field: string
  readonly value: string
  readonly negated: boolean
}

export type FieldSelector = readonly FieldTerm[]

/**
 * Parses a selector and sorts its terms by their text, as upstream does. In values, a backslash escapes a
 * comma, an equals sign or another backslash.
 */
export function parseFieldSelector(text: string): ParseResult<FieldSelector> {
  if (text === '') return EMPTY_SELECTOR
  const terms: FieldTerm[] = []
  for (const part of splitTerms(text).sort()) {
    if (part === '') continue
    const match = /^(.*?)(!=|==|=)(.*)$/s.exec(part)
    if (match === null) return { error: `invalid selector: '${text}'; can't understand '${part}'` }
    const [, field = '', operator = '', raw = ''] = match
    const unescaped = unescapeValue(raw)
    if ('error' in unescaped) return { error: `invalid field selector: ${unescaped.error}` }
    // A bare operator names no field and no value, and upstream drops it.
    if (field === '' && unescaped.value === '') continue
    terms.push({ field, value: unescaped.value, negated: operator === '!=' })
  }
  // Every open watch retains this array, so copy it to release its spare capacity.
  return { value: terms.slice() }
}

const EMPTY_SELECTOR: ParseResult<FieldSelector> = Object.freeze({ value: Object.freeze([]) })

function splitTerms(text: string): string[] {
  const terms: string[] = []
  let start = 0
  for (let i = 0; i < text.length; i++) {
    if (text.charAt(i) === '\\') i++
    else if (text.charAt(i) === ',') {
      terms.push(text.slice(start, i))
      start = i + 1
    }
  }
  terms.push(text.slice(start))
  return terms
}

function unescapeValue(raw: string): ParseResult<string> {
  if (!/[\\,=]/.test(raw)) return { value: raw }
  let value = ''
  for (let i = 0; i < raw.length; i++) {
    const character = raw.charAt(i)
    // Upstream prints the offending rune as a number.
    if (character === ',' || character === '=')
      return { error: `unescaped character in value: ${raw.charCodeAt(i)}` }
    if (character !== '\\') {
      value += character
      continue
    }
    i++
    const codePoint = raw.codePointAt(i)
    const escaped = codePoint === undefined ? '' : String.fromCodePoint(codePoint)
    if (escaped !== '\\' && escaped !== ',' && escaped !== '=')
      return { error: `invalid escape sequence: \\${escaped}` }
    value += escaped
  }
  return { value }
}

export function formatFieldSelector(selector: FieldSelector): string {
  const escapeValue = (value: string): string => value.replace(/[\\,=]/g, (character) => `\\${character}`)
  return selector
    .map((term) => `${term.field}${term.negated ? '!=' : '='}${escapeValue(term.value)}`)
    .join(',')
}

/** @param actual the value of the object's field, or the empty string if it is unset */
export const termMatches = ({ value, negated }: FieldTerm, actual: string): boolean =>
  (actual === value) !== negated

/**
 * Returns the exact value that the selector requires for a field, if any. This allows a list request to use
 * an index.
 */
export function findExactMatch(selector: FieldSelector, field: string): string | undefined {
  for (let i = 0; i < selector.length; i++) {
    const term = selector[i]
    if (term?.field === field && !term.negated) return term.value
  }
  return undefined
}

// The place of a secret in a text, and the pieces of syntax that the rules share. Every repetition is bounded or ends
// at a delimiter that also starts it, so that a search takes linear time.

import { decodeText, isBase64, isLiteral } from './secret-values.ts'

export interface SecretValue {
  /** The name of the variable, or the key in the Secret. */
  readonly key: string
  /** Without quotes, escapes or base64 encoding. */
  readonly value: string
}

export interface SecretSpan extends SecretValue {
  readonly start: number
  readonly end: number
  /** True if the text holds the value in base64. */
  readonly isEncoded: boolean
}

/** The key of a secret that has no name. */
export const UNNAMED = 'password'

export const unescapeText = (text: string): string =>
  text.replace(/\\(.)/g, (_escape, character: string) => (character === 'n' ? '\n' : character))

/** Describes the value `source` at `start`, unless it is no literal. Its quotes stay outside the span. */
export function toSpan(key: string, source: string, start: number, isData = false): SecretSpan[] {
  const quote = /^("""|'''|\\?["']).*\1$/s.exec(source)?.[1] ?? ''
  const inner = source.slice(quote.length, source.length - quote.length)
  const innerStart = start + quote.length
  const [, variable, fallback] = /^(\$\{[\w.-]+:[-=]?)([^?+{}][^{}]*)\}$/.exec(inner) ?? []
  if (variable !== undefined && fallback !== undefined)
    return toSpan(key, fallback, innerStart + variable.length)
  if (!isLiteral(inner)) return []
  const range = { key, start: innerStart, end: innerStart + inner.length }
  const digits = inner.replace(/\s/g, '')
  if (isData && isBase64(digits)) return [{ ...range, value: decodeText(digits) ?? digits, isEncoded: true }]
  const value = quote === "'" ? inner.replaceAll("''", "'") : unescapeText(inner)
  return [{ ...range, value: value.replace(/\n[ \t]+/g, '\n'), isEncoded: false }]
}

export const NAME = String.raw`[\w.-]{1,100}`
export const QUOTED = String.raw`"""[^"]{1,8192}"""|"(?:[^"\\\n]|\\.){0,8192}"|'(?:[^'\n]|''){0,8192}'|\\"[^"\n]{0,8192}?\\"|\\'[^'\n]{0,8192}?\\'`
/** A shell word. A comma ends it before another assignment, as in `--set a=1,b=2`. */
export const WORD = String.raw`${QUOTED}|(?:\\[^n"\n]|\$\(|,(?![\w.-]{1,100}=|\s)|[^\s"'\x60\\;&|<>(),\]，。；]){1,8192}`
export const FLOW_SCALAR = String.raw`${QUOTED}|(?:\$\{|[^\s"'{}[\],\\])(?:[^\n{}[\],\\]{0,8192}[^\s{}[\],\\])?`
/** A YAML scalar up to the end of its line or a comment. */
export const LINE_SCALAR = String.raw`${QUOTED}|[^\s"'{[|>#*&!](?:\S|[ \t]{1,40}(?=[^\s#])){0,8192}`
export const ANCHOR_OR_TAG = String.raw`(?:[&!]\S{1,100}[ \t]+){0,2}`
export const field = (name: string): string =>
  String.raw`["']?${name}["']?[ \t]{0,9}:[ \t]{0,80}${ANCHOR_OR_TAG}`

export const compile = (source: string, flags = ''): RegExp => new RegExp(source, `dgm${flags}`)

/** Describes the group `value` of a match of a compiled pattern, in a part of the text that starts at `offset`. */
export const toMatchedSpan = (
  match: RegExpExecArray,
  key: string,
  offset = 0,
  isData = false,
): SecretSpan[] =>
  toSpan(key, match.groups?.value ?? '', offset + (match.indices?.groups?.value?.[0] ?? 0), isData)

export const findSpans = (text: string, pattern: RegExp, offset = 0): SecretSpan[] =>
  [...text.matchAll(pattern)].flatMap((match) => toMatchedSpan(match, match.groups?.key ?? UNNAMED, offset))

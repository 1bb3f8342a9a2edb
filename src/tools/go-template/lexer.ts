// Splits a Go template into text and actions, and actions into tokens. Models text/template/parse/lex.go.
import { TemplateError } from '../../cluster/api/json-path/template-error.ts'

export interface Token {
  /** Spaces are tokens, because `.a .b` is two operands and `.a.b` is one. */
  readonly text: string
  /** The offset in the template text. */
  readonly pos: number
  /** The error message, if this is an error token. */
  readonly problem?: string
}

/** A segment of a template: either a `{{…}}` action or the literal text between actions. */
export interface TemplateSegment {
  /** The literal text, or null if this segment is an action. */
  readonly text: string | null
  readonly tokens: readonly Token[]
  readonly pos: number
}

/**
 * Matches, in order: a quoted string, raw string, character, number, `:=`, variable, field, dot, identifier,
 * whitespace, or any other printable ASCII character.
 */
const TOKEN =
  /"(?:\\.|[^"\\\n])*"|`[^`]*`|'(?:\\.|[^'\\\n])+'|[+-]?(?:0[xX][\da-fA-F_]+(?:[pP][+-]?\d+)?|0[bBoO][\d_]+|(?:\d[\d_]*\.?[\d_]*|\.\d[\d_]*)(?:[eE][+-]?\d+)?)|:=|\$[\p{L}\p{Nd}_]*|\.[\p{L}_][\p{L}\p{Nd}_]*|\.|[\p{L}_][\p{L}\p{Nd}_]*|\s+|[!-~]/uy

/**
 * Error messages keyed by the opening quote that is never closed. The empty key is for the end of the input.
 */
const UNTERMINATED_ERRORS: Readonly<Record<string, string>> = {
  '': 'unclosed action',
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
}

/** Matches the characters that may follow an identifier or field. */
const IDENTIFIER_TERMINATOR = /^(?:[\s.,|:)(]|-?\}\}|$)/

/** Splits a template into literal text and actions. Stops at the first error. */
export function lex(text: string): readonly TemplateSegment[] {
  const segments: TemplateSegment[] = []
  let pos = 0
  let trimsAfter = false
  while (pos <= text.length) {
    const open = text.indexOf('{{', pos)
    let literalText = text.slice(pos, open < 0 ? text.length : open)
    const trimsBefore = open >= 0 && /^\{\{-\s/.test(text.slice(open, open + 4))
    if (trimsAfter) literalText = literalText.replace(/^[ \t\r\n]+/, '')
    if (trimsBefore) literalText = trimTrailingSpace(literalText)
    if (literalText !== '') segments.push({ text: literalText, tokens: [], pos })
    if (open < 0) break
    const { tokens, end } = lexAction(text, open, trimsBefore)
    trimsAfter = text.startsWith('-}}', end)
    if (tokens.length > 0) segments.push({ text: null, tokens, pos: open })
    if (tokens.at(-1)?.problem !== undefined) break
    pos = end + (trimsAfter ? '-}}' : '}}').length
  }
  return segments
}

/**
 * Removes trailing whitespace. A regular expression would take quadratic time, because it restarts at each
 * space.
 */
function trimTrailingSpace(text: string): string {
  let end = text.length
  while (end > 0 && ' \t\r\n'.includes(text.charAt(end - 1))) end--
  return text.slice(0, end)
}

/** Lines are 1-based and columns are 0-based. */
export function getLineAndColumn(
  text: string,
  pos: number,
): { readonly line: number; readonly column: number } {
  const precedingLines = text.slice(0, pos).split('\n')
  return { line: precedingLines.length, column: precedingLines.at(-1)?.length ?? 0 }
}

export const errorAt = (text: string, pos: number, message: string): TemplateError =>
  new TemplateError(`${getLineAndColumn(text, pos).line}: ${message}`)

interface LexResult {
  readonly tokens: readonly Token[]
  readonly end: number
}

/**
 * Tokenizes one action.
 * @param open the offset of the opening braces
 */
function lexAction(text: string, open: number, trimsBefore: boolean): LexResult {
  let pos = open + (trimsBefore ? '{{-' : '{{').length
  const comment = trimsBefore ? /\s\/\*/y : /\/\*/y
  comment.lastIndex = pos
  if (comment.test(text)) return lexComment(text, pos)
  const tokens: Token[] = []
  while (!text.startsWith('}}', pos) && !/^\s-\}\}/.test(text.slice(pos, pos + 4))) {
    TOKEN.lastIndex = pos
    const token = TOKEN.exec(text)?.[0] ?? ''
    const problem = findLexError(text, pos, token)
    if (problem !== undefined) return { tokens: [...tokens, { text: '', pos, problem }], end: pos }
    // The last space before `-}}` belongs to the trim marker, so leave it for the loop condition.
    const isTrim = /^\s+$/.test(token) && text.startsWith('-}}', pos + token.length)
    const tokenText = isTrim ? token.slice(0, -1) : token
    if (tokenText !== '') tokens.push({ text: /^\s/.test(tokenText) ? ' ' : tokenText, pos })
    pos += tokenText.length
  }
  if (/^\s/.test(text.charAt(pos))) pos++
  if (tokens[0]?.text === ' ') tokens.shift()
  if (tokens.at(-1)?.text === ' ') tokens.pop()
  return { tokens: tokens.length === 0 ? [{ text: '', pos }] : tokens, end: pos }
}

function findLexError(text: string, pos: number, token: string): string | undefined {
  const character = String.fromCodePoint(text.codePointAt(pos) ?? 0)
  if (pos >= text.length) return UNTERMINATED_ERRORS['']
  if (token === '') return `unrecognized character in action: ${formatCodePoint(character)}`
  if (token.length === 1 && UNTERMINATED_ERRORS[token] !== undefined) return UNTERMINATED_ERRORS[token]
  const end = pos + token.length
  const next = String.fromCodePoint(text.codePointAt(end) ?? 0)
  if (/^[+-]?\.?\d/.test(token))
    return /[\p{L}\p{Nd}_]/u.test(next) ? `bad number syntax: ${JSON.stringify(token + next)}` : undefined
  // Rejects invalid fields such as `.Values.my-name` and `.a$b`.
  const isName = /^[.$\p{L}_]/u.test(token) && token !== '.'
  return isName && !IDENTIFIER_TERMINATOR.test(text.slice(end, end + 3))
    ? `bad character ${formatCodePoint(next)}`
    : undefined
}

const formatCodePoint = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')} '${character}'`

function lexComment(text: string, from: number): LexResult {
  const errorResult = (problem: string): LexResult => ({
    tokens: [{ text: '', pos: from, problem }],
    end: from,
  })
  const close = text.indexOf('*/', from)
  if (close < 0) return errorResult('unclosed comment')
  const end = close + 2
  if (text.startsWith('}}', end)) return { tokens: [], end }
  if (/^\s-\}\}/.test(text.slice(end, end + 4))) return { tokens: [], end: end + 1 }
  return errorResult('comment ends before closing delimiter')
}

// Finds the cause of a YAML syntax error by trying small repairs. A parser reports where it gave up, which may be a neighboring line.

import { parseAllDocuments } from 'yaml'

export interface Repair {
  readonly cause: 'indent' | 'tab' | 'colon'
  /** 1-based. */
  readonly line: number
  /** The line's indentation before and after the repair, in characters. */
  readonly actualIndent: number
  readonly indent: number
  /** The full repaired text. */
  readonly text: string
}

/** Each candidate is parsed, so a longer text would block the page. */
const MAX_CHARACTERS = 32 * 1024

const INDENT_STEP = 2

/** False for a blank line or a comment. */
const hasContent = (line: string): boolean => /^\s*[^\s#]/.test(line)

const indentOf = (line: string): number => line.search(/\S|$/)

function isValid(text: string): boolean {
  try {
    return parseAllDocuments(text).every(({ errors }) => errors.length === 0)
  } catch {
    // The text is nested too deeply for the parser.
    return false
  }
}

/**
 * Returns null if the syntax is valid, the text is too long, or no change to a single line near
 * `reportedLine` (1-based) makes it valid.
 */
export function findRepair(text: string, reportedLine: number): Repair | null {
  if (text.length > MAX_CHARACTERS || isValid(text)) return null
  const lines = text.split('\n')
  // Manifests are indented in steps of two, so an odd indentation is the likeliest cause.
  const candidates = [reportedLine, reportedLine - 1, reportedLine + 1]
    .flatMap((line) => listRepairs(lines, line))
    .toSorted((a, b) => (b.actualIndent % 2) - (a.actualIndent % 2))
  return candidates.find((repair) => isValid(repair.text)) ?? null
}

function listRepairs(lines: readonly string[], line: number): readonly Repair[] {
  const source = lines[line - 1] ?? ''
  const content = source.trimStart()
  // Indenting a line that lacks its colon would only make it a part of the previous value.
  if (!/^-|[:：]/.test(content)) return []
  const actualIndent = indentOf(source)
  const build = (cause: Repair['cause'], indent: number, repaired = content): Repair => ({
    cause,
    line,
    actualIndent,
    indent,
    text: lines.with(line - 1, ' '.repeat(indent) + repaired).join('\n'),
  })
  const isListItemOrField = /^-|:(?: |$)/.test(content)
  if (!isListItemOrField) return [build('colon', actualIndent, content.replace(/[:：] ?/, ': '))]
  const previous = lines.slice(0, line - 1).findLast(hasContent) ?? ''
  const previousKeyColumn = previous.search(/[^\s-]|$/)
  const continuationIndent = previousKeyColumn + (previous.endsWith(':') ? INDENT_STEP : 0)
  const indents = [
    ...new Set([continuationIndent, indentOf(lines[line] ?? ''), actualIndent - 1, actualIndent + 1]),
  ]
  if (/^ *\t/.test(source)) return indents.map((indent) => build('tab', indent))
  return indents
    .filter((indent) => indent >= 0)
    .toSorted((a, b) => Math.abs(a - actualIndent) - Math.abs(b - actualIndent))
    .map((indent) => build('indent', indent))
}

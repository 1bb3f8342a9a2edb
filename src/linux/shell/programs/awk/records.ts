// Splits awk's input into records and fields.
import type { Pattern } from '../../pattern.ts'
import { compileRegex } from '../../pattern.ts'

const MAX_CACHED_PATTERNS = 200

// cache: the current run's patterns by source, at most 200. A program applies the same few to every line.
const patterns = new Map<string, Pattern>()

/** Call before each run. A pattern counts its steps, so reusing it would make a run depend on earlier ones. */
export const clearAwkPatterns = (): void => patterns.clear()

export function compileAwkPattern(text: string): Pattern {
  const cached = patterns.get(text)
  if (cached !== undefined) return cached
  if (patterns.size >= MAX_CACHED_PATTERNS) patterns.clear()
  const pattern = compileRegex(text, { dialect: 'awk' })
  patterns.set(text, pattern)
  return pattern
}

/** Splits text at the matches of a pattern. Returns the parts and the matched separators. */
export function splitByPattern(
  text: string,
  pattern: Pattern,
): readonly [parts: string[], separators: string[]] {
  const parts: string[] = []
  const separators: string[] = []
  let from = 0
  for (;;) {
    const match = pattern.find(text, from)
    if (match === null || match.end === match.start) return [[...parts, text.slice(from)], separators]
    parts.push(text.slice(from, match.start))
    separators.push(text.slice(match.start, match.end))
    from = match.end
  }
}

/**
 * Splits by the rules of `FS`: a single space matches any run of whitespace, an empty string splits into
 * characters, any other single character except a backslash is literal, and anything else is a regular
 * expression.
 */
export function splitIntoFields(text: string, separator: string): string[] {
  if (text === '') return []
  if (separator === ' ') return text.split(/[ \t\n]+/).filter((part) => part !== '')
  if (separator === '') return [...text]
  if (separator.length === 1 && separator !== '\\') return text.split(separator)
  return splitByPattern(text, compileAwkPattern(separator))[0]
}

/** Splits the input by the rules of `RS`. An empty separator splits at blank lines. */
export function splitIntoRecords(text: string, separator: string): readonly string[] {
  if (separator === '') {
    const trimmed = text.replace(/^\n+|\n+$/g, '')
    return trimmed === '' ? [] : trimmed.split(/\n{2,}/)
  }
  const parts =
    separator.length === 1 ? text.split(separator) : splitByPattern(text, compileAwkPattern(separator))[0]
  const last = parts.at(-1) ?? ''
  if (last === '') return parts.slice(0, -1)
  // A file's trailing line feed doesn't form a separate record.
  return separator !== '\n' && last === '\n' ? parts.slice(0, -1) : parts
}

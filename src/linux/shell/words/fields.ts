// Collects the fields that a word produces as its parts are expanded in order.

import { countStored } from '../../../simulator/work-meter.ts'
import { enforceLengthLimit } from '../limits.ts'

export interface Field {
  text: string
  /** The same text as a glob pattern, with quoted characters escaped. */
  glob: string
  isGlob: boolean
}

const escapeGlob = (text: string): string => text.replace(/[\\*?[\]()|!+@]/g, '\\$&')

export class FieldCollector {
  readonly completed: Field[] = []
  private current: Field | null = null

  private get openField(): Field {
    this.current ??= { text: '', glob: '', isGlob: false }
    return this.current
  }

  /** Adds literal text. Even an empty string produces a field. */
  addLiteral(text: string): void {
    countStored(text.length)
    this.openField.text = enforceLengthLimit(this.openField.text + text)
    this.openField.glob += escapeGlob(text)
  }

  /** @param text the result if the pattern matches no file */
  addPattern(glob: string, text = glob): void {
    this.openField.text = enforceLengthLimit(this.openField.text + text)
    this.openField.glob += glob
    this.openField.isGlob = true
  }

  endField(): void {
    if (this.current !== null) this.completed.push(this.current)
    this.current = null
  }

  /** Splits the result of an unquoted expansion into fields, each of which may be a glob pattern. */
  addSplit(text: string, separators: string): void {
    let rest = text
    while (rest !== '') {
      const { word, remainder, hasExplicitSeparator } = splitFirstField(rest, separators)
      if (word !== '' || hasExplicitSeparator) {
        if (/[*?[(]/.test(word)) this.addPattern(word)
        else this.addLiteral(word)
      }
      if (word.length < rest.length) this.endField()
      rest = remainder
    }
  }
}

interface FirstField {
  readonly word: string
  readonly remainder: string
  /** True if a non-whitespace separator ends the field. The field then counts even if it is empty. */
  readonly hasExplicitSeparator: boolean
}

/**
 * Splits text at its first separator. A run of whitespace, together with at most one other separator, counts
 * as a single separator.
 */
export function splitFirstField(text: string, separators: string): FirstField {
  let end = 0
  while (end < text.length && !separators.includes(text.charAt(end))) end++
  let next = end
  let hasExplicitSeparator = false
  for (; next < text.length && separators.includes(text.charAt(next)); next++) {
    if (' \t\n'.includes(text.charAt(next))) continue
    if (hasExplicitSeparator) break
    hasExplicitSeparator = true
  }
  return { word: text.slice(0, end), remainder: text.slice(next), hasExplicitSeparator }
}

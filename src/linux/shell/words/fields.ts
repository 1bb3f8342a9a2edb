// Collects the words that one written word becomes, while its parts are expanded one after the other.
import { limited } from '../limits.ts'

export interface Field {
  text: string
  /** The same text as a pattern, in which quoted characters stand for themselves. */
  glob: string
  isGlob: boolean
}

const asItself = (text: string): string => text.replace(/[\\*?[\]()|!+@]/g, '\\$&')

export class Fields {
  readonly done: Field[] = []
  private current: Field | null = null

  private get open(): Field {
    this.current ??= { text: '', glob: '', isGlob: false }
    return this.current
  }

  /** Adds literal text. Even an empty text makes a word. */
  literal(text: string): void {
    this.open.text = limited(this.open.text + text)
    this.open.glob += asItself(text)
  }

  /** @param text the result if the pattern matches no file */
  pattern(glob: string, text = glob): void {
    this.open.text = limited(this.open.text + text)
    this.open.glob += glob
    this.open.isGlob = true
  }

  end(): void {
    if (this.current !== null) this.done.push(this.current)
    this.current = null
  }

  /** Splits the result of an unquoted expansion into words. A word may be a pattern. */
  split(text: string, separators: string): void {
    let rest = text
    while (rest !== '') {
      const { word, left, isMarked } = firstField(rest, separators)
      if (word !== '' || isMarked) {
        if (/[*?[(]/.test(word)) this.pattern(word)
        else this.literal(word)
      }
      if (word.length < rest.length) this.end()
      rest = left
    }
  }
}

interface FirstField {
  readonly word: string
  readonly left: string
  /** True if the word ends with a separator that isn't a blank. It then counts even if it is empty. */
  readonly isMarked: boolean
}

/** Splits a text at its first separator. Several blanks count as one separator, even with another separator among them. */
export function firstField(text: string, separators: string): FirstField {
  let end = 0
  while (end < text.length && !separators.includes(text.charAt(end))) end++
  let next = end
  let isMarked = false
  for (; next < text.length && separators.includes(text.charAt(next)); next++) {
    if (' \t\n'.includes(text.charAt(next))) continue
    if (isMarked) break
    isMarked = true
  }
  return { word: text.slice(0, end), left: text.slice(next), isMarked }
}

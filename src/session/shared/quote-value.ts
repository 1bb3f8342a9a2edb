// Puts values from the cluster or a link into Vitrine's own sentences. The author of a link chooses these values, so
// each is shortened and set as code, and can't pose as Vitrine's words. `<Sentence>` renders the result.

/** A name or an ordinary argument fits. */
const MAX_VALUE_LENGTH = 60
/** A component's message fits into a caption. */
const MAX_MESSAGE_LENGTH = 170

/** These could hide or reorder a part of a line when it is displayed. */
export const HIDDEN_CHARACTERS = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu

export const formatCodePoint = (character: string): string =>
  `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`

export const revealHiddenCharacters = (text: string): string =>
  text.replace(HIDDEN_CHARACTERS, (character) => `<${formatCodePoint(character)}>`)

/** For a place that sets the value as code itself. */
export function shortenValue(line: string, maxLength = MAX_VALUE_LENGTH): string {
  if (line.length <= maxLength) return line
  // The cut may have split a surrogate pair.
  return `${line
    .slice(0, maxLength)
    .replace(/\p{Cs}$/u, '')
    .trimEnd()}…`
}

/** Returns exactly one code span, on one line. A backtick would end the span, so it becomes an apostrophe. */
export function quoteValue(value: string, maxLength = MAX_VALUE_LENGTH): string {
  const line = revealHiddenCharacters(value.replace(/\s+/g, ' ').trim()).replaceAll('`', "'")
  return `\`${shortenValue(line, maxLength) || '""'}\``
}

export const quoteMessage = (message: string): string => quoteValue(message, MAX_MESSAGE_LENGTH)

/** One short word, such as `shop`, `node-1/kubelet` or `128Mi`, can't be mistaken for a sentence. */
const SHORT_WORD = /^[\w.:/@%-]{0,40}$/

/** Like `quoteValue`, but leaves an ordinary name as it is, so that it reads as the subject of its sentence. */
export const quoteName = (name: string): string => (SHORT_WORD.test(name) ? name : quoteValue(name))

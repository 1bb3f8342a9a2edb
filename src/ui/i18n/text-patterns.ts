// Joins, splits and parses text by its characters rather than by the page's language, because an untranslated
// lesson or a user's input can be in any language.

/** Full-width punctuation already includes the space after a sentence. */
export const joinSentences = (sentences: readonly (string | null)[]): string =>
  sentences
    .filter((sentence) => sentence !== null)
    .join(' ')
    .replace(/([。？]) /g, '$1')

/** Splits a text after its first sentence. */
export const FIRST_SENTENCE = /^(.+?(?:\.(?= )|。|$))\s*(.*)$/

export const COLON = /[:：]/

/** Accepted spellings of duration units. */
export const DURATION_UNIT_ALIASES = [
  [/小时|hours?/, 'h'],
  [/分钟?|min(?:utes?)?/, 'm'],
  [/秒钟?|sec(?:onds?)?/, 's'],
] as const

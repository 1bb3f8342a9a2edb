// Estimates how long a learner needs to read a step. Autoplay waits for this long, and a lesson's duration is
// the sum over its steps.

import type { Language } from '../../../../simulator/localized-text.ts'
import { LANGUAGE_INFO } from '../../../../simulator/localized-text.ts'

/** The time to locate the text after the animation, and to look back at the diagram. */
const ORIENTATION_MILLIS = 6_000
const EVIDENCE_MILLIS = 6_000
const MIN_MILLIS = 8_000

/** Counts words in English. In Chinese it counts characters, and a Latin word counts as two. */
export function countWords(text: string, language: Language): number {
  const plainText = text.replaceAll(/[`*]/g, '')
  if (LANGUAGE_INFO[language].readingUnit === 'word')
    return plainText.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length
  const hanCharacters = plainText.match(/\p{Script=Han}/gu)?.length ?? 0
  const latinWords = plainText.match(/[A-Za-z0-9][\w.:/-]*/g)?.length ?? 0
  return hanCharacters + 2 * latinWords
}

/** Returns wall-clock milliseconds. */
export const estimateReadingMillis = (text: string, language: Language, hasEvidence: boolean): number =>
  Math.max(
    MIN_MILLIS,
    countWords(text, language) * LANGUAGE_INFO[language].millisPerUnit +
      ORIENTATION_MILLIS +
      (hasEvidence ? EVIDENCE_MILLIS : 0),
  )

// Estimates the time that a reader needs for a beat. "Autoplay" waits so long, and the lengths of lessons are sums of it.

import type { Language } from '../../../../cluster/api/localized-text.ts'

/** The speed of a reader who wants to understand the text, and looks at the picture in between. */
const MILLIS_A_WORD: Readonly<Record<Language, number>> = { en: 400, 'zh-CN': 260 }
/** To find the words after the motion, and to look back at the picture. */
const LOOK_MILLIS = 6_000
const PROOF_MILLIS = 6_000
const MIN_MILLIS = 8_000

/** Words in English; characters in Chinese, where a Latin word counts as two. */
export function wordsIn(text: string, language: Language): number {
  const plain = text.replaceAll(/[`*]/g, '')
  if (language === 'en') return plain.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length
  const han = plain.match(/\p{Script=Han}/gu)?.length ?? 0
  const latin = plain.match(/[A-Za-z0-9][\w.:/-]*/g)?.length ?? 0
  return han + 2 * latin
}

/** Screen milliseconds. */
export const readingMillis = (text: string, language: Language, hasProof: boolean): number =>
  Math.max(
    MIN_MILLIS,
    wordsIn(text, language) * MILLIS_A_WORD[language] + LOOK_MILLIS + (hasProof ? PROOF_MILLIS : 0),
  )

// Formats a lesson question for views that don't show the premise separately.

import type { Language } from '../../simulator/localized-text.ts'
import { LANGUAGE_INFO } from '../../simulator/localized-text.ts'
import type { QuestionText } from '../protocol/scenario.ts'

/** Returns the premise followed by the question, in basic Markdown. */
export function formatQuestion(
  { premise, ask }: Pick<QuestionText, 'premise' | 'ask'>,
  language: Language,
): string {
  if (premise === undefined) return ask[language]
  return [premise[language], ask[language]].join(LANGUAGE_INFO[language].sentenceSeparator)
}

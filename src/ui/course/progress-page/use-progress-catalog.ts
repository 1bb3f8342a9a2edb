// Loads the IDs of the exercises and questions that version 0 of a progress link can refer to.

import { use } from 'react'
import { useLanguage } from '../../i18n/use-texts.ts'
import { loadPathIndex } from '../learning-path/path-index.ts'
import type { ProgressCatalog } from '../learning-path/progress-version-0.ts'
import { loadPathQuestions } from '../learning-path/questions.ts'

/** Suspends until the exercises and the questions are loaded. */
export function useProgressCatalog(): ProgressCatalog {
  const language = useLanguage()
  // Start both downloads before the first `use` suspends.
  const [index, questions] = [loadPathIndex.forRender(language), loadPathQuestions.forRender(language)]
  return {
    practice: use(index).morePractice.map(({ id }) => id),
    questions: use(questions).map(({ id }) => id),
  }
}

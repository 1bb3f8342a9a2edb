// Builds the page's view of an exercise.

import type { ExerciseView, PageView } from '../../../../session/protocol/exercise-view.ts'
import type { Exercise, Page } from './exercise.ts'
import { readMarkdown } from './markdown/read-markdown.ts'

export function showExercise(exercise: Exercise): ExerciseView {
  const { intro, steps, finish, assets: _assets, ...shown } = exercise
  return {
    ...shown,
    pages: [
      pageView(intro),
      ...steps.map((step) => ({
        ...pageView(step),
        hasCheck: step.verify !== null,
        solution: step.solution,
      })),
      pageView(finish),
    ],
  }
}

function pageView({ title, text, path }: Page): PageView {
  const en = readMarkdown(text.en, path)
  const blocks = { en, 'zh-CN': text['zh-CN'] === text.en ? en : readMarkdown(text['zh-CN'], path) }
  return { title, blocks, hasCheck: false, solution: null }
}

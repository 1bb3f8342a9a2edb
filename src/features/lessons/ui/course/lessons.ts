// The course: the lessons that exist, in their order, and the lab.

import summaries from '../../scenarios/index.ts?summaries'
import type { LessonSummary } from './lesson-summary.ts'

const LAB = 'lab'

export const lessons: readonly LessonSummary[] = summaries.filter(({ name }) => name !== LAB)

export const lab: LessonSummary | null = summaries.find(({ name }) => name === LAB) ?? null

export const lessonNamed = (name: string): LessonSummary | undefined =>
  lessons.find((lesson) => lesson.name === name)

// The course: the lessons that exist, in their order and parts, and the lab.

import summaries from '../../scenarios/index.ts?summaries'
import type { LessonSummary } from './lesson-summary.ts'

const LAB = 'lab'

export const lessons: readonly LessonSummary[] = summaries.filter(({ name }) => name !== LAB)

export const lab: LessonSummary | null = summaries.find(({ name }) => name === LAB) ?? null

export const lessonNamed = (name: string): LessonSummary | undefined =>
  lessons.find((lesson) => lesson.name === name)

export type Part = 'works' | 'breaks'

/** The lesson that the second part begins with. */
const FIRST_OF_BREAKS = 'fair-shares'

export function partsOf(all: readonly LessonSummary[]): Readonly<Record<Part, readonly LessonSummary[]>> {
  const border = all.findIndex(({ name }) => name === FIRST_OF_BREAKS)
  return border < 0 ? { works: all, breaks: [] } : { works: all.slice(0, border), breaks: all.slice(border) }
}

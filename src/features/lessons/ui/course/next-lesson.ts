// Chooses the lesson that the start page offers: begin, continue, or start the next lesson.

import type { Progress } from '../../../../ui/store/progress.ts'
import type { LessonSummary } from './lesson-summary.ts'

export interface Invitation {
  readonly lesson: LessonSummary
  /** `again`: the reader has finished all lessons. */
  readonly kind: 'begin' | 'continue' | 'next' | 'again'
}

/** The step to continue at, from 1. A lesson that is new, finished or has changed starts at 1. */
export function stepReached({ name, steps }: LessonSummary, { lessons }: Progress): number {
  const { at = '', done = false } = lessons[name] ?? {}
  return done && at === steps.at(-1) ? 1 : Math.max(1, steps.indexOf(at) + 1)
}

/** The minutes that remain at this step, at least 1. */
export const minutesLeft = (minutes: number, step: number, steps: number): number =>
  Math.max(1, Math.round((minutes * (steps - step + 1)) / steps))

export function invitationOf(lessons: readonly LessonSummary[], progress: Progress): Invitation | null {
  const isDone = ({ name }: LessonSummary): boolean => progress.lessons[name]?.done === true
  const isBegun = (lesson: LessonSummary): boolean => stepReached(lesson, progress) > 1
  const place = lessons.findIndex(({ name }) => name === progress.last)
  const last = lessons[place]
  if (last !== undefined && !isDone(last)) return { lesson: last, kind: isBegun(last) ? 'continue' : 'begin' }
  const open =
    lessons.slice(place + 1).find((lesson) => !isDone(lesson)) ?? lessons.find((lesson) => !isDone(lesson))
  if (open !== undefined)
    return { lesson: open, kind: isBegun(open) ? 'continue' : last === undefined ? 'begin' : 'next' }
  const first = lessons[0]
  return first === undefined ? null : { lesson: first, kind: 'again' }
}

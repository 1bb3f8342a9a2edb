// The experiments whose goal this page has shown, by the reader's hand or by the tour. A class records nothing, and still has to
// get past the experiment at its lesson's end.

import { create } from 'zustand'

/** A lesson's name. The experiment of a file that stands alone has an empty one. */
export const useSeenGoals = create<{ readonly lessons: readonly string[] }>(() => ({ lessons: [] }))

export const noteSeenGoal = (lesson: string): void =>
  useSeenGoals.setState(({ lessons }) => ({
    lessons: lessons.includes(lesson) ? lessons : [...lessons, lesson],
  }))

// Lesson navigation, shared by the lesson's button, the Space key, presentation remotes and
// `window.vitrine.next`. A lesson is in the `moving` phase while a step's animation plays.

import { create } from 'zustand'
import type { CallArguments } from '../../session/protocol/calls.ts'
import type { QuestionText, ScenarioView } from '../../session/protocol/scenario.ts'
import type { LessonView } from '../../session/protocol/views.ts'
import { call, request } from './backend.ts'
import { closeTerminal, showLabTools } from './mode.ts'
import { prefersReducedMotion } from './reduced-motion.ts'
import { select } from './selection.ts'
import { getActiveLesson, useView, waitForView } from './view.ts'

/** Returns the lesson that the learner is following, or null. */
export const useActiveLesson = (): LessonView | null => useView(getActiveLesson)

export const findQuestion = ({ chapters }: ScenarioView, id: string | undefined): QuestionText | undefined =>
  chapters.flatMap(({ questions }) => questions).find((question) => question.id === id)

/**
 * Call this when a step may have started. It clears the selection, and skips the animation if the user
 * prefers reduced motion.
 */
export async function handleStepStart(): Promise<void> {
  select(null)
  if (useView.getState().lesson?.phase === 'moving' && prefersReducedMotion()) await call('next')
}

/** The number of `advanceLesson` calls that are awaiting a response. */
export const usePendingAdvances = create<number>(() => 0)

/** Skips to the end of the animation, reveals a quiz answer, or plays the next step. */
export async function advanceLesson(...args: CallArguments<'next'>): Promise<void> {
  usePendingAdvances.setState((count) => count + 1)
  try {
    await call('next', ...args)
    await handleStepStart()
  } finally {
    usePendingAdvances.setState((count) => count - 1)
  }
}

/**
 * Advances the lesson from a button or key. Presses are ignored while a call is pending, for example while
 * the lesson loads, because the user still sees the same step and doesn't mean to skip the next one.
 */
export function handleContinue(): void {
  if (usePendingAdvances.getState() === 0) void advanceLesson()
}

/** Resolves when the animation has ended and the step's text is shown. */
export async function advanceLessonAndWait(...args: CallArguments<'next'>): Promise<void> {
  await advanceLesson(...args)
  await waitForView(({ lesson }) => lesson?.phase !== 'moving')
}

export function goBack(): void {
  select(null)
  request('back')
}

/** Returns to the lesson after the user's own actions. */
export function returnToLesson(): void {
  showLabTools(false)
  closeTerminal()
  handleContinue()
}

// Autoplay

export const useAutoplay = create<{ readonly isEnabled: boolean }>(() => ({ isEnabled: false }))

export const setAutoplay = (isEnabled: boolean): void => useAutoplay.setState({ isEnabled })

// Determines whether the learner performs a lesson's hands-on steps, and submits their actions.
// Presentations, autoplay, embedded pages, the Lab and the lesson editor use the lesson's button instead.

import { create } from 'zustand'
import type { HandsOnAction, HandsOnView } from '../../session/protocol/hands-on-view.ts'
import type { OutputView } from '../../session/protocol/page-api.ts'
import { call, playAfter } from './backend.ts'
import { handleStepStart, useAutoplay } from './lesson.ts'
import type { Mode } from './mode.ts'
import { useMode } from './mode.ts'
import { prefersReducedMotion } from './reduced-motion.ts'
import type { View } from './view.ts'
import { getActiveLesson, useView } from './view.ts'

const isSelfPaced = ({ present, embed, wantsLabTools, draft }: Mode): boolean =>
  !present && !embed && !wantsLabTools && draft === null

export const isHandsOnEnabled = (): boolean =>
  isSelfPaced(useMode.getState()) && !useAutoplay.getState().isEnabled

export function useIsHandsOnEnabled(): boolean {
  const isAutoplaying = useAutoplay(({ isEnabled }) => isEnabled)
  return useMode(isSelfPaced) && !isAutoplaying
}

/** Returns the hands-on step that is waiting for the learner, or null. */
export const getCurrentHandsOnStep = (): HandsOnView | null =>
  isHandsOnEnabled() ? (getActiveLesson(useView.getState())?.handsOn ?? null) : null

/** True once the learner has guessed or skipped the current question. */
const useIsQuestionClosed = create<boolean>(() => false)

export const closeQuestion = (): void => useIsQuestionClosed.setState(true)
export const reopenQuestion = (): void => useIsQuestionClosed.setState(false)

useView.subscribe(({ lesson }, { lesson: previous }) => {
  if (lesson?.question?.id !== previous?.question?.id) reopenQuestion()
  else if ((lesson?.handsOn?.attempts ?? 0) > (previous?.handsOn?.attempts ?? 0)) closeQuestion()
})

// A learner who starts to type a command has skipped the question.
useMode.subscribe(({ isTerminalOpen }, previous) => {
  if (isTerminalOpen && !previous.isTerminalOpen) closeQuestion()
})

const hasQuestionAndHandsOnStep = (view: View): boolean =>
  getActiveLesson(view)?.phase === 'question' && view.lesson?.handsOn != null

/**
 * Returns true while a hands-on step is hidden until the learner has guessed or skipped the preceding question, so
 * that the learner sees one instruction at a time.
 */
export const isGuessing = (): boolean =>
  isHandsOnEnabled() && hasQuestionAndHandsOnStep(useView.getState()) && !useIsQuestionClosed.getState()

export function useIsGuessing(): boolean {
  const hasQuestion = useView(hasQuestionAndHandsOnStep)
  const isClosed = useIsQuestionClosed()
  return useIsHandsOnEnabled() && hasQuestion && !isClosed
}

/** The hands-on step that the page shows. */
export function useHandsOnStep(): HandsOnView | null {
  const handsOn = useView((view) => getActiveLesson(view)?.handsOn ?? null)
  const isDeferred = useIsGuessing()
  return useIsHandsOnEnabled() && !isDeferred ? handsOn : null
}

export async function submitAttempt(action: HandsOnAction): Promise<OutputView> {
  const output = await call('submitAttempt', action, !prefersReducedMotion())
  await handleStepStart()
  return output
}

/**
 * Injects or heals a fault. If the current hands-on step asks the learner to flip a switch, the change is submitted as
 * their attempt. Otherwise playback resumes afterward.
 */
export async function toggleFault(action: Exclude<HandsOnAction, { line: string }>): Promise<void> {
  if (getCurrentHandsOnStep()?.form === 'switch') await submitAttempt(action)
  else await playAfter('fault' in action ? call('fault', action.fault) : call('heal', action.heal))
}

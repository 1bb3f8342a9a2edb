// Continues the lesson. The lesson's button, Space, a clicker and `window.vitrine.next` all use these functions.

import { create } from 'zustand'
import type { CallArguments } from '../../session/protocol/calls.ts'
import type { LessonView } from '../../session/protocol/views.ts'
import { call, request } from './host.ts'
import { closeTerminal, setLab } from './mode.ts'
import { select } from './selection.ts'
import { followed, isShown, useView } from './view.ts'

/** The lesson that the reader follows, or null. */
export const useFollowed = (): LessonView | null => useView(followed)

const isCalm = (): boolean => window.matchMedia('(prefers-reduced-motion: reduce)').matches

/** Call it when a step may have begun. With reduced motion, its end is shown at once. */
export async function settleMotion(): Promise<void> {
  select(null)
  if (useView.getState().lesson?.phase === 'moving' && isCalm()) await call('next')
}

/** The number of calls of `goOn` that the host has yet to answer. */
export const useUnanswered = create<number>(() => 0)

/** Shows the end of a motion, reveals an answer, or plays the next step. */
export async function goOn(...given: CallArguments<'next'>): Promise<void> {
  useUnanswered.setState((count) => count + 1)
  try {
    await call('next', ...given)
    await settleMotion()
  } finally {
    useUnanswered.setState((count) => count - 1)
  }
}

/**
 * For a button or a key. Until the host has answered, as while a lesson loads, the page still shows the same step. Another press
 * means that step too, so it is dropped and not kept for the next one.
 */
export function pressGoOn(): void {
  if (useUnanswered.getState() === 0) void goOn()
}

/** Resolves when the motion has ended and the step's text is shown. */
export async function goOnAndWait(...given: CallArguments<'next'>): Promise<void> {
  await goOn(...given)
  await isShown(({ lesson }) => lesson?.phase !== 'moving')
}

export function goBack(): void {
  select(null)
  request('back')
}

/** Returns to the lesson after the user's own actions. */
export function comeBack(): void {
  setLab(false)
  closeTerminal()
  pressGoOn()
}

// ── by itself ─────────────────────────────────────────────────────────────────────────────────────────────────────

export const useAutoplay = create<{ readonly on: boolean }>(() => ({ on: false }))

export const setAutoplay = (on: boolean): void => useAutoplay.setState({ on })

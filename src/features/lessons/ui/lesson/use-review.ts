// Decides whether a lesson opens with the questions that the reader has missed in earlier parts.

import { useMemo } from 'react'
import { create } from 'zustand'
import type { LessonView } from '../../../../session/protocol/views.ts'
import { useIsClass, useShownStop } from '../../../../ui/path/here.ts'
import { questionsBefore } from '../../../../ui/path/progress.ts'
import { useProgress } from '../../../../ui/path/progress-store.ts'

const useIsOver = create<boolean>(() => false)

export const endReview = (): void => useIsOver.setState(true)

/** The ids of the questions to ask now. An answer doesn't change them. */
export function useReview({ step, phase }: LessonView): readonly string[] {
  const stop = useShownStop()
  const questions = useMemo(
    () => (stop === undefined ? [] : questionsBefore(useProgress.getState(), stop)),
    [stop],
  )
  const isOver = useIsOver()
  const isClass = useIsClass()
  return step === 1 && phase === 'words' && !isOver && !isClass ? questions : []
}

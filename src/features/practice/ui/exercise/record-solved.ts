// Marks the exercise or incident in the page's URL as solved.

import { useEffect } from 'react'
import { findStopOfRoute } from '../../../../ui/course/learning-path/current-stop.ts'
import { exerciseIdOf, withExercise, withSolved } from '../../../../ui/course/learning-path/progress.ts'
import { updateProgress } from '../../../../ui/course/learning-path/progress-store.ts'
import { getRoute } from '../../../../ui/store/route.ts'
import { getHelpUsage } from './help-usage.ts'

function recordSolved(): void {
  const pathEntry = findStopOfRoute()
  const route = getRoute()
  const { exercises = null, exercise = null } = route.page === 'exercise' ? route : {}
  if (pathEntry !== undefined)
    updateProgress((progress) => withSolved(progress, pathEntry, getHelpUsage().sawSolution))
  else if (exercises !== null)
    updateProgress((progress) => withExercise(progress, exerciseIdOf(exercises, exercise ?? '')))
}

export function useRecordSolved(isSolved: boolean): void {
  useEffect(() => {
    if (isSolved) recordSolved()
  }, [isSolved])
}

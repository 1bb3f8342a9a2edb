// Records the learner's progress as the session changes. A stop is a lesson, exercise or incident on the
// learning path.

import { useMode } from '../../store/mode.ts'
import { useView } from '../../store/view.ts'
import { findStopOfRoute } from './current-stop.ts'
import { withLessonChange } from './lesson-progress.ts'
import { withLastStop } from './progress.ts'
import { updateProgress } from './progress-store.ts'

/** The IDs of the challenges and hands-on steps whose solutions have been revealed since the page loaded. */
const revealedIds = new Set<string>()

/**
 * Records that a solution was revealed. If the learner then solves the stop for the first time, it is listed
 * under "Try again".
 * @param id the ID of a challenge or hands-on step
 */
export const markSolutionRevealed = (id: string): void => {
  revealedIds.add(id)
}

export function recordProgress(): void {
  const stop = findStopOfRoute()
  if (stop !== undefined && stop.kind !== 'lesson') updateProgress((progress) => withLastStop(progress, stop))
  useView.subscribe(({ lesson, scenario }, previousView) => {
    if (lesson === null || scenario === null) return
    // A review opens earlier lessons only to show their diagrams, which doesn't count as progress.
    if (useMode.getState().review && scenario.name !== stop?.id) return
    if (previousView.lesson === lesson && previousView.scenario === scenario) return
    const before = previousView.scenario?.name === scenario.name ? previousView.lesson : null
    // A hands-on step has the ID of its milestone.
    const ids =
      lesson.challenge === null ? scenario.steps[lesson.step - 1]?.milestones : [lesson.challenge.id]
    const sawAnswer = ids?.some((id) => revealedIds.has(id)) === true
    updateProgress((progress) =>
      withLessonChange(progress, { scenario, lesson, previous: before, sawAnswer }),
    )
  })
}

// Determines the current part of the learning path and the current stop (a lesson, exercise or incident on
// the path).

import { useMode } from '../../store/mode.ts'
import { getRoute } from '../../store/route.ts'
import { useView } from '../../store/view.ts'
import { findNextActivity } from './activity.ts'
import type { PathPart, PathStop } from './path.ts'
import { BUILT_IN_EXERCISES, findIncidentStop, findLessonStop, findStop, PARTS, partOf } from './path.ts'
import { useProgress } from './progress-store.ts'

export function findStopOfRoute(): PathStop | undefined {
  const route = getRoute()
  if (route.page === 'incident') return findIncidentStop(route)
  if (route.page === 'lesson') return findLessonStop(route.options.scenario)
  if (route.page === 'experiment' && 'scenario' in route.source) return findLessonStop(route.source.scenario)
  if (route.page !== 'exercise') return undefined
  const path = route.exercises === null ? route.exercise : `${route.exercises}/${route.exercise}`
  const prefix = `${BUILT_IN_EXERCISES}/`
  return path?.startsWith(prefix) ? findStop(path.slice(prefix.length)) : undefined
}

/** The stop that the page shows. Undefined in the lab, in other exercises and lessons, and on pages without a cluster. */
export function useVisibleStop(): PathStop | undefined {
  const isExperimentOrReview = useMode(({ experiment, review }) => experiment || review)
  const shouldUseUrl = useView(({ scenario, practice }) => scenario === null || practice !== null)
  // A file or a share link may have replaced the lesson specified in the URL. `hasSteps` marks a custom
  // lesson in the lesson editor's format.
  const lesson = useView(({ scenario, lesson }) =>
    lesson === null || scenario?.hasSteps === true ? null : scenario?.name,
  )
  const urlStop = findStopOfRoute()
  if (urlStop !== undefined && (urlStop.kind !== 'lesson' || isExperimentOrReview || shouldUseUrl))
    return urlStop
  return findLessonStop(lesson)
}

/** True for a lesson that isn't part of the course, such as a teacher's. The page then leaves out the learning path. */
export function useIsCustomLesson(): boolean {
  return useView(({ scenario, lesson }) => {
    if (scenario === null) return getRoute().page === 'file'
    return lesson !== null && (scenario.hasSteps === true || findLessonStop(scenario.name) === undefined)
  })
}

/** True in presentation and embed modes, where progress is neither recorded nor used. */
export const useIsClassroomMode = (): boolean => useMode(({ present, embed }) => present || embed)

export interface PathPosition {
  /**
   * The visible stop, or else the stop where the learner would resume. Undefined if no stop is visible and
   * all are solved.
   */
  readonly stop: PathStop | undefined
  readonly part: PathPart
}

export function usePathPosition(): PathPosition {
  const visibleStop = useVisibleStop()
  const next = useProgress((progress) => findNextActivity(progress)?.stop)
  const stop = visibleStop ?? next
  return { stop, part: partOf(stop ?? { part: PARTS.length }) }
}

// Determines the current part of the learning path and the current stop (a lesson, exercise or incident on
// the path).

import { useMode } from '../../store/mode.ts'
import { getRoute } from '../../store/route.ts'
import { useView } from '../../store/view.ts'
import { findNextActivity } from './activity.ts'
import { getExercisePath, useIsCustomContent } from './content-source.ts'
import type { PathPart, PathStop } from './path.ts'
import { BUILT_IN_EXERCISES, findIncidentStop, findLessonStop, findStop, PARTS, partOf } from './path.ts'
import { useProgress } from './progress-store.ts'

export function findStopOfRoute(): PathStop | undefined {
  const route = getRoute()
  if (route.page === 'incident') return findIncidentStop(route)
  if (route.page === 'lesson') return findLessonStop(route.options.scenario)
  if (route.page === 'experiment' && 'scenario' in route.source) return findLessonStop(route.source.scenario)
  const path = getExercisePath(route)
  const prefix = `${BUILT_IN_EXERCISES}/`
  return path?.startsWith(prefix) ? findStop(path.slice(prefix.length)) : undefined
}

/** The stop that the page shows. Undefined in the lab, in other exercises and lessons, and on pages without a cluster. */
export function useVisibleStop(): PathStop | undefined {
  const isExperimentOrReview = useMode(({ experiment, review }) => experiment || review)
  const shouldUseUrl = useView(({ scenario, practice }) => scenario === null || practice !== null)
  // A share link may have replaced the lesson specified in the URL.
  const lesson = useView(({ scenario, lesson }) => (lesson === null ? null : scenario?.name))
  if (useIsCustomContent()) return undefined
  const urlStop = findStopOfRoute()
  if (urlStop !== undefined && (urlStop.kind !== 'lesson' || isExperimentOrReview || shouldUseUrl))
    return urlStop
  return findLessonStop(lesson)
}

/** True if the page leaves out the learning path: for custom content, and for a built-in lesson that is no stop. */
export function useIsOutsideCourse(): boolean {
  const isCustom = useIsCustomContent()
  const isOtherLesson = useView(({ scenario, lesson }) =>
    // Until a link has opened, its content is unknown.
    scenario === null
      ? getRoute().page === 'session'
      : lesson !== null && findLessonStop(scenario.name) === undefined,
  )
  return isCustom || isOtherLesson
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

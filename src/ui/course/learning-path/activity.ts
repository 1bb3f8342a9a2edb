// Determines where the learning path's primary button leads: to a lesson, then its goal, then the next
// unsolved stop. A stop is a lesson, exercise or incident on the path. Stops are never locked.

import type { LessonStop, PathStop } from './path.ts'
import { EXPERIMENT, findStop, LAST_HANDS_ON_STEP, STOPS } from './path.ts'
import type { Progress } from './progress.ts'
import { getStopState, isSolved } from './progress.ts'

/**
 * An activity at a stop. A lesson stop has two: the lesson and its goal, which is a challenge, an experiment
 * or the last hands-on step.
 */
export type Activity = { readonly kind: PathStop['kind']; readonly stop: PathStop } | GoalActivity

interface GoalActivity {
  /** `task` is a challenge, and `handsOn` is the lesson's last hands-on step. */
  readonly kind: 'task' | 'experiment' | 'handsOn'
  readonly stop: LessonStop
}

export const getStartActivity = (stop: PathStop): Activity => ({ kind: stop.kind, stop })

export function getGoalActivity(stop: LessonStop): GoalActivity {
  if (stop.goal === EXPERIMENT) return { kind: 'experiment', stop }
  return { kind: stop.goal === LAST_HANDS_ON_STEP ? 'handsOn' : 'task', stop }
}

/**
 * Returns a lesson's goal if it is unsolved and the learner has watched the lesson or run its experiment.
 * Otherwise, returns the start of the stop.
 */
export function getPendingActivity(progress: Progress, stop: PathStop): Activity {
  const state = getStopState(progress, stop)
  const isAtGoal = state === 'watched' || (state === 'untouched' && progress.bestTries[stop.id] !== undefined)
  return stop.kind === 'lesson' && isAtGoal ? getGoalActivity(stop) : getStartActivity(stop)
}

/**
 * Returns the activity of the next unsolved stop, wrapping around to skipped stops. Returns null if all other
 * stops are solved.
 */
export function findActivityAfter(progress: Progress, current: PathStop): Activity | null {
  const index = STOPS.indexOf(current)
  const next = [...STOPS.slice(index + 1), ...STOPS.slice(0, index)].find((stop) => !isSolved(progress, stop))
  return next === undefined ? null : getPendingActivity(progress, next)
}

/** Returns the lesson's goal, or the next unsolved stop's activity if the goal has been reached. */
export const findActivityAtLessonEnd = (progress: Progress, stop: LessonStop): Activity | null =>
  isSolved(progress, stop) ? findActivityAfter(progress, stop) : getGoalActivity(stop)

/**
 * Returns the next lesson, or null after the last one. Used in presentation and embed modes, which only show
 * lessons.
 */
export function findLessonAfter(current: PathStop): Activity | null {
  const next = STOPS.slice(STOPS.indexOf(current) + 1).find(({ kind }) => kind === 'lesson')
  return next === undefined ? null : getStartActivity(next)
}

/**
 * Returns where the learner should resume: the last visited stop if it is unsolved, or else the next unsolved
 * one. Returns null if all stops are solved.
 */
export function findNextActivity(progress: Progress): Activity | null {
  const last = findStop(progress.last) ?? STOPS[0]
  if (last === undefined) return null
  return isSolved(progress, last) ? findActivityAfter(progress, last) : getPendingActivity(progress, last)
}

/** Returns true once the learner has opened any stop. */
export const hasStartedPath = (progress: Progress): boolean =>
  progress.last !== null || STOPS.some((stop) => getStopState(progress, stop) !== 'untouched')

// Chooses the tasks of an exam. The same seed yields the same tasks, so a whole class can take the same exam.

import { createSeededRandom } from '../../../../session/shared/seeded-random.ts'
import type { Area } from './tracks.ts'

export interface Task {
  /** The path of its exercise. */
  readonly exercise: string
  /** The index of the task's curriculum area. */
  readonly area: number
  /** The task's points, out of 100 for the exam. */
  readonly points: number
}

/**
 * The total estimated time of the tasks. The exam itself is longer, to allow for reading, thinking and
 * reviewing.
 */
const SHORT_EXAM_MINUTES = { min: 0, max: 28 }
const LONG_EXAM_MINUTES = { min: 70, max: 105 }
/**
 * Tasks are redrawn until their total time is within range. If this limit is reached, the last draw is used.
 */
const MAX_DRAWS = 200

/** @param minutesOf returns the estimated duration of an exercise */
export function chooseTasks(
  areas: readonly Area[],
  seed: number,
  isLong: boolean,
  minutesOf: (exercise: string) => number,
): readonly Task[] {
  const random = createSeededRandom(seed)
  const { min, max } = isLong ? LONG_EXAM_MINUTES : SHORT_EXAM_MINUTES
  let tasks: readonly Task[] = []
  for (let draw = 0; draw < MAX_DRAWS; draw++) {
    tasks = drawTasks(areas, isLong, random, minutesOf)
    const minutes = tasks.reduce((sum, { exercise }) => sum + minutesOf(exercise), 0)
    if (minutes >= min && minutes <= max) break
  }
  return tasks
}

function drawTasks(
  areas: readonly Area[],
  isLong: boolean,
  random: () => number,
  minutesOf: (exercise: string) => number,
): readonly Task[] {
  const usedExercises = new Set<string>()
  return areas.flatMap(({ weight, tasks, exercises }, area) => {
    const available = exercises.filter((exercise) => !usedExercises.has(exercise))
    const selected: string[] = []
    const taskCount = isLong ? tasks : 1
    while (selected.length < taskCount && available.length > 0) {
      const index = Math.floor(random() * available.length)
      selected.push(...available.splice(index, 1))
    }
    for (const exercise of selected) usedExercises.add(exercise)
    // An area's points are divided among its tasks in proportion to their duration.
    const minutes = selected.reduce((sum, exercise) => sum + minutesOf(exercise), 0)
    return selected.map((exercise) => ({ exercise, area, points: (weight * minutesOf(exercise)) / minutes }))
  })
}

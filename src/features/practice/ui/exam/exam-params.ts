// Parses the exam from a URL and derives its tasks. The teacher's page derives the same tasks.

import type { CourseItem } from '../../../../session/protocol/views.ts'
import { parseMinutes } from '../exercise/estimated-time.ts'
import type { Task } from './choose-tasks.ts'
import { chooseTasks } from './choose-tasks.ts'
import type { Track } from './tracks.ts'
import { isTrack, tracks } from './tracks.ts'

export const SHORT_EXAM = { tasks: 5, minutes: 30 }
export const LONG_EXAM = { tasks: 16, minutes: 120 }
/** Assumed for an exercise whose estimated time can't be parsed. */
const DEFAULT_TASK_MINUTES = 5

export function parseExamParams(search: string) {
  const params = new URLSearchParams(search)
  const track = params.get('exam')
  const seed = Number.parseInt(params.get('seed') ?? '', 10)
  return {
    track: isTrack(track) ? track : ('developer' satisfies Track),
    // If the URL has no seed, each page load picks a random one.
    seed: Number.isNaN(seed) ? null : seed,
    isLong: params.get('tasks') === String(LONG_EXAM.tasks),
  }
}

interface ExamSelection {
  readonly track: Track
  readonly seed: number
  readonly isLong: boolean
}

/** @param exercises all built-in exercises, or an empty list while they are loading */
export function buildExamTasks(
  exercises: readonly CourseItem[],
  { track, seed, isLong }: ExamSelection,
): readonly Task[] {
  const minutesOf = (exercise: string): number =>
    parseMinutes(exercises.find(({ path }) => path === exercise)?.time ?? '') ?? DEFAULT_TASK_MINUTES
  return exercises.length === 0 ? [] : chooseTasks(tracks[track], seed, isLong, minutesOf)
}

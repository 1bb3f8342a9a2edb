// The exam that an address names, and its tasks. A teacher's page finds the same tasks.

import type { CourseItem } from '../../../../session/protocol/views.ts'
import { minutesIn } from '../exercise/time-needed.ts'
import type { Task } from './choose-tasks.ts'
import { chooseTasks } from './choose-tasks.ts'
import type { Track } from './tracks.ts'
import { isTrack, tracks } from './tracks.ts'

export const SHORT = { tasks: 5, minutes: 30 }
export const LONG = { tasks: 16, minutes: 120 }

export function examIn(search: string) {
  const address = new URLSearchParams(search)
  const track = address.get('exam')
  const seed = Number.parseInt(address.get('seed') ?? '', 10)
  return {
    track: isTrack(track) ? track : ('developer' satisfies Track),
    // Without a seed in the address, each page load gets its own.
    seed: Number.isNaN(seed) ? null : seed,
    isLong: address.get('tasks') === String(LONG.tasks),
  }
}

interface ExamAsked {
  readonly track: Track
  readonly seed: number
  readonly isLong: boolean
}

/** @param exercises all exercises of the page. Empty while they are loading */
export function tasksFrom(
  exercises: readonly CourseItem[],
  { track, seed, isLong }: ExamAsked,
): readonly Task[] {
  const minutesOf = (exercise: string): number =>
    minutesIn(exercises.find(({ path }) => path === exercise)?.time ?? '') ?? 5
  return exercises.length === 0 ? [] : chooseTasks(tracks[track], seed, isLong, minutesOf)
}

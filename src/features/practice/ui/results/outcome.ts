// The outcome of an exercise or an incident, according to the simulation.

import type { ExerciseView, PracticeView } from '../../../../session/protocol/views.ts'

export interface Outcome {
  readonly isSolved: boolean
  /** The part that is done, from 0 to 1. */
  readonly share: number
  /** The cluster time until it was solved, in microseconds. If it isn't solved: the time that was spent. */
  readonly micros: number
  /** The number of lost requests. Null: there were no requests. */
  readonly lost: number | null
}

/** @param now the moment that the page shows, in microseconds of virtual time */
export function outcomeOf({ pages }: ExerciseView, practice: PracticeView, now: number): Outcome {
  const { incident, checks, readyAt } = practice
  if (incident !== null) {
    const { over, alarmAt, lost } = incident
    const isSolved = over !== null
    return { isSolved, share: isSolved ? 1 : 0, micros: (over?.fixedAt ?? now) - alarmAt, lost }
  }
  const wanted = pages.flatMap(({ hasCheck }, page) => (hasCheck ? [checks[page]] : []))
  const isSolved = wanted.every((check) => check?.exitCode === 0)
  const end = isSolved ? Math.max(...wanted.map((check) => check?.at ?? 0)) : now
  const share = wanted.reduce((sum, check) => sum + (check?.share ?? 0), 0) / Math.max(1, wanted.length)
  return { isSolved, share, micros: Math.max(0, end - readyAt), lost: null }
}

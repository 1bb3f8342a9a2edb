// The user's progress in each lesson, kept in localStorage. Storage may be refused or hold invalid data, so each value is
// checked. A lesson with invalid data counts as new.

import { create } from 'zustand'
import { keep, readKept } from './storage.ts'
import { useView } from './view.ts'

export interface LessonProgress {
  /** The id of the reader's last step. */
  readonly at: string
  /** True if the reader has ever finished the lesson. */
  readonly done: boolean
}

export interface Progress {
  /** Keyed by the lesson's name. */
  readonly lessons: Readonly<Record<string, LessonProgress>>
  /** The lesson that was opened last. */
  readonly last: string | null
  /** The ids of the tasks that the reader has solved. */
  readonly won: readonly string[]
}

const storageKey = 'vitrine.progress'
const nothing: Progress = { lessons: {}, last: null, won: [] }
const MAX_LESSONS = 200
const MAX_CHALLENGES = 1000
const id = /^[a-z0-9][a-z0-9.-]{0,62}$/

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null

export function parseProgress(text: string | null): Progress {
  let stored: unknown
  try {
    stored = JSON.parse(text ?? '')
  } catch {
    return nothing
  }
  if (!isRecord(stored) || !isRecord(stored.lessons)) return nothing
  const lessons = Object.entries(stored.lessons).flatMap(([name, value]): [string, LessonProgress][] => {
    if (!id.test(name) || !isRecord(value)) return []
    const { at, done } = value
    return typeof at === 'string' && id.test(at) ? [[name, { at, done: done === true }]] : []
  })
  const kept = Object.fromEntries(lessons.slice(0, MAX_LESSONS))
  const { last, won } = stored
  return {
    lessons: kept,
    last: typeof last === 'string' && Object.hasOwn(kept, last) ? last : null,
    won: Array.isArray(won)
      ? won.filter((one) => typeof one === 'string' && id.test(one)).slice(0, MAX_CHALLENGES)
      : [],
  }
}

const readStorage = (): Progress => parseProgress(readKept(storageKey))

export const useProgress = create<Progress>(readStorage)

/** True if the reader has ever solved this task. */
export const useWon = (challenge: string): boolean => useProgress(({ won }) => won.includes(challenge))

/** Reads the stored progress first, because another tab may have changed it. */
function changeProgress(change: (stored: Progress) => Partial<Progress>): void {
  const stored = readStorage()
  const progress: Progress = { ...stored, ...change(stored) }
  useProgress.setState(progress)
  keep(storageKey, progress)
}

const reach = (name: string, at: string, isEnd: boolean): void =>
  changeProgress(({ lessons }) => ({
    lessons: { ...lessons, [name]: { at, done: isEnd || (lessons[name]?.done ?? false) } },
    last: name,
  }))

export function recordWin(task: string): void {
  if (!useProgress.getState().won.includes(task)) changeProgress(({ won }) => ({ won: [...won, task] }))
}

/** The goal of a lesson's experiment counts as a task with this id. */
export const experimentId = (lesson: string): string => `${lesson}.experiment`

/** Starts to save the reader's current step and each solved task. After the end, a lesson starts at its first step again. */
export function recordProgress(): void {
  useView.subscribe(({ lesson, scenario }, before) => {
    const challenge = lesson?.challenge
    if (challenge?.outcome === 'reached') recordWin(challenge.id)
    if (lesson === null || scenario === null || lesson.away || scenario.hasSteps === true) return
    if (before.lesson === lesson && before.scenario === scenario) return
    const isEnd = lesson.phase === 'end'
    const at = scenario.steps[isEnd ? 0 : lesson.step - 1]?.id
    const known = useProgress.getState()
    const own = known.lessons[scenario.name]
    const isKnown = known.last === scenario.name && own?.at === at && (own?.done || !isEnd)
    if (at !== undefined && !isKnown) reach(scenario.name, at, isEnd)
  })
}

// Saves an exam as text in localStorage. The exam continues after a reload or in another tab, and its clock keeps running
// meanwhile. Storage may hold invalid data, so each value is checked.

import type { LocalizedText } from '../../../../kernel/localized-text.ts'
import { keep, readKept } from '../../../../ui/store/storage.ts'
import type { Track } from './tracks.ts'
import { isTrack } from './tracks.ts'

/** The parts of the address that choose the tasks. */
export interface ExamName {
  readonly track: Track
  readonly seed: number
  readonly isLong: boolean
}

export interface TaskResult {
  /** The part of the task that is done, from 0 to 1. */
  readonly share: number
  /** The answer of the check. Empty: it has none. */
  readonly says: LocalizedText
}

export interface Exam {
  /** Null: no exam has begun. */
  readonly name: ExamName | null
  readonly phase: 'before' | 'running' | 'judging' | 'over'
  /** The index of the open task. Null: the results are open, or nothing has begun. */
  readonly open: number | null
  /** Tasks that have been opened. */
  readonly begun: readonly number[]
  /** In milliseconds since 1970. */
  readonly start: number
  readonly end: number
  /** The seconds that each task was open. */
  readonly spent: Readonly<Record<number, number>>
  /** The student's actions in each task, for the task's next page and for a teacher. */
  readonly records: Readonly<Record<number, string>>
  readonly results: Readonly<Record<number, TaskResult>>
}

const KEY = 'vitrine.exam'

type Fields = Readonly<Record<string, unknown>>
const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null
const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value)
const isText = (value: unknown): value is string => typeof value === 'string'

/** The valid values of an object with the numbers of tasks as keys. */
const byTask = <T>(given: unknown, isValid: (value: unknown) => value is T): Readonly<Record<number, T>> =>
  Object.fromEntries(
    Object.entries(isFields(given) ? given : {}).flatMap(([task, value]) =>
      /^\d{1,2}$/.test(task) && isValid(value) ? [[task, value]] : [],
    ),
  )

const isResult = (value: unknown): value is Exam['results'][number] =>
  isFields(value) &&
  isNumber(value.share) &&
  isFields(value.says) &&
  isText(value.says.en) &&
  isText(value.says['zh-CN'])

function nameIn(given: unknown): ExamName | null {
  if (!isFields(given) || !isText(given.track) || !isTrack(given.track) || !isNumber(given.seed)) return null
  return { track: given.track, seed: given.seed, isLong: given.isLong === true }
}

/** Null: there is none. */
export function parseExam(text: string | null): Exam | null {
  let given: unknown
  try {
    given = JSON.parse(text ?? '')
  } catch {
    return null
  }
  if (!isFields(given)) return null
  const { phase, open, begun, start, end } = given
  const name = nameIn(given.name)
  if (name === null || !isNumber(start) || !isNumber(end)) return null
  const known = Array.isArray(begun) ? begun.filter(isNumber) : []
  return {
    name,
    // A reload may have interrupted the grading. Grading restarts at the next second.
    ...(phase === 'over' ? { phase, end } : { phase: 'running', end: phase === 'judging' ? start : end }),
    open: isNumber(open) && known.includes(open) ? open : null,
    begun: known,
    start,
    spent: byTask(given.spent, isNumber),
    records: byTask(given.records, isText),
    results: byTask(given.results, isResult),
  }
}

export const keepAsText = (exam: Exam): void => {
  if (exam.phase !== 'before') keep(KEY, exam)
}

export const keptExam = (): Exam | null => parseExam(readKept(KEY))

interface Asked extends Omit<ExamName, 'seed'> {
  readonly seed: number | null
}

/**
 * An address that names no tasks asks for the exam that still runs.
 * @param isReload true after a reload. Otherwise a new student wants to take the same exam, and not to see its results
 */
export function isAsked({ name, phase }: Exam, { track, seed, isLong }: Asked, isReload: boolean): boolean {
  if (name?.track !== track || (phase === 'over' && !isReload)) return false
  return seed === null ? phase !== 'over' : name.seed === seed && name.isLong === isLong
}

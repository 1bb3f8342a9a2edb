// Stores exams in localStorage. An exam can resume after a reload or in another tab, and its timer keeps
// running in the meantime. Stored data may be invalid, so every value is validated.
// Each attempt has a separate key, and only the tab that opened it last may write to it. Web Locks aren't
// used because they require a secure context.

import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { LANGUAGES } from '../../../../simulator/localized-text.ts'
import { discardExamDrafts } from '../../../../ui/store/editor-drafts.ts'
import {
  listStoredKeys,
  readStored,
  removeDamaged,
  removeStored,
  writeStored,
} from '../../../../ui/store/storage.ts'
import type { Track } from './tracks.ts'
import { isTrack } from './tracks.ts'

/** The URL parameters that determine the tasks. */
export interface ExamSpec {
  readonly track: Track
  readonly seed: number
  readonly isLong: boolean
}

/** A graded task. Its field names are part of the localStorage format. */
export interface TaskResult {
  /** The score: the fraction of the task's points that the student earned, from 0 to 1. */
  readonly share: number
  /** The feedback that the task's check printed, which may be empty. */
  readonly says: LocalizedText
  /** True if grading failed and can be retried. `says` then holds the error message, if there is one. */
  readonly isUngraded?: boolean
}

/** An exam attempt. Its field names and values are part of the localStorage format. */
export interface Exam {
  /** The parameters that identify the exam. Null until an exam has started. */
  readonly name: ExamSpec | null
  /** `judging` means that the tasks are being graded. */
  readonly phase: 'before' | 'running' | 'judging' | 'over'
  /** The index of the current task. Null while the results are shown, and before the exam starts. */
  readonly open: number | null
  /** The indexes of the tasks that have been opened at least once. */
  readonly begun: readonly number[]
  /** In milliseconds since the Unix epoch. */
  readonly start: number
  readonly end: number
  /** The seconds that each task was open. */
  readonly spent: Readonly<Record<number, number>>
  /** The student's actions in each task, used to resume the task and to submit it to a teacher. */
  readonly records: Readonly<Record<number, string>>
  readonly results: Readonly<Record<number, TaskResult>>
}

/** The prefix of an attempt's key. Versions up to 0.5.0 stored their only exam under the prefix itself. */
const KEY_PREFIX = 'vitrine.exam'
/** The number of recent attempts to keep. Older ones are deleted once their time limit has passed. */
const MAX_ATTEMPTS = 10

const attemptKey = ({ start }: Exam): string => `${KEY_PREFIX} ${start}`
const ownerKey = ({ start }: Exam): string => `vitrine.owner-of-exam ${start}`

type UnknownRecord = Readonly<Record<string, unknown>>
const isRecord = (value: unknown): value is UnknownRecord => typeof value === 'object' && value !== null
const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value)
const isString = (value: unknown): value is string => typeof value === 'string'

/** Parses an object keyed by task index, dropping invalid entries. */
const parseTaskMap = <T>(
  input: unknown,
  isValid: (value: unknown) => value is T,
): Readonly<Record<number, T>> =>
  Object.fromEntries(
    Object.entries(isRecord(input) ? input : {}).flatMap(([task, value]) =>
      /^\d{1,2}$/.test(task) && isValid(value) ? [[task, value]] : [],
    ),
  )

const isLocalizedText = (value: unknown): boolean =>
  isRecord(value) && LANGUAGES.every((language) => isString(value[language]))

const isResult = (value: unknown): value is Exam['results'][number] =>
  isRecord(value) && isNumber(value.share) && isLocalizedText(value.says)

function parseExamSpec(input: unknown): ExamSpec | null {
  if (!isRecord(input) || !isString(input.track) || !isTrack(input.track) || !isNumber(input.seed))
    return null
  return { track: input.track, seed: input.seed, isLong: input.isLong === true }
}

/** Returns null if the text is missing or isn't a valid exam. */
export function parseExam(text: string | null): Exam | null {
  let input: unknown
  try {
    input = JSON.parse(text ?? '')
  } catch {
    return null
  }
  if (!isRecord(input)) return null
  const { phase, open, begun: storedTasks, start, end } = input
  const name = parseExamSpec(input.name)
  if (name === null || !isNumber(start) || !isNumber(end)) return null
  const startedTasks = Array.isArray(storedTasks) ? storedTasks.filter(isNumber) : []
  return {
    name,
    phase: phase === 'over' ? 'over' : 'running',
    // If a reload interrupted grading, restore the exam as expired, so that the next tick grades it again.
    end: phase === 'judging' ? start : end,
    open: isNumber(open) && startedTasks.includes(open) ? open : null,
    begun: startedTasks,
    start,
    spent: parseTaskMap(input.spent, isNumber),
    records: parseTaskMap(input.records, isString),
    results: parseTaskMap(input.results, isResult),
  }
}

/** The saved attempts, newest first. */
export const loadExams = (): readonly Exam[] =>
  listStoredKeys(KEY_PREFIX)
    .flatMap((key) => parseExam(readStored(key)) ?? [])
    .sort((a, b) => b.start - a.start)

/** Deletes the attempts that can't be read. Returns true if there were any. */
export const removeDamagedExams = (): boolean => removeDamaged(KEY_PREFIX, 'localStorage')

export interface ExamClaim {
  /** False once another tab has claimed the attempt. */
  isHeld(): boolean
  /** Returns false if the claim is lost, or if storage is blocked or full. */
  save(exam: Exam): boolean
}

/** Deletes the copy of an attempt that a version up to 0.5.0 stored. */
function removeLegacyCopy({ start }: Exam): void {
  if (parseExam(readStored(KEY_PREFIX))?.start === start) removeStored(KEY_PREFIX)
}

/** Saves an attempt, and takes it over from any other tab. */
export function claimExam(exam: Exam): ExamClaim {
  const oldAttempts = loadExams().slice(MAX_ATTEMPTS)
  for (const expired of oldAttempts.filter(({ end }) => end < Date.now())) {
    removeStored(attemptKey(expired))
    removeStored(ownerKey(expired))
    discardExamDrafts(expired.start)
  }
  // The token has a fixed length, so that it can be replaced even if storage is full.
  writeStored(ownerKey(exam), Math.random().toFixed(15))
  const token = readStored(ownerKey(exam))
  const isHeld = (): boolean => {
    const ownerToken = readStored(ownerKey(exam))
    // There is no token if storage is blocked or was cleared, and then no other tab holds the attempt.
    return ownerToken === null || ownerToken === token
  }
  const save = (updated: Exam): boolean => isHeld() && writeStored(attemptKey(exam), updated)
  if (save(exam)) removeLegacyCopy(exam)
  return { isHeld, save }
}

interface ExamRequest extends Omit<ExamSpec, 'seed'> {
  readonly seed: number | null
}

/**
 * Returns true if a saved exam matches the URL. A URL without a seed matches any running exam of the same
 * certification track.
 * @param isReload true after a reload. Otherwise a finished exam doesn't match, because another student may
 * want to take it.
 */
export function matchesRequest(
  { name, phase }: Exam,
  { track, seed, isLong }: ExamRequest,
  isReload: boolean,
): boolean {
  if (name?.track !== track || (phase === 'over' && !isReload)) return false
  return seed === null ? phase !== 'over' : name.seed === seed && name.isLong === isLong
}

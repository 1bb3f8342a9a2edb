// Stores exams in localStorage. An exam can resume after a reload or in another tab, and its timer keeps
// running in the meantime.
// Each attempt has a separate key, and only the tab that opened it last may write to it. Web Locks aren't
// used because they require a secure context.

import { discardExamDrafts } from '../../../../ui/store/editor-drafts.ts'
import {
  listStoredKeys,
  readStored,
  readStoredText,
  removeStored,
  writeStored,
} from '../../../../ui/store/storage.ts'
import type { Exam, ExamSpec } from './exam-format.ts'
import { examFormat } from './exam-format.ts'

/** Each attempt has this key, followed by its start time. Version 0 may also have one under the prefix itself. */
export const EXAM_PREFIX = 'vitrine.exam'

const attemptKey = ({ start }: Exam): string => `${EXAM_PREFIX} ${start}`
const ownerKey = ({ start }: Exam): string => `vitrine.owner-of-exam ${start}`

/** If a reload has interrupted grading, the exam continues as expired, so that the next tick grades it again. */
const toResumable = (exam: Exam): Exam =>
  exam.phase === 'judging' ? { ...exam, phase: 'running', end: exam.start } : exam

/** The saved attempts, newest first. */
export const loadExams = (): readonly Exam[] =>
  listStoredKeys(EXAM_PREFIX)
    .flatMap((key) => readStored(examFormat, key) ?? [])
    .map(toResumable)
    .sort((a, b) => b.start - a.start)

const listKeysOf = ({ start }: Exam): readonly string[] =>
  listStoredKeys(EXAM_PREFIX).filter((key) => readStored(examFormat, key)?.start === start)

/** Returns false if the attempt stays. */
export function deleteExam(exam: Exam): boolean {
  discardExamDrafts(exam.start)
  return [...listKeysOf(exam), ownerKey(exam)].every((key) => removeStored(key))
}

export interface ExamClaim {
  /** False once another tab has claimed the attempt. */
  isHeld(): boolean
  /** Returns false if the claim is lost, or if storage is blocked or full. */
  save(exam: Exam): boolean
}

/** Saves an attempt, and takes it over from any other tab. */
export function claimExam(exam: Exam): ExamClaim {
  // The token has a fixed length, so that it can be replaced even if storage is full.
  writeStored({ version: 1 }, ownerKey(exam), { token: Math.random().toFixed(15) })
  const token = readStoredText(ownerKey(exam))
  const isHeld = (): boolean => {
    const ownerToken = readStoredText(ownerKey(exam))
    // There is no token if storage is blocked or was cleared, and then no other tab holds the attempt.
    return ownerToken === null || ownerToken === token
  }
  const save = (updated: Exam): boolean => isHeld() && writeStored(examFormat, attemptKey(exam), updated)
  if (save(exam)) for (const key of listKeysOf(exam)) if (key !== attemptKey(exam)) removeStored(key)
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

// Replays the students' recorded actions, one submission at a time, and stores the outcomes.

import { useEffect, useState } from 'react'
import type { ReplayReport } from '../../../../session/protocol/replay-report.ts'
import type {
  CheckView,
  CommandView,
  ExerciseView,
  IncidentCause,
  IncidentView,
} from '../../../../session/protocol/views.ts'
import type { LocalizedText } from '../../../../simulator/localized-text.ts'
import { toLocalizedText } from '../../../../simulator/localized-text.ts'
import { parsePageUrl } from '../../../../ui/page/frame/page-url.ts'
import { call } from '../../../../ui/store/backend.ts'
import { getErrorMessage } from '../../../../ui/store/error-message.ts'
import { isPracticeRoute } from '../../../../ui/store/route.ts'
import { EDITOR_PROMPT } from '../../../../ui/store/terminal.ts'
import { useView } from '../../../../ui/store/view.ts'
import { checkOpenTask } from '../exam/grade-task.ts'
import { loadExerciseFiles } from '../exercise/load-exercise-files.ts'
import type { Outcome } from './outcome.ts'
import { computeOutcome } from './outcome.ts'

/** An exercise or an incident, and a student's actions in it. */
export interface Submission {
  /** The query string that identifies the exercise or incident. */
  readonly search: string
  /** The student's actions, as encoded by the backend. */
  readonly record: string
  readonly isExamTask?: boolean
}

export type ReplayedCommand = Pick<CommandView, 'at' | 'line' | 'output' | 'exitCode'>

export interface ReplayResult {
  readonly title: LocalizedText
  /** Null if the record couldn't be replayed. */
  readonly outcome: Outcome | null
  /** Why the replay failed, or empty if it succeeded. */
  readonly error: string
  /** How the replay compares with what the student saw. Null if the record couldn't be replayed. */
  readonly replay: ReplayReport | null
  /**
   * `start` is the start of the cluster's clock, and `end` is when the student stopped, both in microseconds
   * of virtual time.
   */
  readonly start: number
  readonly end: number
  readonly lines: readonly ReplayedCommand[]
  readonly checks: readonly CheckView[]
  /** The causes of an incident. */
  readonly causes: readonly IncidentCause[]
  /** Existing objects that the student's fix deleted, emptied or stopped. */
  readonly impact: NonNullable<IncidentView['resolution']>['impact']
  /** The output of the incident's check if it rejects the fix, otherwise null. */
  readonly checkFailure: LocalizedText | null
}

export const submissionKey = ({ search, record }: Submission): string => `${search}#${record}`

/** Never rejects, because a submission without a result would block the ones after it. */
export async function replaySubmission({ search, record, isExamTask }: Submission): Promise<ReplayResult> {
  let exerciseView: ExerciseView | undefined
  try {
    const { route } = parsePageUrl(`?${search}`, '')
    const files = isPracticeRoute(route) ? await loadExerciseFiles(route) : null
    if (files === null) throw new Error(search)
    exerciseView = await call('exercise', files)
    const { replay } = await call('open', { scenario: 'exercise', exercise: files, shared: record })
    // Grading adds the check to a task's record, unless it has failed on the student's computer.
    if (isExamTask === true && useView.getState().practice?.checkHistory.length === 0) await checkOpenTask()
    return await readResult(exerciseView, replay ?? null)
  } catch (error) {
    // The typed commands can still be extracted from the record.
    const lines = await call('decodeCommandLines', record).catch(() => [])
    return {
      title: exerciseView?.title ?? toLocalizedText(search),
      outcome: null,
      error: getErrorMessage(error),
      replay: null,
      start: 0,
      end: 0,
      lines: lines.map((line) => ({ ...line, output: [], exitCode: null })),
      checks: [],
      causes: exerciseView?.incident?.causes ?? [],
      impact: [],
      checkFailure: null,
    }
  }
}

/** Reads the result from the session that has just been replayed. */
async function readResult(exerciseView: ExerciseView, replay: ReplayReport | null): Promise<ReplayResult> {
  const { practice, clock, timeline, diagram } = useView.getState()
  if (practice === null) throw new Error('the open exercise has no practice state')
  const resolution = practice.incident?.resolution ?? null
  return {
    causes: exerciseView.incident?.causes ?? [],
    impact: resolution?.impact ?? [],
    checkFailure: resolution === null ? null : await call('checkIncidentFix').catch(() => null),
    title: exerciseView.title,
    outcome: computeOutcome(exerciseView, practice, clock.now),
    error: '',
    replay,
    start: timeline.start,
    end: clock.now,
    lines: mergeEditorCommands(Object.values(diagram.terminal).filter(({ at }) => at >= practice.readyAt)),
    checks: practice.checkHistory,
  }
}

/**
 * Merges editor commands, such as `wq`, into the command that opened the editor. That command resumes when
 * the editor closes, so the output and exit code belong to it.
 */
export function mergeEditorCommands(
  commands: readonly Pick<CommandView, 'at' | 'line' | 'output' | 'exitCode' | 'linePrompt'>[],
): readonly ReplayedCommand[] {
  const lines: ReplayedCommand[] = []
  for (const { at, line, output, exitCode, linePrompt } of commands) {
    const opener = linePrompt === EDITOR_PROMPT ? lines.pop() : undefined
    lines.push(
      opener === undefined
        ? { at, line, output, exitCode }
        : { ...opener, output: [...opener.output, ...output], exitCode },
    )
  }
  return lines
}

/** The results so far, keyed by `submissionKey`. */
export type ReplayResults = ReadonlyMap<string, ReplayResult>

export function useReplays(submissions: readonly Submission[]): ReplayResults {
  const [results, setResults] = useState<ReplayResults>(new Map())
  const next = submissions.find((submission) => !results.has(submissionKey(submission)))
  const nextKey = next && submissionKey(next)
  const isExamTask = next?.isExamTask === true
  useEffect(() => {
    if (nextKey === undefined) return
    const [search = '', record = ''] = nextKey.split('#')
    let isCurrent = true
    replaySubmission({ search, record, isExamTask }).then((result) => {
      if (isCurrent) setResults((previous) => new Map([...previous, [nextKey, result]]))
    })
    return () => {
      isCurrent = false
    }
  }, [nextKey, isExamTask])
  return results
}

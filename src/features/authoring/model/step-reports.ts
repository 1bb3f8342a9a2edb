// Runs the open lesson's steps ahead of the cursor and reports their results, which the editor shows next to
// each step. In the parsed scenario, each step is a chapter.

import { INTERRUPT } from '../../../linux/shell/system.ts'
import type { Branch } from '../../../session/history/branch.ts'
import { findCommandOutput } from '../../../session/history/command-output.ts'
import type { StepReport } from '../../../session/protocol/lesson-draft.ts'
import type { Session } from '../../../session/session.ts'

/** Limits the events simulated per call, so that the editor's other calls are not blocked. */
const EVENTS_PER_CALL = 4_000
const MAX_LINE_LENGTH = 240
const MAX_LINES = 5

function collectCommandResults(branch: Branch, chapter: string): StepReport['commands'] {
  const chapterIndex = branch.commands.findIndex(
    ({ command }) => command.do === 'chapter' && command.chapter === chapter,
  )
  const laterCommands = chapterIndex < 0 ? [] : branch.commands.slice(chapterIndex + 1)
  const nextChapterIndex = laterCommands.findIndex(({ command }) => command.do === 'chapter')
  const chapterCommands = nextChapterIndex < 0 ? laterCommands : laterCommands.slice(0, nextChapterIndex)
  return chapterCommands.flatMap((stamped) => {
    if (stamped.command.do !== 'kubectl' || stamped.command.line === INTERRUPT) return []
    const output = findCommandOutput(branch, stamped)
    output.update()
    const { exitCode, stderr, stdout } = output
    const errors = exitCode === 0 ? '' : stderr.trim()
    const lines = errors === '' ? stdout.trim().split('\n') : errors.split('\n').slice(-1)
    const visibleLines = lines.length > MAX_LINES ? [...lines.slice(0, MAX_LINES - 1), '…'] : lines
    return [{ exitCode, excerpt: visibleLines.map((line) => line.slice(0, MAX_LINE_LENGTH)).join('\n') }]
  })
}

/**
 * Returns reports for the steps that have run so far. Call it repeatedly until every step has a report.
 * Returns null if the user has diverged from the script.
 */
export function collectStepReports(session: Session): readonly StepReport[] | null {
  const { scenario, script, branch } = session
  if (branch.hasLeftScript) return null
  const eventLimit = branch.recording.length + EVENTS_PER_CALL
  const shouldYield = (): boolean => branch.recording.length > eventLimit
  session.runChaptersUntil(() => false, shouldYield)
  const firstPendingIndex = scenario.chapters.findIndex(
    ({ id, do: operations }) => operations.length > 0 && script.resultOf(branch, id) === undefined,
  )
  const finishedChapters =
    firstPendingIndex < 0 ? scenario.chapters : scenario.chapters.slice(0, firstPendingIndex)
  return finishedChapters.map(({ id }) => ({
    commands: collectCommandResults(branch, id),
    error: script.resultOf(branch, id)?.failures[0]?.text ?? null,
  }))
}

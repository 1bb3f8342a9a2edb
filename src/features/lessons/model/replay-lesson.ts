// Restores a session from a share link, including the learner's position in the lesson.

import type { StampedCommand } from '../../../session/commands/commands.ts'
import { CommandError } from '../../../session/input/command-error.ts'
import type { HandsOnAction } from '../../../session/protocol/hands-on-view.ts'
import type { LessonPosition } from '../../../session/protocol/lesson-view.ts'
import type { ReplayReport } from '../../../session/protocol/replay-report.ts'
import type { Session } from '../../../session/session.ts'
import { replay } from '../../../session/share-links/replay.ts'
import { ReplayLog } from '../../../session/share-links/replay-log.ts'
import type { SharedSession } from '../../../session/share-links/write-link.ts'
import { shiftLinkTimes } from '../../../session/share-links/write-link.ts'
import type { Lesson } from './lesson.ts'

export interface LessonSession {
  readonly session: Session
  readonly lesson: Lesson
}

/**
 * Replays a shared link and reports whether the history still matches.
 * @param startSession starts the link's scenario. It is called a second time if the recorded lesson commands
 * no longer apply.
 * @param isOwn true for the learner's saved work. Anybody else's commands are never attempts at a hands-on step.
 */
export function restoreSharedSession(
  startSession: () => LessonSession,
  shared: SharedSession,
  isOwn: boolean,
): LessonSession & { readonly replay: ReplayReport } {
  const firstAttempt = startSession()
  const link = shiftLinkTimes(shared, firstAttempt.session.bootedAt)
  const { commands, cursor, digest, lesson: position } = link
  if (position === undefined) {
    const log = replay(firstAttempt.session, commands, cursor)
    firstAttempt.lesson.leaveScript()
    return { ...firstAttempt, replay: log.report(digest, cursor) }
  }
  // A lesson that hasn't been started has no history that could diverge.
  if (cursor === firstAttempt.session.bootedAt && commands.length === 0)
    return { ...firstAttempt, replay: { history: 'same', skipped: [] } }
  const log = replayRecordedLesson(firstAttempt, link, position, isOwn)
  if (log !== null) return { ...firstAttempt, replay: log.report(digest, cursor) }
  const secondAttempt = startSession()
  return {
    ...secondAttempt,
    replay: replayOnCurrentLesson(secondAttempt, link, position).report(digest, null),
  }
}

/**
 * Replays the lesson's commands first, so that the learner can return to the lesson, and then the learner's
 * commands. Returns null if the lesson's commands no longer apply.
 */
function replayRecordedLesson(
  { session, lesson }: LessonSession,
  { commands, cursor }: SharedSession,
  position: LessonPosition,
  isOwn: boolean,
): ReplayLog | null {
  const { left: branchedAt, away: isOffScript } = position
  // The learner's first command has the same timestamp as the branch point, so `scripted` breaks the tie.
  const isLessonCommand = ({ at, scripted }: StampedCommand): boolean =>
    branchedAt === null || at < branchedAt || (at === branchedAt && scripted)
  const log = replay(session, commands.filter(isLessonCommand), branchedAt ?? cursor)
  if (log.hasDiverged) return null
  const userCommands = commands.filter((command) => !isLessonCommand(command))
  const resumesAttempts = isOwn && position.handsOn === true
  try {
    if (resumesAttempts && lesson.resumeHandsOnStep(position.beat, userCommands.flatMap(toAttempt)))
      return log
    lesson.restorePosition(position)
  } catch (error) {
    if (error instanceof CommandError) return null
    throw error
  }
  if (lesson.hasUnreachedMilestone) return null
  return isOffScript ? replay(session, userCommands, cursor, log) : log
}

function toAttempt({ command }: StampedCommand): readonly HandsOnAction[] {
  if (command.do === 'fault') return [{ fault: command.spec }]
  if (command.do === 'heal') return [{ heal: command.id }]
  if (command.do !== 'kubectl') return []
  const { line, files } = command
  return [Object.keys(files).length === 0 ? { line } : { line, files }]
}

/**
 * Runs the lesson's current script up to the link's step, then replays only the learner's commands. The
 * recorded lesson commands refer to Pods from a different history, so the lesson couldn't continue after
 * them.
 */
function replayOnCurrentLesson(
  { session, lesson }: LessonSession,
  link: SharedSession,
  position: LessonPosition,
): ReplayLog {
  const log = new ReplayLog(session)
  log.hasDiverged = true
  // `beat` is the step number, `left` is the time at which the learner left the script, and `away` is true if
  // they were still off script.
  const step = Math.min(position.beat, lesson.steps.length)
  const userCommands = link.commands.filter(({ scripted }) => !scripted)
  const recordedBranchTime = position.left ?? userCommands[0]?.at
  if (recordedBranchTime === undefined) {
    lesson.restorePosition({ ...position, beat: step })
    if (position.away) session.goTo(link.cursor)
    return log
  }
  lesson.goTo(step)
  // If the step now ends later than it did when recorded, delay the learner's commands by the difference.
  const branchedAt = Math.max(recordedBranchTime, session.cursor)
  const { commands, cursor } = shiftLinkTimes(
    { commands: userCommands, cursor: link.cursor },
    branchedAt - recordedBranchTime,
  )
  session.goTo(branchedAt)
  lesson.restorePosition({ ...position, beat: step, left: branchedAt })
  return replay(session, commands, cursor, log)
}

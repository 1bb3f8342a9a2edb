// Opens a shared link at the reader's place in the lesson.
import type { StampedCommand } from '../../../session/commands/commands.ts'
import { CommandError } from '../../../session/input/command-error.ts'
import type { LessonPlace } from '../../../session/protocol/lesson-view.ts'
import type { ReplayReport } from '../../../session/protocol/replay-report.ts'
import type { Session } from '../../../session/session.ts'
import { replay } from '../../../session/share-links/replay.ts'
import { ReplayLog } from '../../../session/share-links/replay-log.ts'
import type { SharedSession } from '../../../session/share-links/write-link.ts'
import { movedBy } from '../../../session/share-links/write-link.ts'
import type { Lesson } from './lesson.ts'

export interface LessonSession {
  readonly session: Session
  readonly lesson: Lesson
}

/**
 * Replays a link.
 * @param start starts the link's scenario; it is called again if the lesson's recorded commands don't fit any more
 */
export function restore(
  start: () => LessonSession,
  shared: SharedSession,
): LessonSession & { readonly replay: ReplayReport } {
  const first = start()
  const link = movedBy(shared, first.session.began)
  const { commands, cursor, digest, lesson: place } = link
  if (place === undefined) {
    const log = replay(first.session, commands, cursor)
    first.lesson.leave()
    return { ...first, replay: log.report(digest, cursor) }
  }
  // The link of a lesson that nobody has begun has no history that could differ.
  if (cursor === first.session.began && commands.length === 0)
    return { ...first, replay: { history: 'same', skipped: [] } }
  const log = replayRecordedLesson(first, link, place)
  if (log !== null) return { ...first, replay: log.report(digest, cursor) }
  const second = start()
  return { ...second, replay: replayOnCurrentLesson(second, link, place).report(digest, null) }
}

/** Repeats the lesson's commands, so the reader can return to it, and then the reader's own. Null: the lesson's commands don't fit. */
function replayRecordedLesson(
  { session, lesson }: LessonSession,
  { commands, cursor }: SharedSession,
  place: LessonPlace,
): ReplayLog | null {
  const { left, away } = place
  // The reader's first action happens at the very moment at which the reader's branch leaves the lesson.
  const isTaught = ({ at, scripted }: StampedCommand): boolean =>
    left === null || at < left || (at === left && scripted)
  const log = replay(session, commands.filter(isTaught), left ?? cursor)
  if (log.hasDiverged) return null
  try {
    lesson.takePlace(place)
  } catch (error) {
    if (error instanceof CommandError) return null
    throw error
  }
  if (lesson.isStranded) return null
  const own = commands.filter((command) => !isTaught(command))
  return away ? replay(session, own, cursor, log) : log
}

/**
 * Plays the lesson's current script up to the link's step, and repeats only the reader's own commands. The recorded commands of the
 * lesson name Pods of another history, so the lesson could not go on after them.
 */
function replayOnCurrentLesson(
  { session, lesson }: LessonSession,
  link: SharedSession,
  place: LessonPlace,
): ReplayLog {
  const log = new ReplayLog(session)
  log.hasDiverged = true
  const step = Math.min(place.beat, lesson.steps.length)
  const own = link.commands.filter(({ scripted }) => !scripted)
  const leftAt = place.left ?? own[0]?.at
  if (leftAt === undefined) {
    lesson.takePlace({ ...place, beat: step })
    if (place.away) session.goTo(link.cursor)
    return log
  }
  lesson.goTo(step)
  // If the step ends later than it did, the reader's commands follow as much later.
  const left = Math.max(leftAt, session.cursor)
  const { commands, cursor } = movedBy({ commands: own, cursor: link.cursor }, left - leftAt)
  session.goTo(left)
  lesson.takePlace({ ...place, beat: step, left })
  return replay(session, commands, cursor, log)
}

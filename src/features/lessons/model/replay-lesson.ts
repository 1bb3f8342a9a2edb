// Opens a shared link at the reader's place in the lesson.
import type { StampedCommand } from '../../../session/commands/commands.ts'
import type { Session } from '../../../session/session.ts'
import { replay } from '../../../session/share-links/replay.ts'
import type { SharedSession } from '../../../session/share-links/write-link.ts'
import { movedBy } from '../../../session/share-links/write-link.ts'
import type { Lesson } from './lesson.ts'

/**
 * Repeats the lesson's own history first, so the reader can return to it, and then the reader's own commands. Throws if the
 * link belongs to another cluster or lesson.
 */
export function restore(session: Session, lesson: Lesson, shared: SharedSession): void {
  const { commands, cursor, lesson: place } = movedBy(shared, session.began)
  if (place === undefined) {
    replay(session, commands, cursor)
    return lesson.leave()
  }
  const { left, away } = place
  // The reader's first act is at the very moment at which his branch leaves the lesson.
  const isTaught = ({ at, scripted }: StampedCommand): boolean =>
    left === null || at < left || (at === left && scripted)
  replay(session, commands.filter(isTaught), left ?? cursor)
  lesson.takePlace(place)
  if (!away) return
  if (left === null) session.goTo(cursor)
  else
    replay(
      session,
      commands.filter((command) => !isTaught(command)),
      cursor,
    )
}

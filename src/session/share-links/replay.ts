// Opens a shared link by repeating the commands of the original session.
import type { Lesson } from '../../features/lessons/model/lesson.ts'
import { CommandError } from '../commands/command-error.ts'
import type { StampedCommand } from '../commands/commands.ts'
import type { Session } from '../session.ts'
import type { SharedSession } from './write-link.ts'
import { movedBy } from './write-link.ts'

/** Throws if the commands don't fit this cluster. */
export function replay(session: Session, commands: readonly StampedCommand[], cursor: number): void {
  const [first] = commands
  // The session starts at rest, but the link's first command may be older. Other things may have happened at the same moment after it.
  if (first !== undefined && first.delivered < session.branch.kernel.delivered)
    session.beginAnewAt(first.at - 1)
  for (const { at, delivered, command, scripted } of commands) {
    const { branch } = session
    while (branch.kernel.delivered < delivered && branch.head <= at && step(session));
    if (branch.kernel.delivered !== delivered || at < branch.head) {
      throw new CommandError('BadLink', 'this link does not fit the cluster that it names')
    }
    branch.stand(at)
    branch.act(command, scripted)
    if (scripted) session.script.judge(branch)
  }
  session.settleNow()
  if (!session.branch.isFree) session.script.judge(session.branch)
  session.goTo(cursor)
}

/** Also lets the script and the judge of a task see the repeated events. */
function step({ branch, watcher, script }: Session): boolean {
  const before = branch.recording.length
  const isStepped = branch.step()
  if (watcher !== null && branch.changedSince(before, true)) watcher(branch)
  if (!branch.isFree && branch.changedSince(before, false)) script.judge(branch)
  return isStepped
}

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

// Opens a shared link by replaying the commands of the original session.
import type { StampedCommand } from '../commands/commands.ts'
import type { Session } from '../session.ts'
import { ReplayLog } from './replay-log.ts'

/**
 * Replays each command at its recorded time, then seeks to `cursor`. Rejected commands are skipped.
 * @param log the log of an earlier part of the same replay
 */
export function replay(
  session: Session,
  commands: readonly StampedCommand[],
  cursor: number,
  log = new ReplayLog(session),
): ReplayLog {
  const [first] = commands
  // A new session has already run until the cluster settled, which may be past the first command. Rewind to
  // one microsecond before the command: its own microsecond may include deliveries that must follow it.
  if (first !== undefined && isBeforeHead(session, first))
    session.restartAt(Math.max(session.bootedAt, first.at - 1))
  for (const stampedCommand of commands) {
    const { branch } = session
    const { at, delivered, command, scripted } = stampedCommand
    while (isDeliveryDueBefore(session, stampedCommand)) step(session)
    if (branch.head < at) branch.advanceClockTo(at)
    if (branch.head !== at || branch.simulator.delivered !== delivered) log.hasDiverged = true
    log.replayCommand(command, (remappedCommand) => branch.perform(remappedCommand, scripted))
    if (scripted) session.script.finishChapterIfDue(branch)
  }
  session.flushDueDeliveries()
  if (!session.branch.hasLeftScript) session.script.finishChapterIfDue(session.branch)
  session.goTo(cursor)
  return log
}

const isBeforeHead = ({ branch }: Session, { at, delivered }: StampedCommand): boolean =>
  at < branch.head || (at === branch.head && delivered < branch.simulator.delivered)

/**
 * Returns true if the simulator's next delivery must run before the command. Times are compared first, and
 * the delivery count breaks ties within the same microsecond.
 */
function isDeliveryDueBefore({ branch: { simulator } }: Session, { at, delivered }: StampedCommand): boolean {
  const nextDeliveryAt = simulator.nextAt()
  return (
    nextDeliveryAt !== undefined &&
    (nextDeliveryAt < at || (nextDeliveryAt === at && simulator.delivered < delivered))
  )
}

/** Runs one delivery, and notifies the script and the challenge grader of the replayed events. */
function step({ branch, lesson: { onChange }, script }: Session): void {
  const previousLength = branch.recording.length
  branch.step()
  // Only the grader also reacts to each request of a request stream (the `withRequests` argument).
  if (onChange !== null && branch.changedSince(previousLength, true)) onChange(branch)
  if (!branch.hasLeftScript && branch.changedSince(previousLength, false)) script.finishChapterIfDue(branch)
}

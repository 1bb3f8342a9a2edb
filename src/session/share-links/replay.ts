// Opens a shared link by repeating the commands of the original session.
import type { StampedCommand } from '../commands/commands.ts'
import type { Session } from '../session.ts'
import { ReplayLog } from './replay-log.ts'

/**
 * Repeats each command at its time, and then goes to `cursor`. A command that the cluster refuses is skipped.
 * @param log the log of an earlier part of the same replay
 */
export function replay(
  session: Session,
  commands: readonly StampedCommand[],
  cursor: number,
  log = new ReplayLog(session),
): ReplayLog {
  const [first] = commands
  // The session starts at rest, but the link's first command may be older. Other things may have happened at the same moment after it.
  if (first !== undefined && isPast(session, first)) session.restartAt(Math.max(session.began, first.at - 1))
  for (const stamped of commands) {
    const { branch } = session
    const { at, delivered, command, scripted } = stamped
    while (isDeliveryDueBefore(session, stamped)) step(session)
    if (branch.head < at) branch.stand(at)
    if (branch.head !== at || branch.kernel.delivered !== delivered) log.hasDiverged = true
    log.repeat(command, (one) => branch.perform(one, scripted))
    if (scripted) session.script.check(branch)
  }
  session.settleNow()
  if (!session.branch.isFree) session.script.check(session.branch)
  session.goTo(cursor)
  return log
}

const isPast = ({ branch }: Session, { at, delivered }: StampedCommand): boolean =>
  at < branch.head || (at === branch.head && delivered < branch.kernel.delivered)

/** The time of a command decides. Its count of deliveries only places it within its microsecond. */
function isDeliveryDueBefore({ branch: { kernel } }: Session, { at, delivered }: StampedCommand): boolean {
  const next = kernel.nextAt()
  return next !== undefined && (next < at || (next === at && kernel.delivered < delivered))
}

/** Also lets the script and a task's grader see the repeated events. */
function step({ branch, lesson: { onChange }, script }: Session): void {
  const before = branch.recording.length
  branch.step()
  if (onChange !== null && branch.changedSince(before, true)) onChange(branch)
  if (!branch.isFree && branch.changedSince(before, false)) script.check(branch)
}

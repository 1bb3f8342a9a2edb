// Opens a shared link by repeating the commands of the original session.
import { CommandError } from '../commands/command-error.ts'
import type { StampedCommand } from '../commands/commands.ts'
import type { Session } from '../session.ts'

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

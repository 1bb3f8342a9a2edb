// The start of an attached session.

import type { AttachedHistory } from '../attached/attached-history.ts'
import type { Session } from '../session.ts'

/** Repeats what has happened in the cluster so far. */
export function catchUp(session: Session, history: AttachedHistory, tell: (share: number) => void): void {
  const from = session.start
  const length = Math.max(1, history.end - from)
  let reported = 0
  session.attached = history
  session.simulate(history.end, () => {
    const share = (session.branch.head - from) / length
    if (share - reported < 0.02) return false
    reported = share
    tell(share)
    return false
  })
  session.goTo(history.end)
}

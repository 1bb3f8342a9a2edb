// Moves the cursor by one step, forward or back. A step forward simulates as far as it must, and may begin the next chapter.

import { isQuiet } from '../history/quiet.ts'
import type { Direction, StepSize } from '../protocol/page-api.ts'
import type { Session } from '../session.ts'
import { LOOK_AHEAD_MICROS } from '../session.ts'
import { boundaryAfter, boundaryBefore, boundarySearch, QUIET_MICROS } from './step-boundaries.ts'

/** A step back right after a step forward returns to exactly where it came from. */
export function takeStep(session: Session, size: StepSize, direction: Direction): void {
  if (direction === -1) stepBack(session, size)
  else stepForward(session, size)
}

function stepForward(session: Session, size: StepSize): void {
  const from = session.cursor
  // The next step begins before the chapter's command, so the user can also step through the command's effects.
  if (session.isChapterOver() && isStill(session) && session.runChapter()) session.cursor = from
  // Behind the last boundary, a step leads to the newest moment.
  const to = nextBoundary(session, size) ?? Math.max(from, session.branch.seen)
  if (to === from) return
  session.goTo(to)
  session.stepsTaken.push({ from, to, branch: session.branch.id })
}

function stepBack(session: Session, size: StepSize): void {
  const last = session.stepsTaken.pop()
  if (last !== undefined && last.to === session.cursor && last.branch === session.branch.id) {
    session.cursor = last.from
    return
  }
  session.forgetSteps()
  // The trace has boundaries in the cluster's boot, too, but the story begins after it.
  session.cursor = Math.max(boundaryBefore(session, size) ?? 0, Math.min(session.start, session.cursor))
}

/** The next boundary of a message after the cursor, in the part that is already simulated. */
const knownMessage = (session: Session): number | undefined =>
  boundaryAfter(session, 'message', session.branch.head)

/** True if no message of the story is on its way at the cursor. */
const isStill = (session: Session): boolean =>
  session.cursor < session.branch.head ? knownMessage(session) === undefined : isQuiet(session.branch)

function nextBoundary(session: Session, size: StepSize): number | undefined {
  if (size === 'until-quiet') return nextQuiet(session)
  const { branch } = session
  const limit = session.reachable(session.cursor + LOOK_AHEAD_MICROS)
  const find = boundarySearch(session, size)
  // Only a script begins chapters while time passes.
  if (size === 'chapter' && session.scenario.chapters.length === 0)
    return find(branch.head) ?? (session.cursor < branch.seen ? undefined : nextQuiet(session))
  for (;;) {
    const known = find(branch.head)
    if (known !== undefined) return known
    if (branch.head >= limit) return undefined
    session.simulate(limit, () => find(branch.head) !== undefined)
  }
}

/** Finds the next moment at which nothing is on its way. A wait at the cursor is passed over first. */
function nextQuiet(session: Session): number | undefined {
  const first = nextBoundary(session, 'message')
  if (first === undefined) return undefined
  session.goTo(first)
  const { branch } = session
  const limit = session.reachable(session.cursor + LOOK_AHEAD_MICROS)
  while (branch.head < limit) {
    const next = knownMessage(session)
    if (next !== undefined) session.goTo(next)
    else if (branch.head - session.cursor >= QUIET_MICROS && isQuiet(branch)) break
    else
      session.simulate(Math.min(limit, branch.head + QUIET_MICROS), () => knownMessage(session) !== undefined)
  }
  return session.cursor
}

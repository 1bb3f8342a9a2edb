// Moves the cursor one step forward or backward. A forward step simulates as far as needed, and may start the
// scenario's next chapter. Steps consider only story messages, which are those of the highest importance
// level.

import { isQuiet } from '../history/quiet.ts'
import type { Direction, StepSize } from '../protocol/page-api.ts'
import type { Session } from '../session.ts'
import { LOOK_AHEAD_MICROS } from '../session.ts'
import {
  createBoundarySearch,
  findBoundaryAfter,
  findBoundaryBefore,
  QUIET_MICROS,
} from './step-boundaries.ts'

/** A backward step immediately after a forward step restores the previous cursor exactly. */
export function takeStep(session: Session, size: StepSize, direction: Direction): void {
  if (direction === -1) stepBack(session, size)
  else stepForward(session, size)
}

function stepForward(session: Session, size: StepSize): void {
  const from = session.cursor
  // The next step begins before the chapter's command, so the user can also step through the command's effects.
  if (session.isChapterOver() && isQuietAtCursor(session)) {
    const hasStartedChapter = session.runChapter()
    if (hasStartedChapter) session.cursor = from
  }
  // After the last boundary, step to the latest time that the user has seen.
  const to = findNextBoundary(session, size) ?? Math.max(from, session.branch.viewedUntil)
  if (to === from) return
  session.goTo(to)
  session.stepsTaken.push({ from, to, branch: session.branch.id })
}

function stepBack(session: Session, size: StepSize): void {
  const lastStep = session.stepsTaken.pop()
  if (lastStep !== undefined && lastStep.to === session.cursor && lastStep.branch === session.branch.id) {
    session.cursor = lastStep.from
    return
  }
  session.clearStepHistory()
  // Ignore boundaries during cluster startup, which precedes the scenario.
  session.cursor = Math.max(findBoundaryBefore(session, size) ?? 0, Math.min(session.start, session.cursor))
}

/** Returns the next message boundary after the cursor without simulating further. */
const findNextSimulatedMessage = (session: Session): number | undefined =>
  findBoundaryAfter(session, 'message', session.branch.head)

/** Returns true if no story message is in flight at the cursor. */
const isQuietAtCursor = (session: Session): boolean =>
  session.cursor < session.branch.head
    ? findNextSimulatedMessage(session) === undefined
    : isQuiet(session.branch)

function findNextBoundary(session: Session, size: StepSize): number | undefined {
  if (size === 'until-quiet') return advanceUntilQuiet(session)
  const { branch } = session
  const limit = session.clampToReachable(session.cursor + LOOK_AHEAD_MICROS)
  const find = createBoundarySearch(session, size)
  // Without a script, simulating further can't start a chapter.
  if (size === 'chapter' && session.scenario.chapters.length === 0)
    return find(branch.head) ?? (session.cursor < branch.viewedUntil ? undefined : advanceUntilQuiet(session))
  for (;;) {
    const boundary = find(branch.head)
    if (boundary !== undefined) return boundary
    if (branch.head >= limit) return undefined
    session.simulate(limit, () => find(branch.head) !== undefined)
  }
}

/** Skips any idle period at the cursor, and then advances until no story message is in flight. */
function advanceUntilQuiet(session: Session): number | undefined {
  const first = findNextBoundary(session, 'message')
  if (first === undefined) return undefined
  session.goTo(first)
  const { branch } = session
  const limit = session.clampToReachable(session.cursor + LOOK_AHEAD_MICROS)
  while (branch.head < limit) {
    const next = findNextSimulatedMessage(session)
    if (next !== undefined) session.goTo(next)
    else if (branch.head - session.cursor >= QUIET_MICROS && isQuiet(branch)) break
    else
      session.simulate(
        Math.min(limit, branch.head + QUIET_MICROS),
        () => findNextSimulatedMessage(session) !== undefined,
      )
  }
  return session.cursor
}

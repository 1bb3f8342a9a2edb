// Simulates the steps of a lesson, and finds when each begins and ends, and what moves in between. Times are microseconds of
// virtual time. It doesn't know where the reader is, and leaves the cursor alone.

import { endOf } from '../../../session/history/event-end.ts'
import { CommandError } from '../../../session/input/command-error.ts'
import type { Chapter } from '../../../session/scenarios/scenario.ts'
import type { Session } from '../../../session/session.ts'
import type { Span } from './hops.ts'
import { groupsBy, groupsTo } from './hops.ts'
import type { LessonStep } from './lesson-steps.ts'
import { beginsChapter } from './lesson-steps.ts'
import type { Score } from './motion.ts'
import { scoreOf } from './motion.ts'
import { packetScore, packetStopOf } from './packet-steps.ts'

/** While the reader reads, the cluster gets at most this long to settle and to show the effect on its clients. */
const SETTLE_MICROS = 13_000_000

export const STILL: Score = { motion: { millis: 0, hops: [] }, points: [] }

interface StepTiming {
  readonly score: Score
  /** The moment that the text of the step describes. */
  readonly end: number
}

/**
 * The end of the previous step. Simulates all earlier steps in order, because a chapter begins at the end of the step before
 * it.
 */
export function startOf(session: Session, steps: readonly LessonStep[], index: number): number {
  let { start } = session
  for (const [before, step] of steps.slice(0, index).entries()) {
    const { until } = reach(session, step)
    settledAt(session, steps, before, until)
    start = Math.max(session.start, until)
  }
  return start
}

/** Simulates a step and computes its motion. Throws `CommandError` if one of its milestones is not reached. */
export function simulateStep(
  session: Session,
  steps: readonly LessonStep[],
  index: number,
  from: number,
): StepTiming {
  const step = steps[index]
  if (step === undefined || step.chapter === null) return { score: STILL, end: session.start }
  const { until, targets } = reach(session, step)
  const { recording } = session.branch
  const begun = begunAt(session, step.chapter)
  const isFirst = step.chapter.milestones[0] === step.milestones[0]
  // Events from before the story are shown from the cluster's start on.
  const span: Span = {
    from:
      until < session.start
        ? 0
        : isFirst && begun !== undefined
          ? Math.max(from, begun - 1)
          : Math.min(from, until),
    until,
  }
  const patterns = step.milestones.flatMap(({ hops }) => hops ?? [])
  const groups =
    patterns.length > 0 ? groupsBy(recording, span, patterns) : groupsTo(recording, span, [...targets.keys()])
  const stop = packetStopOf(session.branch, steps.slice(0, index + 1))
  const score =
    packetScore(session.branch, stop, span) ??
    scoreOf(recording, span, groups, {
      known: step.milestones.some(({ known }) => known),
      milestones: targets,
    })
  return { score, end: Math.max(session.start, settledAt(session, steps, index, until)) }
}

/** The last words of a chapter describe a cluster at rest, if the cluster gets there soon enough. */
function settledAt(session: Session, steps: readonly LessonStep[], index: number, until: number): number {
  const { branch } = session
  const next = steps[index + 1]
  if (next !== undefined && !beginsChapter(next)) return until
  // The reader may have come back from a later chapter, whose commands are in the recording, too.
  const begun = new Set(steps.slice(0, index + 1).map(({ chapter }) => chapter?.id))
  const running = branch.commands.findLast(
    ({ command }) => command.do === 'chapter' && begun.has(command.chapter),
  )?.command
  if (running?.do !== 'chapter') return until
  const resultAt = (): number | undefined => session.script.resultOf(branch, running.chapter)?.at
  const limit = until + SETTLE_MICROS
  while (resultAt() === undefined && branch.head < limit)
    session.simulate(limit, () => resultAt() !== undefined)
  const at = resultAt()
  return at !== undefined && at > until && at <= limit ? at : until
}

/**
 * Simulates until all milestones of a step have had their effect. Returns that moment, and the events that reached them by
 * `seq`.
 */
function reach(
  session: Session,
  { milestones }: LessonStep,
): { readonly until: number; readonly targets: ReadonlyMap<number, string> } {
  const targets = new Map<number, string>()
  let until = 0
  for (const { id } of milestones) {
    const reached = session.reach(id)
    if (reached === undefined)
      throw new CommandError('NotReached', `step "${id}" is not reached on this cluster`)
    targets.set(reached.seq, id)
    const event = session.branch.recording.find(reached.seq)
    until = Math.max(until, event === undefined ? reached.at : endOf(event))
  }
  while (session.branch.head < until) session.simulate(until)
  return { until, targets }
}

const begunAt = ({ branch }: Session, chapter: Chapter): number | undefined =>
  branch.commands.find(({ command }) => command.do === 'chapter' && command.chapter === chapter.id)?.at

// Finds the boundaries of playback steps in the trace: the moments at which a message arrives, a write is
// stored, or a chapter starts. Only messages and writes of the highest importance level, `story`, count.
// Steps forward and backward use the same boundaries.

import { isMessage } from '../../simulator/trace.ts'
import type { Branch } from '../history/branch.ts'
import type { StepSize } from '../protocol/page-api.ts'
import type { Scenario } from '../scenarios/scenario.ts'

export interface StepContext {
  readonly branch: Branch
  readonly scenario: Scenario
  readonly cursor: number
  readonly start: number
}

/**
 * A gap this long between story messages counts as quiet. During a shorter gap, a kubelet may be about to
 * check its containers even though no message is in flight.
 */
export const QUIET_MICROS = 2_000_000

type BoundedStepSize = Exclude<StepSize, 'until-quiet'>

/** Returns the first boundary after the cursor, or undefined if none is confirmed by `head`. */
export const findBoundaryAfter = (
  context: StepContext,
  size: BoundedStepSize,
  head: number,
): number | undefined => createBoundarySearch(context, size)(head)

/**
 * An incremental `findBoundaryAfter`, for repeated calls while the head advances and the cursor stays fixed.
 * It avoids rescanning events.
 */
export const createBoundarySearch = (
  context: StepContext,
  size: BoundedStepSize,
): ((head: number) => number | undefined) =>
  size === 'chapter' ? () => chapterAfter(context) : searchForward(context, size)

/** The last boundary before the cursor. */
export function findBoundaryBefore(context: StepContext, size: StepSize): number | undefined {
  if (size === 'chapter') return chapterBefore(context)
  return scanBack(context, size === 'until-quiet' ? 'quiet' : size)
}

/**
 * Returns the time of the boundary at event `index`, or undefined if the event is not a boundary for this
 * step size.
 */
function getBoundaryTime(branch: Branch, index: number, size: 'message' | 'write'): number | undefined {
  const event = branch.recording.event(index)
  if (event === undefined || branch.recording.classificationAt(index).level !== 'story') return undefined
  if (size === 'write') return event.type === 'storage' ? event.at : undefined
  return isMessage(event) && !branch.recording.isLost(event.seq) ? event.deliveredAt : undefined
}

function searchForward(
  { branch, cursor }: StepContext,
  size: 'message' | 'write',
): (head: number) => number | undefined {
  const { recording } = branch
  const start = branch.lengthAt(cursor - branch.recording.longestFlight - 1)
  let index = start
  let best: { readonly at: number; readonly index: number } | undefined
  const find = (head: number): number | undefined => {
    for (; index < recording.length; index++) {
      // Events are in time order, so no later event can have an earlier boundary.
      if (best !== undefined && (recording.event(index)?.at ?? 0) >= best.at) break
      const at = getBoundaryTime(branch, index, size)
      if (at !== undefined && at > cursor && (best === undefined || at < best.at)) best = { at, index }
    }
    // A message sent later could still arrive earlier, unless everything up to then has been simulated.
    if (best === undefined || best.at > head) return undefined
    if (getBoundaryTime(branch, best.index, size) !== undefined) return best.at
    // The message has since been lost, so restart the search.
    index = start
    best = undefined
    return find(head)
  }
  return find
}

function scanBack({ branch, cursor }: StepContext, size: 'message' | 'write' | 'quiet'): number | undefined {
  const { recording } = branch
  let best: number | undefined
  let followingBoundary: number | undefined
  for (let index = branch.lengthAt(cursor) - 1; index >= 0; index--) {
    const sentAt = recording.event(index)?.at ?? 0
    if (best !== undefined && sentAt < best - branch.recording.longestFlight) break
    const at = getBoundaryTime(branch, index, size === 'quiet' ? 'message' : size)
    if (at === undefined || at >= cursor) continue
    const precedesQuietGap: boolean =
      followingBoundary !== undefined && followingBoundary - at >= QUIET_MICROS
    if (size === 'quiet' && !precedesQuietGap) {
      followingBoundary = Math.min(followingBoundary ?? at, at)
      continue
    }
    if (best === undefined || at > best) best = at
  }
  return best
}

/**
 * Returns the start times of the chapters. If the scenario has no chapters, each user action counts as a
 * chapter that starts one microsecond before it.
 */
function chapterStarts({ branch, scenario, start }: StepContext): number[] {
  if (scenario.chapters.length === 0)
    return [
      start,
      ...branch.commands.flatMap(({ at, scripted }) => (at > start && !scripted ? [at - 1] : [])),
    ]
  const { reached } = branch.milestones.at(branch.recording.length)
  const starts = scenario.chapters.map((chapter) => {
    const startCommand = branch.commands.find(
      ({ command }) => command.do === 'chapter' && command.chapter === chapter.id,
    )
    const firstMilestone = chapter.milestones[0]?.id
    return startCommand?.at ?? reached.find(({ id }) => id === firstMilestone)?.at
  })
  return starts.filter((at) => at !== undefined)
}

const chapterAfter = (context: StepContext): number | undefined =>
  chapterStarts(context).find((at) => at > context.cursor)

const chapterBefore = (context: StepContext): number | undefined =>
  chapterStarts(context)
    .filter((at) => at < context.cursor)
    .pop()

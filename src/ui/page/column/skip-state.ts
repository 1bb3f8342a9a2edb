// Chooses the target of the Skip button. When the clock reaches the target, the button switches to the next
// one and briefly ignores presses. Otherwise, a user who read the old label could skip minutes by accident.

import { floorToTenths } from '../../store/log-moments.ts'

export interface SkipState<Moment> {
  /** Undefined if there is nothing to skip to. */
  readonly target: Moment | undefined
  /**
   * - `appearing`: the first target after an action or a backward seek.
   * - `replaced`: the target just replaced another one, so a press may have been intended for the old target.
   * - `passed`: playback reached the old target. This lasts longer than `replaced`, because the user may
   * not have noticed the change.
   * - `open`: the button accepts presses.
   * - `seeking`: the user pressed the button, and the seek is in progress.
   */
  readonly phase: 'appearing' | 'replaced' | 'passed' | 'open' | 'seeking'
  /** The `seq` of the latest action. A new action replaces the target immediately. */
  readonly actionSeq: number | undefined
  /** The virtual time at which the target was chosen. */
  readonly createdAt: number
}

/** How long each phase lasts, in real time. */
const PHASE_DURATION_MILLIS = { appearing: 800, replaced: 1_000, passed: 2_500, seeking: 1_500 } as const

/** Returns the duration of the current phase, or null if it has no timeout. */
export const getPhaseDurationMillis = ({ target, phase }: SkipState<unknown>): number | null =>
  target === undefined || phase === 'open' ? null : PHASE_DURATION_MILLIS[phase]

interface SkipContext<Moment> {
  /** The next moment after `now`. */
  readonly next: Moment | undefined
  /** Microseconds of virtual time, rounded down to a tenth of a second. */
  readonly now: number
  readonly actionSeq: number | undefined
}

/**
 * Returns the next state, or the same object if nothing has changed. A moment is a group of related events:
 * `labelAt` is the time of its main event, and `at` is its end.
 */
export function updateSkipState<Moment extends { readonly at: number; readonly labelAt: number }>(
  state: SkipState<Moment>,
  { next, now, actionSeq }: SkipContext<Moment>,
): SkipState<Moment> {
  const { target, phase } = state
  const isReached = target !== undefined && now >= floorToTenths(target.labelAt)
  const replacement: SkipState<Moment> = { target: next, phase: 'replaced', actionSeq, createdAt: now }
  if (state.actionSeq !== actionSeq || now < state.createdAt) return { ...replacement, phase: 'appearing' }
  // The forecast arrives shortly after an action, so the target may have been unknown until now.
  if (target === undefined) {
    if (next === undefined) return state
    return { ...replacement, phase: phase === 'appearing' || phase === 'passed' ? phase : 'replaced' }
  }
  if (isReached && phase === 'seeking') return next === undefined ? state : replacement
  if (isReached) return { ...replacement, phase: 'passed' }
  if (next === undefined) return replacement
  // An earlier target appears if the forecast has changed, or if it was stale after a backward seek.
  if (next.at < target.at || next.labelAt < target.labelAt)
    return phase === 'appearing' ? { ...replacement, phase } : replacement
  // Keep the phase if the target is the same and only its end has moved later.
  return next.labelAt === target.labelAt && next.at > target.at ? { ...state, target: next } : state
}

// Controls the timing and density of the animated clients in a diagram. They move in wall-clock time, because
// the simulation speed can vary from microseconds to minutes within one lesson step.

import type { ClockView } from '../../../session/protocol/frame.ts'
import { prefersReducedMotion } from '../../store/reduced-motion.ts'

export interface AnimationTime {
  /** The wall-clock seconds for which the animation has run. */
  readonly seconds: number
  readonly isPaused: boolean
}

/** Start partway into the animation, so that clients are already in transit when the page opens. */
const INITIAL_SECONDS = 100.3

/** Returns a clock that advances only while simulation time does, which includes a lesson step's playback. */
export function createAnimationClock(): (
  clock: Pick<ClockView, 'playing' | 'isSuspended'>,
  screenMillis: number,
) => AnimationTime {
  let seconds = INITIAL_SECONDS
  let lastMillis: number | null = null
  return ({ playing, isSuspended }, screenMillis) => {
    const isPaused = !playing || isSuspended
    // The clients have kept moving until the pause.
    if (lastMillis !== null) seconds += (screenMillis - lastMillis) / 1000
    lastMillis = isPaused ? null : screenMillis
    return { seconds, isPaused }
  }
}

const animationClock = createAnimationClock()

/**
 * Returns the time to draw in an animation frame. The animation stays paused if the user prefers reduced
 * motion.
 */
export const getAnimationTime = (clock: ClockView, screenMillis: number): AnimationTime =>
  animationClock(prefersReducedMotion() ? { playing: false, isSuspended: false } : clock, screenMillis)

/** Under light load, each animated client represents this many requests. */
const REQUESTS_PER_CLIENT = 3
/**
 * The bounds of the interval between two clients, in wall-clock seconds. Longer intervals could leave a
 * paused diagram empty, and shorter ones would make clients indistinguishable.
 */
const INTERVAL_BOUNDS = { min: 0.06, max: 1.7 }

/**
 * Returns the wall-clock seconds between two clients. The interval shrinks toward `INTERVAL_BOUNDS.min` as
 * the request rate grows.
 */
export const getClientInterval = (perSecond: number): number =>
  Math.min(INTERVAL_BOUNDS.max, INTERVAL_BOUNDS.min + REQUESTS_PER_CLIENT / perSecond)

// Tracks idle time that the page skips. For example, 40 s of heartbeats play back in a moment and are stepped
// over instantly. The skipped duration is shown briefly, because it is often the point of the lesson.

import { create } from 'zustand'
import type { ClockView } from '../../session/protocol/frame.ts'
import { useView } from './view.ts'

const NOTICE_DURATION_MILLIS = 2600
const MIN_NOTICE_MICROS = 1_000_000
/** Normal playback never advances this far between two frames. */
const MIN_COMMAND_JUMP_MICROS = 5_000_000
/** A jump is attributed to a step or command for this long after its call settles. */
const JUMP_GRACE_MILLIS = 3000

export interface SkippedTime {
  /** Microseconds of virtual time. Null if there is no wait to show. */
  readonly skippedMicros: number | null
}

export const useSkippedTime = create<SkippedTime>(() => ({ skippedMicros: null }))

/**
 * A forward step or a command. A command's result is shown immediately, even if kubectl waited a simulated
 * minute for it.
 */
type JumpCause = 'step' | 'command'

let expectedJump: { readonly cause: JumpCause; until: number } = { cause: 'step', until: 0 }

/**
 * Marks the next jump in time as a skipped wait.
 * @param pendingCall the call that may cause the jump, if it can be slow
 */
export function expectJump(cause: JumpCause, pendingCall: Promise<unknown> = Promise.resolve()): void {
  const expectation = { cause, until: Number.POSITIVE_INFINITY }
  const expire = (): void => {
    expectation.until = performance.now() + JUMP_GRACE_MILLIS
  }
  expectedJump = expectation
  pendingCall.then(expire, expire)
}

/** The skipped wait between two consecutive clock states, or null. */
export function getSkippedMicros(
  before: ClockView,
  after: ClockView,
  expected: JumpCause | null,
): number | null {
  const { skipping } = after
  const jump = after.now - before.now
  const isCommandJump = expected === 'command' && jump >= MIN_COMMAND_JUMP_MICROS
  const isStepJump = expected === 'step' && !after.playing
  const jumpedMicros = isCommandJump || isStepJump ? jump : 0
  const skippedMicros = skipping !== null ? skipping.to - skipping.from : jumpedMicros
  return skippedMicros >= MIN_NOTICE_MICROS ? skippedMicros : null
}

let timer: number | undefined

function showSkippedTime(skippedMicros: number | null): void {
  window.clearTimeout(timer)
  if (useSkippedTime.getState().skippedMicros !== skippedMicros) useSkippedTime.setState({ skippedMicros })
  if (skippedMicros !== null) timer = window.setTimeout(showSkippedTime, NOTICE_DURATION_MILLIS, null)
}

export function watchSkippedTime(): () => void {
  const unsubscribe = useView.subscribe(({ clock }, { clock: before }) => {
    if (clock === before) return
    if (clock.now < before.now) return showSkippedTime(null)
    const expected = performance.now() < expectedJump.until ? expectedJump.cause : null
    const skippedMicros = getSkippedMicros(before, clock, expected)
    if (skippedMicros !== null) showSkippedTime(skippedMicros)
  })
  return () => {
    showSkippedTime(null)
    unsubscribe()
  }
}

// Waits that the page skips. 40 s with only heartbeats take a moment to play, and no time to step over. The page shows the
// length of the wait for a while, because it is often the point of the lesson.

import { create } from 'zustand'
import type { ClockView } from '../../session/protocol/frame.ts'
import { useView } from './view.ts'

const readableMillis = 2600
const minNoticeMicros = 1_000_000
/** A running clock doesn't move this far between two frames. */
const longCommand = 5_000_000
/** A step that takes longer to answer than this is not the cause of the jump any more. */
const stepMillis = 3000

export interface PassedTime {
  /** Microseconds of virtual time. Null if there is no wait to show. */
  readonly wait: number | null
}

export const usePassedTime = create<PassedTime>(() => ({ wait: null }))

/** A step forward, or a command. The page shows the answer of a command at once, even if kubectl had to wait a minute for it. */
type Jumper = 'step' | 'command'

let asked: { readonly by: Jumper; until: number } = { by: 'step', until: 0 }

/**
 * If time jumps now, the page has passed over a wait.
 * @param answer the call that may cause the jump, if it can take long
 */
export function expectJump(by: Jumper, answer: Promise<unknown> = Promise.resolve()): void {
  const own = { by, until: Number.POSITIVE_INFINITY }
  const expire = (): void => {
    own.until = performance.now() + stepMillis
  }
  asked = own
  answer.then(expire, expire)
}

/** The skipped wait between two consecutive clock states, or null. */
export function waitBetween(before: ClockView, after: ClockView, expected: Jumper | null): number | null {
  const { skipping } = after
  const jump = after.now - before.now
  const isJump = expected === 'command' ? jump >= longCommand : expected === 'step' && !after.playing
  const wait = skipping !== null ? skipping.to - skipping.from : isJump ? jump : 0
  return wait >= minNoticeMicros ? wait : null
}

let timer: number | undefined

function tell(wait: number | null): void {
  window.clearTimeout(timer)
  if (usePassedTime.getState().wait !== wait) usePassedTime.setState({ wait })
  if (wait !== null) timer = window.setTimeout(tell, readableMillis, null)
}

export function watchPassedTime(): () => void {
  const unsubscribe = useView.subscribe(({ clock }, { clock: before }) => {
    if (clock === before) return
    if (clock.now < before.now) return tell(null)
    const expected = performance.now() < asked.until ? asked.by : null
    const wait = waitBetween(before, clock, expected)
    if (wait !== null) tell(wait)
  })
  return () => {
    tell(null)
    unsubscribe()
  }
}

import { expect, test } from 'vitest'
import { createAnimationClock, getClientInterval } from './client-animation.ts'

const RUNNING = { playing: true, isSuspended: false }

test.each([
  ['paused or at the end of a step', { playing: false, isSuspended: false }],
  ['suspended', { playing: true, isSuspended: true }],
])('clients stop while the clock is %s, and resume where they stopped', (_case, stoppedClock) => {
  const timeAt = createAnimationClock()
  const { seconds } = timeAt(RUNNING, 0)
  expect(timeAt(RUNNING, 1_000)).toEqual({ seconds: seconds + 1, isPaused: false })
  expect(timeAt(stoppedClock, 2_000)).toEqual({ seconds: seconds + 2, isPaused: true })
  expect(timeAt(stoppedClock, 3_000).seconds).toBe(seconds + 2)
  timeAt(RUNNING, 60_000)
  expect(timeAt(RUNNING, 61_000).seconds).toBe(seconds + 3)
})

test('six times the load gives about five times the density, which keeps growing with the load', () => {
  expect(getClientInterval(2) / getClientInterval(12)).toBeGreaterThan(4.5)
  expect(getClientInterval(200)).toBeLessThan(getClientInterval(100))
})

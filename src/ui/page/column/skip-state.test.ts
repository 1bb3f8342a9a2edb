import { expect, test } from 'vitest'
import type { SkipState } from './skip-state.ts'
import { getPhaseDurationMillis, updateSkipState } from './skip-state.ts'

const SECOND = 1_000_000
/** A moment is a group of events to skip to. `labelAt` is the time of its main event, and `at` is its end. */
const near = { at: 10 * SECOND + 50_000, labelAt: 10 * SECOND + 50_000 }
const far = { at: 50 * SECOND, labelAt: 50 * SECOND }
const openState: SkipState<typeof near> = { target: near, phase: 'open', actionSeq: 1, createdAt: 0 }

test('keeps the target until it is reached, even if the next moment changes', () => {
  expect(updateSkipState(openState, { next: near, now: 5 * SECOND, actionSeq: 1 })).toBe(openState)
  // Less than a second before a moment, `next` is already the one after it.
  expect(updateSkipState(openState, { next: far, now: 9 * SECOND, actionSeq: 1 })).toBe(openState)
})

test('reaches a target at its main event, even if related events follow', () => {
  const extendedMoment = { at: 11 * SECOND, labelAt: 10 * SECOND }
  const state = { ...openState, target: extendedMoment }
  expect(updateSkipState(state, { next: extendedMoment, now: 9.9 * SECOND, actionSeq: 1 })).toBe(state)
  expect(updateSkipState(state, { next: far, now: 10 * SECOND, actionSeq: 1 }).target).toBe(far)
})

test('ignores presses for a while after playback reaches the target', () => {
  const passedState = updateSkipState(openState, { next: far, now: 10 * SECOND, actionSeq: 1 })
  expect(passedState).toMatchObject({ target: far, phase: 'passed', actionSeq: 1 })
  expect(updateSkipState(passedState, { next: far, now: 12 * SECOND, actionSeq: 1 })).toBe(passedState)
  expect([passedState, openState].map(getPhaseDurationMillis)).toEqual([2_500, null])
  // The result is the same if the forecast of the next moment arrives later.
  const emptyState = updateSkipState(openState, { next: undefined, now: 10 * SECOND, actionSeq: 1 })
  expect(updateSkipState(emptyState, { next: far, now: 10 * SECOND, actionSeq: 1 })).toEqual(passedState)
})

test('shows the next target right after a skip, in the replaced phase', () => {
  const seekingState: SkipState<typeof near> = { ...openState, phase: 'seeking' }
  expect(updateSkipState(seekingState, { next: near, now: 5 * SECOND, actionSeq: 1 })).toBe(seekingState)
  // The moment after the target is not known yet.
  expect(updateSkipState(seekingState, { next: undefined, now: 10 * SECOND, actionSeq: 1 })).toBe(
    seekingState,
  )
  expect(updateSkipState(seekingState, { next: far, now: 10 * SECOND, actionSeq: 1 })).toMatchObject({
    target: far,
    phase: 'replaced',
    actionSeq: 1,
  })
})

test('replaces the target after a new action, or if the forecast changes', () => {
  expect(updateSkipState(openState, { next: far, now: 5 * SECOND, actionSeq: 2 })).toMatchObject({
    target: far,
    phase: 'appearing',
    actionSeq: 2,
  })
  const farState: SkipState<typeof near> = { target: far, phase: 'open', actionSeq: 1, createdAt: 0 }
  expect(updateSkipState(farState, { next: near, now: 5 * SECOND, actionSeq: 1 })).toMatchObject({
    target: near,
    phase: 'replaced',
    actionSeq: 1,
  })
  expect(updateSkipState(farState, { next: undefined, now: 5 * SECOND, actionSeq: 1 }).target).toBeUndefined()
})

test('stays in the appearing phase if the forecast arrives after the action', () => {
  const afterAction = updateSkipState(openState, { next: undefined, now: 5 * SECOND, actionSeq: 2 })
  expect(updateSkipState(afterAction, { next: far, now: 5 * SECOND, actionSeq: 2 })).toMatchObject({
    target: far,
    phase: 'appearing',
    actionSeq: 2,
  })
})

test('keeps the empty state if there is nothing to skip to', () => {
  const emptyState: SkipState<typeof near> = {
    target: undefined,
    phase: 'replaced',
    actionSeq: 1,
    createdAt: 0,
  }
  expect(updateSkipState(emptyState, { next: undefined, now: 5 * SECOND, actionSeq: 1 })).toBe(emptyState)
  expect(getPhaseDurationMillis(emptyState)).toBeNull()
})

test('enters the appearing phase after a backward seek and adopts the updated forecast', () => {
  const staleTarget = { at: far.at, labelAt: far.at }
  const updatedTarget = { at: far.at, labelAt: far.at - SECOND }
  const afterRewind = updateSkipState(
    { ...openState, target: staleTarget, createdAt: 20 * SECOND },
    { next: staleTarget, now: 15 * SECOND, actionSeq: 1 },
  )
  expect(afterRewind.phase).toBe('appearing')
  expect(updateSkipState(afterRewind, { next: updatedTarget, now: 15 * SECOND, actionSeq: 1 })).toMatchObject(
    {
      target: updatedTarget,
      phase: 'appearing',
    },
  )
})

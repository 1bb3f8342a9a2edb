import { expect, test } from 'vitest'
import { landmarkAt, lineAt, SECOND } from '../testing/log-lines.ts'
import { endsInTrouble, isAtOnce, momentsOf, nextMoment, upcoming } from './log-moments.ts'

test('what takes less than a second is no time at all', () => {
  expect([0.4, 3].map((wait) => isAtOnce(wait * SECOND))).toEqual([true, false])
})

test('what follows at once shares the time of the first', () => {
  const lines = [0, 0.2, 1.4, 1.6, 50].map((at) => ({ at: at * SECOND }))
  expect(momentsOf(lines).map(({ isFirst }) => isFirst)).toEqual([true, false, false, true, true])
})

const forecast = [
  lineAt(50),
  landmarkAt(50.25, 'NotReady'),
  lineAt(50.5),
  lineAt(200),
  landmarkAt(355, 'eviction'),
]

test('Next prefers the lines that name a moment, and keeps the order of time', () => {
  expect(upcoming(forecast, 0).map(({ at }) => at / SECOND)).toEqual([50, 50.25, 355])
  expect(upcoming(forecast, 60 * SECOND).map(({ at }) => at / SECOND)).toEqual([200, 355])
})

test('the next moment is left only when all of it has happened', () => {
  expect(nextMoment(forecast, 0)).toMatchObject({
    at: 50.5 * SECOND,
    comesAt: 50.25 * SECOND,
    short: { en: 'NotReady' },
  })
  expect(nextMoment([], 0)).toBeUndefined()
})

test('lines that come at once need no skip', () => {
  expect(nextMoment(forecast, 49.5 * SECOND)).toMatchObject({ at: 355 * SECOND, short: { en: 'eviction' } })
})

test('a moment with trouble has ended after its own lines, however soon others follow', () => {
  const lines = [lineAt(49, { tone: 'trouble' })]
  expect(endsInTrouble(lines, forecast, 49.5 * SECOND)).toBe(false)
  expect(endsInTrouble(lines, [lineAt(51)], 50.5 * SECOND)).toBe(true)
  expect(endsInTrouble(lines, forecast.slice(3), 60 * SECOND)).toBe(false)
})

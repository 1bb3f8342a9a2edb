import { expect, test } from 'vitest'
import { otherNews } from './other-news.ts'

const line = (key: string, second: number) => ({ key, at: second * 1e6, seq: second * 10 })
const card = (second: number, ...lines: ReturnType<typeof line>[]) => ({ at: second * 1e6, lines })
const cut = card(0, line('off', 0), line('lost', 20), line('unknown', 50), line('list', 51))

test('the newest card shows the last moment of an earlier act', () => {
  const stopped = card(10, line('stopped', 10))
  expect(otherNews([cut, stopped], stopped)).toEqual({ card: cut, lines: cut.lines.slice(2) })
})

test('its own later sentence is newer than that', () => {
  const stopped = card(10, line('stopped', 10), line('leader', 60))
  expect(otherNews([cut, stopped], stopped)).toBeUndefined()
})

test('an earlier card that the user has opened shows nothing of later acts', () => {
  expect(otherNews([cut, card(70, line('stopped', 70))], cut)).toBeUndefined()
})

test('a recovery is no effect of the damage', () => {
  const damage = { at: 0, lines: [{ ...line('answered', 50), isNoResult: true as const }] }
  expect(otherNews([damage, card(10)], card(10))).toBeUndefined()
})

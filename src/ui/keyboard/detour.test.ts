import { expect, test } from 'vitest'
import type { NarrationLine } from '../../protocol/views.ts'
import { BEFORE_MICROS } from '../narrator/times.ts'
import { momentInDetour } from './detour.ts'

const SECOND = 1_000_000

const lineAt = (second: number) => ({ at: second * SECOND, short: null }) as NarrationLine

const card = (own: boolean, at: number, next: readonly number[], past: readonly number[] = []) => ({
  own,
  at: at * SECOND,
  lines: past.map(lineAt),
  next: next.map(lineAt),
})

test('a lesson has more to come, and a detour does not give it away', () => {
  expect(momentInDetour([card(false, 1, [5])], 2 * SECOND, 1)).toBeNull()
  expect(momentInDetour([card(false, 1, [5])], 2 * SECOND, -1)).toBeNull()
})

test('after a change of one’s own it goes to the next moment, whichever act causes it', () => {
  const cards = [card(false, 1, [5]), card(true, 2, [50, 300])]
  expect(momentInDetour(cards, 3 * SECOND, 1)).toBe(5 * SECOND)
})

test('a typo is no such change', () => {
  const typo = { ...card(true, 2, []), lines: [{ ...lineAt(2), tone: 'hint' as const }] }
  expect(momentInDetour([card(false, 1, [5]), typo], 3 * SECOND, 1)).toBeNull()
})

test('a command that changed nothing does not hide what was changed before it', () => {
  expect(momentInDetour([card(true, 2, [50]), card(true, 4, [])], 5 * SECOND, 1)).toBe(50 * SECOND)
})

test('back is just before the last act', () => {
  expect(momentInDetour([card(true, 2, [50]), card(true, 4, [])], 60 * SECOND, -1)).toBe(
    4 * SECOND - BEFORE_MICROS,
  )
})

test('but first it visits the moments that were skipped to', () => {
  expect(momentInDetour([card(true, 2, [], [2, 50, 50.5, 300, 301])], 301 * SECOND, -1)).toBe(50.5 * SECOND)
  expect(momentInDetour([card(true, 2, [300], [2, 50, 50.5])], 51 * SECOND, -1)).toBe(2 * SECOND)
  expect(momentInDetour([card(true, 2, [50], [2])], 3 * SECOND, -1)).toBe(2 * SECOND - BEFORE_MICROS)
})

import { expect, test, vi } from 'vitest'

const storage = new Map<string, string>([['vitrine.exercises', '["practice/old", 3]']])
vi.stubGlobal('localStorage', {
  getItem: (key: string) => storage.get(key) ?? null,
  setItem: (key: string, value: string) => storage.set(key, value),
})
const { noteSolved, parseSolved, placeOf } = await import('./solved.ts')

test('a solved exercise is kept once, beside the others', () => {
  noteSolved(placeOf('practice', 'new'))
  noteSolved(placeOf('practice', 'new'))
  expect(JSON.parse(storage.get('vitrine.exercises') ?? '')).toEqual(['practice/old', 'practice/new'])
})

test.each([null, '{', '{}', '3'])('%s in storage counts as nothing solved', (text) => {
  expect(parseSolved(text)).toEqual([])
})

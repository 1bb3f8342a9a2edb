import { expect, test } from 'vitest'
import type { Flight } from '../../../session/protocol/frame.ts'
import { nearest } from '../../diagram/arrow-focus.ts'
import { line, pathOf } from '../layout/geometry.ts'
import { labelsOf, packetsAt, shareGone } from './packets-in-flight.ts'

const say = (en: string): Flight['words'] => ({ en, 'zh-CN': '' })

const makeFlight = (change: Partial<Flight> = {}): Flight => ({
  seq: 1,
  type: 'request',
  from: 'a',
  to: 'b',
  sentAt: 1000,
  deliveredAt: 2000,
  label: 'POST pods',
  detail: '',
  words: say('create a Pod'),
  level: 'story',
  followed: false,
  lost: false,
  ...change,
})

const path = pathOf([line({ x: 0, y: 0 }, { x: 100, y: 0 })])
const at = (flights: readonly Flight[], now: number, change: { showNoise?: boolean; still?: boolean } = {}) =>
  packetsAt({ flights, now, showNoise: false, still: false, pathOf: () => path, ...change })

test.each([
  [500, 0],
  [1000, 0],
  [1250, 0.25],
  [2000, 1],
  [9000, 1],
])('at %i it has gone %f of its way', (now, share) => {
  expect(shareGone(makeFlight(), now)).toBe(share)
})

test('a packet is drawn where it is, from its sending to its arrival', () => {
  expect(at([makeFlight()], 999)).toEqual([])
  expect(at([makeFlight()], 1250)[0]?.at.x).toBeCloseTo(25)
  expect(at([makeFlight()], 2000)[0]?.at.x).toBeCloseTo(100)
  expect(at([makeFlight()], 2001)).toEqual([])
})

test('heartbeats are hidden until they are asked for', () => {
  const heartbeat = makeFlight({ level: 'noise' })
  expect(at([heartbeat], 1500)).toEqual([])
  expect(at([heartbeat], 1500, { showNoise: true })).toMatchObject([{ kind: 'noise' }])
})

test('a crowd on one line travels as one with a count; what is followed stays alone, on top', () => {
  const crowd = [1, 2, 3, 4, 5].map((seq) => makeFlight({ seq }))
  const followed = makeFlight({ seq: 0, followed: true })
  expect(at([followed, ...crowd], 1500)).toMatchObject([
    { kind: 'story', count: 5 },
    { kind: 'followed', count: 1 },
  ])
  expect(at(crowd.slice(0, 3), 1500)).toHaveLength(3)
  const back = makeFlight({ seq: 9, from: 'b', to: 'a' })
  expect(at([...crowd, back], 1500)).toHaveLength(2)
})

test('a lost message breaks on its way and goes no further', () => {
  const lost = makeFlight({ lost: true })
  expect(at([lost], 1400)[0]).toMatchObject({ lost: false })
  const broken = at([lost], 1900)[0]
  expect(broken?.lost).toBe(true)
  expect(broken?.at.x).toBeCloseTo(55)
})

test('with less motion packets wait in the middle of their line', () => {
  expect(at([makeFlight()], 1010, { still: true })[0]?.at.x).toBeCloseTo(50)
})

test('arrow keys find the nearest thing in their direction', () => {
  const spots = [
    { x: 100, y: 0 },
    { x: 60, y: 55 },
    { x: -50, y: 0 },
    { x: 0, y: 80 },
  ]
  const from = { x: 0, y: 0 }
  expect(nearest(from, spots, [1, 0])).toBe(0)
  expect(nearest(from, spots, [-1, 0])).toBe(2)
  expect(nearest(from, spots, [0, 1])).toBe(3)
  expect(nearest(from, spots, [0, -1])).toBeNull()
})

test('messages that say the same share a label, and the newest come first', () => {
  const flights = [
    makeFlight({ seq: 1, followed: true, words: say('old'), sentAt: 900 }),
    makeFlight({ seq: 2, followed: true, words: say('copy') }),
    makeFlight({ seq: 3, followed: true, words: say('copy') }),
  ]
  const texts = (limit: number) => labelsOf(at(flights, 1500), limit, 'en').map(({ text }) => text)
  expect(texts(3)).toEqual(['copy ×2', 'old'])
  expect(texts(1)).toEqual(['copy ×2'])
})

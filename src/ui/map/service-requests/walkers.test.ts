import { expect, test } from 'vitest'
import { line, pathOf } from '../layout/geometry.ts'
import type { Errand } from './walkers.ts'
import { walkersAt } from './walkers.ts'

const trafficLane = { from: 0, to: 900, entryX: 450, y: 500 }
const GAP = 0.8
const port = { x: 200, y: 300 }
const there = pathOf([line({ x: 472, y: 500 }, port)])
const back = pathOf([line({ x: 428, y: 500 }, port)])
/** Every third request is lost. */
const errandOf = (index: number): Errand => ({ ok: index % 3 !== 0, there, back })

test('people wait on the right, go in one after the other, and leave on the left as they fared', () => {
  const people = walkersAt(trafficLane, 100, GAP, errandOf)
  const waiting = people.filter(({ fate }) => fate === 'walk')
  const gone = people.filter(
    ({ fate, at }) => fate !== 'walk' && at.y === trafficLane.y && at.x < trafficLane.entryX,
  )
  expect(waiting.length).toBeGreaterThan(5)
  expect(waiting.every(({ at }) => at.x > trafficLane.entryX)).toBe(true)
  expect(gone.length).toBeGreaterThan(5)
  const lost = gone.filter(({ fate }) => fate === 'bad').length
  expect(Math.abs(lost - gone.length / 3)).toBeLessThanOrEqual(1)
  expect(people.some(({ fate }) => fate === 'in')).toBe(true)
})

test('nobody jumps: in a sixtieth of a second each one moves a little', () => {
  for (let clock = 50; clock < 54; clock += 1 / 60) {
    const [before, after] = [
      walkersAt(trafficLane, clock, GAP, errandOf),
      walkersAt(trafficLane, clock + 1 / 60, GAP, errandOf),
    ]
    for (const { at } of after) {
      const isNew = at.x > trafficLane.to - 20
      const nearest = Math.min(...before.map((one) => Math.hypot(one.at.x - at.x, one.at.y - at.y)))
      if (!isNew) expect(nearest).toBeLessThan(10)
    }
  }
})

test('where nobody is on the list, clients turn round at the boundary', () => {
  const people = walkersAt(trafficLane, 100, GAP, () => ({ ok: false, there: null, back: null }))
  expect(people.filter(({ fate }) => fate === 'in')).toEqual([])
  expect(people.filter(({ fate }) => fate === 'bad').length).toBeGreaterThan(5)
})

test('a quarter of the gap is four times the crowd, which walks in two rows', () => {
  const waiting = (gap: number) =>
    walkersAt(trafficLane, 100.1, gap, errandOf).filter(({ fate }) => fate === 'walk')
  const [few, many] = [waiting(GAP), waiting(GAP / 4)]
  expect(many.length / few.length).toBeCloseTo(4, 0)
  expect([few, many].map((people) => new Set(people.map(({ at }) => at.y)).size)).toEqual([1, 2])
})

import { expect, test } from 'vitest'
import type { Mark } from './mark-names.ts'
import { changeIn, namePlaces } from './mark-names.ts'

type Part = NonNullable<Mark['losses']>['part']

const placesOf = (...marks: readonly (readonly [x: number, part: Part | null, since?: number])[]) =>
  [
    ...namePlaces(
      marks.map(([x, part, since = 0]) => ({ x, losses: part === null ? null : { part, since }, width: 70 })),
      { x: 0, width: 300, sums: 100 },
    ),
  ].map(([{ x }, { left, isAbove }]) => (isAbove ? [x, left, 'above'] : [x, left]))

test('the cause of losses keeps its name among newer acts, and a harmless act gets none', () => {
  expect(placesOf([20, null], [25, 'caused'], [40, 'prolonged'], [150, null], [290, 'ended'])).toEqual([
    [25, 29],
    [290, 196],
  ])
})

test('the cause of earlier losses does not take the room of the latest one', () => {
  expect(placesOf([5, 'caused', 1], [40, 'caused', 9], [50, 'caused', 9])).toEqual([
    [40, 44],
    [50, 124],
    [5, 9, 'above'],
  ])
})

test('two causes at the end of the floor are both named, before their lines', () => {
  expect(placesOf([270, 'caused', 9], [280, 'caused', 9])).toEqual([
    [270, 96],
    [280, 176],
  ])
})

test('a late cause whose name lies under earlier losses leaves those their name', () => {
  expect(placesOf([120, 'caused', 1], [250, 'caused', 9])).toEqual([
    [250, 156],
    [120, 124, 'above'],
  ])
})

test('a cause that comes just before the earlier losses are over gets its name', () => {
  expect(placesOf([230, 'caused', 1], [290, 'caused', 1])).toEqual([[290, 196]])
})

test('without losses the newest acts have names, and no name covers another one or its line', () => {
  expect(placesOf([25, null], [40, null], [290, null])).toEqual([
    [290, 196],
    [40, 44],
    [25, 29, 'above'],
  ])
})

test.each([
  [`patch service shop -p '{"spec":{}}'`, 'patch service shop'],
  ['kubectl set image deployment/web nginx=nginx:1.29', 'set image deployment/web'],
  ['drain node-1 --ignore-daemonsets', 'drain node-1'],
  ['delete pod shop-76b965fb4c-n422n --wait=false', 'delete pod shop…n422n'],
  ['get pods', undefined],
  ['docker stop shop', undefined],
])('in a lesson, "%s" is named %s', (line, name) => {
  expect(changeIn(line)).toBe(name)
})

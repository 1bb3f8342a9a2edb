import { expect, test } from 'vitest'
import { namePlaces } from './mark-names.ts'

const floor = { x: 0, width: 200 }
const mark = (kind: 'fault' | 'heal', column: number) => ({ kind, column, x: column * 10, width: 70 })
const lostFrom = (first: number) =>
  Array.from({ length: 20 }, (_, index) => ({ lost: index >= first && index % 2 === 0 ? 3 : 0 }))
const marks = [mark('fault', 2.5), mark('fault', 4), mark('fault', 6), mark('heal', 19.5)]

test('the act with which the losses began keeps its name among newer ones', () => {
  expect([...namePlaces(marks, lostFrom(2), floor)]).toEqual([
    [marks[0], 29],
    [marks[3], 121],
  ])
})

test('without losses the newest acts have names, and no name covers another one or its line', () => {
  expect([...namePlaces(marks, lostFrom(20), floor)]).toEqual([
    [marks[3], 121],
    [marks[1], 44],
  ])
})

import { expect, test } from 'vitest'
import { changeIn, namePlaces } from './mark-names.ts'

test('the newest actions have names, and no name covers another one or its line', () => {
  const marks = [25, 40, 290].map((x) => ({ x, width: 70 }))
  const places = [...namePlaces(marks, { x: 0, width: 300, sums: 100 })]
  expect(places.map(([{ x }, { left, isAbove }]) => [x, left, isAbove])).toEqual([
    [290, 196, false],
    [40, 44, false],
    [25, 29, true],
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

import { expect, test } from 'vitest'
import { LATER, mayRunLater } from './lazy.ts'
import { RARE } from './rare.ts'

test.each(['quick', 'long'] as const)('each of the %s programs arrives', (kind) => {
  // kubectl is no part of the simulation, and comes with the other tools of its user.
  const others = Object.keys(LATER[kind]).filter((name) => name !== 'kubectl')
  expect(others.sort()).toEqual(Object.keys(RARE[kind]).sort())
})

test('a script is looked through for them', () => {
  expect(mayRunLater("command: [sh, -c, 'while :; do date | sed s/a/b/; done']")).toBe(true)
  expect(mayRunLater('command: [sleep, infinity]')).toBe(false)
})

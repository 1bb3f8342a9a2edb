import { expect, test } from 'vitest'
import { RARE_PROGRAM_STUBS } from './lazy.ts'
import { RARE_PROGRAMS } from './rare.ts'

test.each(['quick', 'long'] as const)('every %s program has a stub', (kind) => {
  expect(Object.keys(RARE_PROGRAM_STUBS[kind]).sort()).toEqual(Object.keys(RARE_PROGRAMS[kind]).sort())
})

import { expect, test } from 'vitest'
import { BUILT_IN_FUNCTIONS } from './functions.ts'
import type { GoValue } from './value.ts'

function call(name: string, args: readonly GoValue[], budget = { remaining: 1_000 }): GoValue {
  return BUILT_IN_FUNCTIONS[name]?.call(args, {
    budget,
    hasTemplate: () => false,
    run: () => '',
    runText: () => '',
  })
}

test('64-bit integers are compared exactly', () => {
  const args = [2n ** 53n, 2n ** 53n + 1n]
  expect([call('eq', args), call('lt', args)]).toEqual([false, true])
})

test('printf formats 64-bit integers exactly', () => {
  expect(call('printf', ['%d', 2n ** 53n + 1n])).toBe('9007199254740993')
})

test('urlquery charges the budget for its output, in addition to printing its arguments', () => {
  const costOf = (name: string): number => {
    const budget = { remaining: 1_000 }
    call(name, ['€'], budget)
    return 1_000 - budget.remaining
  }
  expect(costOf('urlquery') - costOf('print')).toBe('%E2%82%AC'.length)
})

test('index charges the budget for encoding a string', () => {
  expect(() => call('index', ['x'.repeat(2_000), 0n])).toThrow('take too long')
})

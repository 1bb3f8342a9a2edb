// Tests the lists of names in fault errors.
import { expect, test } from 'vitest'
import { formatNames } from './fault.ts'

test.each([0, 20])('a list of %i names has no English words in Chinese', (length) => {
  const names = formatNames(Array.from({ length }, (_, index) => index))
  expect(names.en).toMatch(/^none$| and 8 more$/)
  expect(names['zh-CN']).not.toMatch(/[a-z]/)
})

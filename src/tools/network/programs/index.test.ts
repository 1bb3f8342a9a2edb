import { expect, test } from 'vitest'
import { NETWORK_TOOL_STUBS } from '../../../cluster/images/lazy-programs.ts'
import { NETWORK_TOOLS } from './index.ts'

test('every network tool has a stub for containers', () => {
  expect(Object.keys(NETWORK_TOOL_STUBS.long).sort()).toEqual(Object.keys(NETWORK_TOOLS.long).sort())
})

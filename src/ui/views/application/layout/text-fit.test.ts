// Tests how node names are shortened.

import { expect, test } from 'vitest'
import { boldWidth, fitNodeName } from './text-fit.ts'

test.each([
  ['controlplane', 'controlplane'],
  ['controlplane', 'control'],
  ['controlplane', 'cp'],
  ['control-plane-2', 'cp-2'],
  ['node-12', '12'],
])('%s is labeled %s if nothing longer fits', (name, label) => {
  expect(fitNodeName(name, boldWidth(label, 12), 12)).toBe(label)
})

// Checks the guarantees of the root-cause diagnosis on random histories: one history in `npm test`, and ten
// in `npm run test:full`.
import { expect, test } from 'vitest'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { diagnoseHistory } from './testing/diagnosed-history.ts'

const SEEDS = Array.from({ length: 10 }, (_, index) => index + 1)

test.each(sampleRows(SEEDS, 10))(
  'seed %i: persistent symptoms have root causes, fixes remove them, and a healthy cluster has none',
  (seed) => {
    const { failures, checkCounts } = diagnoseHistory(seed)
    expect(failures).toEqual([])
    expect(Math.min(checkCounts.equal, checkCounts.healthy)).toBeGreaterThan(0)
  },
)

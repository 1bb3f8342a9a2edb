// The promises of the diagnosis on random histories: two in `npm test`, and 200 in a sweep.
import { expect, test } from 'vitest'
import { sampled } from '../../session/testing/sweep.ts'
import { diagnoseHistory } from './testing/diagnosed-history.ts'

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1)

test.each(sampled(SEEDS, 101))(
  'seed %i: lasting symptoms have roots, fixes remove them, and health has none',
  (seed) => {
    const { faults, tested } = diagnoseHistory(seed)
    expect(faults).toEqual([])
    expect(Math.min(tested.equal, tested.healthy)).toBeGreaterThan(0)
  },
)

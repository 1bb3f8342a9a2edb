// Runs a fixed set of seeds for each profile: all of them in `npm run test:full`, and a sample in
// `npm test -- --all`. Regression seeds are in `found-seeds.test.ts` so that the two files can run in
// parallel. Use `npm run vitrine -- fuzz` for a campaign of any size.
import { describe, expect, test } from 'vitest'
import { sampleRows } from '../../simulator/testing/sample.ts'
import { findViolation } from './testing/find-violation.ts'

describe('all checks pass', () => {
  const profiles = [
    ['all', [101, 102, 103, 104, 105, 106]],
    ['raft', [101, 102, 103]],
    ['node', [101, 102, 103]],
    ['network', [101, 102, 103]],
    ['api', [101, 102, 103]],
    ['masters', [101, 102, 103]],
    ['disks', [101, 102, 103]],
    ['calm', [101, 102]],
  ] as const
  const table = profiles.map(([profile, seeds]) => [profile, sampleRows<number>(seeds, 6)] as const)
  test.each(sampleRows(table, 4))('profile %s, seeds %j', { timeout: 300_000 }, (profile, seeds) => {
    for (const seed of seeds) expect(findViolation(seed, profile), `seed ${seed}`).toBeUndefined()
  })
})

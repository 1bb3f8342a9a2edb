// A fixed set of seeds for each profile: `npm run test:full` plays all, `npm test` a sample. `found-seeds.test.ts` has those that
// once found something, so that both threads have work. A campaign of any size runs with `npm run vitrine -- fuzz`.
import { describe, expect, test } from 'vitest'
import { sampled } from '../../session/testing/sample.ts'
import { violationOf } from './testing/violation-of.ts'

describe('nothing is violated', () => {
  const profiles = [
    ['all', [101, 102, 103, 104, 105, 106]],
    ['raft', [101, 102, 103]],
    ['node', [101, 102, 103]],
    ['network', [101, 102, 103]],
    ['api', [101, 102, 103]],
    ['masters', [101, 102, 103]],
    ['calm', [101, 102]],
  ] as const
  const table = profiles.map(([profile, seeds]) => [profile, sampled<number>(seeds, 6)] as const)
  test.each(sampled(table, 4))('profile %s, seeds %j', { timeout: 300_000 }, (profile, seeds) => {
    for (const seed of seeds) expect(violationOf(seed, profile), `seed ${seed}`).toBeUndefined()
  })
})

// Verifies what the last step of the drain lesson claims about the report on rehearsals (simulated drains and
// rollouts).

import { expect, test } from 'vitest'
import { serveRuns } from '../../../entrypoints/backend/run-server.ts'
import { TestBackend } from '../../../entrypoints/backend/testing/test-backend.ts'
import { RunPool } from '../../../session/shared/run-pool.ts'
import { RehearsalRun } from '../../rehearsals/shared/rehearsal-run.ts'

test('drain: the cluster survives both drains, and the only finding is the cart’s Recreate strategy', async () => {
  const client = await TestBackend.open({ scenario: 'drain' })
  await client.call('seek', { step: 'cart' })
  const history = await client.call('export', 'history')
  const pool = new RunPool((post) => ({ send: serveRuns(post, async () => {}), stop: () => {} }), 1)
  const run = new RehearsalRun(pool, { history }, { only: ['drain', 'rollout'] })
  const { rehearsals, findings } = await run.finished()
  const drains = rehearsals.filter(({ kind }) => kind === 'drain')
  expect(drains.map(({ outcome }) => outcome)).toEqual(['survives', 'survives'])
  expect(findings).toMatchObject([{ cause: 'recreate', subjects: ['Deployment/default/cart'] }])
}, 180_000)

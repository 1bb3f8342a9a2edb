// Runs a comparison in a background worker.

import type { Job } from '../../../session/protocol/runs.ts'
import { START_SCENARIO } from '../../../session/protocol/walkthrough-link.ts'
import { loadScenarios } from '../built-in-scenarios.ts'
import { createStartCluster } from '../open-session.ts'
import { withRedactedCopy } from './redact-comparison.ts'
import { runComparison } from './run-comparison.ts'

export async function createComparisonWork({
  spec,
}: Job<'comparison'>): Promise<ReturnType<typeof runComparison>> {
  await loadScenarios([START_SCENARIO])
  const cluster = createStartCluster({ digests: false })
  const openCluster = () => cluster.open({ seed: spec.seed, profile: spec.profile, actions: [] })
  function* run(): ReturnType<typeof runComparison> {
    return withRedactedCopy(spec, yield* runComparison(spec, openCluster))
  }
  return run()
}

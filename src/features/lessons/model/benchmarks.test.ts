// The clusters that a lesson compares beside its own. Each runs the command to its end, and a second run gives the same result.
import { expect, test } from 'vitest'
import { findScenario, loadScenarios } from '../../../hosts/session-host/built-in-scenarios.ts'
import { lazyCode } from '../../../hosts/session-host/lazy-code.ts'
import type { BenchmarkView } from '../../../session/protocol/views.ts'
import { Session } from '../../../session/session.ts'
import { openPage } from '../../../session/testing/page.ts'
import { worldFor } from '../../../session/world.ts'
import { benchmarksOf } from './benchmarks.ts'

async function outcome(): Promise<readonly BenchmarkView[]> {
  await loadScenarios()
  // The lesson's words are about the figures of its own seed.
  const scenario = findScenario('etcd-speed')
  const session = new Session({
    scenario,
    seed: scenario.seed,
    world: worldFor(scenario, scenario.seed, lazyCode),
  })
  for (let asked = 0; asked < 1_000; asked++) {
    const benchmarks = benchmarksOf(session)
    if (benchmarks.every(({ isOver }) => isOver)) return benchmarks
  }
  throw new Error('no end after 1,000 questions')
}

test('more members are not faster, and slow disks take nearly twice as long', async () => {
  const benchmarks = await outcome()
  const [three = 0, seven = 0, slow = 0] = benchmarks.map(({ micros }) => micros / 1_000_000)
  expect(Math.abs(seven - three)).toBeLessThan(0.5)
  // The Pods start at the same speed on all disks. Only the writes take longer.
  expect(slow / three).toBeGreaterThan(1.7)
  expect(slow / three).toBeLessThan(2)
  for (const { writes } of benchmarks) {
    expect(writes).toBeGreaterThan(200)
    expect(writes).toBeLessThan(800)
  }
  expect(await outcome()).toEqual(benchmarks)
})

test('a lesson without benchmarks has none', async () => {
  const { session } = await openPage('lab')
  expect(benchmarksOf(session)).toEqual([])
})

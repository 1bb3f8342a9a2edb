import { expect, test } from 'vitest'
import { Session } from '../../session/session.ts'
import { createWorld } from '../../session/world.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { findScenario, loadScenarios } from './built-in-scenarios.ts'

test('the start page boots and lists its nodes without any lazy module', async () => {
  const name = 'pod-creation'
  await loadScenarios([name])
  const scenario = findScenario(name)
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: createWorld(scenario, seed, new LazyCode()) })
  session.kubectl('kubectl get nodes', {})
  session.goTo(session.cursor + 3_000_000)
  expect(session.branch.recording.all().filter(({ type }) => type === 'output')).toContainEqual(
    expect.objectContaining({ stdout: expect.stringMatching(/node-1 +Ready/) }),
  )
})

import { beforeEach, expect, test, vi } from 'vitest'

beforeEach(() => {
  vi.resetModules()
})

test.each([
  ['pod-creation', 'kubectl’s first commands'],
  ['etcd-speed', 'all of kubectl'],
  ['pod-inside', 'programs of containers'],
  ['broken', 'kubectl and other programs'],
])('opening %s loads all that it runs: %s', async (scenario) => {
  const { SessionHost } = await import('../session-host/session-host.ts')
  const { playScenario } = await import('../../session/headless.ts')
  const { findScenario } = await import('../session-host/built-in-scenarios.ts')
  const { lazyCode } = await import('../session-host/lazy-code.ts')
  await new SessionHost().prepare('open', [{ scenario }])
  expect(playScenario(findScenario(scenario), lazyCode).result.failures).toEqual([])
})

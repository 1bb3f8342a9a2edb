import { beforeEach, expect, test } from 'vitest'
import { LazyCode } from '../../kernel/lazy-code.ts'
import { playScenario } from '../../session/headless.ts'
import { findScenario } from '../session-host/built-in-scenarios.ts'
import { lazyCode } from '../session-host/lazy-code.ts'
import { SessionHost } from '../session-host/session-host.ts'

// Each lesson begins with an empty table, as in a new worker.
beforeEach(() => void Object.assign(lazyCode, new LazyCode()))

test.each([
  ['pod-creation', 'kubectl’s first commands'],
  ['etcd-speed', 'all of kubectl'],
  ['pod-inside', 'programs of containers'],
  ['broken', 'kubectl and other programs'],
])('opening %s loads all that it runs: %s', async (scenario) => {
  await new SessionHost().prepare('open', [{ scenario }])
  expect(playScenario(findScenario(scenario), lazyCode).result.failures).toEqual([])
})

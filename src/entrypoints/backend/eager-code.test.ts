import { expect, test } from 'vitest'
import { LAZY_VALIDATION } from '../../cluster/apiserver/lazy.ts'
import { LAZY_CONTROLLERS } from '../../cluster/controllers/shared/lazy.ts'
import { LAZY_NODE } from '../../cluster/node/lazy.ts'
import { Session } from '../../session/session.ts'
import { createWorld } from '../../session/world.ts'
import type { LazyModuleKey } from '../../simulator/lazy-code.ts'
import { LazyCode } from '../../simulator/lazy-code.ts'
import { findScenario, loadScenarios } from './built-in-scenarios.ts'
import { lazyCode } from './lazy-code.ts'

test.each<[string, readonly LazyModuleKey<unknown>[]]>([
  ['pod-creation', []],
  // kubeadm runs the control plane as static Pods, and installs kube-proxy as a DaemonSet.
  ['lab', [LAZY_NODE, LAZY_CONTROLLERS, LAZY_VALIDATION]],
])('%s boots and lists its nodes with only the lazy modules %j', async (name, keys) => {
  const code = new LazyCode()
  for (const key of keys) code.set(key, lazyCode.get(key))
  await loadScenarios([name])
  const scenario = findScenario(name)
  const { seed } = scenario
  const session = new Session({ scenario, seed, world: createWorld(scenario, seed, code) })
  session.kubectl('kubectl get nodes', {})
  session.goTo(session.cursor + 3_000_000)
  expect(session.branch.recording.all().filter(({ type }) => type === 'output')).toContainEqual(
    expect.objectContaining({ stdout: expect.stringMatching(/node-1 +Ready/) }),
  )
})

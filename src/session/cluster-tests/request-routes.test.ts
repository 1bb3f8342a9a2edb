// Tests that the page shows which Pods a Service routes to, and how many requests each running command has
// made.
import { beforeAll, expect, test } from 'vitest'
import { loadScenarios } from '../../entrypoints/backend/built-in-scenarios.ts'
import { seek } from '../playback/seek.ts'
import { inspect } from '../readers/inspector/inspect.ts'
import { getCachedRun } from '../testing/cached-runs.ts'

beforeAll(() => loadScenarios(['service-requests', 'everybody-knows']))

test('while kube-proxy is down, its rules route to a Pod that is no longer an endpoint', () => {
  const { session } = getCachedRun('service-requests')
  seek(session, { step: 'lost' })
  // The first request is lost before the new Pod is ready.
  seek(session, { at: session.cursor + 4_000_000 })
  const service = inspect(session, { kind: 'object', key: 'services/default/shop' })
  if (service.kind !== 'object' || service.backends === null) throw new Error('the Service has no backends')
  const { endpointPods, rules } = service.backends
  expect(endpointPods).toHaveLength(3)
  const stalePodsOn = (node: string): readonly string[] =>
    rules.find((rule) => rule.node === node)?.pods.filter((pod) => !endpointPods.includes(pod)) ?? []
  expect(['node-1', 'node-2', 'node-3'].map((node) => stalePodsOn(node).length)).toEqual([0, 0, 1])
  seek(session, { step: 'followed' })
  const syncedService = inspect(session, { kind: 'object', key: 'services/default/shop' })
  if (syncedService.kind !== 'object') throw new Error('the Service is gone')
  expect(syncedService.backends?.rules.map(({ pods }) => [...pods].sort())).toEqual(
    rules.map(() => [...(syncedService.backends?.endpointPods ?? [])].sort()),
  )
})

test('a polling client repeats its request, but a watching client does not', () => {
  const { session } = getCachedRun('everybody-knows')
  seek(session, { step: 'counted' })
  const [poller, watcher, ...others] = session.branch.projections.conversations.at(session.length)
  expect(others).toEqual([])
  expect(poller?.requestTimes.length).toBeGreaterThanOrEqual(30)
  expect(poller?.objectCount).toBe(3 * (poller?.requestTimes.length ?? 0))
  expect(watcher).toMatchObject({ isWatching: true, objectCount: 3, eventTimes: [] })
  expect(Object.keys(watcher?.ownerNames ?? {})).toHaveLength(3)
  seek(session, { step: 'late' })
  const [, updatedWatcher] = session.branch.projections.conversations.at(session.length)
  expect(updatedWatcher?.requestTimes).toHaveLength(2)
  expect(updatedWatcher?.eventTimes.length).toBeGreaterThan(0)
})

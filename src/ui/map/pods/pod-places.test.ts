import { expect, test } from 'vitest'
import type { PodView } from '../../../session/protocol/views.ts'
import { nodeView, podView } from '../../testing/views.ts'
import { contains, overlap } from '../layout/geometry.ts'
import { layOut } from '../layout/layout.ts'
import type { Scene } from '../layout/scene.ts'
import { placePods } from './pod-places.ts'

const NODES = { 'node-1': nodeView('node-1') }

const sceneOf = (fields: Partial<Scene> = {}): Scene => ({
  topology: {
    hosts: ['node-1', 'node-2', 'node-3'].map((name) => ({ name, role: 'node' })),
    processes: [{ id: 'kube-apiserver-1', kind: 'kube-apiserver', host: 'control-plane-1' }],
  },
  width: 954,
  height: 660,
  large: false,
  clientBoxes: 'collapsed',
  introduced: 'never',
  isMemory: false,
  programs: [],
  seats: 2,
  subject: null,
  inLine: null,
  closeUp: [],
  opened: null,
  hasLists: false,
  hasWindows: false,
  entrance: null,
  service: null,
  hasRequests: false,
  hasTrafficLane: false,
  areMachinesCollapsed: false,
  isDockerAlone: false,
  isToScale: false,
  ...fields,
})

const byUid = (pods: readonly PodView[]): Record<string, PodView> =>
  Object.fromEntries(pods.map((pod) => [pod.uid, pod]))

const seated = (count: number): Record<string, PodView> =>
  byUid(Array.from({ length: count }, (_, seat) => podView(`web-${seat}`, { seat })))

test.each([1, 2, 4, 5, 9, 40, 200])('%i Pods share a machine without overlapping', (count) => {
  const layout = layOut(sceneOf())
  const { places, more } = placePods(layout, seated(count), NODES)
  const all = [...places.values()].map(({ rect }) => rect)
  for (const [index, rect] of all.entries()) {
    expect(contains(layout.nodes['node-1']!, rect)).toBe(true)
    for (const other of all.slice(index + 1)) expect(overlap(rect, other)).toBe(false)
  }
  expect(all.length + (more['node-1'] ?? 0)).toBe(count)
})

test('a Pod keeps its place when its neighbour goes', () => {
  const layout = layOut(sceneOf())
  const both = seated(2)
  const { 'web-0': _, ...rest } = both
  const placeIn = (pods: Record<string, PodView>) => placePods(layout, pods, NODES).places.get('web-1')
  expect(placeIn(rest)).toEqual(placeIn(both))
})

test('where machines are drawn to scale, a Pod is as wide as the CPU that it reserves', () => {
  const layout = layOut(sceneOf({ isToScale: true }))
  const pods = byUid([
    podView('half', { seat: 0, requests: { cpu: 1000, memory: 0 } }),
    podView('quarter', { seat: 1, requests: { cpu: 500, memory: 0 } }),
  ])
  const { places } = placePods(layout, pods, NODES)
  const slot = layout.podSlots['node-1']!
  const widthOf = (uid: string): number => (places.get(uid)?.rect.width ?? 0) + 4
  expect(widthOf('half')).toBeCloseTo(slot.width / 2)
  expect(widthOf('quarter')).toBeCloseTo(slot.width / 4)
})

test('Pods of the cluster itself, and Pods without a machine, hang in none', () => {
  const pods = byUid([
    podView('dns', { namespace: 'kube-system' }),
    podView('waits', { node: null, seat: null }),
  ])
  expect(placePods(layOut(sceneOf()), pods, NODES).places.size).toBe(0)
})

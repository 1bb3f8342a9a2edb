import { expect, test } from 'vitest'
import type { PodView } from '../../../session/protocol/views.ts'
import { scene } from '../../testing/scenes.ts'
import type { Rect } from '../layout/geometry.ts'
import { contains, overlap } from '../layout/geometry.ts'
import { placePods } from '../pods/pod-places.ts'
import { layOutLab } from './lab-layout.ts'

const ROOMS = [
  { width: 954, height: 440 },
  { width: 954, height: 326 },
  { width: 655, height: 440 },
  { width: 1508, height: 752 },
  { width: 390, height: 332 },
]
const SIZES = [{}, { etcd: 7, nodes: 5 }, { etcd: 1, nodes: 1 }, { docker: true }]

test.each([
  ...ROOMS.flatMap((room) => SIZES.map((size) => [size, room] as const)),
  [{ controlPlanes: 3 }, { width: 954, height: 440 }] as const,
  [{ nodes: 12 }, { width: 954, height: 440 }] as const,
])('a cluster of %j fits into %j, and no thing covers another', (size, room) => {
  const layout = layOutLab(scene(size, room), false)
  const { width, height, processes, nodes, podSlots, bands } = layout
  const drawn = Object.values(processes).filter((rect) => rect.width > 0)
  const all: readonly Rect[] = [...drawn, ...Object.values(podSlots), ...Object.values(bands)]
  const whole = { x: 0, y: 0, width, height }
  expect([...all, ...Object.values(nodes)].filter((rect) => !contains(whole, rect))).toEqual([])
  expect(all.filter((one) => all.some((other) => other !== one && overlap(one, other)))).toEqual([])
})

test('programs stand inside their node, below its name, and a low picture drops them', () => {
  const { nodes, processes } = layOutLab(scene({}, ROOMS[0]), false)
  const [card, kubelet] = [nodes['node-1']!, processes['node-1/kubelet']!]
  expect(contains(card, kubelet)).toBe(true)
  expect(kubelet.y - card.y).toBeGreaterThan(32)
  expect(layOutLab(scene({}, ROOMS[1]), false).processes['node-1/kubelet']?.width).toBe(0)
})

test('the nodes stay where they are when the first Service comes', () => {
  const nodesWith = (services: readonly string[]) =>
    layOutLab(scene({}, { ...ROOMS[0], services }), false).nodes
  expect(nodesWith(['default/web'])).toEqual(nodesWith([]))
})

test.each([
  [2, 'chip'],
  [4, 'row'],
  [9, 'square'],
])('with %i Pods on the fullest node, all Pods are a %s of one size', (count, shape) => {
  const hosts = ['node-2', ...Array.from({ length: count }, () => 'node-1')]
  const pods = hosts.map((node, index) => {
    const uid = `web-${index}`
    return [uid, { uid, name: uid, namespace: 'default', node, seat: Math.max(0, index - 1) } as PodView]
  })
  const { places } = placePods(layOutLab(scene({}, ROOMS[0]), false), Object.fromEntries(pods), {})
  const looks = [...places.values()].map((place) => `${place.shape} ${place.rect.width} ${place.rect.height}`)
  expect(looks).toHaveLength(count + 1)
  expect([...new Set(looks)]).toEqual([expect.stringContaining(shape)])
})

import { expect, test } from 'vitest'
import type { Size } from '../../testing/scenes.ts'
import { makeTopology, scene } from '../../testing/scenes.ts'
import { contains, overlap, pointAlong } from './geometry.ts'
import { layOut } from './layout.ts'
import { routeBetween } from './routes.ts'
import type { ClientBoxes, Layout, Scene, Topology } from './scene.ts'

const spaces = [
  { width: 954, height: 660 },
  { width: 954, height: 430 },
  { width: 720, height: 660, large: true },
  { width: 1500, height: 900 },
  { width: 390, height: 420, large: true },
]
const sizes: readonly Size[] = [
  ...[1, 3, 5, 7].map((etcd) => ({ etcd })),
  ...[1, 2, 5, 8, 12].map((nodes) => ({ nodes })),
  ...[2, 3].map((controlPlanes) => ({ controlPlanes })),
  { docker: true },
]
const clientBoxes: readonly ClientBoxes[] = ['open', 'tabs', 'collapsed']

/** Rectangles that hold something to read. */
const thingsOf = ({ processes, nodes, band, charts, timing }: Layout): [string, Layout['line']][] =>
  [
    ...(timing === null ? [] : [['timing', timing] as [string, Layout['line']]]),
    ...Object.entries(processes).filter(([id]) => !id.includes('/')),
    ...Object.entries(nodes),
    ...(band === null ? [] : [['band', band] as [string, Layout['line']]]),
    ...Object.entries(charts).map(([name, rect]): [string, Layout['line']] => [`floor ${name}`, rect]),
  ].filter(([, { width, height }]) => width > 0 && height > 0)

/** Programs stand side by side on their machine. */
function expectApart({ processes, nodes }: Layout, all: Topology['processes']): void {
  const programs = all.filter(
    ({ id, host }) => id.includes('/') && (processes[id]?.width ?? 0) > 0 && nodes[host],
  )
  for (const [index, { id, host }] of programs.entries()) {
    const { x, width } = processes[id]!
    expect(x, id).toBeGreaterThanOrEqual(nodes[host]!.x)
    expect(x + width, id).toBeLessThanOrEqual(nodes[host]!.x + nodes[host]!.width + 0.5)
    for (const other of programs.slice(index + 1))
      if (other.host === host)
        expect(overlap(processes[id]!, processes[other.id]!), `${id} and ${other.id}`).toBe(false)
  }
}

/** Scenes that a lesson step may ask for. */
const variants: readonly Partial<Scene>[] = [
  ...clientBoxes.map((who) => ({ clientBoxes: who })),
  { isMemory: true },
  { inLine: 'admission' },
  { isMemory: true, areMachinesCollapsed: true, service: null, hasRequests: false, hasTrafficLane: false },
]

test.each(
  sizes.flatMap((size) => spaces.flatMap((space) => variants.map((variant) => ({ size, space, variant })))),
)('nothing overlaps or leaves the picture: %j', ({ size, space, variant }) => {
  const layout = layOut(scene(size, { ...space, ...variant }))
  const things = thingsOf(layout)
  const whole = { x: 0, y: 0, width: space.width, height: space.height }
  const { processes, hosts } = makeTopology(size)
  expect(Object.keys(layout.processes).sort()).toEqual(processes.map(({ id }) => id).sort())
  for (const { name, role } of hosts)
    if (role === 'node' || role === 'docker') expect(layout.nodes[name]?.width, name).toBeGreaterThan(0)
  expectApart(layout, processes)
  for (const [index, [a, rect]] of things.entries()) {
    expect(contains(whole, rect), `${a} ${JSON.stringify(rect)}`).toBe(true)
    for (const [b, other] of things.slice(index + 1))
      expect(overlap(rect, other), `${a} and ${b}`).toBe(false)
  }
})

test('each machine of the control plane holds its own components', () => {
  const layout = layOut(scene({ controlPlanes: 3 }))
  const own = Object.entries(layout.processes).filter(([id]) => id.startsWith('kube-'))
  expect(own).toHaveLength(9)
  for (const [id, rect] of own)
    expect(contains(layout.masters[`control-plane-${id.at(-1)}`]!, rect), id).toBe(true)
  for (const [index, [a, rect]] of own.entries())
    for (const [b, other] of own.slice(index + 1)) expect(overlap(rect, other), `${a} ${b}`).toBe(false)
})

test('collapsed, several apiservers stand side by side, and leave a fleet the room of their machines', () => {
  const topology = { ...makeTopology({ controlPlanes: 3, nodes: 0 }), fleet: ['node-1', 'node-2'] }
  const { masters, line, processes, recordRow } = layOut(
    scene({}, { topology, clientBoxes: 'collapsed', introduced: 'never' }),
  )
  const row = [...[1, 2, 3].map((number) => processes[`kube-apiserver-${number}`]!), recordRow]
  expect(masters).toEqual({})
  for (const [index, rect] of row.entries()) {
    expect(contains(line, rect) && rect.width > 100).toBe(true)
    for (const other of row.slice(index + 1)) expect(overlap(rect, other)).toBe(false)
  }
})

test('the order stays when a step needs less', () => {
  const names = (who: ClientBoxes): string[] =>
    Object.entries(layOut(scene({}, { clientBoxes: who })).processes)
      .filter(([id]) => !id.includes('/') && !id.startsWith('kube-apiserver'))
      .sort(([, a], [, b]) => a.x - b.x)
      .map(([id]) => id)
  expect(names('tabs')).toEqual(names('open'))
})

test.each([
  ['kubectl', 'kube-apiserver-1'],
  ['kube-apiserver-1', 'etcd-2'],
  ['etcd-1', 'etcd-3'],
  ['kube-apiserver-1', 'node-3/kubelet'],
  ['node-2/kubelet', 'node-2/containerd'],
])('%s and %s share one way in both directions', (a, b) => {
  const layout = layOut(scene({}))
  const there = routeBetween(layout, a, b)!
  const back = routeBetween(layout, b, a)!
  for (const share of [0, 0.25, 0.5, 1]) {
    const [p, q] = [pointAlong(there, share), pointAlong(back, 1 - share)]
    expect(Math.hypot(p.x - q.x, p.y - q.y)).toBeLessThan(0.5)
  }
})

test('messages to machines cross nobody else', () => {
  const layout = layOut(scene({}))
  for (const node of ['node-1', 'node-2', 'node-3']) {
    const path = routeBetween(layout, 'kube-apiserver-1', `${node}/kubelet`)!
    for (let share = 0.02; share < 1; share += 0.02) {
      const { x, y } = pointAlong(path, share)
      const crossed = thingsOf(layout).filter(
        ([id, rect]) =>
          !id.startsWith('kube-apiserver') && id !== node && overlap({ x, y, width: 1, height: 1 }, rect),
      )
      expect(crossed.map(([id]) => id)).toEqual([])
    }
  }
})

test('there is no way to a process that is not on the stage', () => {
  expect(routeBetween(layOut(scene({})), 'kubectl', 'nobody')).toBeNull()
})

test('etcd as the subject gets the room that collapsed machines leave, and its writes are timed', () => {
  const fields = { service: null, hasRequests: false, hasTrafficLane: false, areMachinesCollapsed: true }
  const heightOf = (isMemory: boolean): number => layOut(scene({}, { ...fields, isMemory })).etcd?.height ?? 0
  expect(heightOf(true)).toBeGreaterThan(1.5 * heightOf(false))
  expect(layOut(scene({}, { ...fields, isMemory: true })).timing).not.toBeNull()
})

test('each machine has its list below its Pods, and clients come in where they enter the cluster', () => {
  const layout = layOut(scene({}, { hasLists: true, entrance: 'node-3', clientBoxes: 'collapsed' }))
  for (const [machine, list] of Object.entries(layout.lists ?? {})) {
    const [card, slot] = [layout.nodes[machine]!, layout.podSlots[machine]!]
    expect(contains(card, list), machine).toBe(true)
    expect(overlap(slot, list), machine).toBe(false)
  }
  const entrance = layout.nodes['node-3']!
  expect(layout.trafficLanes['default/shop']?.entryX).toBe(entrance.x + entrance.width / 2)
  // Without the room, the Service keeps its line.
  expect(layOut(scene({}, { hasLists: true, height: 380 })).lists).toBeNull()
})

test('a single subject is wider than the others where Pods would be too narrow to read', () => {
  const widths = (fields: Partial<Scene>): number[] =>
    Object.values(layOut(scene({ nodes: 3 }, fields)).nodes).map(({ width }) => Math.round(width))
  const [first, second, third] = widths({ width: 650, subject: 'node-2' })
  expect(first).toBe(third)
  expect(second).toBeGreaterThan(1.5 * first!)
  expect(new Set(widths({ width: 1500, subject: 'node-2' })).size).toBe(1)
})

test.each(spaces)('your windows are the largest things in %o, and cover nothing', (space) => {
  const quiet = { service: null, hasRequests: false, hasTrafficLane: false }
  const layout = layOut(scene({}, { ...space, ...quiet, clientBoxes: 'tabs', hasWindows: true }))
  const things = thingsOf(layout).filter(([id]) => id !== 'kubectl')
  expect(layout.windows).toHaveLength(2)
  for (const window of layout.windows) {
    expect(window.height).toBeGreaterThan(150)
    expect(things.filter(([, rect]) => overlap(rect, window) || rect.height >= window.height)).toEqual([])
  }
})

test.each(spaces)(
  'a machine that is looked at closely in %o has its programs in a column beside its Pods',
  (space) => {
    const layout = layOut(scene({}, { ...space, clientBoxes: 'collapsed', closeUp: ['node-2'] }))
    const { nodes, processes, podSlots } = layout
    const [kubelet, containerd] = [processes['node-2/kubelet']!, processes['node-2/containerd']!]
    expect(nodes['node-2']!.width).toBeGreaterThan(3 * nodes['node-1']!.width)
    expect(kubelet.y + kubelet.height).toBeLessThan(containerd.y)
    for (const program of [kubelet, containerd]) {
      expect(contains(nodes['node-2']!, program)).toBe(true)
      expect(overlap(podSlots['node-2']!, program)).toBe(false)
    }
  },
)

test.each(spaces)(
  'in %o the record of each machine is inside the line, straight above that machine',
  (space) => {
    const { records, nodes, line } = layOut(scene({}, { ...space, inLine: 'records' }))
    expect(Object.keys(records)).toEqual(Object.keys(nodes))
    for (const [host, paper] of Object.entries(records)) {
      expect(contains(line, paper)).toBe(true)
      expect(contains(nodes[host]!, { ...paper, y: nodes[host]!.y, height: 1 })).toBe(true)
    }
  },
)

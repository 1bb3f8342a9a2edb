// Each place of a Pod's data is drawn where it lies, at every size.
import { describe, expect, test } from 'vitest'
import type { ContentsView, PodView } from '../../../session/protocol/views.ts'
import type { Rect } from '../layout/geometry.ts'
import { contains, overlap } from '../layout/geometry.ts'
import { placeContents } from './contents-places.ts'

const podOn = (uid: string, node: string | null): PodView => ({
  uid,
  namespace: 'default',
  name: uid,
  recorded: true,
  node,
  seat: 0,
  phase: 'Running',
  status: 'Running',
  ended: false,
  ready: true,
  deleting: false,
  ip: null,
  owner: null,
  requests: { cpu: 0, memory: 0 },
  accepted: true,
  sandbox: 'networked',
  sandboxIp: null,
  sandboxLife: [],
  seq: 1,
  containers: [{ name: 'web', image: 'nginx', state: 'running', exitCode: null, restarts: 0, lives: [] }],
})

const NOTHING: ContentsView = {
  pods: {},
  nodeVolumes: [],
  sources: [],
  claims: [],
  volumes: [],
  storageClasses: [],
}
const claimed = { name: 'data', path: '/data', files: null, claim: 'claim', onNode: 'disk' }
const STORAGE: ContentsView = {
  ...NOTHING,
  pods: {
    shop: {
      containers: {},
      volumes: [{ name: 'cache', path: '/cache', files: [], claim: null, onNode: null }, claimed],
    },
    next: { containers: {}, volumes: [{ ...claimed, onNode: null }] },
  },
  nodeVolumes: [{ id: 'disk', node: 'node-1', path: '/mnt', volume: 'pv', files: [] }],
  claims: [
    { key: 'claim', name: 'orders', size: '1Gi', phase: 'Bound', volume: 'pv', storageClass: 'class' },
  ],
  volumes: [{ key: 'pv', name: 'pv', size: '1Gi', phase: 'Bound', node: 'node-1', storageClass: 'class' }],
}
const settings = (['variable', 'file', 'subPath'] as const).map((via) => ({
  via,
  name: via,
  source: 'prices',
  value: '4',
  wanted: '4',
  isStale: false,
}))
const SETTINGS: ContentsView = {
  ...NOTHING,
  pods: { shop: { containers: { web: { settings, files: [] } }, volumes: [] } },
  sources: [{ key: 'prices', kind: 'ConfigMap', name: 'prices', data: [['price', '4']] }],
}

describe.each([
  [950, 380],
  [390, 170],
])('a stage of width %i with a machine of height %i', (width, height) => {
  const line: Rect = { x: 8, y: 10, width: width - 16, height: 100 }
  const card: Rect = { x: 8, y: 130, width: width * 0.8, height }
  const slot: Rect = { x: 20, y: 170, width: card.width - 24, height: height - 62 }
  const space = { width, line, nodes: { 'node-1': card }, podSlots: { 'node-1': slot }, closeUp: ['node-1'] }

  test('own files lie in the container, an emptyDir in the Pod, and a PV on the machine beside the Pod', () => {
    const { pods, disks } = placeContents(space, [podOn('shop', 'node-1')], STORAGE)
    const { rect, containers, emptyDirs } = pods[0]!
    const [container, emptyDir, disk] = [containers[0]!, emptyDirs[0]!.rect, disks[0]!.rect]
    expect(contains(container.rect, container.own!.rect)).toBe(true)
    expect([contains(rect, emptyDir), overlap(container.rect, emptyDir)]).toEqual([true, false])
    expect([contains(card, disk), overlap(rect, disk)]).toEqual([true, false])
  })

  test('a Pod without a node is a paper in the line, joined to its claim, and the claim to its volume', () => {
    const { papers, links, pods } = placeContents(space, [podOn('next', null)], STORAGE)
    expect(pods).toEqual([])
    expect([...papers.values()].every((paper) => contains(line, paper))).toBe(true)
    expect(links.map(({ key }) => key)).toEqual(expect.arrayContaining(['next claim', 'claim pv', 'disk']))
  })

  test('only the link to a volume’s file holds after the start, and each link ends at its value', () => {
    const { pods, links } = placeContents(space, [podOn('shop', 'node-1')], SETTINGS)
    expect(links.map(({ look }) => look)).toEqual(['once', 'record', 'once'])
    for (const [index, { rect }] of pods[0]!.containers[0]!.settings.entries())
      expect(contains(rect, { ...links[index]!.points.at(-1)!, width: 0, height: 0 })).toBe(true)
  })
})

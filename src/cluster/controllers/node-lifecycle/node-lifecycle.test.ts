import { expect, test } from 'vitest'
import type { Node, Taint, Toleration } from '../../api/objects.ts'
import { podCIDRAt } from '../node-ipam.ts'
import { getMinTolerationMicros } from '../taint-eviction.ts'
import { bootControllers } from '../testing/boot.ts'
import { makeNode } from '../testing/builders.ts'
import { Cluster } from '../testing/cluster.ts'

const REPLICA_SETS = '/apis/apps/v1/namespaces/default/replicasets'
const replicaSet = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    },
  },
}

test('evicts Pods from an unreachable node with the same writes as a real control plane', () => {
  const cluster = new Cluster()
  cluster.addNode('node-1')
  cluster.addNode('node-2')
  cluster.runWithKubelets(5)
  cluster.request('POST', REPLICA_SETS, replicaSet)
  cluster.runWithKubelets(5)
  const [pod] = cluster.pods()
  expect(pod?.spec.nodeName).toBe('node-1')
  cluster.stopKubelet('node-1')
  const stoppedAt = cluster.now
  cluster.runWithKubelets(400)
  const writes = cluster.writes(stoppedAt).map((line) => line.replace(/web-[a-z0-9]{5}/g, 'web-*'))
  expect(writes).toEqual([
    '47.9 PUT /api/v1/nodes/node-1/status',
    '47.9 POST /api/v1/namespaces/default/events NodeNotReady: Node node-1 status is now: NodeNotReady',
    '47.9 PUT /api/v1/namespaces/default/pods/web-*/status',
    '47.9 PATCH /api/v1/nodes/node-1',
    '47.9 POST /api/v1/namespaces/default/events NodeNotReady: Node is not ready',
    '47.9 PUT /apis/apps/v1/namespaces/default/replicasets/web/status',
    '48.0 PATCH /api/v1/nodes/node-1',
    '348.0 POST /api/v1/namespaces/default/events TaintManagerEviction: Marking for deletion Pod default/web-*',
    '348.0 PATCH /api/v1/namespaces/default/pods/web-*/status',
    '348.0 DELETE /api/v1/namespaces/default/pods/web-*',
    '348.0 POST /api/v1/namespaces/default/pods',
    '348.0 POST /api/v1/namespaces/default/events SuccessfulCreate: Created pod: web-*',
    '348.0 PUT /apis/apps/v1/namespaces/default/replicasets/web/status',
    '348.0 PUT /apis/apps/v1/namespaces/default/replicasets/web/status',
    '348.6 PUT /apis/apps/v1/namespaces/default/replicasets/web/status',
  ])
  expect(conditionsOf(cluster.node('node-1'))).toEqual([
    'Ready Unknown NodeStatusUnknown',
    'MemoryPressure Unknown NodeStatusUnknown',
    'DiskPressure Unknown NodeStatusNeverUpdated',
    'PIDPressure Unknown NodeStatusNeverUpdated',
  ])
  expect(taintsOf(cluster.node('node-1'))).toEqual([
    'node.kubernetes.io/unreachable:NoSchedule',
    'node.kubernetes.io/unreachable:NoExecute',
  ])
  expect(
    cluster.pods().map(({ spec, metadata }) => [spec.nodeName, metadata.deletionTimestamp !== undefined]),
  ).toContainEqual(['node-1', true])
  cluster.startKubelet('node-1')
  cluster.runWithKubelets(10)
  expect(taintsOf(cluster.node('node-1'))).toEqual([])
  expect(cluster.pods().map(({ spec }) => spec.nodeName)).toEqual(['node-2'])
})

test('a node that recovers before the toleration expires keeps its Pods', () => {
  const cluster = new Cluster()
  cluster.addNode('node-1')
  cluster.addNode('node-2')
  cluster.runWithKubelets(5)
  cluster.request('POST', REPLICA_SETS, replicaSet)
  cluster.runWithKubelets(5)
  cluster.stopKubelet('node-1')
  cluster.runWithKubelets(120)
  expect(taintsOf(cluster.node('node-1'))).toHaveLength(2)
  cluster.startKubelet('node-1')
  const restartedAt = cluster.now
  cluster.runWithKubelets(400)
  expect(cluster.pods().map(({ spec, metadata }) => [spec.nodeName, metadata.deletionTimestamp])).toEqual([
    ['node-1', undefined],
  ])
  expect(cluster.writes(restartedAt).filter((line) => line.includes('TaintManagerEviction'))).toEqual([
    expect.stringContaining('Cancelling deletion of Pod default/web-'),
  ])
})

test('restarts the five-minute toleration when a node becomes unreachable again', () => {
  const cluster = new Cluster()
  for (const name of ['node-1', 'node-2']) cluster.addNode(name)
  cluster.runWithKubelets(5)
  cluster.request('POST', REPLICA_SETS, replicaSet)
  cluster.runWithKubelets(5)
  const isEvicted = (): boolean => cluster.pods().some((pod) => pod.metadata.deletionTimestamp !== undefined)
  cluster.stopKubelet('node-1')
  cluster.runWithKubelets(70)
  cluster.startKubelet('node-1')
  cluster.runWithKubelets(20)
  cluster.stopKubelet('node-1')
  cluster.runWithKubelets(330)
  expect(isEvicted()).toBe(false)
  cluster.runWithKubelets(40)
  expect(isEvicted()).toBe(true)
})

test('adds no NoExecute taints when all nodes are unreachable', () => {
  const cluster = new Cluster()
  for (const name of ['node-1', 'node-2']) cluster.addNode(name)
  cluster.runWithKubelets(5)
  for (const name of ['node-1', 'node-2']) cluster.stopKubelet(name)
  cluster.runWithKubelets(120)
  for (const name of ['node-1', 'node-2']) {
    expect(taintsOf(cluster.node(name))).toEqual(['node.kubernetes.io/unreachable:NoSchedule'])
  }
})

test('removes existing NoExecute taints when the last node becomes unreachable', () => {
  const cluster = new Cluster()
  for (const name of ['node-1', 'node-2']) cluster.addNode(name)
  cluster.runWithKubelets(5)
  cluster.stopKubelet('node-1')
  cluster.runWithKubelets(70)
  expect(taintsOf(cluster.node('node-1'))).toContain('node.kubernetes.io/unreachable:NoExecute')
  cluster.stopKubelet('node-2')
  cluster.runWithKubelets(70)
  expect(taintsOf(cluster.node('node-1'))).toEqual(['node.kubernetes.io/unreachable:NoSchedule'])
})

test('nodes that recover before they are tainted do not delay the next eviction', () => {
  const world = bootControllers(['node-lifecycle-controller'])
  const setReady = (names: string, status: 'True' | 'False'): void => {
    for (const name of names)
      world.put('nodes', makeNode(name, { status: { conditions: [{ type: 'Ready', status }] } }))
  }
  const taintedNodes = (): readonly string[] =>
    world
      .list<Node>('nodes')
      .filter((node) => taintsOf(node).includes('node.kubernetes.io/not-ready:NoExecute'))
      .map(({ metadata }) => metadata.name)
  world.runFor(1)
  setReady('abcde', 'False')
  setReady('vwxyz', 'True')
  world.runFor(7)
  expect(taintedNodes()).toHaveLength(1)
  setReady('abcde', 'True')
  world.runFor(15)
  setReady('z', 'False')
  world.runFor(7)
  expect(taintedNodes()).toEqual(['z'])
})

const taintsOf = ({ spec }: Node): readonly string[] =>
  (spec.taints ?? []).map(({ key, effect }) => `${key}:${effect}`)
const conditionsOf = ({ status }: Node): readonly string[] =>
  (status.conditions ?? []).map(({ type, status, reason }) => `${type} ${status} ${reason}`)

test('Pod CIDRs continue past the first /16 without overlapping the Service range', () => {
  expect([0, 1, 255, 256, 12 * 256].map(podCIDRAt)).toEqual([
    '10.244.0.0/24',
    '10.244.1.0/24',
    '10.244.255.0/24',
    '10.245.0.0/24',
    '10.128.0.0/24',
  ])
})

const unreachable: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' }
const tolerate = (seconds?: number): Toleration => ({
  key: unreachable.key,
  operator: 'Exists',
  effect: 'NoExecute',
  ...(seconds === undefined ? {} : { tolerationSeconds: seconds }),
})

test.each([
  { what: 'evicts immediately without a toleration', taints: [unreachable], tolerations: [], expected: 0 },
  {
    what: 'waits for tolerationSeconds',
    taints: [unreachable],
    tolerations: [tolerate(300)],
    expected: 300_000_000,
  },
  {
    what: 'tolerates indefinitely without tolerationSeconds',
    taints: [unreachable],
    tolerations: [tolerate()],
    expected: null,
  },
  { what: 'does not evict without a taint', taints: [], tolerations: [], expected: null },
  {
    what: 'treats negative tolerationSeconds as zero',
    taints: [unreachable],
    tolerations: [tolerate(-1)],
    expected: 0,
  },
])('$what', ({ taints, tolerations, expected }) =>
  expect(getMinTolerationMicros(taints, tolerations)).toBe(expected),
)

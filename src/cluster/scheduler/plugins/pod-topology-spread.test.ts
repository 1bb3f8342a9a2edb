// Cases from upstream's filtering_test.go and scoring_test.go. Each gives the Pod count per node and the
// expected result for the next Pod.

import { expect, test } from 'vitest'
import type { KubeObject, Labels, Node, PodSpec } from '../../api/objects.ts'
import { asUid } from '../../api/objects.ts'
import { NO_OBJECTS } from '../cache/cache.ts'
import type { ClusterEvent, NodeChange } from '../framework/cluster-event.ts'
import type { SchedulableNode } from '../framework/node-info.ts'
import type { ObjectLister } from '../framework/plugin.ts'
import { makeNode, makePod, makeSnapshot, PodBuilder } from '../testing/builders.ts'
import { deterministicLog, podTopologySpread } from './pod-topology-spread.ts'

type Constraint = NonNullable<PodSpec['topologySpreadConstraints']>[number]

const HOSTNAME = 'kubernetes.io/hostname'
const webSelector = { matchLabels: { app: 'web' } }
const hardConstraint = (topologyKey: string, overrides: Partial<Constraint> = {}): Constraint => ({
  maxSkew: 1,
  topologyKey,
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: webSelector,
  ...overrides,
})
const softConstraint = (topologyKey: string, overrides: Partial<Constraint> = {}): Constraint =>
  hardConstraint(topologyKey, { whenUnsatisfiable: 'ScheduleAnyway', ...overrides })

function makeAppPod(
  app: string,
  topologySpreadConstraints: Constraint[] = [],
  overrides: object = {},
): PodBuilder {
  const { pod } = makePod(app).spec({ topologySpreadConstraints })
  return new PodBuilder({ ...pod, metadata: { ...pod.metadata, labels: { app }, ...overrides } })
}

/**
 * Creates up to four nodes, a to d, with the given numbers of `web` Pods. Each zone has two nodes. If
 * `lastHasZone` is false, the last node has no zone label.
 */
function makeNodes(
  counts: readonly number[],
  {
    lastHasZone = true,
    ...overrides
  }: { readonly lastHasZone?: boolean; readonly deletionTimestamp?: string } = {},
): readonly SchedulableNode[] {
  return counts.map((count, index) => {
    const name = 'abcd'.charAt(index)
    const zone = index < 2 ? 'one' : 'two'
    const lacksZone = !lastHasZone && index === counts.length - 1
    return makeNode(name)
      .labels({ [HOSTNAME]: name, ...(lacksZone ? {} : { zone }) })
      .info(...Array.from({ length: count }, () => makeAppPod('web', [], overrides)))
  })
}

/** Returns the normalized scores, or undefined if the plugin is skipped. */
function runScore(
  { info }: PodBuilder,
  nodes: readonly SchedulableNode[],
  candidates = nodes,
  objects = NO_OBJECTS,
): readonly number[] | undefined {
  const snapshot = { ...makeSnapshot(nodes), objects }
  const { state, status } = podTopologySpread.preScore?.(info, snapshot, candidates) ?? {}
  if (status?.code === 'Skip') return undefined
  const raw = candidates.map((node) => podTopologySpread.score?.(info, node, state!) ?? -2)
  return podTopologySpread.normalizeScores?.(raw)
}

const SKEWED = "node(s) didn't match pod topology spread constraints"
const NO_LABEL = `${SKEWED} (missing required label)`

test.each<[string, PodBuilder, number[], (string | null)[]]>([
  ['no existing Pods', makeAppPod('web', [hardConstraint('zone')]), [0, 0, 0, 0], [null, null, null, null]],
  ['balanced zones', makeAppPod('web', [hardConstraint('zone')]), [2, 1, 0, 3], [null, null, null, null]],
  [
    'one zone has more Pods',
    makeAppPod('web', [hardConstraint('zone')]),
    [0, 0, 1, 1],
    [null, null, SKEWED, SKEWED],
  ],
  [
    'only the node with the fewest Pods fits',
    makeAppPod('web', [hardConstraint(HOSTNAME)]),
    [2, 1, 0, 3],
    [SKEWED, SKEWED, null, SKEWED],
  ],
  [
    'maxSkew 2',
    makeAppPod('web', [hardConstraint(HOSTNAME, { maxSkew: 2 })]),
    [2, 1, 0, 3],
    [SKEWED, null, null, SKEWED],
  ],
  [
    'the incoming Pod does not match the selector',
    makeAppPod('db', [hardConstraint(HOSTNAME)]),
    [2, 1, 0, 3],
    [SKEWED, null, null, SKEWED],
  ],
  [
    'no selector',
    makeAppPod('web', [hardConstraint('zone', { labelSelector: undefined as never })]),
    [0, 0, 1, 1],
    [null, null, null, null],
  ],
  [
    'an empty selector',
    makeAppPod('web', [hardConstraint('zone', { labelSelector: {} })]),
    [0, 0, 3, 3],
    [null, null, null, null],
  ],
  [
    'a label that no node has',
    makeAppPod('web', [hardConstraint('rack')]),
    [0, 0, 0, 0],
    [NO_LABEL, NO_LABEL, NO_LABEL, NO_LABEL],
  ],
  [
    'two constraints must both be satisfied',
    makeAppPod('web', [hardConstraint('zone'), hardConstraint(HOSTNAME)]),
    [1, 0, 1, 1],
    [SKEWED, null, SKEWED, SKEWED],
  ],
  [
    'the minimum is 0 with fewer domains than minDomains',
    makeAppPod('web', [hardConstraint('zone', { minDomains: 3 })]),
    [1, 0, 1, 0],
    [SKEWED, SKEWED, SKEWED, SKEWED],
  ],
])('DoNotSchedule: %s', (_name, pod, counts, expected) => {
  const nodes = makeNodes(counts)
  const { state } = podTopologySpread.preFilter?.(pod.info, makeSnapshot(nodes)) ?? {}
  expect(nodes.map((node) => podTopologySpread.filter?.(pod.info, node, state!)?.reasons[0] ?? null)).toEqual(
    expected,
  )
})

test('ignores terminating Pods and nodes that do not match the node selector', () => {
  const listFeasibleNodes = (pod: PodBuilder, nodes: readonly SchedulableNode[]): readonly string[] => {
    const { state } = podTopologySpread.preFilter?.(pod.info, makeSnapshot(nodes)) ?? {}
    return nodes.flatMap((node) =>
      podTopologySpread.filter?.(pod.info, node, state!) === null ? [node.name] : [],
    )
  }
  const pod = makeAppPod('web', [hardConstraint(HOSTNAME)])
  const terminating = { deletionTimestamp: '2026-01-01T00:00:00Z' }
  expect(listFeasibleNodes(pod, makeNodes([2, 1, 1, 1], terminating))).toHaveLength(4)
  // Once the node selector excludes the empty node c, node a has the minimum count.
  expect(listFeasibleNodes(pod, makeNodes([1, 1, 0, 1]))).not.toContain('a')
  expect(listFeasibleNodes(pod.nodeSelector({ zone: 'one' }), makeNodes([1, 1, 0, 1]))).toContain('a')
})

test.each<[string, Constraint[], number, number[], number[]]>([
  ['no existing Pods', [softConstraint(HOSTNAME)], 2, [0, 0], [100, 100]],
  ['nodes with fewer Pods score higher', [softConstraint(HOSTNAME)], 4, [2, 1, 0, 3], [20, 60, 100, 0]],
  [
    'maxSkew 2 narrows the score range',
    [softConstraint(HOSTNAME, { maxSkew: 2 })],
    4,
    [2, 1, 0, 3],
    [33, 66, 100, 16],
  ],
  ['maxSkew 3', [softConstraint(HOSTNAME, { maxSkew: 3 })], 4, [4, 3, 2, 1], [44, 66, 77, 100]],
  ['zones', [softConstraint('zone')], 3, [4, 2, 1, 3], [75, 75, 100]],
])('ScheduleAnyway: %s', (_name, constraints, candidateCount, counts, expected) => {
  const nodes = makeNodes(counts)
  expect(runScore(makeAppPod('web', constraints), nodes, nodes.slice(0, candidateCount))).toEqual(expected)
})

test('a node without the topology key scores 0', () => {
  const nodes = makeNodes([1, 0, 0], { lastHasZone: false })
  expect(runScore(makeAppPod('web', [softConstraint('zone')]), nodes)).toEqual([100, 100, 0])
})

const REPLICA_SET_OWNER = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  name: 'web-1',
  uid: asUid('rs'),
  controller: true,
}
const service = (selector: Labels, namespace = 'default'): KubeObject =>
  ({ kind: 'Service', metadata: { namespace }, spec: { selector } }) as never
const replicaSet = (app: string): KubeObject =>
  ({ kind: 'ReplicaSet', spec: { selector: { matchLabels: { app } } } }) as never

function makeLister(services: readonly KubeObject[], workload?: KubeObject): ObjectLister {
  return {
    ...NO_OBJECTS,
    list: (() => services) as ObjectLister['list'],
    get: ((_ref, key) => (key === 'default/web-1' ? workload : undefined)) as ObjectLister['get'],
  }
}

test.each<[string, object, ObjectLister, number[], number[] | undefined]>([
  ['a Service selects the Pod', {}, makeLister([service({ app: 'web' })]), [4, 3, 2, 1], [44, 66, 77, 100]],
  [
    'a ReplicaSet owns the Pod',
    { ownerReferences: [REPLICA_SET_OWNER] },
    makeLister([], replicaSet('web')),
    [1, 0],
    [66, 100],
  ],
  ['no existing Pods', {}, makeLister([service({ app: 'web' })]), [0, 0], [100, 100]],
  ['the Service selects other Pods', {}, makeLister([service({ app: 'db' })]), [1, 0], undefined],
  [
    'the Service is in another namespace',
    {},
    makeLister([service({ app: 'web' }, 'red')]),
    [1, 0],
    undefined,
  ],
  ['the Service has no selector', {}, makeLister([service(undefined as never)]), [1, 0], undefined],
  [
    'the owning ReplicaSet was deleted',
    { ownerReferences: [REPLICA_SET_OWNER] },
    makeLister([]),
    [1, 0],
    undefined,
  ],
  ['the ReplicaSet does not own the Pod', {}, makeLister([], replicaSet('web')), [1, 0], undefined],
])('default constraints: %s', (_name, overrides, objects, counts, expected) => {
  expect(runScore(makeAppPod('web', [], overrides), makeNodes(counts), undefined, objects)).toEqual(expected)
})

test('explicit constraints disable the default ones', () => {
  const objects = makeLister([service({ app: 'web' })])
  expect(
    runScore(makeAppPod('web', [hardConstraint('zone')]), makeNodes([1, 0]), undefined, objects),
  ).toBeUndefined()
})

test('default constraints score zones and nodes, and include nodes without a zone', () => {
  const objects = makeLister([service({ app: 'web' })])
  const zones = ['one', 'one', 'two', 'two', 'three', undefined]
  const counts = [1, 0, 0, 0, 0, 0]
  const nodes = zones.map((zone, index) =>
    makeNode(`n${index}`)
      .labels({
        [HOSTNAME]: `n${index}`,
        ...(zone === undefined ? {} : { 'topology.kubernetes.io/zone': zone }),
      })
      .info(...Array.from({ length: counts[index] ?? 0 }, () => makeAppPod('web'))),
  )
  // Calculated by hand. The raw score is (Pods on the node × ln 8 + 2) + (Pods in the zone × ln 6 + 4).
  expect(runScore(makeAppPod('web'), nodes, undefined, objects)).toEqual([20, 40, 60, 60, 60, 100])
})

test('requeues a Pod on events that change the match counts or the topology domains', () => {
  const pod = makeAppPod('web', [hardConstraint('zone')]).pod
  const hint = (event: ClusterEvent): unknown => podTopologySpread.queueingHint?.(pod, event)
  const [webPod, dbPod] = [makeAppPod('web').pod, makeAppPod('db').pod]
  const [unlabeledNode, zonedNode] = [makeNode('a').node, makeNode('a').labels({ zone: 'one' }).node]
  const updateEvent = (node: Node, previous: Node, change: NodeChange): ClusterEvent => ({
    resource: 'node',
    action: 'update',
    node,
    previous,
    changes: [change],
  })
  const queueEvents: readonly ClusterEvent[] = [
    { resource: 'assigned-pod', action: 'delete', pod: webPod },
    { resource: 'assigned-pod', action: 'update', pod: dbPod, previous: webPod },
    { resource: 'node', action: 'add', node: zonedNode },
    { resource: 'gone-node', action: 'delete', node: zonedNode },
    updateEvent(zonedNode, unlabeledNode, 'labels'),
    updateEvent(zonedNode, zonedNode, 'taints'),
  ]
  const skipEvents: readonly ClusterEvent[] = [
    { resource: 'assigned-pod', action: 'delete', pod: dbPod },
    { resource: 'assigned-pod', action: 'update', pod: webPod, previous: webPod },
    { resource: 'node', action: 'add', node: unlabeledNode },
    { resource: 'gone-node', action: 'delete', node: unlabeledNode },
    updateEvent(zonedNode, zonedNode, 'allocatable'),
    updateEvent(unlabeledNode, unlabeledNode, 'taints'),
  ]
  expect(queueEvents.map(hint)).toEqual(queueEvents.map(() => 'queue'))
  expect(skipEvents.map(hint)).toEqual(skipEvents.map(() => 'skip'))
})

test('skips a Pod with no explicit or default constraints', () => {
  const pod = makeAppPod('web').info
  const snapshot = makeSnapshot([])
  expect(podTopologySpread.preFilter?.(pod, snapshot).status?.code).toBe('Skip')
  expect(podTopologySpread.preScore?.(pod, snapshot, []).status?.code).toBe('Skip')
})

test.each([1, 2, 3, 7, 5002])('deterministicLog(%i) matches Math.log', (x) =>
  expect(deterministicLog(x)).toBeCloseTo(Math.log(x), 12),
)

// Tests the decisions and failure messages of a scheduling cycle with the default profile.

import { expect, test } from 'vitest'
import { defaultPlugins } from '../plugins/index.ts'
import type { NodeBuilder, PodBuilder } from '../testing/builders.ts'
import { makeNode, makePod, makeSnapshot } from '../testing/builders.ts'
import type { CycleResult } from './cycle.ts'
import { numFeasibleNodesToFind, runSchedulingCycle, selectHost } from './cycle.ts'
import type { SchedulableNode } from './node-info.ts'
import { createFramework } from './registry.ts'

const framework = createFramework(defaultPlugins)

function runCycle(
  pod: PodBuilder,
  nodes: readonly SchedulableNode[],
  start = 0,
  random = () => 0.5,
): CycleResult {
  return runSchedulingCycle(framework, {
    includeTables: true,
    pod: pod.info,
    snapshot: makeSnapshot(nodes),
    nodeNames: nodes.map((node) => node.name),
    startIndex: start,
    percentageOfNodesToScore: null,
    random,
    attempt: 1,
    trigger: 'PodAdd',
    queuedMicros: 0,
    nominatedNodeName: null,
  })
}

const makeTaintedNode = (name: string): NodeBuilder =>
  makeNode(name).taints({ key: 'a', value: '', effect: 'NoSchedule' })
const makeFullNode = (name: string): SchedulableNode =>
  makeNode(name).info(makePod(`on-${name}`).request('cpu', '4'))

test.each<[string, PodBuilder, readonly SchedulableNode[], string]>([
  [
    'one tainted node and two full nodes',
    makePod('p').request('cpu', '1'),
    [makeTaintedNode('a').info(), makeFullNode('b'), makeFullNode('c')],
    '0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu. no new claims to deallocate, preemption: 0/3 nodes are available: 1 Preemption is not helpful for scheduling, 2 No preemption victims found for incoming pod.',
  ],
  [
    'all nodes are tainted',
    makePod('p'),
    [makeTaintedNode('a').info(), makeTaintedNode('b').info()],
    '0/2 nodes are available: 2 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/2 nodes are available: 2 Preemption is not helpful for scheduling.',
  ],
  [
    'the Pod is larger than any node',
    makePod('p').request('cpu', '100').request('memory', '100Gi'),
    [makeNode('a').info()],
    '0/1 nodes are available: 1 Insufficient cpu, 1 Insufficient memory. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.',
  ],
  [
    'preemptionPolicy Never',
    makePod('p').request('cpu', '1').spec({ preemptionPolicy: 'Never' }),
    [makeFullNode('a')],
    '0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: not eligible due to preemptionPolicy=Never.',
  ],
  ['no nodes', makePod('p'), [], 'no nodes available to schedule pods'],
  [
    'node affinity to a node that does not exist',
    makePod('p').affinity({
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['z'] }] }],
        },
      },
    }),
    [makeNode('a').info()],
    "0/1 nodes are available: 1 node(s) didn't satisfy plugin(s) [NodeAffinity]. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.",
  ],
])('failure message: %s', (_name, pod, nodes, text) => {
  const { decision } = runCycle(pod, nodes)
  expect(decision.message).toBe(text)
  expect(decision.chosen).toBeNull()
})

test('the decision records every filter result and score', () => {
  const small = makeNode('small').allocatable({ cpu: '1' })
  const nodes = [makeTaintedNode('a').info(), makeNode('b').info(), small.info()]
  const { decision, unschedulablePlugins, nextStartNodeIndex } = runCycle(
    makePod('p').request('cpu', '500m').request('memory', '1Gi'),
    nodes,
  )
  expect(decision).toMatchObject({
    allNodes: 3,
    evaluated: 3,
    feasible: 2,
    nodes: ['a', 'b', 'small'],
    moreNodes: 0,
    skippedFilters: [
      'NodeAffinity',
      'NodePorts',
      'VolumeRestrictions',
      'VolumeBinding',
      'VolumeZone',
      'PodTopologySpread',
      'InterPodAffinity',
    ],
    rejectedBy: [decision.filters.indexOf('TaintToleration'), -1, -1],
    reasons: [['node(s) had untolerated taint(s)'], [], []],
    skippedScores: ['NodeAffinity', 'PodTopologySpread', 'InterPodAffinity'],
    totals: [null, 300 + 87 + 100, 300 + 68 + 81],
    ties: 1,
    chosen: 'b',
    message: '',
  })
  expect(decision.scores).toEqual([
    { plugin: 'TaintToleration', weight: 3, raw: [null, 0, 0], normalized: [null, 100, 100] },
    { plugin: 'NodeResourcesFit', weight: 1, raw: [null, 87, 68], normalized: [null, 87, 68] },
    {
      plugin: 'NodeResourcesBalancedAllocation',
      weight: 1,
      raw: [null, 100, 81],
      normalized: [null, 100, 81],
    },
    { plugin: 'ImageLocality', weight: 1, raw: [null, 0, 0], normalized: [null, 0, 0] },
  ])
  expect(unschedulablePlugins).toEqual(['TaintToleration'])
  expect(nextStartNodeIndex).toBe(0)
})

test('selects the only feasible node without scoring', () => {
  const { decision } = runCycle(makePod('p'), [makeTaintedNode('a').info(), makeNode('b').info()])
  expect(decision).toMatchObject({ chosen: 'b', scores: [], totals: [] })
})

test('in a large cluster, the search stops early and the next one resumes there', () => {
  const nodes = Array.from({ length: 500 }, (_, i) => makeNode(`n${i}`).info())
  const first = runCycle(makePod('p'), nodes)
  expect(first.decision).toMatchObject({ evaluated: 230, feasible: 230, startNode: 'n0' })
  expect(first.decision.nodes.slice(0, 100)).toEqual(nodes.slice(0, 100).map((node) => node.name))
  expect(first.decision.nodes).toContain(first.decision.chosen)
  expect(first.nextStartNodeIndex).toBe(230)
  expect(runCycle(makePod('p'), nodes, first.nextStartNodeIndex).decision.startNode).toBe('n230')
})

test.each([
  [10, null, 10],
  [99, null, 99],
  [100, null, 100],
  [1000, null, 420],
  [5000, null, 500],
  [6000, null, 300],
  [1000, 0, 420],
  [1000, 40, 400],
  [1000, 100, 1000],
  [200, 1, 100],
])(
  'with %i nodes and percentageOfNodesToScore %s, searches for %i feasible nodes',
  (nodes, percentage, expected) => {
    expect(numFeasibleNodesToFind(nodes, percentage)).toBe(expected)
  },
)

test('breaks ties at random', () => {
  const draws = [0.1, 0.9, 0.3]
  const selections = draws.map((draw) => selectHost([7, 9, 9, 3], () => draw))
  expect(selections.map(({ bestIndex }) => bestIndex)).toEqual([2, 1, 2])
  expect(selections[0]?.ties).toBe(2)
})

test('in a large cluster, the table lists the first evaluated nodes and the selected node', () => {
  const names = Array.from({ length: 250 }, (_, index) => `n${index}`)
  const nodes = names.map((name) => (name === 'n3' ? makeTaintedNode(name) : makeNode(name)).info())
  const { decision, nextStartNodeIndex } = runCycle(makePod('p'), nodes, 0, () => 0)
  // The search stops at 48% of the nodes, and a random value of 0 selects the last tied node.
  expect(decision).toMatchObject({ evaluated: 121, feasible: 120, ties: 120, chosen: 'n120', moreNodes: 20 })
  expect(nextStartNodeIndex).toBe(121)
  expect(decision.nodes).toEqual([...names.slice(0, 100), 'n120'])
  const taintFilterIndex = decision.filters.indexOf('TaintToleration')
  expect(decision.rejectedBy).toEqual(decision.nodes.map((name) => (name === 'n3' ? taintFilterIndex : -1)))
  expect(decision.totals.map((total) => total === null)).toEqual(decision.nodes.map((name) => name === 'n3'))
})

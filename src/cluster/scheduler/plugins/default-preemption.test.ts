// Tests which node and victims preemption selects, with condensed cases from upstream's preemption_test.go.
import { expect, test } from 'vitest'
import type { Affinity, Pod } from '../../api/objects.ts'
import { createCache, createSnapshot, setNode, setPod } from '../cache/cache.ts'
import { runSchedulingCycle } from '../framework/cycle.ts'
import { createFramework } from '../framework/registry.ts'
import { makeNode, makePod, PodBuilder } from '../testing/builders.ts'
import { defaultPlugins } from './index.ts'

/** `minute` is the Pod's start time. */
type RunningPod = readonly [name: string, node: string, cpu: string, priority: number, minute?: number]

function preempt(cpu: string, priority: number, runningPods: readonly RunningPod[]): string {
  const pods = runningPods.map(([name, nodeName, request, podPriority, minute = 0]) => {
    const { pod } = makePod(name).request('cpu', request).spec({ nodeName, priority: podPriority })
    const startTime = `2026-01-01T00:${String(minute).padStart(2, '0')}:00Z`
    return { ...pod, status: { ...pod.status, startTime } }
  })
  return runPreemption(makePod('taker').request('cpu', cpu).spec({ priority }), pods)
}

const HOSTNAME = 'kubernetes.io/hostname'

/** Returns the nomination as `node: victims`, or `nobody` if no Pod is preempted. */
function runPreemption(
  preemptor: PodBuilder,
  pods: readonly Pod[],
  nominatedNodeName: string | null = null,
): string {
  const cache = createCache()
  for (const name of ['a', 'b']) setNode(cache, makeNode(name).labels({ [HOSTNAME]: name, zone: 'one' }).node)
  for (const pod of pods) setPod(cache, pod)
  const { nomination } = runSchedulingCycle(createFramework(defaultPlugins), {
    pod: preemptor.info,
    snapshot: createSnapshot(cache, () => pods),
    nodeNames: ['a', 'b'],
    startIndex: 0,
    percentageOfNodesToScore: null,
    random: () => 0,
    attempt: 1,
    trigger: 'PodAdd',
    queuedMicros: 0,
    nominatedNodeName,
    includeTables: false,
  })
  if (!nomination) return 'nobody'
  return `${nomination.node}: ${nomination.victims.map(({ metadata }) => metadata.name).join(' ')}`
}

test.each<
  [title: string, cpu: string, priority: number, runningPods: readonly RunningPod[], expected: string]
>([
  [
    'does not preempt Pods of equal or higher priority',
    '3',
    5,
    [
      ['x', 'a', '3', 5],
      ['y', 'b', '3', 9],
    ],
    'nobody',
  ],
  [
    'preempts no more Pods than necessary',
    '2',
    9,
    [
      ['x', 'a', '1', 1],
      ['y', 'a', '2', 2],
      ['z', 'b', '4', 9],
    ],
    'a: x',
  ],
  [
    'preempts the lower-priority Pod of two',
    '2',
    9,
    [
      ['x', 'a', '2', 1],
      ['y', 'a', '2', 2],
      ['z', 'b', '4', 9],
    ],
    'a: x',
  ],
  [
    'prefers the node with the lowest maximum victim priority',
    '4',
    9,
    [
      ['x', 'a', '4', 5],
      ['y', 'b', '2', 3],
      ['z', 'b', '2', 4],
    ],
    'b: z y',
  ],
  [
    'prefers the node with fewer victims',
    '4',
    9,
    [
      ['x', 'a', '2', 3],
      ['y', 'a', '2', 3],
      ['z', 'b', '4', 3],
    ],
    'b: z',
  ],
  [
    'prefers the node whose victim started last',
    '4',
    9,
    [
      ['x', 'a', '4', 3, 1],
      ['y', 'b', '4', 3, 2],
    ],
    'b: y',
  ],
  [
    'preempts nothing if the Pod still would not fit',
    '5',
    9,
    [
      ['x', 'a', '4', 3],
      ['y', 'b', '4', 3],
    ],
    'nobody',
  ],
])('%s', (_title, cpu, priority, runningPods, expected) => {
  expect(preempt(cpu, priority, runningPods)).toBe(expected)
})

test('waits for a terminating victim only if the Pod can still run on the nominated node', () => {
  const { pod } = makePod('x').request('cpu', '4').onNode('a')
  const victim: Pod = {
    ...pod,
    metadata: { ...pod.metadata, deletionTimestamp: '2026-01-01T00:01:00Z' },
    status: { conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'PreemptionByScheduler' }] },
  }
  const pods = [victim, makePod('y').request('cpu', '4').onNode('b').pod]
  const preemptor = makePod('high').request('cpu', '4').priority(9)
  expect(runPreemption(preemptor, pods, 'a')).toBe('nobody')
  expect(runPreemption(preemptor.nodeSelector({ [HOSTNAME]: 'b' }), pods, 'a')).toBe('b: y')
})

const requiredTerms = (app: string, topologyKey: string) => ({
  requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey, labelSelector: { matchLabels: { app } } }],
})
const antiAffinity = (app: string, topologyKey: string): Affinity => ({
  podAntiAffinity: requiredTerms(app, topologyKey),
})
const spreadSpec: Pod['spec'] = {
  containers: [],
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: HOSTNAME,
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'web' } },
    },
  ],
}

type LabeledPod = readonly [name: string, app: string, node: string, priority: number, affinity?: Affinity]

test.each<[title: string, spec: Partial<Pod['spec']>, runningPods: readonly LabeledPod[], expected: string]>([
  [
    'preempts only the Pods that violate the anti-affinity of the preemptor',
    { affinity: antiAffinity('web', HOSTNAME) },
    [
      ['x', 'web', 'a', 1],
      ['y', 'db', 'a', 1],
      ['z', 'web', 'b', 9],
    ],
    'a: x',
  ],
  [
    'preempts a Pod whose anti-affinity matches the preemptor',
    {},
    [
      ['x', 'db', 'a', 1, antiAffinity('taker', HOSTNAME)],
      ['y', 'db', 'b', 9, antiAffinity('taker', HOSTNAME)],
    ],
    'a: x',
  ],
  [
    'preempts nothing if a conflicting Pod remains on another node in the zone',
    { affinity: antiAffinity('web', 'zone') },
    [
      ['x', 'web', 'a', 1],
      ['y', 'web', 'b', 1],
    ],
    'nobody',
  ],
  [
    'preempts nothing if the preemptor requires affinity to a lower-priority Pod',
    { affinity: { ...antiAffinity('web', HOSTNAME), podAffinity: requiredTerms('db', HOSTNAME) } },
    [
      ['x', 'web', 'a', 1],
      ['y', 'db', 'a', 1],
    ],
    'nobody',
  ],
  [
    'preempts enough Pods to satisfy a topology spread constraint',
    { ...spreadSpec, affinity: antiAffinity('db', HOSTNAME) },
    [
      ['u', 'web', 'a', 1],
      ['v', 'web', 'a', 2],
      ['w', 'web', 'a', 3],
      ['x', 'cache', 'a', 1],
      ['y', 'web', 'b', 9],
      ['z', 'db', 'b', 9],
    ],
    'a: v u',
  ],
])('%s', (_title, spec, runningPods, expected) => {
  const pods = runningPods.map(([name, app, nodeName, priority, affinity]) => {
    const { pod } = makePod(name).spec({
      nodeName,
      priority,
      ...(affinity === undefined ? {} : { affinity }),
    })
    return { ...pod, metadata: { ...pod.metadata, labels: { app } } }
  })
  const { pod } = makePod('taker').spec({ ...spec, priority: 5 })
  const app = spec.topologySpreadConstraints === undefined ? 'taker' : 'web'
  const preemptor = new PodBuilder({ ...pod, metadata: { ...pod.metadata, labels: { app } } })
  expect(runPreemption(preemptor, pods)).toBe(expected)
})

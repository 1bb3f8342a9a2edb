// Checks the documented formula, replicas × current / target, and the conservative handling of Pods without
// metrics.
import { expect, test } from 'vitest'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { Pod } from '../../api/objects.ts'
import { makePod } from '../testing/builders.ts'
import type { ResourceMetricTarget } from './replica-calculator.ts'
import { calculateReplicas } from './replica-calculator.ts'

const MINUTE = 60_000_000
const NOW = 60 * MINUTE
const TARGET_50_PERCENT: ResourceMetricTarget = {
  resource: 'cpu',
  container: '',
  utilization: 50,
  average: 0,
  tolerance: { up: 0.1, down: 0.1 },
}
const TARGET_100M: ResourceMetricTarget = { ...TARGET_50_PERCENT, utilization: undefined, average: 100 }

/** A `new` Pod started recently and isn't ready yet. A `leaving` Pod is terminating. */
type PodState = 'ready' | 'pending' | 'new' | 'failed' | 'leaving'

/** Each Pod requests 200m of CPU. */
function makePodInState(podState: PodState, i: number): Pod {
  const requests = { requests: { cpu: '200m', memory: '100Mi' } }
  const pod = makePod(`p${i}`)
    .running(podState !== 'new')
    .spec({ containers: [{ name: 'web', image: 'nginx', resources: requests }] })
    .status({ startTime: formatTime(podState === 'new' ? NOW - MINUTE : 0) })
  if (podState === 'pending') pod.status({ phase: 'Pending' })
  if (podState === 'failed') pod.status({ phase: 'Failed' })
  return (podState === 'leaving' ? pod.meta({ deletionTimestamp: formatTime(NOW) }) : pod).build()
}

/** `cpu` is undefined for a Pod without metrics. */
type Load = readonly (readonly [podState: PodState, cpu: number | undefined])[]

function calculateForLoad(target: ResourceMetricTarget, load: Load) {
  const pods = load.map(([podState], i) => makePodInState(podState, i))
  const podMetrics = new Map(
    load.flatMap(([, cpu], i) =>
      cpu === undefined ? [] : [[`uid-of-p${i}`, [['web', { cpu, memory: 0 }]]] as const],
    ),
  )
  return calculateReplicas(target, load.length, pods, podMetrics, NOW)
}

test.each<[string, ResourceMetricTarget, Load, number, number | undefined]>([
  ['doubles the replicas at twice the target utilization', TARGET_50_PERCENT, [['ready', 200]], 2, 100],
  ['keeps the replicas at the target utilization', TARGET_50_PERCENT, [['ready', 100]], 1, 50],
  ['keeps the replicas within the tolerance', TARGET_50_PERCENT, [['ready', 110]], 1, 55],
  [
    'scales down at low utilization',
    TARGET_50_PERCENT,
    [
      ['ready', 20],
      ['ready', 20],
      ['ready', 20],
    ],
    1,
    10,
  ],
  ['scales to an average value target', TARGET_100M, [['ready', 250]], 3, undefined],
  [
    'counts a pending Pod as idle when scaling up',
    TARGET_50_PERCENT,
    [
      ['ready', 210],
      ['pending', undefined],
    ],
    2,
    105,
  ],
  [
    'counts a new unready Pod as idle when scaling up',
    TARGET_50_PERCENT,
    [
      ['ready', 500],
      ['new', 10],
    ],
    5,
    250,
  ],
  [
    'counts a Pod without metrics as idle when scaling up',
    TARGET_50_PERCENT,
    [
      ['ready', 400],
      ['ready', undefined],
    ],
    4,
    200,
  ],
  [
    'counts a Pod without metrics as fully utilized when scaling down',
    TARGET_50_PERCENT,
    [
      ['ready', 10],
      ['ready', undefined],
    ],
    2,
    5,
  ],
  [
    'ignores failed and terminating Pods',
    TARGET_50_PERCENT,
    [
      ['ready', 200],
      ['failed', 0],
      ['leaving', 900],
    ],
    2,
    100,
  ],
])('%s', (_name, target, load, replicas, utilization) => {
  expect(calculateForLoad(target, load)).toMatchObject({ replicas, utilization })
})

test('returns an error if metrics or requests are missing', () => {
  expect(calculateForLoad(TARGET_50_PERCENT, [['ready', undefined]])).toEqual({
    error: 'unable to get metrics for resource cpu: no metrics returned from resource metrics API',
  })
  expect(calculateForLoad(TARGET_50_PERCENT, [['new', 10]])).toEqual({
    error: 'did not receive metrics for targeted pods (pods might be unready)',
  })
  expect(calculateForLoad({ ...TARGET_50_PERCENT, resource: 'gpu' }, [['ready', 10]])).toEqual({
    error: 'missing request for gpu in container web of Pod p0',
  })
})

test('a sidecar needs a request, but an ordinary init container does not', () => {
  const pod = makePodInState('ready', 0)
  const initContainers = [{ name: 'setup' }, { name: 'proxy', restartPolicy: 'Always' }]
  const pods = [{ ...pod, spec: { ...pod.spec, initContainers } }]
  const podMetrics = new Map([['uid-of-p0', [['web', { cpu: 100, memory: 0 }]]] as const])
  expect(calculateReplicas(TARGET_50_PERCENT, 1, pods, podMetrics, NOW)).toEqual({
    error: 'missing request for cpu in container proxy of Pod p0',
  })
})

test('resources other than CPU and memory have no metrics', () => {
  expect(calculateForLoad({ ...TARGET_100M, resource: 'ephemeral-storage' }, [['ready', 10]])).toEqual({
    error: 'did not receive metrics for targeted pods (pods might be unready)',
  })
})

// The autoscaler computes replicas × used / wanted, as the documentation does, and guesses with care for Pods without
// measurements.
import { expect, test } from 'vitest'
import { formatTime } from '../../../linux/encodings/time.ts'
import type { Pod } from '../../api/objects.ts'
import { makePod } from '../testing/builders.ts'
import type { Question } from './usage.ts'
import { needOf } from './usage.ts'

const MINUTE = 60_000_000
const NOW = 60 * MINUTE
const HALF: Question = {
  resource: 'cpu',
  container: '',
  utilization: 50,
  average: 0,
  tolerance: { up: 0.1, down: 0.1 },
}
const EACH_100M: Question = { ...HALF, utilization: undefined, average: 100 }

type Kind = 'ready' | 'pending' | 'new' | 'failed' | 'leaving'

/** Each requests 200m. */
function podOf(kind: Kind, i: number): Pod {
  const requests = { requests: { cpu: '200m', memory: '100Mi' } }
  const pod = makePod(`p${i}`)
    .running(kind !== 'new')
    .spec({ containers: [{ name: 'web', image: 'nginx', resources: requests }] })
    .status({ startTime: formatTime(kind === 'new' ? NOW - MINUTE : 0) })
  if (kind === 'pending') pod.status({ phase: 'Pending' })
  if (kind === 'failed') pod.status({ phase: 'Failed' })
  return (kind === 'leaving' ? pod.meta({ deletionTimestamp: formatTime(NOW) }) : pod).build()
}

/** Undefined: nobody has measured it. */
type Load = readonly (readonly [kind: Kind, cpu: number | undefined])[]

function needFor(question: Question, load: Load) {
  const pods = load.map(([kind], i) => podOf(kind, i))
  const measured = new Map(
    load.flatMap(([, cpu], i) =>
      cpu === undefined ? [] : [[`uid-of-p${i}`, [['web', { cpu, memory: 0 }]]] as const],
    ),
  )
  return needOf(question, load.length, pods, measured, NOW)
}

test.each<[string, Question, Load, number, number | undefined]>([
  ['twice what is wanted', HALF, [['ready', 200]], 2, 100],
  ['as much as is wanted', HALF, [['ready', 100]], 1, 50],
  ['a tenth more, which is near enough', HALF, [['ready', 110]], 1, 55],
  [
    'little',
    HALF,
    [
      ['ready', 20],
      ['ready', 20],
      ['ready', 20],
    ],
    1,
    10,
  ],
  ['an amount for each', EACH_100M, [['ready', 250]], 3, undefined],
  [
    'much, while another starts',
    HALF,
    [
      ['ready', 210],
      ['pending', undefined],
    ],
    2,
    105,
  ],
  [
    'much, while a new one is not ready',
    HALF,
    [
      ['ready', 500],
      ['new', 10],
    ],
    5,
    250,
  ],
  [
    'much, and one that was not measured',
    HALF,
    [
      ['ready', 400],
      ['ready', undefined],
    ],
    4,
    200,
  ],
  [
    'little, and one that was not measured',
    HALF,
    [
      ['ready', 10],
      ['ready', undefined],
    ],
    2,
    5,
  ],
  [
    'much, with some that do not count',
    HALF,
    [
      ['ready', 200],
      ['failed', 0],
      ['leaving', 900],
    ],
    2,
    100,
  ],
])('%s', (_name, question, load, replicas, utilization) => {
  expect(needFor(question, load)).toMatchObject({ replicas, utilization })
})

test('why nothing can be said', () => {
  expect(needFor(HALF, [['ready', undefined]])).toEqual({
    error: 'unable to get metrics for resource cpu: no metrics returned from resource metrics API',
  })
  expect(needFor(HALF, [['new', 10]])).toEqual({
    error: 'did not receive metrics for targeted pods (pods might be unready)',
  })
  expect(needFor({ ...HALF, resource: 'gpu' }, [['ready', 10]])).toEqual({
    error: 'missing request for gpu in container web of Pod p0',
  })
})

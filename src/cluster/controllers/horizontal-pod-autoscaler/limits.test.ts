// Rules limit the speed and size of an autoscaler's steps, as in the documentation's examples.
import { expect, test } from 'vitest'
import type { AutoscalerSpec } from '../../apiserver/autoscaler-spec/index.ts'
import { defaultAutoscaler } from '../../apiserver/autoscaler-spec/index.ts'
import type { History } from './limits.ts'
import { limited, NO_HISTORY, withChange } from './limits.ts'

const SECOND = 1_000_000
const NOW = 10_000 * SECOND

const specOf = (part: Partial<AutoscalerSpec> = {}): AutoscalerSpec =>
  defaultAutoscaler({ maxReplicas: 20, scaleTargetRef: { kind: 'Deployment', name: 'web' }, ...part })

const before = (seconds: number, count: number): History => ({
  ...NO_HISTORY,
  recommended: [{ count, at: NOW - seconds * SECOND }],
})

const perMinute = (type: string, value: number) => ({ policies: [{ type, value, periodSeconds: 60 }] })
const slowly = (type: string, value: number): AutoscalerSpec =>
  specOf({ behavior: { scaleDown: { stabilizationWindowSeconds: 0, ...perMinute(type, value) } } })

test.each<[string, AutoscalerSpec, number, number, History, number, string]>([
  ['up, as wanted', specOf(), 3, 5, NO_HISTORY, 5, 'DesiredWithinRange'],
  ['up, at most to four at first', specOf(), 1, 9, NO_HISTORY, 4, 'ScaleUpLimit'],
  ['up, at most to twice as many', specOf(), 6, 19, NO_HISTORY, 12, 'ScaleUpLimit'],
  ['up, at most to the maximum', specOf({ maxReplicas: 7 }), 6, 9, NO_HISTORY, 7, 'TooManyReplicas'],
  ['down, to the minimum', specOf({ minReplicas: 2 }), 6, 1, NO_HISTORY, 2, 'TooFewReplicas'],
  ['down, not while more was wanted of late', specOf(), 6, 1, before(299, 6), 6, 'DesiredWithinRange'],
  ['down, once that is over', specOf(), 6, 1, before(301, 6), 1, 'DesiredWithinRange'],
  ['down, by two Pods a minute', slowly('Pods', 2), 10, 1, NO_HISTORY, 8, 'ScaleDownLimit'],
  ['down, by a tenth a minute', slowly('Percent', 10), 10, 1, NO_HISTORY, 9, 'ScaleDownLimit'],
  [
    'down, no more in this minute',
    slowly('Pods', 2),
    8,
    1,
    withChange(NO_HISTORY, 10, 8, NOW - 30 * SECOND),
    8,
    'ScaleDownLimit',
  ],
  [
    'down, never',
    specOf({ behavior: { scaleDown: { selectPolicy: 'Disabled', stabilizationWindowSeconds: 0 } } }),
    10,
    1,
    NO_HISTORY,
    10,
    'ScaleDownLimit',
  ],
  [
    'up, only if it was wanted all the time',
    specOf({ behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } }),
    2,
    5,
    before(30, 3),
    3,
    'DesiredWithinRange',
  ],
  [
    'up, and never down because less was wanted before',
    specOf({ behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } }),
    5,
    8,
    before(30, 2),
    5,
    'DesiredWithinRange',
  ],
])('%s', (_name, spec, present, wanted, history, replicas, reason) => {
  const next = limited(spec, present, wanted, history, NOW)
  expect([next.replicas, next.limit.reason]).toEqual([replicas, reason])
})

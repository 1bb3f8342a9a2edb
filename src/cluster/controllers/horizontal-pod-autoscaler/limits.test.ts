// Checks that scaling rules limit the rate and size of each change, following the examples in the Kubernetes
// documentation.
import { expect, test } from 'vitest'
import type { AutoscalerSpec } from '../../api/groups/autoscaling.ts'
import { defaultAutoscaler } from '../../apiserver/autoscaler-spec/index.ts'
import type { ScalingHistory } from './limits.ts'
import { NO_HISTORY, normalizeDesiredReplicas, recordScaleEvent } from './limits.ts'

const SECOND = 1_000_000
const NOW = 10_000 * SECOND

const makeSpec = (overrides: Partial<AutoscalerSpec> = {}): AutoscalerSpec =>
  defaultAutoscaler({ maxReplicas: 20, scaleTargetRef: { kind: 'Deployment', name: 'web' }, ...overrides })

const historyWithRecommendation = (secondsAgo: number, count: number): ScalingHistory => ({
  ...NO_HISTORY,
  recommendations: [{ count, at: NOW - secondsAgo * SECOND }],
})

const perMinute = (type: string, value: number) => ({ policies: [{ type, value, periodSeconds: 60 }] })
const withScaleDownPolicy = (type: string, value: number): AutoscalerSpec =>
  makeSpec({ behavior: { scaleDown: { stabilizationWindowSeconds: 0, ...perMinute(type, value) } } })

test.each<[string, AutoscalerSpec, number, number, ScalingHistory, number, string]>([
  ['scales up to the desired count', makeSpec(), 3, 5, NO_HISTORY, 5, 'DesiredWithinRange'],
  ['limits scaling up from one replica to four', makeSpec(), 1, 9, NO_HISTORY, 4, 'ScaleUpLimit'],
  ['limits scaling up to double the current count', makeSpec(), 6, 19, NO_HISTORY, 12, 'ScaleUpLimit'],
  ['does not exceed maxReplicas', makeSpec({ maxReplicas: 7 }), 6, 9, NO_HISTORY, 7, 'TooManyReplicas'],
  ['does not go below minReplicas', makeSpec({ minReplicas: 2 }), 6, 1, NO_HISTORY, 2, 'TooFewReplicas'],
  [
    'does not scale down within the stabilization window',
    makeSpec(),
    6,
    1,
    historyWithRecommendation(299, 6),
    6,
    'DesiredWithinRange',
  ],
  [
    'scales down after the stabilization window',
    makeSpec(),
    6,
    1,
    historyWithRecommendation(301, 6),
    1,
    'DesiredWithinRange',
  ],
  [
    'scales down by two Pods per minute',
    withScaleDownPolicy('Pods', 2),
    10,
    1,
    NO_HISTORY,
    8,
    'ScaleDownLimit',
  ],
  [
    'scales down by ten percent per minute',
    withScaleDownPolicy('Percent', 10),
    10,
    1,
    NO_HISTORY,
    9,
    'ScaleDownLimit',
  ],
  [
    'does not scale down further within the same period',
    withScaleDownPolicy('Pods', 2),
    8,
    1,
    recordScaleEvent(NO_HISTORY, 10, 8, NOW - 30 * SECOND),
    8,
    'ScaleDownLimit',
  ],
  [
    'does not scale down if the policy is Disabled',
    makeSpec({ behavior: { scaleDown: { selectPolicy: 'Disabled', stabilizationWindowSeconds: 0 } } }),
    10,
    1,
    NO_HISTORY,
    10,
    'ScaleDownLimit',
  ],
  [
    'scales up only to the lowest recommendation in the window',
    makeSpec({ behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } }),
    2,
    5,
    historyWithRecommendation(30, 3),
    3,
    'DesiredWithinRange',
  ],
  [
    'scale-up stabilization never causes a scale-down',
    makeSpec({ behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } }),
    5,
    8,
    historyWithRecommendation(30, 2),
    5,
    'DesiredWithinRange',
  ],
])('%s', (_name, spec, current, desired, history, replicas, reason) => {
  const next = normalizeDesiredReplicas(spec, current, desired, history, NOW)
  expect([next.replicas, next.limit.reason]).toEqual([replicas, reason])
})

import { expect, test } from 'vitest'
import type { AutoscalerView } from '../../../../session/protocol/views.ts'
import { autoscalers } from '../../../i18n/en/autoscalers.ts'
import { formatFormula } from './formula-text.ts'

type Decision = Exclude<AutoscalerView['decision'], string>

const DOUBLING_DECISION: Decision = {
  resource: 'cpu',
  unit: 'percent',
  pods: 2,
  estimatedPods: 0,
  usage: 100,
  targetUsage: 50,
  result: 4,
  current: 2,
  desired: 4,
  rule: 'none',
  windowSeconds: 0,
  waitSeconds: 0,
}
const TARGET = { namespace: 'default', owner: 'Deployment/web' }
const MILLIBYTES_PER_MEBIBYTE = 1024 * 1024 * 1000

const formatDecision = (decision: AutoscalerView['decision']) =>
  formatFormula({ min: 1, max: 6, metricTarget: '50%', target: TARGET, history: [], decision }, autoscalers)

test.each<[Partial<Decision>, object]>([
  [
    {},
    {
      pods: '2',
      usage: '100%',
      target: '50%',
      result: '4',
      verdict: 'scales 2 → 4',
      reason: '',
      windowProgress: null,
    },
  ],
  [
    { unit: 'milli', usage: 300, targetUsage: 150 },
    { usage: '300m', target: '150m' },
  ],
  [
    {
      resource: 'memory',
      unit: 'milli',
      usage: 200 * MILLIBYTES_PER_MEBIBYTE,
      targetUsage: 100 * MILLIBYTES_PER_MEBIBYTE,
    },
    { resource: 'memory usage', usage: '200Mi', target: '100Mi' },
  ],
  [
    { current: 6, desired: 6, rule: 'stabilization', windowSeconds: 300, waitSeconds: 75 },
    { verdict: 'stays at 6', reason: 'scales down in 1:15', windowProgress: 0.75, state: 'steady' },
  ],
  [{ unit: 'percent' }, { resource: 'CPU utilization' }],
  [{ estimatedPods: 1 }, { reason: '1 Pod has no metrics yet' }],
])('formats a decision with %j', (overrides, expected) => {
  expect(formatDecision({ ...DOUBLING_DECISION, ...overrides })).toMatchObject(expected)
})

test('an autoscaler without metrics shows its target, and is failing only if there is an error', () => {
  expect(formatDecision('no-request')).toMatchObject({ usage: '<unknown>', target: '50%', state: 'failing' })
  expect(formatDecision('new')).toMatchObject({ usage: '<unknown>', state: 'new' })
})

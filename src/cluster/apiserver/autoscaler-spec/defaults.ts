// HorizontalPodAutoscaler defaults: a minimum of one replica, a target of 80% CPU utilization and, if
// `behavior` is set, the scaling rules. Models kubernetes/pkg/apis/autoscaling/v2/defaults.go.

import type { AutoscalerSpec, Behavior, MetricSpec, ScalingRules } from '../../api/groups/autoscaling.ts'
import { fillDefaults, withField } from '../strategy/defaulting.ts'

const DEFAULT_CPU_METRIC: MetricSpec = {
  type: 'Resource',
  resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } },
}
const HUNDRED_PERCENT_POLICY = { type: 'Percent', value: 100, periodSeconds: 15 } as const
const DEFAULT_SCALE_UP: ScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, HUNDRED_PERCENT_POLICY],
}
const DEFAULT_SCALE_DOWN: ScalingRules = { selectPolicy: 'Max', policies: [HUNDRED_PERCENT_POLICY] }

export function defaultAutoscaler(input: AutoscalerSpec): AutoscalerSpec {
  const spec = fillDefaults(input, { minReplicas: 1, metrics: [DEFAULT_CPU_METRIC] })
  return withField(spec, 'behavior', spec.behavior && defaultBehavior(spec.behavior))
}

const defaultBehavior = (behavior: Behavior): Behavior => {
  const { scaleUp = {}, scaleDown = {} } = behavior
  return withField(
    withField(behavior, 'scaleUp', fillDefaults(scaleUp, DEFAULT_SCALE_UP)),
    'scaleDown',
    fillDefaults(scaleDown, DEFAULT_SCALE_DOWN),
  )
}

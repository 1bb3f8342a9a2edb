// The `autoscaling` API group, in version 2, which is how the apiserver stores HorizontalPodAutoscalers.

import type * as autoscalingV2 from 'kubernetes-types/autoscaling/v2'
import type { Immutable, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'

export interface AutoscalerSpec
  extends Omit<Immutable<autoscalingV2.HorizontalPodAutoscalerSpec>, 'behavior'> {
  readonly behavior?: Behavior
}
export type AutoscalerStatus = Immutable<autoscalingV2.HorizontalPodAutoscalerStatus>
export type MetricSpec = Immutable<autoscalingV2.MetricSpec>
export type MetricStatus = Immutable<autoscalingV2.MetricStatus>
export type MetricTarget = Immutable<autoscalingV2.MetricTarget>
export type MetricValue = Immutable<autoscalingV2.MetricValueStatus>
export interface Behavior {
  readonly scaleUp?: ScalingRules
  readonly scaleDown?: ScalingRules
}
export interface ScalingRules extends Immutable<autoscalingV2.HPAScalingRules> {
  /** The fraction by which usage may differ from the target without triggering scaling. `100m` is 10%. */
  readonly tolerance?: string
}

export interface HorizontalPodAutoscaler extends StoredObject<'autoscaling/v2', 'HorizontalPodAutoscaler'> {
  readonly spec: AutoscalerSpec
  readonly status: AutoscalerStatus
}

export const AUTOSCALERS = resourceRef<HorizontalPodAutoscaler>(
  'autoscaling',
  'horizontalpodautoscalers',
  'HorizontalPodAutoscaler',
  true,
  'v2',
)

// HorizontalPodAutoscaler scales a workload to match its load. Models
// kubernetes/pkg/registry/autoscaling/horizontalpodautoscaler and its printer.
import { shallowMerge } from '../../../../simulator/json.ts'
import type { AutoscalerSpec } from '../../../api/groups/autoscaling.ts'
import { AUTOSCALERS } from '../../../api/groups/autoscaling.ts'
import {
  AUTOSCALING_V1_CONVERSION,
  defaultAutoscaler,
  formatHpaMetrics,
} from '../../autoscaler-spec/index.ts'
import type { AlternateKind } from '../../strategy/alternate-kind.ts'
import { withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export const horizontalPodAutoscalerKind = defineKind(AUTOSCALERS, {
  shortNames: ['hpa'],
  categories: ['all'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    textColumn('Reference'),
    textColumn('Targets'),
    textColumn('MinPods'),
    textColumn('MaxPods'),
    integerColumn('Replicas'),
    AGE_COLUMN,
  ],
  note: ({ spec, status }) => formatHpaMetrics(spec, status),
  applyDefaults: (autoscaler) =>
    withField(autoscaler, 'spec', defaultAutoscaler(autoscaler.spec ?? ({} as AutoscalerSpec))),
  prepareForCreate: (autoscaler) => shallowMerge(autoscaler, { status: { desiredReplicas: 0 } }),
  prepareForUpdate: (autoscaler, old) => shallowMerge(autoscaler, { status: old.status }),
  prepareForStatusUpdate: (autoscaler, old) => shallowMerge(autoscaler, { spec: old.spec }),
  hasLazyValidation: true,
  row: (autoscaler, now) => {
    const { metadata, spec, status } = autoscaler
    const { kind = '', name = '' } = spec.scaleTargetRef ?? {}
    return [
      metadata.name,
      `${kind}/${name}`,
      formatHpaMetrics(spec, status),
      String(spec.minReplicas ?? '<unset>'),
      String(spec.maxReplicas),
      status.currentReplicas ?? 0,
      ageOf(autoscaler, now),
    ]
  },
})

export const horizontalPodAutoscalerV1: AlternateKind = {
  definition: { ...horizontalPodAutoscalerKind, version: 'v1' },
  ...AUTOSCALING_V1_CONVERSION,
}

// Validates HorizontalPodAutoscalers. Models kubernetes/pkg/apis/autoscaling/validation.

import { validateAutoscaler } from '../../autoscaler-spec/validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import type { HorizontalPodAutoscaler } from './definition.ts'

export const horizontalPodAutoscalerValidation: Partial<KindValidation<HorizontalPodAutoscaler>> = {
  validate: ({ spec }) => validateAutoscaler(spec),
  validateUpdate: ({ spec }) => validateAutoscaler(spec),
}

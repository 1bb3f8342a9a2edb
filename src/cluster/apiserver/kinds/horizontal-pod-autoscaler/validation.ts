// Validates HorizontalPodAutoscalers. Models kubernetes/pkg/apis/autoscaling/validation.

import type { HorizontalPodAutoscaler } from '../../../api/groups/autoscaling.ts'
import { validateAutoscaler } from '../../autoscaler-spec/validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'

export const horizontalPodAutoscalerValidation: Partial<KindValidation<HorizontalPodAutoscaler>> = {
  validate: ({ spec }) => validateAutoscaler(spec),
  validateUpdate: ({ spec }) => validateAutoscaler(spec),
}

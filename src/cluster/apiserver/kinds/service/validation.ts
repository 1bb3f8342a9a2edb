// Validates Services. Models kubernetes/pkg/apis/core/validation.

import type { Service } from '../../../api/objects.ts'
import { validateService, validateServiceUpdate } from '../../service-spec/index.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'

export const serviceValidation: Partial<KindValidation<Service>> = {
  validate: (service) => validateService(service),
  validateUpdate: (service, old) => validateServiceUpdate(service, old),
}

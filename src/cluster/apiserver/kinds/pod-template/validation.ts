// Validates PodTemplates. Models kubernetes/pkg/apis/core/validation.

import { FieldPath } from '../../../api/schema/field-errors.ts'
import { validatePodTemplate } from '../../pod-spec/validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import type { PodTemplate } from './types.ts'

export const podTemplateValidation: Partial<KindValidation<PodTemplate>> = {
  validate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
  validateUpdate: ({ template }) => validatePodTemplate(template, FieldPath.root('template')),
}

// Validates RuntimeClasses. Models kubernetes/pkg/apis/node/validation.

import { isDNS1123Label } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath } from '../../../api/schema/field-errors.ts'
import { validateLabels } from '../../../api/selectors/label-selector.ts'
import { validateTolerations } from '../../pod-spec/placement-validation.ts'
import { validateResources } from '../../pod-spec/resources-validation.ts'
import { validateFormat, validateNoDuplicates } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateImmutableFields } from '../../strategy/object-meta.ts'
import type { RuntimeClass } from './definition.ts'

function validateRuntimeClass(object: RuntimeClass, old?: RuntimeClass): readonly FieldError[] {
  const { handler, overhead, scheduling: { nodeSelector, tolerations = [] } = {} } = object
  const path = FieldPath.root('scheduling')
  return [
    ...validateFormat(handler, isDNS1123Label, FieldPath.root('handler')),
    ...validateImmutableFields(object, old, ['handler'], FieldPath.EMPTY),
    ...validateResources({ limits: overhead?.podFixed ?? {} }, FieldPath.root('overhead')),
    ...validateLabels(nodeSelector, path.child('nodeSelector')),
    ...validateTolerations(tolerations, path.child('tolerations', 'tolerations')),
    ...validateNoDuplicates(
      tolerations.map(({ key, operator, value, effect }) => [key, operator, value, effect].join()),
      path.child('tolerations'),
    ),
  ]
}

export const runtimeClassValidation: Partial<KindValidation<RuntimeClass>> = {
  validate: validateRuntimeClass,
  validateUpdate: validateRuntimeClass,
}

// Validates CSIStorageCapacities. Models kubernetes/pkg/apis/storage/validation.

import { isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, invalid } from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import { validateFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateImmutableFields } from '../../strategy/object-meta.ts'
import type { CSIStorageCapacity } from './definition.ts'

const validateCsiStorageCapacity = (
  object: CSIStorageCapacity,
  old?: CSIStorageCapacity,
): readonly FieldError[] => [
  ...validateLabelSelector(object.nodeTopology ?? {}, FieldPath.root('nodeTopology')),
  ...validateFormat(object.storageClassName, isDNS1123Subdomain, FieldPath.root('storageClassName')),
  ...(String(object.capacity).startsWith('-')
    ? [invalid(FieldPath.root('capacity'), object.capacity, 'must be greater than or equal to 0')]
    : []),
  ...validateImmutableFields(object, old, ['nodeTopology', 'storageClassName'], FieldPath.EMPTY),
]

export const csiStorageCapacityValidation: Partial<KindValidation<CSIStorageCapacity>> = {
  validate: validateCsiStorageCapacity,
  validateUpdate: validateCsiStorageCapacity,
}

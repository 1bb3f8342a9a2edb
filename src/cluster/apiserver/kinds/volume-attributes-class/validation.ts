// Validates VolumeAttributesClasses. Models kubernetes/pkg/apis/storage/validation.

import { isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, required } from '../../../api/schema/field-errors.ts'
import { validateRequiredFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateImmutableFields } from '../../strategy/object-meta.ts'
import type { VolumeAttributesClass } from './definition.ts'

function validateVolumeAttributesClass(
  object: VolumeAttributesClass,
  old?: VolumeAttributesClass,
): readonly FieldError[] {
  const { driverName, parameters } = object
  return [
    ...validateRequiredFormat(
      driverName,
      (name) => isQualifiedName(name.toLowerCase()),
      FieldPath.root('driverName'),
    ),
    ...(parameters === undefined
      ? [required(FieldPath.root('parameters'), 'must contain at least one key/value pair')]
      : []),
    ...validateImmutableFields(object, old, ['driverName', 'parameters'], FieldPath.EMPTY),
  ]
}

export const volumeAttributesClassValidation: Partial<KindValidation<VolumeAttributesClass>> = {
  validate: validateVolumeAttributesClass,
  validateUpdate: validateVolumeAttributesClass,
}

// Validates ControllerRevisions. Models kubernetes/pkg/apis/apps/validation.

import type { ControllerRevision } from '../../../api/groups/apps.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, required, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'

export const controllerRevisionValidation: Partial<KindValidation<ControllerRevision>> = {
  validate,
  validateUpdate: (object, old) => [
    ...validate(object),
    ...validateImmutableField(object.data, old.data, FieldPath.root('data')),
  ],
}

function validate({ data, revision }: ControllerRevision): FieldError[] {
  const errors = validateNonnegativeField(revision, FieldPath.root('revision'))
  return data === undefined ? [required(FieldPath.root('data'), 'data is mandatory'), ...errors] : errors
}

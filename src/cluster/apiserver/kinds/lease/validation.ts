// Validates Leases. Models kubernetes/pkg/apis/coordination/validation.

import type { Lease } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { invalid, validateNonnegativeField } from '../../../api/schema/field-errors.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'

export const leaseValidation: Partial<KindValidation<Lease>> = {
  validate: validateLease,
  validateUpdate: validateLease,
}

function validateLease({ spec }: Lease): FieldError[] {
  const duration = spec.leaseDurationSeconds
  const errors: FieldError[] = []
  if (duration !== undefined && duration <= 0) {
    errors.push(invalid(SPEC.child('leaseDurationSeconds'), duration, 'must be greater than 0'))
  }
  return [...errors, ...validateNonnegativeField(spec.leaseTransitions, SPEC.child('leaseTransitions'))]
}

// Lease. Models kubernetes/pkg/registry/coordination/lease and ValidateLeaseSpec.

import type { Lease } from '../../api/objects.ts'
import { LEASES } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { invalid, isNonNegative } from '../../api/schema/field-errors.ts'
import { change } from '../strategy/fill.ts'
import { defineKind, SPEC } from '../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, text } from './shared/columns.ts'

export const leaseKind = defineKind(LEASES, {
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  columns: [NAME_COLUMN, text('Holder'), AGE_COLUMN],
  applyDefaults: (lease) => change(lease, 'spec', lease.spec ?? {}),
  validate: validateLease,
  validateUpdate: validateLease,
  row: (lease, now) => [lease.metadata.name, lease.spec.holderIdentity ?? '', ageOf(lease, now)],
})

function validateLease({ spec }: Lease): FieldError[] {
  const duration = spec.leaseDurationSeconds
  const errors: FieldError[] = []
  if (duration !== undefined && duration <= 0) {
    errors.push(invalid(SPEC.child('leaseDurationSeconds'), duration, 'must be greater than 0'))
  }
  return [...errors, ...isNonNegative(spec.leaseTransitions, SPEC.child('leaseTransitions'))]
}

// Lease. Models kubernetes/pkg/registry/coordination/lease.

import { LEASES } from '../../../api/resources.ts'
import { withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { leaseValidation } from './validation.ts'

export const leaseKind = defineKind(LEASES, {
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  columns: [NAME_COLUMN, textColumn('Holder'), AGE_COLUMN],
  applyDefaults: (lease) => withField(lease, 'spec', lease.spec ?? {}),
  ...leaseValidation,
  row: (lease, now) => [lease.metadata.name, lease.spec.holderIdentity ?? '', ageOf(lease, now)],
})

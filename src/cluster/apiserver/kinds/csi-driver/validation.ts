// Validates CSIDrivers. Models kubernetes/pkg/apis/storage/validation.

import type { FieldError } from '../../../api/schema/field-errors.ts'
import { invalid } from '../../../api/schema/field-errors.ts'
import type { CSIDriver } from '../../../api/volumes/disks.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateInRange,
  validateNoDuplicates,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableFields } from '../../strategy/object-meta.ts'

function validateCsiDriver({ spec }: CSIDriver, old?: CSIDriver): readonly FieldError[] {
  const { fsGroupPolicy, volumeLifecycleModes = [], tokenRequests = [] } = spec
  const { nodeAllocatableUpdatePeriodSeconds: period } = spec as {
    readonly nodeAllocatableUpdatePeriodSeconds?: number
  }
  const tokenRequestsPath = SPEC.child('tokenRequests')
  return [
    ...validateEnumIfSet(
      fsGroupPolicy,
      ['File', 'None', 'ReadWriteOnceWithFSType'],
      SPEC.child('fsGroupPolicy'),
    ),
    ...volumeLifecycleModes.flatMap((mode) =>
      validateEnumIfSet(mode, ['Persistent', 'Ephemeral'], SPEC.child('volumeLifecycleModes')),
    ),
    ...validateNoDuplicates(
      tokenRequests.map(({ audience = '' }) => audience),
      tokenRequestsPath,
      'audience',
    ),
    ...validateEach(tokenRequests, tokenRequestsPath, ({ expirationSeconds }, itemPath) =>
      validateInRange(expirationSeconds, 600, 2 ** 32, itemPath.child('expirationSeconds')),
    ),
    ...((period ?? 10) < 10
      ? [
          invalid(
            SPEC.child('nodeAllocatableUpdatePeriodSeconds'),
            period,
            'must be greater than or equal to 10 seconds',
          ),
        ]
      : []),
    ...validateImmutableFields(spec, old?.spec, ['attachRequired', 'volumeLifecycleModes'], SPEC),
  ]
}

export const csiDriverValidation: Partial<KindValidation<CSIDriver>> = {
  validate: validateCsiDriver,
  validateUpdate: validateCsiDriver,
}

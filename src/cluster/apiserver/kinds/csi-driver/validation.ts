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

const MIN_TOKEN_SECONDS = 600
const MAX_TOKEN_SECONDS = 2 ** 32
const MIN_UPDATE_PERIOD_SECONDS = 10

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
      validateInRange(
        expirationSeconds,
        MIN_TOKEN_SECONDS,
        MAX_TOKEN_SECONDS,
        itemPath.child('expirationSeconds'),
      ),
    ),
    ...(typeof period === 'number' && period < MIN_UPDATE_PERIOD_SECONDS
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

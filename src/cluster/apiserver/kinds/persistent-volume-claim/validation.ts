// Validates PersistentVolumeClaims. Models kubernetes/pkg/apis/core/validation.

import { compareQuantities, mustParseQuantity } from '../../../api/formats/quantity.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { forbidden } from '../../../api/schema/field-errors.ts'
import { equalAs } from '../../../api/schema/typed-equality.ts'
import type { ClaimSpec, PersistentVolumeClaim } from '../../../api/volumes/objects.ts'
import { validateClaimSpec } from '../../pod-spec/claim-spec.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'

const IMMUTABLE_SPEC_MESSAGE =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

export const persistentVolumeClaimValidation: Partial<KindValidation<PersistentVolumeClaim>> = {
  validate: ({ spec }) => validateClaimSpec(spec, SPEC),
  validateUpdate: (claim, old) => [
    ...validateClaimSpec(claim.spec, SPEC),
    ...validateClaimUpdate(claim, old),
  ],
}

const sizeOf = ({ resources }: ClaimSpec): string | undefined => resources?.requests?.storage

const compareSizes = (a = '0', b = '0'): number =>
  compareQuantities(mustParseQuantity(a), mustParseQuantity(b))

const maskSize = (spec: ClaimSpec): ClaimSpec => ({
  ...spec,
  resources: { ...spec.resources, requests: { ...spec.resources?.requests, storage: '' } },
})

/**
 * `volumeName` and `storageClassName` can be set once. A bound claim can also change its requested size and
 * attributes class.
 */
function validateClaimUpdate({ spec }: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldError[] {
  const isBound = old.status.phase === 'Bound'
  const sizeChange = compareSizes(sizeOf(spec), sizeOf(old.spec))
  const maskMutableFields = (claimSpec: ClaimSpec): ClaimSpec => ({
    ...(isBound ? maskSize(claimSpec) : claimSpec),
    ...((old.spec.volumeName ?? '') === '' ? { volumeName: '' } : {}),
    ...(old.spec.storageClassName === undefined ? { storageClassName: '' } : {}),
    ...(isBound ? { volumeAttributesClassName: '' } : {}),
  })
  const errors = equalAs('PersistentVolumeClaimSpec', maskMutableFields(spec), maskMutableFields(old.spec))
    ? []
    : [forbidden(SPEC, IMMUTABLE_SPEC_MESSAGE)]
  // The requested size may shrink only if it stays above the claim's actual capacity.
  if (sizeChange < 0 && compareSizes(sizeOf(spec), old.status.capacity?.storage) <= 0) {
    const storagePath = SPEC.child('resources').child('requests').child('storage')
    errors.push(forbidden(storagePath, 'field can not be less than status.capacity'))
  }
  return errors
}

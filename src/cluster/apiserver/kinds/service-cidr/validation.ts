// Validates ServiceCIDRs. Models kubernetes/pkg/apis/networking/validation.

import { isCIDR, isValidCIDR, splitCIDR } from '../../../api/formats/ip-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { invalid, required } from '../../../api/schema/field-errors.ts'
import { validateEach, validateFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import { hasDuplicateIPFamily } from '../shared/ip-families.ts'
import type { ServiceCIDR } from './definition.ts'

function validateServiceCidr(
  { spec: { cidrs = [] } = {} }: ServiceCIDR,
  old?: ServiceCIDR,
): readonly FieldError[] {
  const path = SPEC.child('cidrs')
  if (cidrs.length === 0) return [required(path, 'at least one CIDR required')]
  const errors = validateEach(cidrs, path, (cidr, itemPath, index) => {
    if (!isCIDR(cidr)) return validateFormat(cidr, isValidCIDR, itemPath)
    const { host: hostBits } = splitCIDR(cidr)
    if (hostBits.includes('1'))
      return [invalid(itemPath, cidr, 'must not have bits set beyond the prefix length')]
    return validateImmutableField(cidr, old?.spec.cidrs?.[index] ?? cidr, itemPath)
  })
  if (hasDuplicateIPFamily(cidrs))
    errors.push(
      invalid(
        path,
        cidrs,
        'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64',
      ),
    )
  // An update may add a CIDR of the other IP family, but may not remove one.
  return cidrs.length < (old?.spec.cidrs?.length ?? 0)
    ? [...errors, invalid(path, cidrs, 'field is immutable')]
    : errors
}

export const serviceCidrValidation: Partial<KindValidation<ServiceCIDR>> = {
  validate: validateServiceCidr,
  validateUpdate: validateServiceCidr,
}

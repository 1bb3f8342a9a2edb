// Validates IPAddresses. Models kubernetes/pkg/apis/networking/validation.

import { isDNS1123Subdomain, isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { required } from '../../../api/schema/field-errors.ts'
import { validateFormatOrBlank, validateRequiredFormat } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'
import type { IPAddress } from './definition.ts'

function validateIpAddress({ spec = {} }: IPAddress, old?: IPAddress): readonly FieldError[] {
  const { parentRef: parent } = spec
  const path = SPEC.child('parentRef')
  if (old !== undefined) return validateImmutableField(parent, old.spec.parentRef, path)
  if (parent === undefined) return [required(path)]
  return [
    ...validateFormatOrBlank(parent.group, isDNS1123Subdomain, path.child('group')),
    ...validateRequiredFormat(parent.resource, isValidPathSegment, path.child('resource')),
    ...validateRequiredFormat(parent.name, isValidPathSegment, path.child('name')),
    ...validateFormatOrBlank(parent.namespace, isValidPathSegment, path.child('namespace')),
  ]
}

export const ipAddressValidation: Partial<KindValidation<IPAddress>> = {
  validate: validateIpAddress,
  validateUpdate: validateIpAddress,
}

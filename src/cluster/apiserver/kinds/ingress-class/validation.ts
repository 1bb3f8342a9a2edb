// Validates IngressClasses. Models kubernetes/pkg/apis/networking/validation.

import { isDNS1123Label, isDomainPrefixedPath } from '../../../api/formats/name-formats.ts'
import type { IngressClass } from '../../../api/groups/networking.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, forbidden, tooLong } from '../../../api/schema/field-errors.ts'
import {
  validateEnumIfSet,
  validateRequiredFormat,
  validateTypedReference,
} from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableField } from '../../strategy/object-meta.ts'

export const ingressClassValidation: Partial<KindValidation<IngressClass>> = {
  validate,
  validateUpdate: (ingressClass, old) => [
    ...validate(ingressClass),
    ...validateImmutableField(ingressClass.spec.controller, old.spec.controller, SPEC.child('controller')),
  ],
}

const MAX_CONTROLLER_LENGTH = 250

function validate({ spec: { controller = '', parameters } }: IngressClass): FieldError[] {
  const errors = validateRequiredFormat(controller, isDomainPrefixedPath, SPEC.child('controller'))
  if (controller.length > MAX_CONTROLLER_LENGTH)
    errors.push(tooLong(SPEC.child('controller'), MAX_CONTROLLER_LENGTH))
  if (parameters === undefined) return errors
  const { scope, namespace } = parameters
  const path = SPEC.child('parameters')
  const namespacePath = path.child('namespace')
  addErrors(
    errors,
    validateTypedReference(parameters, path),
    validateEnumIfSet(scope, ['Cluster', 'Namespace'], path.child('scope')),
  )
  if (scope === 'Namespace')
    addErrors(errors, validateRequiredFormat(namespace, isDNS1123Label, namespacePath))
  if (scope === 'Cluster' && namespace !== undefined)
    errors.push(forbidden(namespacePath, "`parameters.scope` is set to 'Cluster'"))
  return errors
}

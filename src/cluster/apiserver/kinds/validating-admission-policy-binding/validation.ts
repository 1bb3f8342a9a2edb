// Validates ValidatingAdmissionPolicyBindings. Models kubernetes/pkg/apis/admissionregistration/validation.

import { isDNS1123Subdomain, isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { KubeObject } from '../../../api/objects.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
} from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import {
  validateEnumIfSet,
  validateFormatOrBlank,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateMatchResources } from '../shared/admission-validation.ts'
import type { ValidatingAdmissionPolicyBinding } from './definition.ts'

const VALIDATION_ACTIONS = ['Audit', 'Deny', 'Warn']

export function validatePolicyBinding(object: KubeObject): readonly FieldError[] {
  const {
    policyName = '',
    validationActions = [],
    paramRef,
    matchResources,
  } = (object as ValidatingAdmissionPolicyBinding).spec
  const errors: FieldError[] = []
  addErrors(errors, validateRequiredFormat(policyName, isDNS1123Subdomain, SPEC.child('policyName')))
  if (paramRef !== undefined) {
    const paramRefPath = SPEC.child('paramRef')
    const { name = '', selector, parameterNotFoundAction = '' } = paramRef
    if (name === '' && selector === undefined)
      errors.push(required(paramRefPath, 'one of name or selector must be specified'))
    if (name !== '' && selector !== undefined)
      for (const field of ['name', 'selector'])
        errors.push(forbidden(paramRefPath.child(field), 'name and selector are mutually exclusive'))
    addErrors(
      errors,
      validateFormatOrBlank(name, isValidPathSegment, paramRefPath.child('name')),
      validateLabelSelector(selector ?? {}, paramRefPath.child('selector')),
    )
    const actionPath = paramRefPath.child('parameterNotFoundAction')
    if (parameterNotFoundAction === '') errors.push(required(actionPath))
    else addErrors(errors, validateEnumIfSet(parameterNotFoundAction, ['Deny', 'Allow'], actionPath))
  }
  if (matchResources !== undefined)
    addErrors(errors, validateMatchResources(matchResources, SPEC.child('matchResources')))
  const actionsPath = SPEC.child('validationActions')
  if (validationActions.length === 0)
    errors.push(required(actionsPath, 'at least one validation action is required'))
  for (const [i, action] of validationActions.entries())
    if (!VALIDATION_ACTIONS.includes(action))
      errors.push(notSupported(actionsPath.index(i), action, VALIDATION_ACTIONS))
    else if (validationActions.indexOf(action) < i) errors.push(duplicate(actionsPath.index(i), action))
  if (validationActions.includes('Deny') && validationActions.includes('Warn'))
    errors.push(
      invalid(
        actionsPath,
        validationActions,
        'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
      ),
    )
  return errors
}

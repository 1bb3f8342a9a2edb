// Validates ValidatingAdmissionPolicies. Models kubernetes/pkg/apis/admissionregistration/validation.

import { isDNS1035Label, isDNS1123Subdomain, isQualifiedName } from '../../../api/formats/name-formats.ts'
import type { KubeObject } from '../../../api/objects.ts'
import { parseGroupVersion } from '../../../api/objects.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, duplicate, invalid, required } from '../../../api/schema/field-errors.ts'
import { tryCompile, validateExpression, validateMatchConditions } from '../../admission-rules/expressions.ts'
import { POLICY_DECLARATIONS, POLICY_DECLARATIONS_WITH_PARAMS } from '../../admission-rules/variables.ts'
import type { Field } from '../../cel/types.ts'
import { simpleType } from '../../cel/types.ts'
import {
  validateEnumIfSet,
  validateFormat,
  validateFormatOrBlank,
  validateRequiredFormat,
} from '../../strategy/field-validators.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { FAILURE_POLICIES, validateMatchResources } from '../shared/admission-validation.ts'
import { buildPolicyDeclarations, variablesType } from './declarations.ts'
import type { ValidatingAdmissionPolicy } from './definition.ts'

const REASONS = ['Forbidden', 'Invalid', 'RequestEntityTooLarge']

export function validatePolicy(object: KubeObject): readonly FieldError[] {
  const { spec } = object as ValidatingAdmissionPolicy
  const { validations = [], auditAnnotations = [], matchConstraints, paramKind, failurePolicy } = spec
  const errors: FieldError[] = []
  addErrors(errors, validateEnumIfSet(failurePolicy, FAILURE_POLICIES, SPEC.child('failurePolicy')))
  if (paramKind !== undefined) addErrors(errors, validateParamKind(paramKind, SPEC.child('paramKind')))
  const constraintsPath = SPEC.child('matchConstraints')
  if (matchConstraints === undefined) errors.push(required(constraintsPath))
  else {
    if ((matchConstraints.resourceRules ?? []).length === 0)
      errors.push(required(constraintsPath.child('resourceRules')))
    addErrors(errors, validateMatchResources(matchConstraints, constraintsPath))
  }
  const { baseDeclarations, allDeclarations } = buildPolicyDeclarations(spec)
  addErrors(
    errors,
    validateMatchConditions(spec.matchConditions ?? [], baseDeclarations, SPEC.child('matchConditions')),
  )
  addErrors(errors, validateVariables(spec))
  if (validations.length + auditAnnotations.length === 0)
    for (const name of ['validations', 'auditAnnotations'])
      errors.push(
        required(SPEC.child(name), 'validations or auditAnnotations must contain at least one item'),
      )
  for (const [i, validation] of validations.entries()) {
    const itemPath = SPEC.child('validations').index(i)
    const { expression = '', message = '', messageExpression = '', reason } = validation
    addErrors(errors, validateExpression(expression, allDeclarations, itemPath.child('expression'), ['bool']))
    if (message !== '' && message.trim() === '')
      errors.push(invalid(itemPath.child('message'), message, 'must be non-empty if specified'))
    else if (/[\n\r]/.test(message.trim()))
      errors.push(invalid(itemPath.child('message'), message, 'must not contain line breaks'))
    if (messageExpression !== '')
      addErrors(
        errors,
        validateExpression(messageExpression, allDeclarations, itemPath.child('messageExpression'), [
          'string',
        ]),
      )
    addErrors(errors, validateEnumIfSet(reason, REASONS, itemPath.child('reason')))
  }
  for (const [i, { key = '', valueExpression = '' }] of auditAnnotations.entries()) {
    const itemPath = SPEC.child('auditAnnotations').index(i)
    addErrors(
      errors,
      validateFormat(`${object.metadata.name}/${key}`, isQualifiedName, itemPath.child('key')),
    )
    if (auditAnnotations.findIndex((other) => other.key === key) < i)
      errors.push(duplicate(itemPath.child('key'), key))
    addErrors(
      errors,
      validateExpression(valueExpression, allDeclarations, itemPath.child('valueExpression'), [
        'string',
        'null',
      ]),
    )
  }
  return errors
}

function validateVariables({
  variables = [],
  paramKind,
}: ValidatingAdmissionPolicy['spec']): readonly FieldError[] {
  const errors: FieldError[] = []
  const fields = new Map<string, Field>()
  const baseDeclarations = paramKind === undefined ? POLICY_DECLARATIONS : POLICY_DECLARATIONS_WITH_PARAMS
  for (const [i, { name = '', expression = '' }] of variables.entries()) {
    const itemPath = SPEC.child('variables').index(i)
    const declarations = new Map([
      ...baseDeclarations,
      ['variables', variablesType(new Map(fields))] as const,
    ])
    if (name === '') errors.push(required(itemPath.child('name'), 'name is not specified'))
    else if (!/^[a-zA-Z_][a-zA-Z0-9_]*$/.test(name))
      errors.push(invalid(itemPath.child('name'), name, 'must be a valid CEL identifier'))
    addErrors(errors, validateExpression(expression, declarations, itemPath.child('expression')))
    const program = tryCompile(expression, declarations)
    fields.set(name, { jsonName: name, type: typeof program === 'string' ? simpleType('dyn') : program.type })
  }
  return errors
}

function validateParamKind(
  { apiVersion = '', kind = '' }: { readonly apiVersion?: string; readonly kind?: string },
  path: FieldPath,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const apiVersionPath = path.child('apiVersion')
  if (apiVersion === '') errors.push(required(apiVersionPath))
  else if (apiVersion.split('/').length > 2)
    errors.push(invalid(apiVersionPath, apiVersion, `unexpected GroupVersion string: ${apiVersion}`))
  else {
    const { group, version } = parseGroupVersion(apiVersion)
    addErrors(
      errors,
      validateFormatOrBlank(group, isDNS1123Subdomain, apiVersionPath),
      validateFormat(version, isDNS1035Label, apiVersionPath),
    )
  }
  addErrors(
    errors,
    validateRequiredFormat(kind, (text) => isDNS1035Label(text.toLowerCase()), path.child('kind')),
  )
  return errors
}

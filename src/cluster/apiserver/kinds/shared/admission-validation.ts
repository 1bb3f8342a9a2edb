// Validates the rules and selectors of admission policies, their bindings and webhooks. Models
// kubernetes/pkg/apis/admissionregistration/validation.

import { isValidPathSegment } from '../../../api/formats/name-formats.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, invalid, required } from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import type { ResourceRule } from '../../admission-rules/matching.ts'
import {
  validateEach,
  validateEnumIfSet,
  validateFormat,
  validateNoDuplicates,
} from '../../strategy/field-validators.ts'
import type { MatchResources } from './admission-policy.ts'

export const FAILURE_POLICIES = ['Fail', 'Ignore']
const OPERATIONS = ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE']

export const validateSelectors = (
  { namespaceSelector = {}, objectSelector = {} }: MatchResources,
  path: FieldPath,
): FieldError[] => [
  ...validateLabelSelector(namespaceSelector, path.child('namespaceSelector')),
  ...validateLabelSelector(objectSelector, path.child('objectSelector')),
]

export function validateMatchResources(match: MatchResources, path: FieldPath): readonly FieldError[] {
  const errors = validateSelectors(match, path)
  for (const name of ['resourceRules', 'excludeResourceRules'] as const)
    for (const [i, rule] of (match[name] ?? []).entries())
      addErrors(errors, validateRule(rule, path.child(name).index(i)))
  return [
    ...errors,
    ...validateEnumIfSet(match.matchPolicy, ['Equivalent', 'Exact'], path.child('matchPolicy')),
  ]
}

const FIELD_LABELS = {
  apiGroups: 'API groups',
  apiVersions: 'API versions',
  operations: 'operations',
} as const

export function validateRule(rule: ResourceRule, path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  for (const name of ['operations', 'apiGroups', 'apiVersions'] as const) {
    const values = rule[name] ?? []
    if (values.length === 0) errors.push(required(path.child(name)))
    if (name === 'operations')
      for (const [i, operation] of values.entries())
        addErrors(errors, validateEnumIfSet(operation, OPERATIONS, path.child(name).index(i)))
    if (values.includes('*') && values.length > 1)
      errors.push(
        invalid(path.child(name), values, `if '*' is present, must not specify other ${FIELD_LABELS[name]}`),
      )
  }
  const { apiVersions, resources = [], resourceNames = [] } = rule
  const namesPath = path.child('resourceNames')
  addErrors(
    errors,
    validateEach(apiVersions, path.child('apiVersions'), (version, itemPath) =>
      version === '' ? [required(itemPath)] : [],
    ),
  )
  addErrors(
    errors,
    validateRuleResources(resources, path.child('resources')),
    validateNoDuplicates(resourceNames, namesPath),
  )
  addErrors(
    errors,
    validateEach(resourceNames, namesPath, (name, itemPath) =>
      validateFormat(name, isValidPathSegment, itemPath),
    ),
  )
  return [...errors, ...validateEnumIfSet(rule.scope, ['*', 'Cluster', 'Namespaced'], path.child('scope'))]
}

/** Rejects resources that are redundant because a wildcard in the list covers them. */
function validateRuleResources(resources: readonly string[], path: FieldPath): readonly FieldError[] {
  if (resources.length === 0) return [required(path)]
  const errors = validateEach(resources, path, (resource, itemPath, index) => {
    if (resource === '') return [required(itemPath)]
    const [name, subresource] = resource.split('/')
    const wildcards = subresource === undefined ? [] : [`${name}/*`, `*/${subresource}`]
    return wildcards
      .filter((wildcard) => resources.slice(0, index).includes(wildcard))
      .map((wildcard) =>
        invalid(itemPath, resource, `if '${wildcard}' is present, must not specify ${resource}`),
      )
  })
  if (resources.includes('*/*') && resources.length > 1)
    errors.push(invalid(path, resources, "if '*/*' is present, must not specify other resources"))
  // Upstream checks only the last entry that has no subresource.
  if (resources.includes('*') && resources.findLast((resource) => !resource.includes('/')) !== '*')
    errors.push(
      invalid(path, resources, "if '*' is present, must not specify other resources without subresources"),
    )
  return errors
}

// Validates ResourceQuotas. Models kubernetes/pkg/apis/core/validation.

import { getOwn, semanticEqual } from '../../../../simulator/json.ts'
import { mustParseQuantity } from '../../../api/formats/quantity.ts'
import type { ResourceList } from '../../../api/quota/amounts.ts'
import type { ResourceQuota, ResourceQuotaSpec, ScopeRequirement } from '../../../api/quota/resource-quota.ts'
import type { FieldError, FieldPath } from '../../../api/schema/field-errors.ts'
import { addErrors, invalid, required } from '../../../api/schema/field-errors.ts'
import { validateResourceName } from '../../pod-spec/resources-validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC, STATUS } from '../../strategy/kind-definition.ts'

export const resourceQuotaValidation: Partial<KindValidation<ResourceQuota>> = {
  validate: ({ spec }) => validateSpec(spec),
  validateUpdate: ({ spec }, old) => {
    const errors = validateSpec(spec)
    if (!semanticEqual([...(spec.scopes ?? [])].sort(), [...(old.spec.scopes ?? [])].sort()))
      errors.push(invalid(SPEC.child('scopes'), spec.scopes ?? [], 'field is immutable'))
    return errors
  },
  validateStatusUpdate: ({ status }) => [
    ...validateList(status.hard, STATUS.child('hard')),
    ...validateList(status.used, STATUS.child('used')),
  ],
}

function validateSpec(spec: ResourceQuotaSpec): FieldError[] {
  const errors = validateList(spec.hard, SPEC.child('hard'))
  addErrors(errors, validateScopes(spec), validateSelector(spec))
  return errors
}

const POD_RESOURCE = /^(pods|((requests|limits)\.)?(cpu|memory|ephemeral-storage))$/
const OBJECT_COUNT_RESOURCE =
  /^(configmaps|persistentvolumeclaims|pods|replicationcontrollers|resourcequotas|secrets|services(\.nodeports|\.loadbalancers)?)$/

const isStandardQuotaResource = (name: string): boolean =>
  POD_RESOURCE.test(name) ||
  OBJECT_COUNT_RESOURCE.test(name) ||
  name === 'requests.storage' ||
  /^(requests\.)?hugepages-/.test(name)

function validateList(list: ResourceList = {}, path: FieldPath): FieldError[] {
  const errors: FieldError[] = []
  for (const name of Object.keys(list)) {
    const resourcePath = path.key(name)
    const amount = getOwn(list, name) ?? '0'
    addErrors(errors, validateResourceName(name, resourcePath))
    if (!name.includes('/') && !isStandardQuotaResource(name))
      errors.push(invalid(resourcePath, name, 'must be a standard resource for quota'))
    if (amount.startsWith('-'))
      errors.push(invalid(resourcePath, amount, 'must be greater than or equal to 0'))
    if (OBJECT_COUNT_RESOURCE.test(name) && mustParseQuantity(amount).nano % 1_000_000_000n !== 0n)
      errors.push(invalid(resourcePath, amount, 'must be an integer'))
  }
  return errors
}

const EXISTS_ONLY_SCOPES = [
  'Terminating',
  'NotTerminating',
  'BestEffort',
  'NotBestEffort',
  'CrossNamespacePodAffinity',
]
const SCOPES: readonly string[] = [...EXISTS_ONLY_SCOPES, 'PriorityClass']
const CONFLICTS = [
  ['BestEffort', 'NotBestEffort'],
  ['Terminating', 'NotTerminating'],
]

/**
 * Among the standard quota resources, scopes apply only to those of Pods. BestEffort Pods have no requests or
 * limits, so that scope can only limit `pods`. Non-standard resources are valid with any scope.
 */
const isScopeValidForResource = (scope: string, name: string): boolean =>
  !isStandardQuotaResource(name) || (scope === 'BestEffort' ? name === 'pods' : POD_RESOURCE.test(name))

function validateScopes({ scopes = [], hard = {} }: ResourceQuotaSpec): FieldError[] {
  const path = SPEC.child('scopes')
  const errors: FieldError[] = []
  for (const scope of scopes) {
    if (!SCOPES.includes(scope)) errors.push(invalid(path, scopes, 'unsupported scope'))
    for (const name of Object.keys(hard).sort())
      if (!isScopeValidForResource(scope, name))
        errors.push(invalid(path, scopes, 'unsupported scope applied to resource'))
  }
  if (hasConflictingScopes(scopes)) errors.push(invalid(path, scopes, 'conflicting scopes'))
  return errors
}

const hasConflictingScopes = (scopes: readonly string[]): boolean =>
  CONFLICTS.some((pair) => pair.every((scope) => scopes.includes(scope)))

function validateSelector({ scopeSelector, hard = {} }: ResourceQuotaSpec): FieldError[] {
  const { matchExpressions = [] } = scopeSelector ?? {}
  const path = SPEC.child('scopeSelector', 'matchExpressions')
  const errors: FieldError[] = []
  for (const requirement of matchExpressions) {
    const { scopeName } = requirement
    if (!SCOPES.includes(scopeName))
      errors.push(invalid(path.child('scopeName'), scopeName, 'unsupported scope'))
    for (const name of Object.keys(hard).sort())
      if (!isScopeValidForResource(scopeName, name))
        errors.push(invalid(path, scopeSelector, 'unsupported scope applied to resource'))
    addErrors(errors, validateOperator(requirement, path))
  }
  if (hasConflictingScopes(matchExpressions.map(({ scopeName }) => scopeName)))
    errors.push(invalid(path, [], 'conflicting scopes'))
  return errors
}

const EXISTS_ONLY_MESSAGE =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"

function validateOperator(
  { scopeName, operator, values = [] }: ScopeRequirement,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  if (EXISTS_ONLY_SCOPES.includes(scopeName) && operator !== 'Exists')
    errors.push(invalid(path.child('operator'), operator, EXISTS_ONLY_MESSAGE))
  if (operator === 'In' || operator === 'NotIn') {
    const detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
    if (values.length === 0) errors.push(required(path.child('values'), detail))
  } else if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
    if (values.length > 0) errors.push(invalid(path.child('values'), values, detail))
  } else errors.push(invalid(path.child('operator'), operator, 'not a valid selector operator'))
  return errors
}

// Validates ClusterRoles. Models kubernetes/pkg/apis/rbac/validation.

import type { ClusterRole } from '../../../api/groups/rbac.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { addErrors, FieldPath, required } from '../../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../../api/selectors/label-selector.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateRules } from '../shared/rbac.ts'

export const clusterRoleValidation: Partial<KindValidation<ClusterRole>> = {
  validate: validateClusterRole,
  validateUpdate: validateClusterRole,
}

function validateClusterRole(role: ClusterRole): FieldError[] {
  const errors = validateRules(role, false)
  if (role.aggregationRule === undefined) return errors
  const path = FieldPath.root('aggregationRule').child('clusterRoleSelectors')
  const { clusterRoleSelectors: selectors = [] } = role.aggregationRule
  if (selectors.length === 0)
    errors.push(required(path, 'at least one clusterRoleSelector required if aggregationRule is non-nil'))
  for (const [index, selector] of selectors.entries())
    addErrors(errors, validateLabelSelector(selector, path.index(index)))
  return errors
}

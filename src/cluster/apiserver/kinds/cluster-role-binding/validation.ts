// Validates ClusterRoleBindings. Models kubernetes/pkg/apis/rbac/validation.

import type { RoleBindingLike } from '../../../api/groups/rbac.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateBinding, validateBindingUpdate } from '../shared/rbac.ts'

export const clusterRoleBindingValidation: Partial<KindValidation<RoleBindingLike>> = {
  validate: (binding) => validateBinding(binding, false),
  validateUpdate: (binding, old) => validateBindingUpdate(binding, old, false),
}

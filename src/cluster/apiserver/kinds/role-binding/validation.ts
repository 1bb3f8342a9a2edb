// Validates RoleBindings. Models kubernetes/pkg/apis/rbac/validation.

import type { RoleBinding } from '../../../api/groups/rbac.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateBinding, validateBindingUpdate } from '../shared/rbac.ts'

export const roleBindingValidation: Partial<KindValidation<RoleBinding>> = {
  validate: (binding) => validateBinding(binding, true),
  validateUpdate: (binding, old) => validateBindingUpdate(binding, old, true),
}

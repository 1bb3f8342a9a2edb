// Validates Roles. Models kubernetes/pkg/apis/rbac/validation.

import type { Role } from '../../../api/groups/rbac.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateRules } from '../shared/rbac.ts'

export const roleValidation: Partial<KindValidation<Role>> = {
  validate: (role) => validateRules(role, true),
  validateUpdate: (role) => validateRules(role, true),
}

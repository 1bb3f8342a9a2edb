// Validates Roles. Models kubernetes/pkg/apis/rbac/validation.

import type { KindValidation } from '../../strategy/kind-definition.ts'
import { validateRules } from '../shared/rbac.ts'
import type { Role } from './types.ts'

export const roleValidation: Partial<KindValidation<Role>> = {
  validate: (role) => validateRules(role, true),
  validateUpdate: (role) => validateRules(role, true),
}

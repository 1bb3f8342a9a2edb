// RoleBinding grants the permissions of a role to users, groups and service accounts within one namespace.
// Models kubernetes/pkg/registry/rbac/rolebinding.

import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { BINDING_COLUMNS, bindingRow, RBAC, validateRbacName, withBindingDefaults } from '../shared/rbac.ts'
import type { RoleBinding } from './types.ts'
import { roleBindingValidation } from './validation.ts'

export const ROLE_BINDINGS = resourceRef<RoleBinding>(RBAC, 'rolebindings', 'RoleBinding')

export const roleBindingKind = defineKind(ROLE_BINDINGS, {
  nameRule: validateRbacName,
  columns: BINDING_COLUMNS,
  applyDefaults: withBindingDefaults,
  ...roleBindingValidation,
  row: bindingRow,
})

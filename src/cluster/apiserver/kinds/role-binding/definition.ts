// RoleBinding grants the permissions of a role to users, groups and service accounts within one namespace.
// Models kubernetes/pkg/registry/rbac/rolebinding.

import { ROLE_BINDINGS } from '../../../api/groups/rbac.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { BINDING_COLUMNS, bindingRow, validateRbacName, withBindingDefaults } from '../shared/rbac.ts'
import { roleBindingValidation } from './validation.ts'

export const roleBindingKind = defineKind(ROLE_BINDINGS, {
  nameRule: validateRbacName,
  columns: BINDING_COLUMNS,
  applyDefaults: withBindingDefaults,
  ...roleBindingValidation,
  row: bindingRow,
})

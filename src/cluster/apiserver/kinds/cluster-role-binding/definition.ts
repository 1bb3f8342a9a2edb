// A ClusterRoleBinding grants the permissions of a ClusterRole cluster-wide to users, groups and
// ServiceAccounts. Models kubernetes/pkg/registry/rbac/clusterrolebinding.

import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import type { RoleBindingLike } from '../shared/rbac.ts'
import { BINDING_COLUMNS, bindingRow, RBAC, validateRbacName, withBindingDefaults } from '../shared/rbac.ts'
import { clusterRoleBindingValidation } from './validation.ts'

const BINDINGS = resourceRef<RoleBindingLike>(RBAC, 'clusterrolebindings', 'ClusterRoleBinding', false)

export const clusterRoleBindingKind = defineKind(BINDINGS, {
  nameRule: validateRbacName,
  columns: BINDING_COLUMNS,
  applyDefaults: withBindingDefaults,
  ...clusterRoleBindingValidation,
  row: bindingRow,
})

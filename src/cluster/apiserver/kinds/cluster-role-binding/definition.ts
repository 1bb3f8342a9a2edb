// A ClusterRoleBinding grants the permissions of a ClusterRole cluster-wide to users, groups and
// ServiceAccounts. Models kubernetes/pkg/registry/rbac/clusterrolebinding.

import type { RoleBindingLike } from '../../../api/groups/rbac.ts'
import { RBAC } from '../../../api/groups/rbac.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { BINDING_COLUMNS, bindingRow, validateRbacName, withBindingDefaults } from '../shared/rbac.ts'
import { clusterRoleBindingValidation } from './validation.ts'

const BINDINGS = resourceRef<RoleBindingLike>(RBAC, 'clusterrolebindings', 'ClusterRoleBinding', false)

export const clusterRoleBindingKind = defineKind(BINDINGS, {
  nameRule: validateRbacName,
  columns: BINDING_COLUMNS,
  applyDefaults: withBindingDefaults,
  ...clusterRoleBindingValidation,
  row: bindingRow,
})

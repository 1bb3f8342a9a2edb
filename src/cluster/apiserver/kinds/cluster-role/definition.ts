// ClusterRole grants permissions cluster-wide, or in the namespace of a RoleBinding that references it.
// Models kubernetes/pkg/registry/rbac/clusterrole.

import { CLUSTER_ROLES } from '../../../api/groups/rbac.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'
import { validateRbacName } from '../shared/rbac.ts'
import { clusterRoleValidation } from './validation.ts'

export const clusterRoleKind = defineKind(CLUSTER_ROLES, {
  nameRule: validateRbacName,
  columns: [NAME_COLUMN, CREATED_COLUMN],
  ...clusterRoleValidation,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

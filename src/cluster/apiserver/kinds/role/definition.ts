// Role defines permissions within one namespace. Models kubernetes/pkg/registry/rbac/role.

import { ROLES } from '../../../api/groups/rbac.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'
import { validateRbacName } from '../shared/rbac.ts'
import { roleValidation } from './validation.ts'

export const roleKind = defineKind(ROLES, {
  nameRule: validateRbacName,
  columns: [NAME_COLUMN, CREATED_COLUMN],
  ...roleValidation,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

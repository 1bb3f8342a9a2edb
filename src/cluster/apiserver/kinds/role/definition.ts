// Role defines permissions within one namespace. Models kubernetes/pkg/registry/rbac/role.

import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'
import { RBAC, validateRbacName } from '../shared/rbac.ts'
import type { Role } from './types.ts'
import { roleValidation } from './validation.ts'

export const ROLES = resourceRef<Role>(RBAC, 'roles', 'Role')

export const roleKind = defineKind(ROLES, {
  nameRule: validateRbacName,
  columns: [NAME_COLUMN, CREATED_COLUMN],
  ...roleValidation,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

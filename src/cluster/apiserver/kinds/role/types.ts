// The type of Roles.

import type { StoredObject } from '../../../api/objects.ts'
import type { PolicyRule } from '../shared/rbac.ts'

export interface Role extends StoredObject<'rbac.authorization.k8s.io/v1', 'Role'> {
  readonly rules?: readonly PolicyRule[]
}

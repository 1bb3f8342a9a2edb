// The type of RoleBindings.

import type { NamespacedMeta } from '../../../api/objects.ts'
import type { RoleBindingLike } from '../shared/rbac.ts'

export interface RoleBinding extends RoleBindingLike {
  readonly metadata: NamespacedMeta
}

// The type of ClusterRoles.

import type * as rbacV1 from 'kubernetes-types/rbac/v1'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'
import type { PolicyRule } from '../shared/rbac.ts'

export interface ClusterRole extends StoredObject<'rbac.authorization.k8s.io/v1', 'ClusterRole', ObjectMeta> {
  readonly rules?: readonly PolicyRule[]
  readonly aggregationRule?: Immutable<rbacV1.AggregationRule>
}

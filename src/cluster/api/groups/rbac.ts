// The `rbac.authorization.k8s.io` API group: roles and their bindings.

import type * as rbacV1 from 'kubernetes-types/rbac/v1'
import { semanticEqual } from '../../../simulator/json.ts'
import type { Immutable, KubeObject, NamespacedMeta, ObjectMeta, StoredObject } from '../objects.ts'
import { resourceRef } from '../resources.ts'
import { selectorFromObject, selectorMatches } from '../selectors/label-selector.ts'

export const RBAC = 'rbac.authorization.k8s.io'

export type PolicyRule = Immutable<rbacV1.PolicyRule>
export type Subject = Immutable<rbacV1.Subject>

export interface RoleLike extends KubeObject {
  readonly rules?: readonly PolicyRule[]
}
export interface RoleBindingLike extends KubeObject {
  readonly roleRef: Immutable<rbacV1.RoleRef>
  readonly subjects?: readonly Subject[]
}

export interface ClusterRole extends StoredObject<'rbac.authorization.k8s.io/v1', 'ClusterRole', ObjectMeta> {
  readonly rules?: readonly PolicyRule[]
  readonly aggregationRule?: Immutable<rbacV1.AggregationRule>
}

export const CLUSTER_ROLES = resourceRef<ClusterRole>(RBAC, 'clusterroles', 'ClusterRole', false)

/** Returns the deduplicated rules of all other ClusterRoles that match the selectors of `aggregationRule`. */
export function aggregateRules(
  { metadata, aggregationRule }: Pick<ClusterRole, 'metadata' | 'aggregationRule'>,
  roles: readonly ClusterRole[],
): readonly PolicyRule[] {
  const otherRoles = roles
    .filter((role) => role.metadata.name !== metadata.name)
    .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
  const rules: PolicyRule[] = []
  for (const labelSelector of aggregationRule?.clusterRoleSelectors ?? []) {
    const selector = selectorFromObject(labelSelector)
    const matchingRoles = otherRoles.filter((role) => selectorMatches(selector, role.metadata.labels))
    for (const rule of matchingRoles.flatMap((role) => role.rules ?? []))
      if (!rules.some((existing) => semanticEqual(existing, rule))) rules.push(rule)
  }
  return rules
}

export interface Role extends StoredObject<'rbac.authorization.k8s.io/v1', 'Role'> {
  readonly rules?: readonly PolicyRule[]
}

export interface RoleBinding extends RoleBindingLike {
  readonly metadata: NamespacedMeta
}

export const ROLES = resourceRef<Role>(RBAC, 'roles', 'Role')

export const ROLE_BINDINGS = resourceRef<RoleBinding>(RBAC, 'rolebindings', 'RoleBinding')

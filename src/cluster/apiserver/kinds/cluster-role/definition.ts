// ClusterRole grants permissions cluster-wide, or in the namespace of a RoleBinding that references it.
// Models kubernetes/pkg/registry/rbac/clusterrole.

import { semanticEqual } from '../../../../simulator/json.ts'
import { resourceRef } from '../../../api/resources.ts'
import { selectorFromObject, selectorMatches } from '../../../api/selectors/label-selector.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { CREATED_COLUMN, NAME_COLUMN } from '../shared/columns.ts'
import type { PolicyRule } from '../shared/rbac.ts'
import { RBAC, validateRbacName } from '../shared/rbac.ts'
import type { ClusterRole } from './types.ts'
import { clusterRoleValidation } from './validation.ts'

export const CLUSTER_ROLES = resourceRef<ClusterRole>(RBAC, 'clusterroles', 'ClusterRole', false)

export const clusterRoleKind = defineKind(CLUSTER_ROLES, {
  nameRule: validateRbacName,
  columns: [NAME_COLUMN, CREATED_COLUMN],
  ...clusterRoleValidation,
  row: ({ metadata }) => [metadata.name, metadata.creationTimestamp],
})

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

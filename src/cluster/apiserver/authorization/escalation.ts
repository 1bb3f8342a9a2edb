// Prevents users from granting permissions that they don't have, unless they may `escalate` or `bind` the
// role. Models `ConfirmNoEscalation` and the `policybased` packages in kubernetes/pkg/registry/rbac.

import { semanticEqual } from '../../../simulator/json.ts'
import type { ClusterRole, PolicyRule, RoleBindingLike, RoleLike } from '../../api/groups/rbac.ts'
import { RBAC } from '../../api/groups/rbac.ts'
import type { KubeObject } from '../../api/objects.ts'
import { findUncoveredRules } from '../../api/policy-rules.ts'
import type { Status } from '../../api/status.ts'
import { forbiddenRequest } from '../../api/status.ts'
import type { Action } from '../authentication/users.ts'
import { isAdministrator } from '../authentication/users.ts'
import type { ResourceCall } from '../requests/request.ts'
import type { ServerState } from '../server-state.ts'
import { resolveUser } from './authorize.ts'
import { findBoundRole, getDenialReason, resolveGrants } from './rbac.ts'

/**
 * Returns an error status if the user can't be resolved, or if a role or binding grants permissions that the
 * user doesn't hold and the user may not `escalate` or `bind` the role. Returns null otherwise.
 */
export function confirmNoEscalation(
  state: ServerState,
  call: ResourceCall,
  object: KubeObject | null,
  old: KubeObject | null,
): Status | null {
  const { definition, route } = call
  if (definition.group !== RBAC || object === null || isAdministrator(call)) return null
  const resolution = resolveUser(state, call)
  if ('rejection' in resolution) return resolution.rejection
  const { user } = resolution
  const isRole = !definition.resource.endsWith('bindings')
  const grantedRules = isRole
    ? rulesGrantedByRole(object, old)
    : rulesGrantedByBinding(state, object as RoleBindingLike, old as RoleBindingLike | null)
  const resource = isRole ? definition.resource : `${(object as RoleBindingLike).roleRef.kind.toLowerCase()}s`
  const name = isRole ? (object.metadata.name ?? '') : (object as RoleBindingLike).roleRef.name
  const bypassAction: Action = {
    verb: isRole ? 'escalate' : 'bind',
    group: RBAC,
    resource,
    namespace: route.namespace,
    name,
  }
  const changesAggregation = isRole && hasNewAggregationRule(object, old)
  if (grantedRules.length === 0 && !changesAggregation) return null
  const mayBypassCheck = getDenialReason(state, user, bypassAction) === null
  if (mayBypassCheck) return null
  const { rules } = resolveGrants(state, user, route.namespace)
  const missing = findUncoveredRules(rules, grantedRules)
  if (missing.length === 0)
    return changesAggregation && findUncoveredRules(rules, FULL_AUTHORITY).length > 0
      ? forbiddenRequest(definition, object.metadata.name, AGGREGATION_FORBIDDEN_MESSAGE)
      : null
  const groups = user.groups.map((group) => JSON.stringify(group)).join(' ')
  const cause = `user ${JSON.stringify(user.name)} (groups=[${groups}]) is attempting to grant RBAC permissions not currently held:\n${missing.map(formatRule).join('\n')}`
  return forbiddenRequest(definition, object.metadata.name, cause)
}

/** An aggregation rule can collect any permission, so writing one requires all permissions. */
const FULL_AUTHORITY: readonly PolicyRule[] = [
  { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
  { verbs: ['*'], nonResourceURLs: ['*'] },
]
const AGGREGATION_FORBIDDEN_MESSAGE = 'must have cluster-admin privileges to use an aggregationRule'

function hasNewAggregationRule(role: KubeObject, old: KubeObject | null): boolean {
  const { aggregationRule } = role as ClusterRole
  return (
    aggregationRule !== undefined &&
    !semanticEqual(aggregationRule, (old as ClusterRole | null)?.aggregationRule)
  )
}

function rulesGrantedByRole({ rules = [] }: RoleLike, old: RoleLike | null): readonly PolicyRule[] {
  return old !== null && semanticEqual(rules, old.rules ?? []) ? [] : rules
}

function rulesGrantedByBinding(
  state: ServerState,
  binding: RoleBindingLike,
  old: RoleBindingLike | null,
): readonly PolicyRule[] {
  if (old !== null && semanticEqual(binding.subjects ?? [], old.subjects ?? [])) return []
  return findBoundRole(state, binding)?.rules ?? []
}

const formatList = (items: readonly string[]): string =>
  `[${items.map((item) => JSON.stringify(item)).join(' ')}]`

function formatRule({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string {
  const parts = {
    APIGroups: apiGroups,
    Resources: resources,
    ResourceNames: resourceNames,
    NonResourceURLs: nonResourceURLs,
  }
  const fieldTexts = Object.entries(parts).flatMap(([name, list]) =>
    list === undefined ? [] : [`${name}:${formatList(list)}`],
  )
  return `{${[...fieldTexts, `Verbs:${formatList(verbs)}`].join(', ')}}`
}

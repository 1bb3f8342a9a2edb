// Checks that, in a settled cluster, an aggregated ClusterRole has exactly the rules of the ClusterRoles that
// its selectors match.

import type { KubeObject, Labels } from '../cluster/api/objects.ts'
import { semanticEqual } from '../simulator/json.ts'
import type { Check, ViolationMessages } from './check.ts'
import type { RecordedStore } from './recorded-store.ts'
import { hasLabels } from './selectors.ts'

type Role = KubeObject & {
  readonly rules?: readonly object[]
  readonly aggregationRule?: {
    readonly clusterRoleSelectors?: readonly { readonly matchLabels?: Labels }[]
  }
}

function checkAggregatedRoles(recorded: RecordedStore): ViolationMessages {
  const roles: readonly Role[] = [...recorded.getByResource('clusterroles').values()].map(
    ({ object }) => object,
  )
  return roles.flatMap(({ metadata, rules = [], aggregationRule }) => {
    if (aggregationRule === undefined) return []
    const selectors = aggregationRule.clusterRoleSelectors ?? []
    const selectedRoles = roles.filter(
      (role) =>
        role.metadata.name !== metadata.name &&
        selectors.some(({ matchLabels }) => hasLabels(role, matchLabels)),
    )
    const expectedRules = selectedRoles.flatMap((role) => role.rules ?? [])
    const hasUnmatchedRule = (sourceRules: readonly object[], targetRules: readonly object[]): boolean =>
      sourceRules.some((rule) => !targetRules.some((other) => semanticEqual(rule, other)))
    if (hasUnmatchedRule(expectedRules, rules))
      return [`ClusterRole ${metadata.name} lacks a rule of its aggregated roles`]
    return hasUnmatchedRule(rules, expectedRules)
      ? [`ClusterRole ${metadata.name} has a rule that none of its aggregated roles has`]
      : []
  })
}

export const rolesAggregated: Check = {
  name: 'roles-joined',
  title: { en: 'Aggregated ClusterRoles have the right rules', 'zh-CN': '聚合角色的规则正确' },
  description: {
    en: 'ClusterRoles such as view and admin aggregate other roles. Once the cluster has settled, they have exactly the rules of those roles.',
    'zh-CN': 'view、admin 等角色由其他角色聚合而成。集群稳定后，聚合角色的规则与来源角色完全一致。',
  },
  requiresSettledCluster: true,
  start: (recorded) => ({ onSettled: () => checkAggregatedRoles(recorded) }),
}

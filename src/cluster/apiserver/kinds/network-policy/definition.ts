// NetworkPolicy: limits the connections to and from the Pods that it selects. The nodes' network plugin
// enforces it. Models kubernetes/pkg/registry/networking/networkpolicy and its printer.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { semanticEqual } from '../../../../simulator/json.ts'
import type { NetworkPolicySpec } from '../../../api/groups/networking.ts'
import { NETWORK_POLICIES } from '../../../api/groups/networking.ts'
import type { Immutable } from '../../../api/objects.ts'
import { fillDefaults, mapCopyOnWrite, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, formatSelectorCell, NAME_COLUMN, textColumn } from '../shared/columns.ts'
export type Port = Immutable<networkingV1.NetworkPolicyPort>

export const networkPolicyKind = defineKind(NETWORK_POLICIES, {
  shortNames: ['netpol'],
  columns: [NAME_COLUMN, textColumn('Pod-Selector'), AGE_COLUMN],
  applyDefaults: (policy) => withField(policy, 'spec', defaultSpec(policy.spec ?? { podSelector: {} })),
  prepareForCreate: (policy) => withMeta(policy, { generation: 1 }),
  prepareForUpdate: (policy, old) => bumpGeneration(policy, old, !semanticEqual(policy.spec, old.spec)),
  hasLazyValidation: true,
  row: (policy, now) => [
    policy.metadata.name,
    formatSelectorCell(policy.spec.podSelector),
    ageOf(policy, now),
  ],
})

/** `policyTypes` defaults to Ingress, plus Egress if the policy has egress rules. */
const defaultSpec = (spec: NetworkPolicySpec): NetworkPolicySpec =>
  fillDefaults(
    withField(
      withField(spec, 'ingress', withDefaultProtocols(spec.ingress)),
      'egress',
      withDefaultProtocols(spec.egress),
    ),
    {
      podSelector: {},
      policyTypes: (spec.egress ?? []).length > 0 ? ['Ingress', 'Egress'] : ['Ingress'],
    },
  )

const withDefaultProtocols = <Rule extends { readonly ports?: readonly Port[] }>(
  rules: readonly Rule[] | undefined,
) =>
  rules &&
  mapCopyOnWrite(rules, (rule) =>
    withField<Rule, 'ports'>(
      rule,
      'ports',
      rule.ports && mapCopyOnWrite(rule.ports, (port) => fillDefaults(port, { protocol: 'TCP' })),
    ),
  )

// NetworkPolicy: limits the connections to and from the Pods that it selects. The nodes' network plugin enforces it. Models
// kubernetes/pkg/registry/networking/networkpolicy, its validation and its printer.
import type * as networkingV1 from 'kubernetes-types/networking/v1'
import { semanticEqual } from '../../../linux/encodings/json.ts'
import type { Immutable, ObjectMeta, Stored } from '../../api/objects.ts'
import { resourceRef } from '../../api/resources.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, notSupported, required } from '../../api/schema/field-errors.ts'
import { validateLabelSelector } from '../../api/selectors/label-selector.ts'
import { change, fill } from '../pod-spec/fill.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, selectorText, text } from './shared/columns.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from './shared/kind-definition.ts'

type NetworkPolicySpec = Immutable<networkingV1.NetworkPolicySpec>
type Peer = Immutable<networkingV1.NetworkPolicyPeer>

export interface NetworkPolicy extends Stored<'networking.k8s.io/v1', 'NetworkPolicy', ObjectMeta> {
  readonly spec: NetworkPolicySpec
}

export const NETWORK_POLICIES = resourceRef<NetworkPolicy>(
  'networking.k8s.io',
  'networkpolicies',
  'NetworkPolicy',
)

export const networkPolicyKind = defineKind(NETWORK_POLICIES, {
  shortNames: ['netpol'],
  columns: [NAME_COLUMN, text('Pod-Selector'), AGE_COLUMN],
  applyDefaults: (policy) => change(policy, 'spec', defaultSpec(policy.spec ?? { podSelector: {} })),
  prepareForCreate: (policy) => withMeta(policy, { generation: 1 }),
  prepareForUpdate: (policy, old) => bumpGeneration(policy, old, !semanticEqual(policy.spec, old.spec)),
  validate: ({ spec }) => validateSpec(spec),
  validateUpdate: ({ spec }) => validateSpec(spec),
  row: (policy, now) => [policy.metadata.name, selectorText(policy.spec.podSelector), ageOf(policy, now)],
})

/** A policy without types applies to incoming traffic, and to outgoing traffic if it has rules for that. */
const defaultSpec = (spec: NetworkPolicySpec): NetworkPolicySpec =>
  fill(spec, {
    podSelector: {},
    policyTypes: (spec.egress ?? []).length > 0 ? ['Ingress', 'Egress'] : ['Ingress'],
  })

const TYPES = ['Egress', 'Ingress']

function validateSpec({
  podSelector,
  policyTypes = [],
  ingress = [],
  egress = [],
}: NetworkPolicySpec): FieldError[] {
  const errors: FieldError[] = [...validateLabelSelector(podSelector, SPEC.child('podSelector'))]
  for (const [i, type] of policyTypes.entries())
    if (!TYPES.includes(type)) errors.push(notSupported(SPEC.child('policyTypes').index(i), type, TYPES))
  for (const [i, { from = [] }] of ingress.entries())
    addErrors(errors, validatePeers(from, SPEC.child('ingress').index(i).child('from')))
  for (const [i, { to = [] }] of egress.entries())
    addErrors(errors, validatePeers(to, SPEC.child('egress').index(i).child('to')))
  return errors
}

const validatePeers = (peers: readonly Peer[], path: FieldPath): FieldError[] =>
  peers.flatMap(({ ipBlock, podSelector, namespaceSelector }, i) => {
    const at = path.index(i)
    const selects = podSelector !== undefined || namespaceSelector !== undefined
    if (ipBlock === undefined) return selects ? [] : [required(at, 'must specify a peer')]
    return selects ? [forbidden(at, 'may not specify both ipBlock and another peer')] : []
  })

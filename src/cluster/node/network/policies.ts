// Enforces NetworkPolicies on the node where a connection begins; a forbidden connection is dropped. A node watches policies,
// Pods and namespaces from the first connection of a Pod on; request streams alone do not start these watches.
import { seconds } from '../../../kernel/micros.ts'
import type { Context, Message } from '../../../kernel/process.ts'
import type { Asker, TrafficRequest } from '../../network/traffic.ts'
import { knowsNames, labelsOfNamespace, podAt, podNamed, policiesOf, watchMore } from './directory.ts'
import type { Held, NetworkState } from './network-state.ts'
import type { Party } from './policy-rules.ts'
import { isAllowed } from './policy-rules.ts'

/** Sent when the apiserver doesn't answer in time: connections are then checked against the known policies. */
export interface PoliciesLateMessage extends Message {
  readonly type: 'policies-late'
}

const PATIENCE = seconds(1)

/** True if a connection can be checked against the policies. Otherwise the message waits a moment. */
export function knowsPolicies(
  state: NetworkState,
  held: Held,
  { asker, stream }: Pick<TrafficRequest, 'asker' | 'stream'>,
  context: Context,
): boolean {
  // Requests from outside the cluster and request streams do not start a node's watches.
  const isOutside = asker.pod === '' && !state.dns
  if (state.policyState === 'nothing' && (stream !== 0 || isOutside)) return true
  if (state.policyState === 'nothing') {
    state.policyState = 'soon'
    watchMore(state, context)
    const late: PoliciesLateMessage = { type: 'policies-late' }
    context.timer(PATIENCE, late)
  }
  if (state.policyState === 'all') return true
  const isKnown = knowsNames(state, held, context)
  if (isKnown) state.policyState = 'all'
  return isKnown
}

export function mayConnect(
  state: NetworkState,
  asker: Asker,
  address: string,
  port: number,
  protocol: string,
): boolean {
  const policies = policiesOf(state)
  if (policies.length === 0) return true
  const from = partyOf(state, asker.address, asker.pod)
  return isAllowed(policies, { from, to: partyOf(state, address, ''), port, protocol })
}

function partyOf(state: NetworkState, address: string, name: string): Party {
  const pod = (name === '' ? podAt(state, address) : podNamed(state, name)) ?? null
  // For policies, Pods in the node's network count as the node itself.
  if (pod === null || pod.spec.hostNetwork === true) return { address, pod: null, namespaceLabels: undefined }
  return { address, pod, namespaceLabels: labelsOfNamespace(state, pod.metadata.namespace ?? '') }
}

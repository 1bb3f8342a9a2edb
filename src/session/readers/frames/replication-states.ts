// Derives how far each etcd member has replicated the latest write.

import type { MemberView, ProposalView } from '../../projections/diagram-state.ts'
import type { ReplicationState, ReplicationStates } from '../../protocol/status-view.ts'

type Member = Pick<MemberView, 'id' | 'up'>
type Proposal = Pick<ProposalView, 'index' | 'copies' | 'committedAt'>

export function readReplicationStates(
  members: readonly Member[],
  proposals: readonly Proposal[],
): ReplicationStates {
  if (proposals.length === 0) return {}
  const write = proposals.reduce((newest, proposal) => (proposal.index > newest.index ? proposal : newest))
  const entries = members.map((member) => [member.id, getReplicationState(write, member, proposals)] as const)
  return Object.fromEntries(entries)
}

function getReplicationState(
  write: Proposal,
  { id, up }: Member,
  proposals: readonly Proposal[],
): ReplicationState {
  const replica = write.copies[id]
  if (replica?.persistedAt != null) {
    if (write.committedAt === null) return 'uncommitted'
    return replica.persistedAt > write.committedAt ? 'persistedLater' : 'persisted'
  }
  if (!up || replica === undefined) return 'absent'
  const isBusy = proposals.some(
    ({ index, copies }) => index < write.index && copies[id]?.persistedAt === null,
  )
  return isBusy ? 'waiting' : 'writing'
}

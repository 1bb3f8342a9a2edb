// Derives etcd's quorum, leader and election tally from the state of its members.

import { quorumSize } from '../../../cluster/etcd/raft/raft-state.ts'
import type { MemberView } from '../../projections/diagram-state.ts'
import type { PartitionCheck } from '../../projections/partitions.ts'
import type { InFlightMessage } from '../../protocol/frame.ts'
import type { EtcdStatus } from '../../protocol/status-view.ts'

type Member = Pick<MemberView, 'id' | 'up' | 'role' | 'term' | 'vote'>
type Message = Pick<InFlightMessage, 'from' | 'to' | 'deliveredAt'>

export function readEtcdStatus(
  members: readonly Member[],
  messages: readonly Message[],
  now: number,
  isFrozen: (id: string) => boolean = () => false,
  isPartitioned: PartitionCheck = () => false,
): EtcdStatus {
  const upMembers = members.filter(({ id, up }) => up && !isFrozen(id))
  const quorum = quorumSize(members.length)
  const countReachable = ({ id }: Member): number =>
    upMembers.filter((peer) => peer.id === id || !isPartitioned(id, peer.id)).length
  const connectedCount = Math.max(0, ...upMembers.map(countReachable))
  const lacksQuorum = connectedCount < quorum
  const leader = findLatest(upMembers, 'leader')?.id ?? null
  const candidate = findLatest(upMembers, 'candidate')
  return {
    upCount: upMembers.length,
    connectedCount,
    quorum,
    lacksQuorum,
    leader,
    isElecting: !lacksQuorum && leader === null,
    electionTerm: candidate?.term ?? null,
    voteCount: candidate === undefined ? 0 : countVotes(candidate, members, messages, now),
  }
}

/** An isolated member may keep its role from an earlier term, so the highest term wins. */
const findLatest = (members: readonly Member[], role: Member['role']): Member | undefined =>
  members.filter((member) => member.role === role).sort((a, b) => b.term - a.term)[0]

function countVotes(
  candidate: Member,
  members: readonly Member[],
  messages: readonly Message[],
  now: number,
): number {
  const isVoteInFlight = (voter: string): boolean =>
    messages.some(({ from, to, deliveredAt }) => from === voter && to === candidate.id && deliveredAt > now)
  return members.filter(
    ({ id, term, vote }) => term === candidate.term && vote === candidate.id && !isVoteInFlight(id),
  ).length
}

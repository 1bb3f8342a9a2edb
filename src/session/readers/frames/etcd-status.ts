// Derives etcd's quorum, leader and election tally from the state of its members.

import { quorumSize } from '../../../cluster/etcd/raft/raft-state.ts'
import type { MemberView } from '../../projections/diagram-state.ts'
import type { InFlightMessage } from '../../protocol/frame.ts'
import type { EtcdStatus } from '../../protocol/status-view.ts'

type Member = Pick<MemberView, 'id' | 'up' | 'role' | 'term' | 'vote'>
type Message = Pick<InFlightMessage, 'from' | 'to' | 'deliveredAt'>

export function readEtcdStatus(
  members: readonly Member[],
  messages: readonly Message[],
  now: number,
): EtcdStatus {
  const upMembers = members.filter(({ up }) => up)
  const quorum = quorumSize(members.length)
  const lacksQuorum = upMembers.length < quorum
  const leader = findLatest(members, 'leader')?.id ?? null
  return {
    upCount: upMembers.length,
    quorum,
    lacksQuorum,
    leader,
    isElecting: !lacksQuorum && leader === null,
    voteCount: countVotes(members, messages, now),
  }
}

/** A frozen or isolated member may keep its role from an earlier term, so the highest term wins. */
const findLatest = (members: readonly Member[], role: Member['role']): Member | undefined =>
  members.filter((member) => member.up && member.role === role).sort((a, b) => b.term - a.term)[0]

function countVotes(members: readonly Member[], messages: readonly Message[], now: number): number {
  const candidate = findLatest(members, 'candidate')
  if (candidate === undefined) return 0
  const isVoteInFlight = (voter: string): boolean =>
    messages.some(({ from, to, deliveredAt }) => from === voter && to === candidate.id && deliveredAt > now)
  return members.filter(
    ({ id, term, vote }) => term === candidate.term && vote === candidate.id && !isVoteInFlight(id),
  ).length
}

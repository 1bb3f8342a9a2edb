// A member's shutdown after SIGTERM. It finishes its pending writes, and a leader hands over to a follower, so that
// the cluster doesn't wait for an election timeout. Models `EtcdServer.Stop` and `TryTransferLeadershipOnShutdown`.
import type { Context } from '../../simulator/process.ts'
import { exitCleanly } from '../../simulator/process.ts'
import type { MemberState } from './member-state.ts'
import type { MemberId } from './raft/index.ts'
import { memberId, transferLeader } from './raft/index.ts'
import { progressOf } from './raft/raft-state.ts'
import { REQUEST_TIMEOUT_MICROS } from './requests.ts'

export function beginShutdown(state: MemberState, context: Context): void {
  const transferee = state.raft.role === 'leader' ? findTransferee(state) : null
  state.shutdown = { transferee, deadline: context.now + REQUEST_TIMEOUT_MICROS }
  if (transferee !== null) transferLeader(state.raft, transferee)
}

/** etcd picks the peer that has been connected the longest. This picks the connected one with the longest log. */
function findTransferee({ id, members, raft }: MemberState): MemberId | null {
  const getMatch = (peer: MemberId): number => progressOf(raft, peer).match
  const peers = members.filter((member) => member !== id).map(memberId)
  const connectedPeers = peers.filter((peer) => progressOf(raft, peer).state === 'replicate')
  return connectedPeers.sort((a, b) => getMatch(b) - getMatch(a))[0] ?? null
}

export function exitIfShutdownIsComplete({ shutdown, raft, pending }: MemberState, context: Context): void {
  if (shutdown === null) return
  const hasHandedOver = shutdown.transferee === null || raft.leader === shutdown.transferee
  if ((hasHandedOver && pending.size === 0) || context.now >= shutdown.deadline) exitCleanly(context)
}

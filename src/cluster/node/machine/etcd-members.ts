// Reads the list of etcd's members from a member's disk.

import type { Context } from '../../../kernel/process.ts'
import { processId } from '../../../kernel/process.ts'
import type { RaftDisk } from '../../etcd/raft/index.ts'
import type { EtcdMember } from './machine-calls.ts'

const MAX_MEMBERS = 9

export function etcdMembers(context: Context): readonly EtcdMember[] {
  const here = new Set<string>(context.neighbours().map(({ id }) => id))
  const found = Array.from({ length: MAX_MEMBERS }, (_, i) => `etcd-${i + 1}`).flatMap((id) => {
    const disk = context.diskOf(processId(id)) as RaftDisk | undefined
    return disk === undefined ? [] : [{ id, disk }]
  })
  const newest = Math.max(0, ...found.map(({ disk }) => disk.hardState.term))
  // The member with the votes of the newest term is the leader.
  const votes = (id: string): number =>
    found.filter(({ disk: { hardState } }) => hardState.term === newest && hardState.vote === id).length
  return found.map(({ id, disk: { hardState, offset, entries } }) => ({
    id,
    name: here.has(id) ? context.host : id,
    isHere: here.has(id),
    isLeader: votes(id) * 2 > found.length,
    term: hardState.term,
    index: offset + entries.length,
  }))
}

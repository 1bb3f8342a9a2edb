// The data of etcd's log for the page: the members as they are at the cursor, and the entries that are worth a column.

import type { MemberView } from '../projections/stage-view.ts'

/** What an entry writes. */
export type EntryRecord =
  | { readonly type: 'put' | 'delete'; readonly kind: string; readonly name: string }
  /** The empty entry with which a leader begins its term. */
  | { readonly type: 'new-leader' }
  /** etcd's own business, such as a compaction. `op` is etcd's word for it. */
  | { readonly type: 'internal'; readonly op: string }

/**
 * - `committed`: no later leader can take it back. A member may learn this a moment later.
 * - `appended`: on disk, and not committed. `writing`: not on disk yet.
 * - `stale`: it contradicts a committed entry, so the leader will overwrite it.
 */
export type EntryState = 'committed' | 'appended' | 'writing' | 'stale'

/** One member's copy of an entry. */
export type LogCell =
  | { readonly state: EntryState; readonly term: number; readonly record: EntryRecord }
  /** `compacted`: the member's snapshot covers the entry. */
  | { readonly state: 'missing' | 'compacted' }

export interface LogColumn {
  readonly index: number
  /** A picture with room for n columns shows those with a rank below n. The newest entry has rank 0. */
  readonly rank: number
  /** In the order of the members. */
  readonly cells: readonly LogCell[]
  /** The members that have the committed entry on their disks, or else the entry of the highest term. */
  readonly holders: number
  /** The state of that entry. */
  readonly state: EntryState
}

export interface LogMember extends Pick<MemberView, 'id' | 'role' | 'term' | 'lastIndex'> {
  readonly host: string
  /** `joining`: it has lost its disk, and doesn't count yet. A member that is `off` or `stopped` has only its disk. */
  readonly state: 'running' | 'joining' | 'frozen' | 'stopped' | 'off'
  /** The leader that it believes in, and its vote in this term. */
  readonly leader: string | null
  readonly vote: string | null
  /** The other members that it can exchange messages with: they handle messages, and the network carries both ways. */
  readonly reaches: readonly string[]
  /** True if the network keeps it from another member. */
  readonly isCutOff: boolean
  /** The newest entry that it has confirmed to its leader. Null: none, or it follows no running leader. */
  readonly confirmed: number | null
  /** The election timer, in steps of one tick. Null: it has none, or its next tick draws the length. */
  readonly timer: { readonly leftMillis: number; readonly fullMillis: number } | null
  /** The answers that a candidate has got, in the order of the members. Empty in other roles. */
  readonly votes: readonly ('granted' | 'refused' | 'none')[]
}

/** A message between two members that is on its way. */
export interface LogMessage {
  readonly seq: number
  readonly from: string
  readonly to: string
  /** The part of the way that lies behind it, from 0 to 1. */
  readonly share: number
  readonly says:
    | 'heartbeat'
    | 'alive'
    | 'entries'
    | 'commit'
    | 'has'
    | 'lacks'
    | 'snapshot'
    | 'forward'
    | 'pre-vote'
    | 'vote'
    | 'yes'
    | 'no'
  /** The entry that `entries`, `has` and `lacks` speak of. */
  readonly index: number
}

export interface EtcdLogView {
  readonly members: readonly LogMember[]
  /** Oldest first. Indexes may have gaps. */
  readonly columns: readonly LogColumn[]
  readonly messages: readonly LogMessage[]
  readonly quorum: number
  readonly heartbeatMillis: number
  /** The member that the others hear from: the running leader of the highest term, or else the candidate with the most votes. */
  readonly speaker: string | null
  /** The size of the working leader's group. Without one, the size of the largest group that a member could lead. */
  readonly inTouch: number
  /** `full`: a member is out of space, so etcd refuses writes. `electing`: a majority is in touch, and has no leader. */
  readonly outlook: 'writes' | 'full' | 'electing' | 'no-majority'
  /** The writes that members have taken from kube-apiserver and not answered yet. */
  readonly waiting: number
  /** True if the newest entry was stored, and the member that took the write has said so. */
  readonly isAnswered: boolean
}

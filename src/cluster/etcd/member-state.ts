// The state of an etcd member: its Raft node, the key-value store, pending client requests, watch streams and
// disk.
import { IdMap } from '../../simulator/collections/id-map.ts'
import type { ProcessId, StartConditions } from '../../simulator/process.ts'
import type { EtcdSnapshotContents } from '../api/etcd-data-file.ts'
import type { EtcdOp, KeyValue, MaintenanceOp, MemberOp, RangeOp, TxnOp } from './messages.ts'
import type { Lessor, Store, WatchHub } from './mvcc/index.ts'
import { cloneStore, newStore, newWatchHub } from './mvcc/index.ts'
import type { MemberId, Raft, RaftDisk, Ready, Snapshot } from './raft/index.ts'
import { createRaft, emptyDisk, memberId } from './raft/index.ts'

export interface MemberConfig {
  readonly id: ProcessId
  readonly members: readonly ProcessId[]
}

/** An operation in a log entry, which every member applies. */
export interface Command {
  /**
   * The member that received the client's request and will respond to it. `id` is unique within that member.
   */
  readonly member: string
  readonly id: number
  /**
   * The trace sequence number (`seq`) of the client's request, or 0 for a command that the member initiated.
   */
  readonly cause: number
  readonly op: Exclude<EtcdOp, RangeOp | MaintenanceOp> | MemberOp
  /** The ID that a `lease-grant` assigns. It is part of the command because all members must agree on it. */
  readonly lease: number
}

/** A client write that is awaiting its response. */
export interface PendingRequest {
  readonly client: ProcessId
  /** The request ID assigned by the client. */
  readonly requestId: number
  readonly cause: number
  readonly deadline: number
  /** The command, until Raft accepts the proposal. Null afterward. */
  unproposedCommand: Command | null
}

/** A linearizable read that is waiting for ReadIndex confirmation. */
export interface PendingRead {
  readonly client: ProcessId
  readonly requestId: number
  readonly cause: number
  readonly receivedAt: number
  readonly op: RangeOp | TxnOp
}

/** Linearizable reads, batched into rounds. Each round sends one ReadIndex request. */
export interface ReadRound {
  /** The in-flight batch of reads, which share one ReadIndex request. */
  current: {
    /** The unique ID of the ReadIndex request, which Raft calls its context. */
    readonly context: string
    readonly reads: readonly PendingRead[]
    requestedAt: number
    /** The read index that the leader confirmed, or null until it does. */
    index: number | null
  } | null
  /** The reads that wait for the next batch. */
  next: PendingRead[]
  /** The number of the latest round, which makes its ReadIndex request ID unique. */
  rounds: number
}

export interface WatchStream {
  readonly client: ProcessId
  readonly id: number
  readonly cause: number
}

/** The `Ready` that is being written to disk. */
export interface Flush {
  readonly ready: Ready
  /** The value of `MemberState.trigger` when the write started. */
  readonly trigger: number
}

/** The Raft state as of the last `raft-state` trace event. */
export interface ReportedState {
  role: Raft['role']
  term: number
  vote: string | null
  leader: string | null
  lastIndex: number
  commit: number
  applied: number
}

export interface MemberState {
  readonly id: ProcessId
  readonly members: readonly ProcessId[]
  raft: Raft
  store: Store
  hub: WatchHub
  /** Null unless this member is the leader. */
  lessor: Lessor | null
  /** Keyed by command ID, in arrival order. */
  readonly pending: IdMap<PendingRequest>
  nextCommandId: number
  readonly reads: ReadRound
  readonly streams: Map<string, WatchStream>
  flush: Flush | null
  /** The `seq` of the client request that led to the message being handled. See `RaftTransport.trigger`. */
  trigger: number
  /** The number of consecutive ticks without a leader. */
  leaderlessTicks: number
  /** True while a timer to sync lagging watchers is pending. */
  catchingUp: boolean
  /**
   * Entries up to this index were committed before the last restart, and are replayed to rebuild the store.
   */
  readonly replayedUpTo: number
  /** While this member is rejoining, the time at which each peer acknowledged its join request. */
  readonly joinAckedAt: Record<string, number>
  /**
   * For each peer that lost its disk, the time at which it restarted. Messages it sent earlier are ignored.
   */
  readonly rejoinedAt: Map<string, number>
  /** The time at which this member last sent a join request or proposed an alarm change. */
  lastMemberOpAt: number
  /** For each peer with an unacknowledged snapshot, the number of ticks since the snapshot was sent. */
  readonly snapshotTicks: Map<string, number>
  /** Set after SIGTERM. `transferee` is the member to which a leader hands over, if there is one. */
  shutdown: { readonly transferee: MemberId | null; readonly deadline: number } | null
  /** The last `raft-state` that was recorded. */
  readonly lastReported: ReportedState
  readonly disk: MemberDisk
}

/** The size of the database file and its quota, in bytes. See `quota.ts`. */
interface DatabaseFile {
  readonly bytes: number
  readonly quota: number
  readonly measuredAt: number
}

/** The contents of the current data directory and of previously used ones. */
export interface MemberDisk extends RaftDisk {
  /** The ID of the current `EtcdDataFile`. Absent if the member has never switched directories. */
  readonly dataFileId?: string
  readonly otherDirectories?: Readonly<Record<string, EtcdSnapshotContents<KeyValue>>>
  /** Absent if no quota was ever configured, in which case the size is not tracked. */
  file?: DatabaseFile
}

declare module '../../simulator/process.ts' {
  interface Disks {
    etcd: MemberDisk
  }
}

/**
 * Creates a member's state. Command IDs and read round numbers start from the current time, so that they
 * cannot collide with requests still in flight from before a restart.
 */
export function createMember(
  { id, members }: MemberConfig,
  { disk, isRestart, now }: Pick<StartConditions, 'disk' | 'isRestart' | 'now'>,
): MemberState {
  const memberDisk = (disk as MemberDisk | undefined) ?? emptyDisk()
  const hasLostDisk = disk === undefined && isRestart
  if (hasLostDisk && members.length > 1) memberDisk.joining = now
  const store = restoreStore(memberDisk.snapshot)
  return {
    id,
    members,
    raft: createRaft({ id: memberId(id), members: members.map(memberId), disk: memberDisk }),
    store,
    hub: newWatchHub(store.revision),
    lessor: null,
    pending: new IdMap(),
    nextCommandId: now + 1,
    reads: { current: null, next: [], rounds: now },
    streams: new Map(),
    flush: null,
    trigger: 0,
    leaderlessTicks: 0,
    catchingUp: false,
    replayedUpTo: memberDisk.hardState.commit,
    joinAckedAt: {},
    rejoinedAt: new Map(),
    lastMemberOpAt: 0,
    snapshotTicks: new Map(),
    shutdown: null,
    lastReported: {
      role: 'follower',
      // Differs from every real term, so that the initial state is traced.
      term: -1,
      vote: null,
      leader: null,
      lastIndex: 0,
      commit: 0,
      applied: 0,
    },
    disk: memberDisk,
  }
}

/**
 * Returns a mutable store for a snapshot. The snapshot's store is shared between members, so it is cloned.
 */
export const restoreStore = (snapshot: Snapshot | null): Store =>
  snapshot === null ? newStore() : cloneStore(snapshot.data as Store)

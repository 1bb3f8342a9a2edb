// A member's persistent state: etcd's write-ahead log and snapshot files, without their encoding. The
// application owns and writes it, not Raft. It survives a crash, and `createRaft` starts from it.
import { assert } from '../../../simulator/assert.ts'
import type { Entry, HardState, LogIndex, Snapshot, Term } from './messages.ts'
import { noIndex, noTerm } from './messages.ts'

export interface RaftDisk {
  /**
   * The stored commit index may be stale, because a write that only changes it does not wait for an fsync.
   */
  hardState: HardState
  /** The snapshot covers at least the entries up to `offset`. Null only while `offset` is 0. */
  snapshot: Snapshot | null
  /** The index of the entry just before `entries`. */
  offset: LogIndex
  /** The term of the entry at `offset`. */
  offsetTerm: Term
  /** `entries[i]` has the log index `offset + i + 1`. */
  entries: Entry[]
  /**
   * The ID of the join attempt while the member is rejoining after losing its disk. The member does not vote
   * while this is set.
   */
  joining?: number
}

export const emptyDisk = (): RaftDisk => ({
  hardState: Object.freeze({ term: noTerm, vote: null, commit: noIndex }),
  snapshot: null,
  offset: noIndex,
  offsetTerm: noTerm,
  entries: [],
})

/** The parts of a `Ready` that belong on disk. */
export interface DiskWrite {
  readonly hardState: HardState | null
  readonly entries: readonly Entry[]
  readonly snapshot: Snapshot | null
}

/**
 * Updates `disk` once the write has completed. Call this before sending `messagesAfterPersist` and calling
 * `advance`.
 */
export function writeDisk(disk: RaftDisk, { hardState, entries, snapshot }: DiskWrite): void {
  if (snapshot !== null) {
    disk.snapshot = snapshot
    disk.offset = snapshot.index
    disk.offsetTerm = snapshot.term
    disk.entries = []
  }
  const first = entries[0]
  if (first !== undefined) {
    const retainedCount = first.index - disk.offset - 1
    if (retainedCount < 0 || retainedCount > disk.entries.length)
      assert(false, `entry ${first.index} is not contiguous with the log on disk`)
    if (disk.entries.length > retainedCount) disk.entries.length = retainedCount
    for (let i = 0; i < entries.length; i++) {
      const entry = entries[i]
      if (entry !== undefined) disk.entries.push(entry)
    }
  }
  if (hardState !== null) disk.hardState = hardState
}

/** Saves a locally created snapshot, and drops the entries up to and including `compactTo`. */
export function writeDiskSnapshot(disk: RaftDisk, snapshot: Snapshot, compactTo: LogIndex): void {
  assert(compactTo <= snapshot.index, 'compaction needs a snapshot that covers it')
  disk.snapshot = snapshot
  if (compactTo <= disk.offset) return
  const last = disk.entries[compactTo - disk.offset - 1]
  assert(last !== undefined, `entry ${compactTo} is not on disk`)
  disk.entries.splice(0, compactTo - disk.offset)
  disk.offset = compactTo
  disk.offsetTerm = last.term
}

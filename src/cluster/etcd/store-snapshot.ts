// Snapshots the store before the log is compacted, every 10,000 entries as in etcd. All members take
// snapshots at the same log indexes, where their stores are equal, so they share one copy.
import { assert } from '../../simulator/assert.ts'
import type { MemberState } from './member-state.ts'
import type { Store } from './mvcc/index.ts'
import { cloneStore } from './mvcc/index.ts'
import type { Entry, LogIndex } from './raft/index.ts'
import {
  compactionIndex,
  compactLog,
  logIndex,
  snapshotCount,
  takeSnapshot,
  writeDiskSnapshot,
} from './raft/index.ts'

// cache: store copies, keyed by the last applied entry. All members in a run share the same entry object.
const storesByEntry = new WeakMap<Entry, Store>()

/**
 * Returns the index of the next snapshot. If one was missed, returns the next multiple of `snapshotCount` so
 * that members stay aligned.
 */
export function nextSnapshotIndex({ raft }: MemberState): LogIndex {
  const { applied, snapshot } = raft.log
  const dueIndex = (snapshot?.index ?? 0) + snapshotCount
  if (applied < dueIndex) return logIndex(dueIndex)
  return logIndex(applied + snapshotCount - (applied % snapshotCount))
}

/** Returns a shared copy of the store as of `entry`. Clone it before modifying it. */
export function getSnapshotStore(entry: Entry, store: Store): Store {
  const cached = storesByEntry.get(entry)
  if (cached !== undefined && cached.revision === store.revision) return cached
  const copy = cloneStore(store)
  storesByEntry.set(entry, copy)
  return copy
}

/**
 * Saves a snapshot at an applied index and compacts the log. Followers that need compacted entries receive
 * the snapshot instead.
 */
export function saveSnapshot({ raft, disk }: MemberState, index: LogIndex, store: Store): void {
  assert(index <= disk.hardState.commit, 'the snapshot index must not exceed the commit index on disk')
  const snapshot = takeSnapshot(raft, index, store)
  const compactIndex = compactionIndex(index)
  writeDiskSnapshot(disk, snapshot, logIndex(Math.max(compactIndex, disk.offset)))
  if (compactIndex > 0) compactLog(raft, compactIndex)
}

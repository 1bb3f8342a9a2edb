// A member's log: all entries since the last compaction, including those not yet persisted. Combines
// etcd/raft's raftLog, unstable and MemoryStorage. The application persists the entries that `ready()`
// returns. Entries are immutable and shared between members, messages and disks.
import { assert } from '../../../simulator/assert.ts'
import type { RaftDisk } from './disk.ts'
import type { Entry, LogIndex, Snapshot, Term } from './messages.ts'
import { logIndex, noIndex, noTerm } from './messages.ts'

export interface RaftLog {
  /** The index of the entry just before `entries`, which was compacted or is covered by a snapshot. */
  offset: LogIndex
  /** The term of the entry at `offset`. */
  offsetTerm: Term
  /** `entries[i]` has the log index `offset + i + 1`. Terms never decrease. */
  entries: Entry[]
  /**
   * The highest index known to be committed. It never decreases or exceeds the last index, and no entry up to
   * it is replaced.
   */
  committed: LogIndex
  /** The highest index that the application has applied. It never decreases or exceeds `committed`. */
  applied: LogIndex
  /**
   * The highest index known to be persisted. It never exceeds the last index, and decreases when entries are
   * replaced.
   */
  stable: LogIndex
  /** The snapshot for members that are too far behind to get entries. */
  snapshot: Snapshot | null
  /** A snapshot received from the leader that is not on disk yet. */
  unstableSnapshot: Snapshot | null
}

/**
 * Loads the log from disk. All stored entries are stable, and those covered by the snapshot count as applied.
 */
export function newLog(disk: RaftDisk): RaftLog {
  const { offset, offsetTerm, snapshot } = disk
  const snapshotIndex = snapshot?.index ?? noIndex
  assert(
    offset <= snapshotIndex,
    `entries ${snapshotIndex + 1}..${offset} are neither in the log nor in the snapshot`,
  )
  const stable = logIndex(offset + disk.entries.length)
  const committed = logIndex(Math.max(snapshotIndex, disk.hardState.commit))
  assert(committed <= stable, `commit index ${committed} is past the last entry on disk (${stable})`)
  const entries = [...disk.entries]
  return {
    offset,
    offsetTerm,
    entries,
    committed,
    applied: snapshotIndex,
    stable,
    snapshot,
    unstableSnapshot: null,
  }
}

export const lastIndex = (log: RaftLog): LogIndex => logIndex(log.offset + log.entries.length)

export const firstIndex = (log: RaftLog): LogIndex => logIndex(log.offset + 1)

export function lastTerm(log: RaftLog): Term {
  return log.entries[log.entries.length - 1]?.term ?? log.offsetTerm
}

/** Returns the term of an entry, or undefined if it was compacted or does not exist yet. */
export function termAt(log: RaftLog, index: LogIndex): Term | undefined {
  if (index === log.offset) return log.offsetTerm
  return log.entries[index - log.offset - 1]?.term
}

export const matchesTerm = (log: RaftLog, index: LogIndex, term: Term): boolean => termAt(log, index) === term

/** Returns true if a log that ends with (`index`, `term`) is at least as up to date as this one. */
export function isUpToDate(log: RaftLog, index: LogIndex, term: Term): boolean {
  const localTerm = lastTerm(log)
  return term > localTerm || (term === localTerm && index >= lastIndex(log))
}

/**
 * Returns at most `limit` entries with indexes from `from` through `to`. The entire range must be in the log.
 */
export function entriesBetween(log: RaftLog, from: LogIndex, to: LogIndex, limit: number): readonly Entry[] {
  if (from <= log.offset || to > lastIndex(log)) assert(false, `entries ${from}..${to} are not in the log`)
  const start = from - log.offset - 1
  const first = log.entries[start]
  if (from === to && first !== undefined) return [first]
  return log.entries.slice(start, Math.min(to - log.offset, start + limit))
}

/** Appends an entry created by the leader. Its index must directly follow the last one. */
export function appendNew({ entries }: RaftLog, entry: Entry): void {
  entries.push(entry)
}

/** Adds entries, and drops conflicting ones. */
export function append(log: RaftLog, entries: readonly Entry[]): void {
  const first = entries[0]
  if (first === undefined) return
  if (first.index <= log.committed)
    assert(false, `entry ${first.index} would replace a committed one (commit ${log.committed})`)
  if (first.index > lastIndex(log) + 1) assert(false, `entry ${first.index} would leave a gap`)
  const retainedCount = first.index - log.offset - 1
  // Assigning `length` is slow even if the value does not change.
  if (log.entries.length > retainedCount) log.entries.length = retainedCount
  log.stable = logIndex(Math.min(log.stable, first.index - 1))
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i]
    if (entry !== undefined) log.entries.push(entry)
  }
}

/**
 * Handles an append on a follower: if the log has an entry at (`index`, `logTerm`), appends `entries` after
 * it and advances the commit index. Returns the last index now known to match the leader's log, or undefined
 * if there is no such entry.
 */
export function maybeAppend(
  log: RaftLog,
  index: LogIndex,
  logTerm: Term,
  entries: readonly Entry[],
  commit: LogIndex,
): LogIndex | undefined {
  if (!matchesTerm(log, index, logTerm)) return undefined
  const conflict = findConflict(log, entries)
  // Keep matching entries, so that a delayed, shorter append cannot truncate newer ones.
  if (conflict >= 0) append(log, conflict === 0 ? entries : entries.slice(conflict))
  const last = logIndex(index + entries.length)
  commitTo(log, logIndex(Math.min(commit, last)))
  return last
}

/**
 * Returns the position in `entries` of the first entry that conflicts with the log or is missing from it, or
 * -1.
 */
function findConflict(log: RaftLog, entries: readonly Entry[]): number {
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i]
    if (entry !== undefined && !matchesTerm(log, entry.index, entry.term)) return i
  }
  return -1
}

export function commitTo(log: RaftLog, index: LogIndex): void {
  if (index <= log.committed) return
  if (index > lastIndex(log))
    assert(false, `commit ${index} is past the last entry ${lastIndex(log)}: the log was lost`)
  log.committed = index
}

/**
 * Returns the highest index at or before `index` where this log can match a log that has `term` at `index`.
 * Terms never decrease, so all entries with a higher term are skipped. The returned term is 0 if it is
 * unknown.
 */
export function findConflictByTerm(
  log: RaftLog,
  index: LogIndex,
  term: Term,
): { index: LogIndex; term: Term } {
  for (let i: number = index; i > 0; i--) {
    const localTerm = termAt(log, logIndex(i))
    if (localTerm === undefined) return { index: logIndex(i), term: noTerm }
    if (localTerm <= term) return { index: logIndex(i), term: localTerm }
  }
  return { index: noIndex, term: noTerm }
}

/** Marks the persisted entries up to `index` as stable, unless they were replaced during the disk write. */
export function stableTo(log: RaftLog, index: LogIndex, term: Term): void {
  if (index > log.stable && matchesTerm(log, index, term)) log.stable = index
}

/** Records the last index that the application has applied. */
export function appliedTo(log: RaftLog, index: LogIndex): void {
  if (index > log.committed) assert(false, `applied ${index} is past commit ${log.committed}`)
  if (log.applied < index) log.applied = index
}

/** Replaces the whole log by a snapshot from the leader. */
export function restoreSnapshot(log: RaftLog, snapshot: Snapshot): void {
  assert(snapshot.index > log.committed, 'a restored snapshot must be ahead of the commit index')
  log.offset = snapshot.index
  log.offsetTerm = snapshot.term
  log.entries = []
  log.committed = snapshot.index
  log.stable = snapshot.index
  log.unstableSnapshot = snapshot
}

/** Drops entries up to and including `index`. */
export function compact(log: RaftLog, index: LogIndex): void {
  if (index <= log.offset) return
  assert(log.snapshot !== null && index <= log.snapshot.index, 'compaction needs a snapshot that covers it')
  assert(index <= log.stable, 'cannot compact unstable entries')
  const term = termAt(log, index)
  assert(term !== undefined, `entry ${index} is not in the log`)
  log.entries.splice(0, index - log.offset)
  log.offset = index
  log.offsetTerm = term
}

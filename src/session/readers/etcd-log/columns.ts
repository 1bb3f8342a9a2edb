// The etcd log view is a table with a row per member and a column per log index. This file compares the
// members' logs to choose the indexes and to describe each member's entry at those indexes.

import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import type { Command } from '../../../cluster/etcd/member-state.ts'
import type { Entry } from '../../../cluster/etcd/raft/index.ts'
import { logIndex } from '../../../cluster/etcd/raft/index.ts'
import type { RaftLog } from '../../../cluster/etcd/raft/log.ts'
import { lastIndex, termAt } from '../../../cluster/etcd/raft/log.ts'
import { parseRegistryKey } from '../../projections/facts.ts'
import type { EntryPayload, LogCell, LogColumn } from '../../protocol/etcd-log-view.ts'

const MAX_COLUMNS = 9

export const entryAt = ({ entries, offset }: RaftLog, index: number): Entry | undefined =>
  entries[index - offset - 1]

/** @param logs One log per member, in member order. */
export function buildLogColumns(logs: readonly RaftLog[]): readonly LogColumn[] {
  // The log with the highest commit index is authoritative up to that index.
  const [referenceLog] = logs.toSorted((a, b) => b.committed - a.committed)
  if (referenceLog === undefined) return []
  return indexesByRank(logs, referenceLog)
    .map((index, rank) => buildColumn(logs, referenceLog, index, rank))
    .sort((a, b) => a.index - b.index)
}

/**
 * Returns the indexes to display, most important first: the newest entry, the indexes where logs diverge or
 * end, the last committed entry, and then the other recent entries.
 */
function indexesByRank(logs: readonly RaftLog[], referenceLog: RaftLog): readonly number[] {
  const lastIndexes = logs.map(lastIndex).sort((a, b) => b - a)
  const [newest = 0] = lastIndexes
  const divergenceIndexes = logs.flatMap((log) => findFirstStaleIndex(log, referenceLog) ?? [])
  const recent = Array.from({ length: MAX_COLUMNS }, (_, distance) => newest - distance)
  return [...new Set([newest, ...divergenceIndexes, ...lastIndexes, referenceLog.committed, ...recent])]
    .filter((index) => logs.some((log) => entryAt(log, index) !== undefined))
    .slice(0, MAX_COLUMNS)
}

function findFirstStaleIndex(log: RaftLog, referenceLog: RaftLog): number | undefined {
  return log.entries.slice(log.committed - log.offset).find((entry) => isStale(entry, referenceLog))?.index
}

/**
 * Returns true if the entry will be overwritten. Terms never decrease within a log, so an entry after the
 * commit index is stale if its term is lower than that of the last committed entry.
 */
function isStale({ index, term }: Entry, referenceLog: RaftLog): boolean {
  const committedTerm = termAt(referenceLog, logIndex(Math.min(index, referenceLog.committed))) ?? term
  return index <= referenceLog.committed ? term !== committedTerm : term < committedTerm
}

function buildColumn(
  logs: readonly RaftLog[],
  referenceLog: RaftLog,
  index: number,
  rank: number,
): LogColumn {
  const cells = logs.map((log) => buildCell(log, referenceLog, index))
  const count = (...states: readonly LogCell['state'][]): number =>
    cells.filter(({ state }) => states.includes(state)).length
  if (index <= referenceLog.committed)
    return { index, rank, cells, persistedCount: count('committed', 'compacted'), state: 'committed' }
  const copies = cells.filter((cell) => 'term' in cell)
  const maxTerm = Math.max(...copies.map(({ term }) => term))
  const persistedCopies = copies.filter(({ term, state }) => term === maxTerm && state !== 'writing')
  return {
    index,
    rank,
    cells,
    persistedCount: persistedCopies.length,
    state: persistedCopies[0]?.state ?? 'writing',
  }
}

function buildCell(log: RaftLog, referenceLog: RaftLog, index: number): LogCell {
  const entry = entryAt(log, index)
  if (entry === undefined) return { state: index <= log.offset ? 'compacted' : 'missing' }
  const content = { term: entry.term, payload: summarizeEntry(entry) }
  if (index > log.stable) return { state: 'writing', ...content }
  const isCommitted =
    index <= log.committed ||
    (index <= referenceLog.committed && termAt(referenceLog, entry.index) === entry.term)
  if (isCommitted) return { state: 'committed', ...content }
  return { state: isStale(entry, referenceLog) ? 'stale' : 'appended', ...content }
}

function summarizeEntry({ data }: Entry): EntryPayload {
  if (data === null) return { type: 'new-leader' }
  const { op } = data as Command
  const write = op.op === 'txn' ? op.success.find((inner) => inner.op !== 'range') : op
  if (write === undefined || !('key' in write) || !write.key.startsWith('/registry/'))
    return { type: 'internal', op: op.op }
  const { resource, object } = parseRegistryKey(write.key)
  return {
    type: write.op === 'delete' ? 'delete' : 'put',
    kind: KINDS.find(resource)?.kind ?? resource,
    name: object.slice(object.lastIndexOf('/') + 1),
  }
}

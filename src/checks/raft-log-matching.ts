// Checks Raft's Log Matching property: entries with the same index and term have the same content and
// predecessor in every log. It follows that two logs that share an entry are identical up to that entry.
import type { RaftTransport } from '../cluster/etcd/messages.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'

/** Logs diverge only near their tails, so older entries do not need to be tracked. */
const MAX_TRACKED_ENTRIES = 4096
const UNKNOWN_TERM = -1

interface ObservedEntry {
  readonly term: number
  /** The ID of the proposal that created the entry, or 0 if there is none. */
  readonly proposal: number
  previousTerm: number
  data: unknown
}

class LogMatchingChecker {
  readonly eventTypes = ['raft', 'raft-entry']
  private readonly byIndex = new Map<number, ObservedEntry[]>()
  private maxIndex = 0

  onEvent(event: TraceEvent): ViolationMessages {
    if (!isMessage(event)) {
      if (event.type !== 'raft-entry') return NO_VIOLATIONS
      return this.checkEntry(event.process, event.index, event.term, event.proposal, UNKNOWN_TERM, undefined)
    }
    const { message } = event.message as RaftTransport
    if (message.type !== 'MsgApp' || message.entries.length === 0) return NO_VIOLATIONS
    const violations: string[] = []
    let { index, logTerm }: { index: number; logTerm: number } = message
    for (const entry of message.entries) {
      index++
      if (entry.index !== index)
        violations.push(`${event.from} sends entry ${entry.index} in the place of ${index}`)
      violations.push(
        ...this.checkEntry(event.from, entry.index, entry.term, proposalOf(entry.data), logTerm, entry.data),
      )
      logTerm = entry.term
    }
    return violations
  }

  private checkEntry(
    member: string,
    index: number,
    term: number,
    proposal: number,
    previousTerm: number,
    data: unknown,
  ): ViolationMessages {
    if (index <= this.maxIndex - MAX_TRACKED_ENTRIES) return NO_VIOLATIONS
    const entriesAtIndex = this.byIndex.get(index)
    const existing = entriesAtIndex?.find((other) => other.term === term)
    if (existing === undefined) {
      const entry: ObservedEntry = { term, proposal, previousTerm, data }
      if (entriesAtIndex === undefined) this.byIndex.set(index, [entry])
      else entriesAtIndex.push(entry)
      this.pruneOldEntries(index)
      return NO_VIOLATIONS
    }
    const name = `entry ${index} of term ${term}`
    const hasDifferentData = existing.data !== undefined && data !== undefined && existing.data !== data
    if (existing.proposal !== proposal || hasDifferentData)
      return [`${member} has another ${name} than an earlier member`]
    const arePreviousTermsKnown = existing.previousTerm !== UNKNOWN_TERM && previousTerm !== UNKNOWN_TERM
    if (arePreviousTermsKnown && existing.previousTerm !== previousTerm)
      return [
        `before ${name}, ${member} has term ${previousTerm} where a member had term ${existing.previousTerm}`,
      ]
    if (existing.previousTerm === UNKNOWN_TERM) existing.previousTerm = previousTerm
    if (existing.data === undefined) existing.data = data
    return NO_VIOLATIONS
  }

  private pruneOldEntries(index: number): void {
    for (; this.maxIndex < index; this.maxIndex++)
      this.byIndex.delete(this.maxIndex + 1 - MAX_TRACKED_ENTRIES)
  }
}

/**
 * Returns the ID of the proposal that created an entry, or 0 if there is none. The entry's data calls it
 * `cause`, and `raft-entry` events call it `proposal`.
 */
const proposalOf = (data: unknown): number => (data as { readonly cause?: number } | null)?.cause ?? 0

export const raftLogMatching: Check = {
  name: 'raft-log-matching',
  title: { en: 'Logs match', 'zh-CN': '日志匹配' },
  description: {
    en: 'If two logs have an entry with the same index and term, they are identical up to that entry. Replication therefore only needs to compare one entry.',
    'zh-CN':
      '索引和任期都相同的日志条目，在所有成员的日志中内容相同，它之前的条目也全部相同。复制时只比较最后一条，正是依靠这一点。',
  },
  start: () => new LogMatchingChecker(),
}

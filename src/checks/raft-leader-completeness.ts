// Checks Raft's Leader Completeness property: every committed entry is in the logs of all leaders of later
// terms. It also checks the underlying commit rule: a leader commits by counting replicas only for entries of
// its current term (figure 8 of the Raft paper).
import type { RaftTransport } from '../cluster/etcd/messages.ts'
import type { MsgApp } from '../cluster/etcd/raft/messages.ts'
import type { RecordedEvent, TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'

const MAX_TRACKED_ENTRIES = 4096

interface CommittedEntry {
  readonly term: number
  /** The term of the leader that committed the entry. */
  readonly commitTerm: number
}

interface Leader {
  readonly term: number
  /** The member's commit index before it was elected. */
  readonly commitBeforeElection: number
  /**
   * The commit index that the member reported on becoming leader. It may exceed `commitBeforeElection` only
   * by entries of the leader's current term.
   */
  readonly commitAfterElection: number
}

class LeaderCompletenessChecker {
  readonly eventTypes = ['raft', 'raft-state', 'raft-entry', 'process']
  private readonly committed = new Map<number, CommittedEntry>()
  private readonly leaders = new Map<string, Leader>()
  /** The last commit index that each member has reported. */
  private readonly commitIndexes = new Map<string, number>()
  private maxCommittedIndex = 0

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event)) {
      const { message } = event.message as RaftTransport
      return message.type === 'MsgApp' ? this.checkAppend(event.from, message) : NO_VIOLATIONS
    }
    if (event.type === 'raft-state') return this.onState(event)
    if (event.type === 'process' && event.step === 'down') this.commitIndexes.delete(event.target)
    return event.type === 'raft-entry' && event.step === 'committed' ? this.onCommit(event) : NO_VIOLATIONS
  }

  private onCommit({ process, index, term }: RecordedEvent & { type: 'raft-entry' }): ViolationMessages {
    const leader = this.leaders.get(process)
    const commitTerm = leader?.term ?? term
    if (this.committed.get(index) === undefined) this.committed.set(index, { term, commitTerm })
    for (; this.maxCommittedIndex < index; this.maxCommittedIndex++)
      this.committed.delete(this.maxCommittedIndex + 1 - MAX_TRACKED_ENTRIES)
    if (leader === undefined || index <= leader.commitBeforeElection || index > leader.commitAfterElection)
      return NO_VIOLATIONS
    return this.checkCommitsOnElection(process, leader.term, index - 1, index)
  }

  private onState({
    process,
    role,
    term,
    lastIndex,
    commit,
  }: RecordedEvent & { type: 'raft-state' }): ViolationMessages {
    const leader = this.leaders.get(process)
    const previousCommit = this.commitIndexes.get(process) ?? commit
    this.commitIndexes.set(process, commit)
    if (role !== 'leader') {
      this.leaders.delete(process)
      return NO_VIOLATIONS
    }
    if (leader?.term !== term) {
      this.leaders.set(process, { term, commitBeforeElection: previousCommit, commitAfterElection: commit })
      return [
        ...this.checkNewLeaderLog(process, term, lastIndex),
        ...this.checkCommitsOnElection(process, term, previousCommit, commit),
      ]
    }
    const entry = this.committed.get(commit)
    if (commit <= leader.commitBeforeElection || entry === undefined) return NO_VIOLATIONS
    const committedEntryOfOtherTerm = entry.commitTerm === term && entry.term !== term
    if (!committedEntryOfOtherTerm) return NO_VIOLATIONS
    return [
      `${process}, leader of term ${term}, commits entry ${commit} of term ${entry.term} by counting, without one of its own`,
    ]
  }

  /** Checks that winning an election did not by itself commit entries of earlier terms. */
  private checkCommitsOnElection(
    member: string,
    term: number,
    oldCommit: number,
    newCommit: number,
  ): ViolationMessages {
    for (let index = oldCommit + 1; index <= newCommit; index++) {
      const entry = this.committed.get(index)
      if (entry === undefined || entry.term === term) continue
      return [`${member} commits entry ${index} of term ${entry.term} by becoming leader of term ${term}`]
    }
    return NO_VIOLATIONS
  }

  private checkNewLeaderLog(member: string, term: number, lastIndex: number): ViolationMessages {
    const lastCommitted = this.committed.get(this.maxCommittedIndex)
    if (
      lastCommitted === undefined ||
      lastCommitted.commitTerm >= term ||
      lastIndex >= this.maxCommittedIndex
    )
      return NO_VIOLATIONS
    return [
      `${member} leads in term ${term} with a log up to ${lastIndex}, though entry ${this.maxCommittedIndex} was committed in term ${lastCommitted.commitTerm}`,
    ]
  }

  private checkAppend(leader: string, message: MsgApp): ViolationMessages {
    const previousEntryViolations = this.checkEntryTerm(leader, message.term, message.index, message.logTerm)
    if (previousEntryViolations !== NO_VIOLATIONS) return previousEntryViolations
    for (const { index, term } of message.entries) {
      const violations = this.checkEntryTerm(leader, message.term, index, term)
      if (violations !== NO_VIOLATIONS) return violations
    }
    return NO_VIOLATIONS
  }

  private checkEntryTerm(leader: string, leaderTerm: number, index: number, term: number): ViolationMessages {
    const entry = this.committed.get(index)
    if (entry === undefined || entry.commitTerm >= leaderTerm || entry.term === term) return NO_VIOLATIONS
    return [
      `${leader} leads in term ${leaderTerm} with an entry ${index} of term ${term}, where one of term ${entry.term} was committed`,
    ]
  }
}

export const raftLeaderCompleteness: Check = {
  name: 'raft-leader-completeness',
  title: { en: 'Leaders have every committed entry', 'zh-CN': 'Leader 拥有全部已提交的条目' },
  description: {
    en: 'Every later leader has all committed entries, and commits entries from earlier terms only along with one from its own. Otherwise, acknowledged writes could be lost.',
    'zh-CN':
      '凡已提交的条目，之后每个 Leader 的日志里都有；旧任期的条目只随本任期的条目一起提交。否则已确认的写入可能丢失。',
  },
  start: () => new LeaderCompletenessChecker(),
}

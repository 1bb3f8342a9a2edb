// Log replication: appends, their responses and the commit rule. Models that part of etcd/raft's raft.go.
// Appends are limited by entry count instead of bytes. They are also built when a `Ready` is created, so one
// append carries all new entries, whereas etcd batches messages in its transport streams.
import {
  appendNew,
  commitTo,
  entriesBetween,
  findConflictByTerm,
  firstIndex,
  lastIndex,
  matchesTerm,
  maybeAppend,
  termAt,
} from './log.ts'
import type { Entry, LogIndex, MemberId, MsgApp, MsgAppResp } from './messages.ts'
import { logIndex } from './messages.ts'
import {
  becomeProbe,
  becomeReplicate,
  canBumpCommit,
  freeInflight,
  isPaused,
  maybeDecrement,
  maybeUpdate,
  sentEntries,
} from './progress.ts'
import type { Raft } from './raft-state.ts'
import { progressOf, quorumValue } from './raft-state.ts'
import { releasePendingReadIndexMessages } from './read-index.ts'
import { send } from './send.ts'
import { maybeSendSnapshot } from './snapshot.ts'

const NO_ENTRIES: readonly Entry[] = Object.freeze([])

/**
 * Appends entries to the leader's log. The leader only counts toward their quorum once they are persisted
 * (see `advance`).
 */
export function appendPayloads(r: Raft, payloads: readonly unknown[]): void {
  for (let i = 0; i < payloads.length; i++)
    appendNew(
      r.log,
      Object.freeze({ index: logIndex(lastIndex(r.log) + 1), term: r.term, data: payloads[i] }),
    )
}

/**
 * Schedules an append for the next `Ready`. In mode `anything`, it is sent even without entries, to probe the
 * follower or propagate the commit index.
 */
export function scheduleAppend(r: Raft, to: MemberId, mode: 'entries' | 'anything'): void {
  const pr = progressOf(r, to)
  if (pr.pendingAppend !== 'anything') pr.pendingAppend = mode
  r.hasPendingAppends = true
}

/** Builds the scheduled appends and queues them for sending. */
export function sendPendingAppends(r: Raft): void {
  r.hasPendingAppends = false
  // The member may have stepped down since the appends were scheduled.
  if (r.role !== 'leader') return
  const { members } = r
  for (let i = 0; i < members.length; i++) {
    const id = members[i]
    if (id === undefined) continue
    const pr = progressOf(r, id)
    if (pr.pendingAppend === 'nothing') continue
    const sendIfEmpty = pr.pendingAppend === 'anything'
    pr.pendingAppend = 'nothing'
    // The missing entries may need several appends.
    let wasSent = maybeSendAppend(r, id, sendIfEmpty)
    while (wasSent) wasSent = maybeSendAppend(r, id, false)
  }
}

/**
 * Sends the member's missing entries, or a snapshot if they were compacted. An append without entries is sent
 * only if `sendIfEmpty` is true. Returns true if a message was sent.
 */
function maybeSendAppend(r: Raft, to: MemberId, sendIfEmpty: boolean): boolean {
  const pr = progressOf(r, to)
  if (isPaused(pr)) return false
  const index = logIndex(pr.next - 1)
  const logTerm = termAt(r.log, index)
  if (logTerm === undefined) return maybeSendSnapshot(r, to)

  const windowFull = pr.state === 'replicate' && pr.inflight.length >= r.options.maxInflightMessages
  const isEmpty = windowFull || pr.next > lastIndex(r.log)
  if (isEmpty && !sendIfEmpty) return false
  const entries = isEmpty ? NO_ENTRIES : entriesAfter(r, index)
  const commit = r.log.committed
  send(r, { type: 'MsgApp', from: r.id, to, term: r.term, index, logTerm, entries, commit })
  sentEntries(pr, entries.length, r.options.maxInflightMessages)
  pr.sentCommit = commit
  return true
}

/**
 * Returns the entries after `index` that fit in one message. All appends of a `Ready` are built together, so
 * followers at the same index can share the array.
 */
function entriesAfter({ log, messages, options }: Raft, index: LogIndex): readonly Entry[] {
  const previousMessage = messages.length === 0 ? undefined : messages[messages.length - 1]
  if (
    previousMessage?.type === 'MsgApp' &&
    previousMessage.index === index &&
    previousMessage.entries.length > 0
  )
    return previousMessage.entries
  return entriesBetween(log, logIndex(index + 1), lastIndex(log), options.maxEntriesPerMessage)
}

export function broadcastAppend(r: Raft): void {
  const { members } = r
  for (let i = 0; i < members.length; i++) {
    const id = members[i]
    if (id !== undefined && id !== r.id) scheduleAppend(r, id, 'anything')
  }
}

const matchOf = ({ progress }: Raft, memberIndex: number): number => progress[memberIndex]?.match ?? 0

/**
 * Commits entries of the current term that a quorum has stored. An entry from an earlier term is only
 * committed together with a newer one, because it could still be overwritten even if a quorum has it (Raft
 * paper, figure 8).
 */
function maybeCommit(r: Raft): boolean {
  const index = logIndex(quorumValue(r, matchOf))
  if (index <= r.log.committed || !matchesTerm(r.log, index, r.term)) return false
  commitTo(r.log, index)
  return true
}

/** Handles an append on a follower. */
export function handleAppend(r: Raft, m: MsgApp): void {
  // Committed entries always match the leader's, so an append that starts among them needs no comparison.
  const matchIndex =
    m.index < r.log.committed ? r.log.committed : maybeAppend(r.log, m.index, m.logTerm, m.entries, m.commit)
  if (matchIndex !== undefined) {
    send(r, { type: 'MsgAppResp', from: r.id, to: m.from, term: r.term, reject: false, index: matchIndex })
    return
  }
  const { index: rejectHint, term: logTerm } = findConflictByTerm(
    r.log,
    logIndex(Math.min(m.index, lastIndex(r.log))),
    m.logTerm,
  )
  const details = { reject: true, index: m.index, rejectHint, logTerm } as const
  send(r, { type: 'MsgAppResp', from: r.id, to: m.from, term: r.term, ...details })
}

/** Handles an append response on the leader. */
export function handleAppendResponse(r: Raft, m: MsgAppResp): void {
  const pr = progressOf(r, m.from)
  pr.recentActive = true
  if (!m.reject) {
    handleAccepted(r, m.from, m.index)
    return
  }
  // The follower has term `logTerm` at `rejectHint`, so skip all entries with a higher term, which cannot
  // match.
  const next = m.logTerm > 0 ? findConflictByTerm(r.log, m.rejectHint, m.logTerm).index : m.rejectHint
  if (maybeDecrement(pr, m.index, next)) {
    if (pr.state === 'replicate') becomeProbe(pr)
    scheduleAppend(r, m.from, 'anything')
  }
}

/** Records that a member has persisted all entries up to `index`. */
export function handleAccepted(r: Raft, from: MemberId, index: LogIndex): void {
  const pr = progressOf(r, from)
  const hasAdvanced = maybeUpdate(pr, index)
  // An acknowledgement without new entries still shows that a probed member's log matches again.
  const confirmsProbe = pr.match === index && pr.state === 'probe'
  if (!hasAdvanced && !confirmsProbe) return
  switch (pr.state) {
    case 'probe':
      becomeReplicate(pr)
      break
    case 'snapshot':
      // Resume replication once the follower's next entry is in the leader's log.
      if (pr.match + 1 >= firstIndex(r.log)) becomeReplicate(pr)
      break
    case 'replicate':
      freeInflight(pr, index)
      break
  }
  // Acknowledging an entry that is already committed cannot advance the commit index.
  if (index > r.log.committed && maybeCommit(r)) {
    releasePendingReadIndexMessages(r)
    broadcastAppend(r)
  } else if (from !== r.id && canBumpCommit(pr, r.log.committed)) {
    scheduleAppend(r, from, 'anything')
  }
  if (from === r.id) return
  scheduleAppend(r, from, 'entries')
  if (from === r.leadTransferee && pr.match === lastIndex(r.log)) sendTimeoutNow(r, from)
}

export function sendTimeoutNow(r: Raft, to: MemberId): void {
  send(r, { type: 'MsgTimeoutNow', from: r.id, to, term: r.term })
}

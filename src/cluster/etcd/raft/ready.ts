// The `ready`/`advance` cycle between Raft and the application. As with etcd/raft's synchronous storage, only
// one `Ready` is outstanding at a time, so a member receives messages during a disk write but sends no new
// ones.
import { assert } from '../../../simulator/assert.ts'
import { appliedTo, entriesBetween, lastIndex, stableTo } from './log.ts'
import type { HardState, MemberId, RaftMessage, ReadState } from './messages.ts'
import { logIndex } from './messages.ts'
import type { OutstandingReady, Raft, SoftState } from './raft-state.ts'
import { handleAccepted, sendPendingAppends } from './replication.ts'
import { step } from './step.ts'

/**
 * The application must process a `Ready` in this order:
 * 1. Send `messages`.
 * 2. Persist `snapshot`, `entries` and `hardState`, and wait for the write if `mustSync`.
 * 3. Send `messagesAfterPersist`.
 * 4. Restore `snapshot`, apply `committedEntries` and serve `readStates`.
 * 5. Call `advance`.
 */
export interface Ready extends OutstandingReady {
  /** Null if unchanged. */
  readonly softState: SoftState | null
  readonly hardState: HardState | null
  /** False if at most the commit index changed, which is safe to lose. */
  readonly mustSync: boolean
  readonly messages: readonly RaftMessage[]
  readonly messagesAfterPersist: readonly RaftMessage[]
  readonly readStates: readonly ReadState[]
}

const EMPTY: readonly never[] = Object.freeze([])

const isHardStateChanged = ({ term, vote, log, prevHardState: previous }: Raft): boolean =>
  log.committed !== previous.commit || term !== previous.term || vote !== previous.vote

const isSoftStateChanged = ({ leader, role, prevSoftState: previous }: Raft): boolean =>
  leader !== previous.leader || role !== previous.role

function changedHardState(r: Raft): HardState | null {
  return isHardStateChanged(r) ? { term: r.term, vote: r.vote, commit: r.log.committed } : null
}

function changedSoftState(r: Raft): SoftState | null {
  return isSoftStateChanged(r) ? Object.freeze({ leader: r.leader, role: r.role }) : null
}

function hasReady(r: Raft): boolean {
  const { log } = r
  return (
    r.messages.length > 0 ||
    r.messagesAfterPersist.length > 0 ||
    log.stable < lastIndex(log) ||
    log.unstableSnapshot !== null ||
    log.applied < log.committed ||
    r.readStates.length > 0 ||
    isHardStateChanged(r) ||
    isSoftStateChanged(r)
  )
}

/** Filters `messages` by whether they are addressed to this member or to its peers. */
function messagesTo(
  recipient: 'self' | 'others',
  messages: readonly RaftMessage[],
  self: MemberId,
): readonly RaftMessage[] {
  const first = messages[0]
  if (first === undefined) return EMPTY
  const toSelf = recipient === 'self'
  // Fast path for the common case of a single message.
  if (messages.length === 1) return (first.to === self) === toSelf ? messages : EMPTY
  return messages.filter(({ to }) => (to === self) === toSelf)
}

/** Returns the next batch of work, or null if there is none or the previous `Ready` is still outstanding. */
export function ready(r: Raft): Ready | null {
  if (r.outstanding !== null) return null
  if (r.hasPendingAppends) sendPendingAppends(r)
  if (!hasReady(r)) return null
  const { log } = r
  const last = lastIndex(log)
  const snapshot = log.unstableSnapshot
  const hardState = changedHardState(r)
  const softState = changedSoftState(r)
  const entries = log.stable < last ? entriesBetween(log, logIndex(log.stable + 1), last, Infinity) : EMPTY
  // A snapshot must be applied before the entries that follow it.
  const committedEntries =
    snapshot === null && log.applied < log.committed
      ? entriesBetween(log, logIndex(log.applied + 1), log.committed, Infinity)
      : EMPTY
  const previous = r.prevHardState
  const hasNewTermOrVote =
    hardState !== null && (hardState.term !== previous.term || hardState.vote !== previous.vote)
  const mustSync = entries.length > 0 || snapshot !== null || hasNewTermOrVote
  const result: Ready = {
    softState,
    hardState,
    snapshot,
    entries,
    mustSync,
    messages: r.messages.length > 0 ? r.messages : EMPTY,
    messagesAfterPersist: messagesTo('others', r.messagesAfterPersist, r.id),
    committedEntries,
    readStates: r.readStates.length > 0 ? r.readStates : EMPTY,
    toSelf: messagesTo('self', r.messagesAfterPersist, r.id),
  }
  r.outstanding = result
  if (r.messages.length > 0) r.messages = []
  if (r.messagesAfterPersist.length > 0) r.messagesAfterPersist = []
  if (r.readStates.length > 0) r.readStates = []
  if (hardState !== null) r.prevHardState = hardState
  if (softState !== null) r.prevSoftState = softState
  return result
}

/** Notifies Raft that the application has processed the last `Ready`. */
export function advance(r: Raft): void {
  const batch = r.outstanding
  assert(batch !== null, 'advance was called without an outstanding Ready')
  r.outstanding = null
  const { log } = r
  const { snapshot, entries, committedEntries } = batch
  if (snapshot !== null) {
    if (log.unstableSnapshot?.index === snapshot.index) {
      log.snapshot = log.unstableSnapshot
      log.unstableSnapshot = null
    }
    appliedTo(log, snapshot.index)
  }
  const lastApplied = committedEntries[committedEntries.length - 1]
  if (lastApplied !== undefined) appliedTo(log, lastApplied.index)
  const lastPersisted = entries[entries.length - 1]
  if (lastPersisted !== undefined) {
    stableTo(log, lastPersisted.index, lastPersisted.term)
    // The leader acknowledges its own entries once they are persisted. The term check excludes entries that
    // it accepted as a follower.
    if (r.role === 'leader' && lastPersisted.term === r.term) handleAccepted(r, r.id, lastPersisted.index)
  }
  // If the term has advanced in the meantime, `step` ignores the member's stale vote for itself.
  for (let i = 0; i < batch.toSelf.length; i++) {
    const message = batch.toSelf[i]
    if (message !== undefined) step(r, message)
  }
}

// Selects the latest etcd write and each member's disk latency.

import type { EntryCopyView, MemberView, ProposalView } from '../../../../session/protocol/views.ts'
import { useView } from '../../../store/view.ts'

/** Undefined before the first write. */
export const useNewestWrite = (): ProposalView | undefined =>
  useView(({ diagram }) => {
    let newest: ProposalView | undefined
    for (const proposal of Object.values(diagram.proposals))
      if (newest === undefined || proposal.index > newest.index) newest = proposal
    return newest
  })

/** The etcd documentation recommends a disk latency below 10 ms. */
export const isSlow = (micros: number): boolean => micros > 10_000

export interface DiskLatency {
  readonly micros: number
  readonly isInProgress: boolean
}

/**
 * Returns the duration of the member's last disk write, or the elapsed time of a pending write if that is
 * longer. Returns null if the member is down or has no recent writes.
 */
export function getDiskLatency(
  proposals: readonly ProposalView[],
  { id, up }: MemberView,
  now: number,
): DiskLatency | null {
  if (!up) return null
  let lastCompleted: EntryCopyView | undefined
  let oldestPending: EntryCopyView | undefined
  for (const { copies } of proposals) {
    const replica = copies[id]
    if (replica?.persistedAt === null && replica.since < (oldestPending?.since ?? now))
      oldestPending = replica
    if (replica?.persistedAt != null && replica.persistedAt >= (lastCompleted?.persistedAt ?? 0))
      lastCompleted = replica
  }
  const lastDuration =
    lastCompleted?.persistedAt == null ? 0 : lastCompleted.persistedAt - lastCompleted.since
  const pendingDuration = oldestPending === undefined ? 0 : now - oldestPending.since
  if (lastDuration === 0 && pendingDuration === 0) return null
  return pendingDuration > lastDuration
    ? { micros: pendingDuration, isInProgress: true }
    : { micros: lastDuration, isInProgress: false }
}

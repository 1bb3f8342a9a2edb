// Determines whether the cluster has finished reacting to user actions, faults and conditions that its
// components detected.
import type { Branch } from './branch.ts'

/**
 * True if no consequence of an action, a fault or a detected condition (`isTracked`) is pending.
 * @param until consequences that are due after this moment don't count
 */
export function isQuiet(branch: Branch, until = Number.POSITIVE_INFINITY): boolean {
  const { recording } = branch
  return !branch.simulator.pending().some((delivery) => {
    if (delivery.deliveredAt > until) return false
    // A timer has no event in the trace, so it is classified by its cause.
    const isTimer = delivery.from === delivery.to || delivery.from === 'kernel'
    const seq = isTimer ? delivery.cause : delivery.seq
    return seq !== 0 && delivery.to !== 'kernel' && recording.classificationBySeq(seq).isTracked
  })
}

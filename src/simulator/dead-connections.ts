// Detects messages on a connection that ended because the process at one end stopped. The peer keeps using
// the connection until it is notified by a reset, but its messages must not reach the restarted process. TCP
// likewise responds to a segment for an unknown connection with a reset.
import type { Delivery, ProcessId } from './delivery.ts'
import type { FaultContext } from './fault-primitives.ts'
import type { SimulatorMessage } from './process.ts'
import type { Slot } from './slot.ts'
import { recordDeadConnection } from './slot.ts'

/** Returns the peers sorted by ID, so that they are processed in a deterministic order. */
export const listSortedPeers = (context: FaultContext, slot: Slot): ProcessId[] =>
  context.connections.peersOf(slot).sort()

export const disconnectPeer = (context: FaultContext, slot: Slot, peer: ProcessId): void =>
  context.connections.disconnect(slot, peer)

/**
 * Marks the connections of a stopped process as dead. The current sequence number (`seq`) is stored negated
 * to indicate that the peer has not been notified yet (see `Slot.deadConnections`).
 */
export function markConnectionsDead(context: FaultContext, slot: Slot): void {
  for (const peer of listSortedPeers(context, slot)) recordDeadConnection(slot, peer, -context.seq)
}

/** False if the connection to `peer` is dead and the peer has not received the reset yet. */
export function isNotified(slot: Slot, peer: ProcessId): boolean {
  const since = slot.deadConnections.get(peer)
  return since === undefined || since > 0
}

const asResetMessage = ({ message }: Delivery) => message as SimulatorMessage & { readonly type: 'reset' }

/** True if a delivery to `slot` belongs to a connection that has ended, and must therefore be discarded. */
export function isFromDeadConnection(context: FaultContext, slot: Slot, delivery: Delivery): boolean {
  const { seq, from, to } = delivery
  if (slot.deadConnections.size === 0 || from === to) return false
  // A reset covers the messages whose `seq` is at most `upTo`. It is stale if they were all sent before this
  // process last started.
  if (delivery.type === 'reset') return asResetMessage(delivery).upTo < slot.startSeq
  const since = slot.deadConnections.get(from)
  if (since === undefined) return false
  const isPeerNotified = since > 0
  if (isPeerNotified) return seq < since
  // A peer that has not been notified can only have a new connection if it has restarted in the meantime.
  const endSeq = -since
  return context.slotOf(from).startSeq <= endSeq
}

/**
 * Records that `process` has received a reset, so its next messages use a new connection. Returns the peer
 * and `upTo`, the highest `seq` of the messages that will get no response.
 */
export function markNotified(
  context: FaultContext,
  process: ProcessId,
  delivery: Delivery,
): { readonly peer: ProcessId; readonly upTo: number } {
  const { peer, upTo } = asResetMessage(delivery)
  const since = context.slotOf(peer).deadConnections.get(process)
  if (since === undefined || since > 0) return { peer, upTo }
  const endSeq = -since
  // The peer's entry may refer to a later connection than the one being reset.
  if (upTo < endSeq) return { peer, upTo }
  const { startSeq } = context.slotOf(process)
  // If the process has restarted since the connection died, all its messages already used a new connection.
  const hasRestarted = startSeq > endSeq
  recordDeadConnection(context.mutableSlot(peer), process, hasRestarted ? startSeq : context.seq + 1)
  return { peer, upTo: hasRestarted ? upTo : Math.max(upTo, context.seq) }
}

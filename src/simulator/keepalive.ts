// Times out the connections of clients that define a `keepalive`. Only the client is notified, because the
// server can't be reached.

import { listSortedPeers } from './dead-connections.ts'
import type { FaultContext, FaultPrimitive } from './fault-primitives.ts'
import type { ProcessId, Reset } from './process.ts'
import type { Slot } from './slot.ts'

/** The fault that makes connections time out. */
export type ConnectionTimeoutCause = (FaultPrimitive & { op: 'give-up-dead-connections' })['because']

/** True if the fault is still active and separates the client from the server. */
function isCutOff(context: FaultContext, client: Slot, server: Slot, fault: ConnectionTimeoutCause): boolean {
  if ('frozen' in fault)
    return server.id === fault.frozen && server.frozen && server.frozenSince === fault.since
  if ('host' in fault) {
    const host = context.getHost(fault.host)
    return server.host === host.name && !host.up && host.since === fault.since
  }
  const { network, networkState } = context
  return (
    network.isBlocked(networkState, client.host, server.host, fault.block) ||
    network.isBlocked(networkState, server.host, client.host, fault.block)
  )
}

function findUnreachableServers(
  context: FaultContext,
  client: Slot,
  fault: ConnectionTimeoutCause,
): readonly ProcessId[] {
  const serverKind = context.definition(client.kind).keepalive?.serverKind
  return listSortedPeers(context, client).filter((peer) => {
    const server = context.slotOf(peer)
    return server.kind === serverKind && isCutOff(context, client, server, fault)
  })
}

/** Schedules a timeout for each client whose connections a new fault affects. */
export function scheduleKeepalives(
  context: FaultContext,
  fault: ConnectionTimeoutCause,
  cause: number,
): void {
  for (const client of context.slots()) {
    const { keepalive } = context.definition(client.kind)
    const timeoutMicros = 'frozen' in fault ? keepalive?.unresponsiveMicros : keepalive?.unreachableMicros
    if (timeoutMicros === undefined || findUnreachableServers(context, client, fault).length === 0) continue
    context.schedule(
      [{ op: 'give-up-dead-connections', because: fault, client: client.id }],
      timeoutMicros,
      cause,
    )
  }
}

/** Resets the client's connections to the servers that the fault still makes unreachable. */
export function expireKeepalive(
  context: FaultContext,
  client: ProcessId,
  fault: ConnectionTimeoutCause,
  cause: number,
): void {
  const slot = context.slotOf(client)
  if (!slot.up) return
  for (const peer of findUnreachableServers(context, slot, fault)) {
    const reset: Reset = {
      type: 'reset',
      peer,
      // Messages up to this sequence number will get no response.
      upTo: context.seq,
      // The connection timed out, as opposed to being closed by the server.
      silent: true,
      unresponsive: 'frozen' in fault,
    }
    context.signal(client, reset, cause)
  }
}

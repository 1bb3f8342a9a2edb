// Finds the server at the end of a new connection. A server's name stands for itself; the address of several equal servers
// belongs to a layer-4 balancer, which chooses one of them for each connection. The balancer is no process, since each
// message would then travel twice.
import type { Address } from './address.ts'
import type { ProcessId } from './delivery.ts'
import type { FaultContext } from './fault-primitives.ts'
import { carries } from './machines.ts'
import type { Slot } from './slot.ts'

/**
 * One of the living servers, by the address of the client's host: all that one host sends goes to one server, and hosts take
 * turns (`balance source` of HAProxy). A connection that stands stays where it is. Where none lives, the first is dialed in vain.
 */
export function dial(context: FaultContext, from: Slot, address: Address): ProcessId {
  if (typeof address === 'string') return address
  const living = address.servers.filter((id) => isLiving(context, from, context.slotOf(id)))
  const number = Number(/[0-9]+$/.exec(from.host)?.[0] ?? 1)
  return living[(number - 1) % living.length] ?? (address.servers[0] as ProcessId)
}

/** The result of the balancer's health checks, which notice a failure at once. */
const isLiving = (context: FaultContext, from: Slot, server: Slot): boolean =>
  server.up &&
  !server.frozen &&
  carries(context, from.host, server.host) &&
  carries(context, server.host, from.host)

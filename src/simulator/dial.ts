// Resolves an address to a server for a new connection. A process ID resolves to itself. A shared address
// models a layer 4 load balancer, which picks one server per connection. The load balancer is not a process,
// because that would double the number of messages.
import type { Address } from './address.ts'
import type { ProcessId } from './delivery.ts'
import { hostName } from './delivery.ts'
import type { FaultContext } from './fault-primitives.ts'
import { isHostReachable } from './machines.ts'
import type { Slot } from './slot.ts'

/**
 * Picks a healthy server based on the client's host, like HAProxy's `balance source`: all connections from
 * one host go to the same server. Open connections are not rebalanced. If no server is healthy, returns the
 * first one, so the connection fails.
 */
export function dial(context: FaultContext, from: Slot, address: Address): ProcessId {
  if (typeof address === 'string') return address
  const healthyServers = address.servers.filter((id) => isHealthy(context, from, context.slotOf(id)))
  // The number at the end of the host name, as in `node-3`, takes the place of a hash of the source address.
  const hostNumber = Number(/[0-9]+$/.exec(from.host)?.[0] ?? 1)
  return healthyServers[(hostNumber - 1) % healthyServers.length] ?? (address.servers[0] as ProcessId)
}

/**
 * True if the process's host answers ARP requests. It doesn't without power, or if it is cut off from all other
 * hosts, as by a pulled cable. A partition between certain hosts is like a firewall, which lets ARP pass.
 */
export function answersArp(context: FaultContext, from: Slot, process: ProcessId): boolean {
  const { host } = context.slotOf(process)
  if (host === from.host) return true
  return context.getHost(host).up && !context.network.isBlocked(context.networkState, host, hostName('*'))
}

/** Models the load balancer's health check, which detects failures immediately. */
const isHealthy = (context: FaultContext, from: Slot, server: Slot): boolean =>
  server.up &&
  !server.frozen &&
  isHostReachable(context, from.host, server.host) &&
  isHostReachable(context, server.host, from.host)

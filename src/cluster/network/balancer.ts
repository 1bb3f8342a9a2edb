// The load balancer in front of a cluster. It distributes requests round-robin and skips machines that fail
// their health checks. As in real clouds, the checks probe kube-proxy, so it doesn't matter whether a node is
// Ready or cordoned (KEP-3458). Unlike a real load balancer, it doesn't pin a connection to one machine.
import type { Micros } from '../../simulator/micros.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Context, Message } from '../../simulator/process.ts'
import { processId } from '../../simulator/process.ts'
import { listNodeNames } from './addresses.ts'

/** HAProxy's defaults: `inter 2s fall 3 rise 2`. */
export const HEALTH_CHECK_INTERVAL_MICROS: Micros = seconds(2)
const UNHEALTHY_THRESHOLD = 3
const HEALTHY_THRESHOLD = 2

/** In a large cluster, a load balancer targets at most this many machines, as with GKE subsetting. */
const MAX_MACHINES = 25

export interface BalancerSpec {
  /** The target machines. An empty list means all nodes, including those that join later. */
  readonly machines: readonly string[]
  /**
   * Machines that are initially excluded from the rotation, because they were already unresponsive when the
   * traffic started.
   */
  readonly silent: readonly string[]
  /** Models round-robin DNS, which rotates through the machines without health checks. */
  readonly isBlind?: true
}

export interface Balancer {
  readonly configuredMachines: readonly string[]
  readonly machines: Record<string, MachineHealth>
  nextIndex: number
}

interface MachineHealth {
  inRotation: boolean
  /** The number of consecutive health checks whose result contradicts `inRotation`. */
  consecutiveMismatches: number
  /** The `number` (send time) of the health check that is awaiting a response, or 0 if there is none. */
  pendingCheck: number
}

/** Checks whether a machine's kube-proxy accepts requests for a Service. */
export interface HealthCheck extends Message {
  readonly type: 'health-check'
  /** The ID of the request stream (continuous traffic to a Service) that this load balancer serves. */
  readonly stream: number
  /** Identifies the check by the time at which it was sent. */
  readonly number: number
  /** `namespace/name`. */
  readonly service: string
}

export interface HealthCheckResponse extends Message {
  readonly type: 'health-response'
  readonly stream: number
  readonly number: number
  readonly machine: string
  readonly ok: boolean
}

export function createBalancer(
  { machines, silent: unresponsiveMachines }: BalancerSpec,
  context: Context,
): Balancer {
  const balancer: Balancer = { configuredMachines: machines, machines: {}, nextIndex: 0 }
  for (const name of listTargetMachines(balancer, context))
    balancer.machines[name] = {
      inRotation: !unresponsiveMachines.includes(name),
      consecutiveMismatches: 0,
      pendingCheck: 0,
    }
  return balancer
}

/**
 * Returns the configured machines that exist, or else all nodes. Only the first `MAX_MACHINES` nodes are
 * considered. Configured machines can be missing, because a cluster can start with fewer nodes than its
 * scenario lists.
 */
function listTargetMachines({ configuredMachines }: Balancer, context: Context): readonly string[] {
  const allMachines = listNodeNames(context, MAX_MACHINES)
  const existingMachines = configuredMachines.filter((name) => allMachines.includes(name))
  return existingMachines.length > 0 ? existingMachines : allMachines
}

/**
 * Picks the next healthy machine round-robin. If none is healthy, it fails open and uses all of them, like
 * AWS and Google load balancers.
 */
export function pickNextMachine(balancer: Balancer): string {
  const allMachines = Object.keys(balancer.machines)
  const healthyMachines = allMachines.filter((name) => balancer.machines[name]?.inRotation)
  const candidates = healthyMachines.length > 0 ? healthyMachines : allMachines
  return candidates[balancer.nextIndex++ % candidates.length] ?? ''
}

export function sendHealthChecks(
  balancer: Balancer,
  traffic: Pick<HealthCheck, 'stream' | 'service'>,
  context: Context,
): void {
  for (const name of listTargetMachines(balancer, context)) {
    balancer.machines[name] ??= { inRotation: false, consecutiveMismatches: 0, pendingCheck: 0 }
    const machine = balancer.machines[name]
    if (machine.pendingCheck !== 0) recordHealth(balancer, name, false, context)
    machine.pendingCheck = context.now
    const check: HealthCheck = { type: 'health-check', number: machine.pendingCheck, ...traffic }
    context.send(processId(`${name}/kube-proxy`), check)
  }
}

/** Records the result of a health check. A response that arrives after the next check was sent is ignored. */
export function handleHealthCheckResponse(
  balancer: Balancer,
  { machine: name, number, ok }: HealthCheckResponse,
  context: Context,
): void {
  const machine = balancer.machines[name]
  if (machine?.pendingCheck !== number) return
  machine.pendingCheck = 0
  recordHealth(balancer, name, ok, context)
}

function recordHealth({ machines }: Balancer, name: string, isHealthy: boolean, context: Context): void {
  const machine = machines[name]
  if (machine === undefined) return
  machine.consecutiveMismatches = isHealthy === machine.inRotation ? 0 : machine.consecutiveMismatches + 1
  if (machine.consecutiveMismatches < (machine.inRotation ? UNHEALTHY_THRESHOLD : HEALTHY_THRESHOLD)) return
  machine.inRotation = isHealthy
  machine.consecutiveMismatches = 0
  // If no other machine is healthy, this one receives requests either way, so no trace event is recorded.
  if (!Object.entries(machines).some(([other, { inRotation }]) => other !== name && inRotation)) return
  // The change results from several checks, some of which may have timed out, so the event has no single
  // cause.
  context.cause = 0
  context.trace({
    type: 'network',
    step: isHealthy ? 'target-added' : 'target-removed',
    summary: isHealthy
      ? `${name} answers again: visitors are sent there`
      : `${name} has not answered ${UNHEALTHY_THRESHOLD} checks: no visitor is sent there`,
    machine: name,
  })
}

// Helpers for faults that impair processes until the fault is healed. An impairment is a named condition,
// such as a slow disk, that a process checks for and reacts to.
import type { ProcessId } from '../../../simulator/process.ts'
import { processId } from '../../../simulator/process.ts'
import type { ClusterInventory, FaultPlan } from './fault.ts'
import { rejectFault, rejectUnknownHost } from './fault.ts'

/** Plans a fault during which `context.impairment(name)` returns `value` for each of the processes. */
export function planImpairment(
  processes: readonly ProcessId[],
  name: string,
  value: number | string = 1,
): FaultPlan {
  const targets = processes.map((process) => ({ id: `${name} of ${process}`, process }))
  return {
    ok: true,
    primitives: targets.map(({ id, process }) => ({ op: 'impair', id, process, name, value })),
    heal: targets.map(({ id, process }) => ({ op: 'recover', id, process })),
  }
}

export const ALL_PROCESS_KINDS: readonly string[] = []

/**
 * Impairs a host's processes of the given kinds, or all of them for `ALL_PROCESS_KINDS`. Rejects the fault
 * if none match.
 */
export function planHostImpairment(
  inventory: ClusterInventory,
  host: string,
  kinds: readonly string[],
  name: string,
  value: number | string = 1,
): FaultPlan {
  if (!inventory.hosts.some((candidate) => candidate.name === host)) return rejectUnknownHost(inventory, host)
  const affectedProcesses = listProcessesOnHost(inventory, host, kinds)
  if (affectedProcesses.length === 0)
    return rejectFault(`${host} runs no ${kinds.join(' and no ')}`, `${host} 没有运行 ${kinds.join('、')}`)
  return planImpairment(affectedProcesses, name, value)
}

/**
 * Adds signals that notify the impaired processes when the fault starts and ends. A process that is down sees
 * the impairment when it starts.
 */
export function withImpairmentSignals(plan: FaultPlan): FaultPlan {
  if (!plan.ok) return plan
  const signals = plan.primitives.flatMap((primitive) =>
    primitive.op === 'impair'
      ? [{ op: 'signal', process: primitive.process, message: { type: 'impairments-changed' } } as const]
      : [],
  )
  return { ...plan, primitives: [...plan.primitives, ...signals], heal: [...plan.heal, ...signals] }
}

function listProcessesOnHost(
  { processes }: ClusterInventory,
  host: string,
  kinds: readonly string[],
): ProcessId[] {
  return processes
    .filter((process) => process.host === host && (kinds.length === 0 || kinds.includes(process.kind)))
    .map(({ id }) => processId(id))
}

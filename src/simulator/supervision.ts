// Process lifecycle operations. Any process can exit, and can spawn another process on demand (`activate`). A
// host's systemd can also start and stop the processes on that host.
import type { Supervision } from './context.ts'
import type { HostName, ProcessId } from './delivery.ts'
import type { ActiveFault, FaultContext, FaultPrimitive, Host } from './fault-primitives.ts'
import { applyPrimitive, isSamePrimitive } from './machines.ts'

/** The simulator operations that supervision needs. */
interface SupervisionContext extends FaultContext {
  readonly faults: readonly ActiveFault[]
  hosts(): readonly Host[]
  spawn(id: ProcessId, kind: string, host: HostName, config: unknown, cause: number): void
  heal(fault: string): boolean
}

/** The delay before a shutdown, in which processes do their shutdown work and the client receives its response. */
const SHUTDOWN_DELAY_MICROS = 100_000

/** Sends SIGTERM to a process that has shutdown work. Returns false if it has none, or can't do it. */
function beginShutdown(simulator: SupervisionContext, process: ProcessId, cause: number): boolean {
  const { kind, up, frozen, isTerminating } = simulator.slotOf(process)
  if (!up || frozen || simulator.definition(kind).handlesTermination !== true) return false
  if (isTerminating) return true
  simulator.mutableSlot(process).isTerminating = true
  simulator.signal(process, { type: 'terminate' }, cause)
  return true
}

export const createSupervision = (simulator: SupervisionContext): Supervision => ({
  exit: (process, reason, restartAfterMicros, cause) =>
    simulator.schedule(
      [{ op: 'crash', process, reason, ...(restartAfterMicros !== null && { restartAfterMicros }) }],
      0,
      cause,
    ),
  activate(process, kind, host, cause) {
    if (!simulator.hosts().some(({ name }) => name === host)) return false
    if (!simulator.slots().some(({ id }) => id === process)) simulator.spawn(process, kind, host, {}, cause)
    return true
  },
  listHostProcesses: (host) => simulator.slots().filter((slot) => slot.host === host),
  manage(process, action, cause) {
    if (action === 'terminate' && beginShutdown(simulator, process, cause)) return
    if (action !== 'start' || simulator.slotOf(process).isTerminating)
      applyPrimitive(simulator, { op: 'crash', process, reason: 'stopped' }, cause)
    if (action !== 'start') return
    // Starting a process manually also heals any fault that was keeping it down.
    const start: FaultPrimitive = { op: 'start', process }
    for (const { id, heal } of simulator.faults)
      if (heal.some((primitive) => isSamePrimitive(primitive, start))) simulator.heal(id)
    applyPrimitive(simulator, start, cause)
  },
  reboot(host, bootMicros, cause) {
    const slots = simulator.slots().filter((slot) => slot.host === host)
    for (const { id } of slots) beginShutdown(simulator, id, cause)
    const stops = slots.map(({ id }): FaultPrimitive => ({ op: 'crash', process: id, reason: 'stopped' }))
    simulator.schedule([...stops, { op: 'power-off', host }], SHUTDOWN_DELAY_MICROS, cause)
    if (bootMicros !== null)
      simulator.schedule([{ op: 'power-on', host }], SHUTDOWN_DELAY_MICROS + bootMicros, cause)
  },
})

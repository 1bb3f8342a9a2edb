// Containers run under shims, so they can be killed while containerd is stopped or frozen. Their status changes
// only when it returns. containerd also interprets the containers' scripts, which therefore pause in the meantime.
import { micros } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context, DetachedHandler } from '../../../simulator/process.ts'
import { stopComponentProcess } from './components.ts'
import { stopPodProcess } from './pod-processes.ts'
import type { SignalMessage } from './programs/runner.ts'
import { sendSignal } from './programs/runner.ts'
import type { ContainerdState } from './runtime-state.ts'
import type { ProcessEndedMessage } from './shim.ts'
import { buildExitStatus, recordUnexpectedExit, setExitTimer, traceExit } from './shim.ts'
import type { ContainerdDisk } from './store.ts'

export const detachedContainers: DetachedHandler = {
  messageTypes: ['process-ended', 'signal-program'],
  handle(disk: ContainerdDisk, message: ProcessEndedMessage | SignalMessage, context) {
    if (message.type === 'process-ended') return endProcess(disk, message, context)
    disk.pendingSignals = Object.freeze([...(disk.pendingSignals ?? []), message])
    context.timer(micros(0), { type: 'pending-signals' }, { continues: true })
  },
}

function endProcess(disk: ContainerdDisk, message: ProcessEndedMessage, context: Context): void {
  const exit = recordUnexpectedExit({ disk }, message, context)
  const record = disk.containers.get(exit?.container ?? '')
  if (record === undefined) return
  const status = buildExitStatus(record, context.now, '')
  const { id } = status
  disk.containers.set(id, deepFreeze({ ...record, isExitTraced: true }))
  traceExit(disk, status, false, context)
  stopComponentProcess(status, disk, context)
  stopPodProcess({ disk }, id, context)
  // The timer waits for a frozen containerd. A restarted one recreates it in `rearmShims`.
  setExitTimer(id, context.now, context)
}

export function deliverPendingSignals(state: ContainerdState, context: Context): void {
  const { pendingSignals } = state.disk
  if (pendingSignals === undefined) return
  delete state.disk.pendingSignals
  for (const { container, pid, signal } of pendingSignals) sendSignal(state, container, pid, signal, context)
}

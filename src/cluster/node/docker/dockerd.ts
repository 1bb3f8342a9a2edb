// The Docker daemon of a standalone machine. It manages named containers, publishes their ports, and applies
// their restart policies. containerd runs the containers.

import type { Micros } from '../../../simulator/micros.ts'
import type { Message, ProcessDefinition, ProcessId } from '../../../simulator/process.ts'
import type { TaskTable, Token } from '../../../simulator/task.ts'
import { createTaskTable } from '../../../simulator/task.ts'
import type { ClusterProfile } from '../../api/profile.ts'
import { DEFAULT_PROFILE } from '../../api/profile.ts'
import type { RelayedStream } from '../../api/stream-relay.ts'
import { getNodeModule } from '../lazy.ts'
import type { CriRelayState } from './cri-relay.ts'
import { createCriRelay, relayCriMessage } from './cri-relay.ts'
import type { StoredContainer } from './effects.ts'

export interface DockerdConfig {
  readonly runtime: ProcessId
  /** True if the daemon only relays calls from a kubelet. */
  readonly isRelay?: boolean
  /** Default: `DEFAULT_PROFILE`. */
  readonly profile?: ClusterProfile
}

export interface DockerdDisk {
  /** Keyed by id, in the order of creation. The values are frozen. */
  readonly containers: Map<string, StoredContainer>
}

declare module '../../../simulator/process.ts' {
  interface Disks {
    dockerd: DockerdDisk
  }
}

export interface DockerdState {
  readonly runtime: ProcessId
  readonly relay: CriRelayState | null
  /** True if the daemon started because the machine booted, rather than after a crash. */
  readonly isBoot: boolean
  readonly profile: ClusterProfile
  readonly tasks: TaskTable
  /** The clients that are waiting for a task's result, keyed by task ID. */
  readonly clients: Record<number, { readonly to: ProcessId; readonly id: number }>
  /** Pending calls to containerd. */
  readonly calls: Record<number, Token>
  nextCallId: number
  /** The streams between terminals and programs in containers. */
  streams: readonly RelayedStream[]
  /** Tasks that are waiting for a container to exit. */
  exitWaiters: readonly { readonly id: string; readonly token: Token }[]
  readonly disk: DockerdDisk
}

export const dockerd: ProcessDefinition<DockerdState, DockerdConfig, Message> = {
  kind: 'dockerd',
  init(_id, { runtime, isRelay = false, profile = DEFAULT_PROFILE }, { disk, boot, now }) {
    const savedDisk = (disk as DockerdDisk | undefined) ?? { containers: new Map() }
    if (boot)
      for (const container of savedDisk.containers.values())
        markExitedAfterPowerLoss(savedDisk, container, now)
    return {
      runtime,
      relay: isRelay ? createCriRelay({ next: runtime }) : null,
      isBoot: boot,
      profile,
      tasks: createTaskTable(),
      clients: {},
      calls: {},
      nextCallId: now + 1,
      streams: [],
      exitWaiters: [],
      disk: savedDisk,
    }
  },
  handle(state, delivery, context) {
    if (state.relay !== null) return relayCriMessage(state.relay, delivery, context)
    getNodeModule(context).handleEngineMessage(state, delivery, context)
  },
}

function markExitedAfterPowerLoss(
  { containers }: DockerdDisk,
  container: StoredContainer,
  now: Micros,
): void {
  if (container.state !== 'running' && container.state !== 'restarting') return
  containers.set(
    container.id,
    Object.freeze({ ...container, state: 'exited', exitCode: 255, finishedAt: now, address: '' }),
  )
}

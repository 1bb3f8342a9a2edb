// The state of a node's containerd: operations in progress, and the disk that survives restarts.

import type { FileEntry } from '../../../linux/files/files.ts'
import type { Address } from '../../../simulator/address.ts'
import type { IdMap } from '../../../simulator/collections/id-map.ts'
import type { ProcessId } from '../../../simulator/process.ts'
import type { TaskTable, Token } from '../../../simulator/task.ts'
import type { ClusterProfile } from '../../api/profile.ts'
import type { ImageOverrides } from '../../images/index.ts'
import type { PendingRequests } from '../../network/pending-requests.ts'
import type { RequestStreams } from '../../network/request-streams.ts'
import type { Caller } from './caller.ts'
import type { Pull } from './image-pull.ts'
import type { StopWaiters } from './shim.ts'
import type { ContainerdDisk, SandboxRecord } from './store.ts'

export interface ContainerdConfig {
  readonly node: string
  readonly cni: ProcessId
  /**
   * The apiserver that Pods reach through the `kubernetes` Service. Absent if the machine is not part of a
   * cluster.
   */
  readonly apiserver?: Address
  /** Images that are preloaded on the node. */
  readonly images?: readonly string[]
  /** The behavior of unknown images, from `images.yaml`. */
  readonly imageOverrides?: ImageOverrides
  /** Default: `DEFAULT_PROFILE`. */
  readonly profile?: ClusterProfile
  /** Files written by kubeadm, keyed by path. Only set on control plane machines. */
  readonly files?: Readonly<Record<string, FileEntry>>
}

/** A sandbox that is waiting for CNI to set up its network. */
export interface PendingSandbox {
  readonly sandbox: SandboxRecord
  readonly caller: Caller
  /** The CNI ADD error while the setup is being rolled back, or null if no plugin has failed. */
  readonly setupError: string | null
}

/** The network requests of programs on a node and in its containers. */
export interface ProgramRequests {
  /**
   * Requests in flight. A null token means that no task awaits the response, which only appears in the trace.
   */
  readonly pendingRequests: PendingRequests<Token | null>
  readonly streams: RequestStreams
}

export interface ContainerdState {
  readonly cni: ProcessId
  readonly apiserver: Address | undefined
  readonly imageOverrides: ImageOverrides | undefined
  /** True after a power cycle, which no container survives. */
  readonly isBoot: boolean
  /** The time before which no sandbox can join the Pod network, because the node is still booting. */
  readonly podNetworkReadyAt: number
  readonly tasks: TaskTable
  /** The callers that are waiting for task results, keyed by task ID. */
  readonly callers: IdMap<Caller>
  /**
   * The number of lost connections so far. `lastDisconnects` stores this count as of each caller's latest
   * disconnect.
   */
  disconnectCount: number
  readonly lastDisconnects: Map<ProcessId, number>
  /** Sandbox IDs keyed by name. The ID is empty if it hasn't been assigned yet. */
  readonly sandboxNames: Map<string, string>
  /** The tasks and sandboxes that are waiting for CNI, keyed by call ID. */
  readonly cniCalls: IdMap<Token | PendingSandbox>
  nextCniCallId: number
  readonly pulls: Record<string, Pull>
  readonly stopWaiters: StopWaiters
  /** The subscribers of container events. */
  subscribers: readonly ProcessId[]
  /** The network requests of programs. Null until first used. */
  programRequests: ProgramRequests | null
  readonly disk: ContainerdDisk
}

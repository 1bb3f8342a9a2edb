// The requests and responses of an SSH connection to a machine. The shell itself runs in the user's terminal
// (`computer/machines`).

import type { FileEntry } from '../../../linux/files/files.ts'
import type { ProcessView, Signal } from '../../../linux/shell/system.ts'
import type { Micros } from '../../../simulator/micros.ts'
import type { ProcessChange } from '../../../simulator/slot.ts'
import type { EtcdOp, EtcdResponse } from '../../etcd/messages.ts'
import type { PacketTraversal } from '../../network/datapath/hops.ts'
import type { NetworkTables } from '../../network/datapath/tables.ts'
import type { CriCall, CriResult } from '../runtime/cri.ts'

export interface StartWarnings {
  readonly at: Micros
  readonly texts: readonly string[]
}

/** A service managed by systemd. */
export interface SystemdUnit {
  readonly name: string
  readonly description: string
  readonly command: readonly string[]
  readonly version: string
  /** The listening ports. A negative number is a port that is bound only to the loopback address. */
  readonly ports: readonly number[]
  readonly isEnabled: boolean
  /** A `failing` service exits right after it starts and is restarted in a loop. */
  readonly state: 'running' | 'stopped' | 'failing'
  /** The PID of the current process, or of the last one if the service isn't running. */
  readonly pid: number
  /** The time at which the service entered its current state. */
  readonly since: Micros
  /** The service's error message, or empty if it hasn't failed. */
  readonly problem: string
  /** The time at which the service first started. */
  readonly bornAt: Micros
  /** The history of the service's starts and stops. */
  readonly changes: readonly ProcessChange[]
  /** Warnings from the last start about settings that the simulation ignores. */
  readonly warned?: StartWarnings
}

/** A process, with the container or systemd unit that it belongs to, if any. */
export interface MachineProcess extends ProcessView {
  readonly container?: string
  /** The pid of a program inside its container. */
  readonly innerPid?: number
  readonly unit?: string
  /**
   * The listening ports of a control plane component. A negative number is a port that is bound only to the
   * loopback address.
   */
  readonly ports?: readonly number[]
}

export type FileEntries = readonly (readonly [path: string, entry: FileEntry])[]

/** The state of a machine at one point in time. */
export interface MachineSnapshot {
  readonly hostname: string
  /** `control-plane`, `etcd`, or `node` for any other machine. */
  readonly role: string
  readonly address: string
  /** The total memory in bytes. */
  readonly memory: number
  readonly disk: { readonly bytes: number; readonly free: number }
  readonly processes: readonly MachineProcess[]
  readonly units: readonly SystemdUnit[]
  /**
   * Generated files, such as `/etc/hosts` and the container logs. Entries in `files` take precedence over
   * them.
   */
  readonly given: FileEntries
  /** The files stored on the machine's disk. */
  readonly files: FileEntries
}

/** A line of a journal. */
export interface JournalEntry {
  readonly at: Micros
  /** The program that logged the entry, such as `kubelet` or `systemd`. */
  readonly source: string
  readonly pid: number
  readonly text: string
}

export interface EtcdMember {
  /** The member's process ID. */
  readonly id: string
  /** This machine's hostname for a local member, or the process ID for a member on another machine. */
  readonly name: string
  /** True if the member runs on this machine. */
  readonly isHere: boolean
}

export interface TimedEtcdResponse {
  readonly response: EtcdResponse
  readonly latencyMicros: number
}

/** A null entry deletes the path. */
export type FileChanges = readonly (readonly [path: string, entry: FileEntry | null])[]

export type UnitAction = 'start' | 'stop' | 'restart' | 'enable' | 'disable'

/** The message with which a machine's network process delivers a packet to the active captures. */
export interface CapturedTraversal {
  readonly type: 'captured'
  /** The capture time according to the machine's clock. */
  readonly at: Micros
  /** The packet's path through the machine's network stack. */
  readonly passage: PacketTraversal
}

interface MachineMethods {
  /** Returns a snapshot of the machine. */
  GetSnapshot: { readonly call: object; readonly result: MachineSnapshot }
  /** Applies the changes and returns the updated snapshot. */
  Write: { readonly call: { readonly changes: FileChanges }; readonly result: MachineSnapshot }
  /** Applies the `systemctl` action `order` to a unit. */
  Manage: {
    readonly call: { readonly unit: string; readonly order: UnitAction }
    readonly result: { readonly warnings: readonly string[] }
  }
  PowerOff: { readonly call: object; readonly result: object }
  Reboot: { readonly call: object; readonly result: object }
  /** Sends a signal to a process. `isThere` is true if the process exists. */
  Signal: {
    readonly call: { readonly pid: number; readonly signal: Signal }
    readonly result: { readonly isThere: boolean }
  }
  Journal: {
    readonly call: { readonly unit: string }
    readonly result: { readonly entries: readonly JournalEntry[] }
  }
  /** A call to the container runtime through its socket. */
  Cri: { readonly call: { readonly call: CriCall }; readonly result: CriResult }
  /**
   * Sends a request to the etcd members with these process IDs. A response is null if it didn't arrive before
   * the timeout.
   */
  Etcd: {
    readonly call: {
      readonly members: readonly string[]
      readonly request: EtcdOp
      readonly timeoutMicros: Micros
    }
    readonly result: { readonly responses: readonly (TimedEtcdResponse | null)[] }
  }
  /** Returns the files that kubeadm would write now, for a control plane machine or for a joining node. */
  Installation: {
    readonly call: { readonly role: 'control-plane' | 'node'; readonly server: string }
    readonly result: { readonly files: FileEntries }
  }
  /** Returns the etcd member list. */
  Members: { readonly call: object; readonly result: { readonly members: readonly EtcdMember[] } }
  /** Returns the network tables, or null if the machine runs no containers. */
  Network: { readonly call: object; readonly result: { readonly tables: NetworkTables | null } }
  /**
   * Long-polls for captured packets (`passages`), starting at sequence number `from`. Pass null on the first
   * call, and the returned `next` afterward.
   */
  Capture: {
    readonly call: { readonly from: number | null }
    readonly result: { readonly next: number; readonly passages: readonly CapturedTraversal[] }
  }
}

export type MachineMethod = keyof MachineMethods
export type MachineCall<M extends MachineMethod = MachineMethod> = {
  [K in M]: { readonly method: K } & MachineMethods[K]['call']
}[M]
export type MachineResult<M extends MachineMethod = MachineMethod> = MachineMethods[M]['result']

export interface MachineRequestMessage {
  readonly type: 'machine'
  /** Chosen by the client, and unique among that client's requests. */
  readonly id: number
  readonly call: MachineCall
}

export interface MachineResultMessage {
  readonly type: 'machine-result'
  readonly id: number
  readonly result: MachineResult
}

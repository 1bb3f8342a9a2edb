// The process abstraction: plain-data state plus a handler that receives one delivery (a message or timer) at
// a time. Every cluster component is a process, including etcd members, the apiserver, kubelets and kubectl.

import type { Address } from './address.ts'
import type { Delivery, HostName, Message, ProcessId } from './delivery.ts'
import type { Micros } from './micros.ts'
import type { HostProcessInfo, ImpairmentValue } from './slot.ts'
import type { LocalEvent } from './trace.ts'

export {
  type Delivery,
  type HostName,
  hostName,
  type Message,
  type ProcessId,
  processId,
} from './delivery.ts'

import type { LazyCode } from './lazy-code.ts'

/**
 * The disk type of each process kind whose disk other processes can read. The module that defines the kind
 * adds its entry with `declare module`.
 */
export interface Disks extends Record<never, never> {}

/**
 * - `start` first kills a process that is still shutting down.
 * - `stop` kills the process immediately.
 * - `terminate` sends SIGTERM, which is the same as `stop` unless the process `handlesTermination` and isn't frozen.
 */
export type ManageAction = 'start' | 'stop' | 'terminate'

export interface Context {
  readonly now: Micros
  /** The time on this host's clock, to be used for timestamps. Equals `now` unless the clock is skewed. */
  readonly clock: Micros
  readonly self: ProcessId
  readonly host: HostName
  /** The registry of lazily loaded code. Tasks access it through `getLazyCode`. */
  readonly lazyCode: LazyCode
  /**
   * The sequence number (`seq`) recorded as the cause of subsequent messages and trace events. It defaults to
   * the current delivery, or to that delivery's cause for a timer or simulator message. When resuming queued
   * work, set it to the `seq` that queued the work, so that the causal chain stays accurate.
   */
  cause: number
  /** Sends a message over the network, which may delay or drop it. Returns the message's `seq`. */
  send(to: ProcessId, message: Message): number
  /** Resolves an address to the process that a new connection would reach. */
  dial(address: Address): ProcessId
  /** False if a new connection to the process would fail with `EHOSTUNREACH`, because its host is off the network. */
  answersArp(process: ProcessId): boolean
  /**
   * Delivers `message` to this process after `after` microseconds, unless the process stops first. A timer
   * starts a new causal chain by default. Set `continues` if it models the duration of ongoing work, such as
   * an image pull or an fsync.
   */
  timer(after: Micros, message: Message, options?: { readonly continues: boolean }): number
  /**
   * Returns the disk of the process `<host>/<kind>` on this machine, even if that process is down. The caller
   * must not modify it. Returns undefined if the process doesn't exist or has lost its disk.
   */
  localDisk<Kind extends keyof Disks>(kind: Kind): Readonly<Disks[Kind]> | undefined
  /**
   * Like `localDisk`, but for a process of this kind on any machine. The read bypasses the network and its
   * faults, so each call must document the real mechanism that it replaces (invariant 2 in
   * docs/ARCHITECTURE.md).
   */
  remoteDisk<Kind extends keyof Disks>(kind: Kind, process: ProcessId): Readonly<Disks[Kind]> | undefined
  /** True if the process is part of the topology, even if it is down or unreachable. */
  hasProcess(process: ProcessId): boolean
  /** Returns the next number in [0, 1) from this process's random stream. */
  random(): number
  /**
   * Returns the value of the named impairment (a degradation caused by a fault, such as `clock-skew`), or
   * undefined if it is not active. Processes cannot inspect faults directly.
   */
  impairment(name: string): ImpairmentValue | undefined
  /** Records a trace event and returns its `seq`, which may become the `cause` of later events. */
  trace(event: LocalEvent): number
  /**
   * True if the trace listener consumes events of this type. Otherwise, the process can skip building an
   * expensive event.
   */
  isObserved(type: LocalEvent['type']): boolean
  /**
   * Allocates sequence numbers for `count` unobserved events without recording them. Returns the last `seq`.
   */
  skipTraceEvents(count: number): number
  /**
   * Terminates this process after the current delivery. Only its disk is preserved. If `restartAfter` is null,
   * it stays down until another process starts it.
   */
  exit(reason: string, restartAfter: Micros | null): void
  /**
   * Records a caught exception so that the process can continue. Rethrows it if it is fatal to the
   * simulation.
   */
  recover(error: unknown, during: string): void
  /**
   * Spawns a process on demand, like systemd's socket activation, unless it already exists. Returns false if
   * the host does not exist.
   */
  activate(process: ProcessId, kind: string, host: HostName): boolean
  /** Lists the processes on this host. Used by its init system. */
  listHostProcesses(): readonly HostProcessInfo[]
  /** Starts or stops another process on this host. */
  manage(process: ProcessId, action: ManageAction): void
  /**
   * Terminates all processes on this host, notifying their peers, and boots the host after `bootMicros`. If
   * `bootMicros` is null, the host stays off.
   */
  reboot(bootMicros: Micros | null): void
}

/**
 * Describes how a process is being started. `disk` holds the data written before the restart. `boot` is true
 * on the first start and after a power cycle.
 */
export interface StartConditions {
  readonly disk: unknown
  readonly boot: boolean
  /** True if the process has run before. If `disk` is nevertheless undefined, the disk was lost. */
  readonly isRestart: boolean
  readonly now: Micros
}

/**
 * Defines a kind of process. The state `S` must be plain data: objects, arrays, primitives, `CowMap`s, `Map`s
 * with primitive keys, and frozen values (which are shared instead of copied). Only its `disk` field, if any,
 * survives a crash.
 */
export interface ProcessDefinition<S = unknown, C = unknown, M extends Message = Message> {
  readonly kind: string
  /**
   * Types of messages whose payload repeats earlier messages, such as replication traffic and watch events.
   * The digest includes their sender, receiver, time and cause, but skips the payload because it has already
   * been hashed.
   */
  readonly echoMessageTypes?: readonly string[]
  /** The kinds of servers that this process pings to detect a hang (HTTP/2 health checks). */
  readonly pingedServerKinds?: readonly string[]
  /** Replaces the default of 45 s after which connections to one kind of server time out. */
  readonly keepalive?: Keepalive
  /** True if an exception in this process must stop the simulation. */
  readonly isPanicFatal?: boolean
  /** True if the process has shutdown work. After a `terminate` message, it must call `exitCleanly` in bounded time. */
  readonly handlesTermination?: boolean
  readonly detached?: DetachedHandler
  init(id: ProcessId, config: C, start: StartConditions): S
  /** Handles timers, messages and the `start` message that the simulator sends once after `init`. */
  handle(state: S, delivery: Delivery<M>, context: Context): void
}

/**
 * Handles messages while a process is stopped or frozen, on behalf of child processes that don't depend on it. The
 * handler has only the process's disk, and its timers fire only if the process thaws.
 */
export interface DetachedHandler {
  readonly messageTypes: readonly string[]
  handle(disk: unknown, message: Message, context: Context): void
}

/** Messages that the simulator itself sends to processes. */
export type SimulatorMessage =
  /** First delivery after `init`. */
  { readonly type: 'start' } | Reset

/** SIGTERM, for a process that `handlesTermination`. It is delivered at most once. */
export interface Terminate {
  readonly type: 'terminate'
}

/** Ends a process that has finished its shutdown work. */
export const exitCleanly = (context: Context): void => context.exit('stopped', null)

/** The connection to `peer` has closed, so the messages with a `seq` up to `upTo` get no response. */
export interface Reset {
  readonly type: 'reset'
  readonly peer: ProcessId
  readonly upTo: number
  /** True if the connection timed out or was cut, rather than closed by the peer. */
  readonly silent?: boolean
  /** True if the connection timed out after `Keepalive.unresponsiveMicros`. */
  readonly unresponsive?: boolean
}

/**
 * A client's connection timeouts. They are measured from the start of the fault, which assumes that the
 * connection is busy.
 */
export interface Keepalive {
  readonly serverKind: string
  /**
   * The timeout if the server's host doesn't acknowledge TCP segments, because it has lost power or is
   * partitioned. Absent for a Unix socket, whose ends share a host.
   */
  readonly unreachableMicros?: Micros
  /** The timeout if the host acknowledges segments, but the server doesn't respond to pings. */
  readonly unresponsiveMicros: Micros
}

/** Like `Context.localDisk`, but throws if the machine has no such disk. */
export function requireLocalDisk<Kind extends keyof Disks>(
  kind: Kind,
  context: Context,
): Readonly<Disks[Kind]> {
  const disk = context.localDisk(kind)
  if (disk === undefined) throw new Error(`${context.host} has no ${kind} disk`)
  return disk
}

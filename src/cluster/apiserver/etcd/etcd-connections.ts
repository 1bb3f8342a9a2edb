// The apiserver's gRPC connections to the etcd members, and the round-robin balancer over those that are ready.
// Upstream has one etcd client for each resource. Here each resource has its own position in the rotation, but all share one
// connection to each member, so they notice a dead member at the same time.

import { micros, seconds } from '../../../simulator/micros.ts'
import type { Context, Keepalive, ProcessId } from '../../../simulator/process.ts'
import type { EtcdConnect } from '../../etcd/messages.ts'

/** `keepaliveTime` is 30 s and `keepaliveTimeout` 10 s in k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go. */
export const ETCD_KEEPALIVE: Required<Keepalive> = {
  serverKind: 'etcd',
  // gRPC sets TCP_USER_TIMEOUT to `keepaliveTimeout`. A real cluster takes about 1 s longer, because the
  // timeout starts with the next request.
  unreachableMicros: seconds(11),
  unresponsiveMicros: seconds(40),
}

/** The next four constants are gRPC's defaults (doc/connection-backoff.md). */
const CONNECT_TIMEOUT_MICROS = seconds(20)
const BASE_BACKOFF_MICROS = seconds(1)
const BACKOFF_MULTIPLIER = 1.6
const BACKOFF_JITTER = 0.2
/** gRPC backs off for up to 120 s. A learner who has repaired etcd shouldn't have to wait that long to see the result. */
const MAX_BACKOFF_MICROS = seconds(16)

export interface EtcdConnection {
  readonly member: ProcessId
  state: 'ready' | 'connecting' | 'backoff'
  /** Increases with each change of `state`, which invalidates earlier timers and handshakes. */
  generation: number
  /**
   * The message sequence number of the latest handshake. A reset that covers only earlier messages belongs to
   * a previous connection.
   */
  handshakeSeq: number
  /** The highest message sequence number that belongs to a closed connection. */
  closedUpTo: number
  backoffMicros: number
}

export interface EtcdBalancer {
  readonly connections: readonly EtcdConnection[]
  /** For each client, the index in `connections` at which the next pick starts. */
  readonly nextIndex: Map<string, number>
}

/** Ends a backoff, or a connection attempt that has timed out. */
export interface EtcdConnectionTimer {
  readonly type: 'etcd-connection-timer'
  readonly member: ProcessId
  readonly generation: number
}

/** @param isConnected true to skip the handshakes, as when the whole cluster boots and all members are known to be up */
export const createBalancer = (members: readonly ProcessId[], isConnected: boolean): EtcdBalancer => ({
  connections: members.map((member) => ({
    member,
    state: isConnected ? 'ready' : 'backoff',
    generation: 0,
    handshakeSeq: 0,
    closedUpTo: 0,
    backoffMicros: BASE_BACKOFF_MICROS,
  })),
  nextIndex: new Map(),
})

export const findConnection = (
  { connections }: EtcdBalancer,
  member: ProcessId,
): EtcdConnection | undefined => connections.find((connection) => connection.member === member)

const REGISTRY_PREFIX = '/registry/'

/** Returns the start of a key, such as `/registry/pods/`. */
const getResourcePrefix = (key: string): string => key.slice(0, key.indexOf('/', REGISTRY_PREFIX.length) + 1)

/**
 * Returns the next connected member, or undefined if no connection is ready.
 * @param client identifies the rotation: by default the resource that owns `key`. Each health check has a separate one.
 */
export function pickMember(
  { connections, nextIndex }: EtcdBalancer,
  key: string,
  client = getResourcePrefix(key),
): ProcessId | undefined {
  // gRPC starts each rotation at a random member. Staggering them spreads the watches in the same way.
  const start = nextIndex.get(client) ?? nextIndex.size
  for (let offset = 0; offset < connections.length; offset++) {
    const index = (start + offset) % connections.length
    const connection = connections[index]
    if (connection?.state !== 'ready') continue
    nextIndex.set(client, index + 1)
    return connection.member
  }
  return undefined
}

export function connectAll({ connections }: EtcdBalancer, context: Context): void {
  for (const connection of connections) if (connection.state !== 'ready') connect(connection, context)
}

function connect(connection: EtcdConnection, context: Context): void {
  enterTimedState(connection, 'connecting', CONNECT_TIMEOUT_MICROS, context)
  const { member, generation, closedUpTo } = connection
  const handshake: EtcdConnect = { type: 'etcd-connect', generation, closedUpTo }
  connection.handshakeSeq = context.send(member, handshake)
}

function backOff(connection: EtcdConnection, context: Context): void {
  const jitter = 1 + BACKOFF_JITTER * (2 * context.random() - 1)
  enterTimedState(connection, 'backoff', connection.backoffMicros * jitter, context)
  connection.backoffMicros = Math.min(MAX_BACKOFF_MICROS, connection.backoffMicros * BACKOFF_MULTIPLIER)
}

function enterTimedState(
  connection: EtcdConnection,
  state: 'connecting' | 'backoff',
  durationMicros: number,
  context: Context,
): void {
  connection.state = state
  const timer: EtcdConnectionTimer = {
    type: 'etcd-connection-timer',
    member: connection.member,
    generation: ++connection.generation,
  }
  context.timer(micros(durationMicros), timer)
}

export function handleConnectionTimer(
  balancer: EtcdBalancer,
  timer: EtcdConnectionTimer,
  context: Context,
): void {
  const connection = findConnection(balancer, timer.member)
  if (connection?.generation !== timer.generation) return
  if (connection.state === 'backoff') connect(connection, context)
  else backOff(connection, context)
}

/** Returns true if the handshake completes the current connection attempt. */
export function completeHandshake(balancer: EtcdBalancer, member: ProcessId, generation: number): boolean {
  const connection = findConnection(balancer, member)
  if (connection?.generation !== generation) return false
  connection.state = 'ready'
  connection.generation++
  connection.backoffMicros = BASE_BACKOFF_MICROS
  return true
}

/**
 * Returns true if the reset has closed a ready connection, whose calls and watches the caller then has to
 * end.
 */
export function handleReset(connection: EtcdConnection, lastResetSeq: number, context: Context): boolean {
  if (connection.state === 'backoff' || lastResetSeq < connection.handshakeSeq) return false
  if (connection.state === 'connecting') {
    backOff(connection, context)
    return false
  }
  connection.closedUpTo = lastResetSeq
  connect(connection, context)
  return true
}

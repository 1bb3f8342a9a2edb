// A slot holds a process's state and the simulator's bookkeeping for it. Slots are shared with checkpoints
// and copied on write.

import { clonePlain, snapshot } from './clone.ts'
import type { CowMap } from './collections/cow-map.ts'
import { cowMap } from './collections/cow-map.ts'
import type { Delivery, HostName, ProcessId } from './delivery.ts'
import type { Latency } from './latency.ts'
import type { Micros } from './micros.ts'
import { deepFreeze } from './plain-data.ts'
import { advanceStream, hashString, streamValue } from './random.ts'

/** A degradation of a process's environment, such as its disk, clock or image registry. */
export interface Impairment {
  /**
   * The ID of the fault primitive that added this impairment, so that healing a fault removes only its
   * impairments.
   */
  readonly id: string
  readonly name: string
  readonly value: ImpairmentValue
}

export type ImpairmentValue = number | string

/** A token that identifies a simulator between two checkpoints. Compared by identity. */
export type SlotOwner = Readonly<Record<string, never>>

export interface ProcessChange {
  readonly at: Micros
  readonly step: 'up' | 'down'
  readonly reason: string
}

export interface Slot {
  readonly id: ProcessId
  readonly kind: string
  readonly host: HostName
  /** The slot's index in the `SlotTable`. */
  readonly index: number
  readonly config: unknown
  readonly createdAt: Micros
  /** The process's memory, as plain data. It is undefined while the process is down. */
  state: unknown
  /** The state of the process's random number generator (its random stream). */
  stream: number
  /** True while the process is running, including while it is frozen. */
  up: boolean
  /**
   * While a process is frozen, its deliveries are buffered in `backlog`. A process that is down is never
   * frozen.
   */
  frozen: boolean
  /** The sequence number (`seq`) of the event that last froze the process. */
  frozenSince: number
  /** True from SIGTERM until the process exits. */
  isTerminating: boolean
  /** The most recent starts and stops, oldest first. */
  changes: readonly ProcessChange[]
  /**
   * The first `seq` since the process last started. Deliveries with a lower `seq` were sent before that
   * start.
   */
  startSeq: number
  /** The data that survives while the process is down. */
  disk: unknown
  /**
   * The connections that have ended, by peer. A positive value is the first `seq` that the peer could send
   * after it was notified. A negative value is the negated `seq` at which the connection ended, and means
   * that the peer has not been notified yet.
   */
  deadConnections: CowMap<number>
  /** Deliveries that arrived while the process was frozen or busy. */
  backlog: readonly Delivery[]
  /** The active impairments, oldest first. They affect the environment, so they persist across restarts. */
  impairments: readonly Impairment[]
  /** The time at which a slow process finishes its current delivery, or 0 if it is idle. */
  busyUntil: number
  /** The simulator that may mutate this slot in place, until its next checkpoint. */
  owner: SlotOwner
  /** True once the slot's contents have been replaced by an immutable snapshot for checkpoints. */
  isSnapshot: boolean
  /** The most recent snapshot of this slot. The next snapshot shares its unchanged parts. */
  previousSnapshot: Slot | null
}

const EMPTY_BACKLOG: readonly Delivery[] = Object.freeze([])
const NO_IMPAIRMENTS: readonly Impairment[] = Object.freeze([])
const NO_CHANGES: readonly ProcessChange[] = Object.freeze([])
const MAX_RECORDED_CHANGES = 20

/**
 * The value of `deadConnections` in nearly every slot. Every delivery reads that field, so sharing one
 * instance avoids CPU cache misses.
 */
const NO_DEAD_CONNECTIONS: CowMap<number> = cowMap<number>()

/** Returns the `disk` field of a process's state, which is the part that survives a restart. */
export const extractDisk = (state: unknown): unknown =>
  typeof state === 'object' && state !== null && 'disk' in state ? state.disk : undefined

/** See `Slot.deadConnections` for the encoding of `since`. */
export function recordDeadConnection(slot: Slot, peer: ProcessId, since: number): void {
  if (slot.deadConnections === NO_DEAD_CONNECTIONS) slot.deadConnections = cowMap<number>()
  slot.deadConnections.set(peer, since)
}

export function recordProcessChange(
  slot: Slot,
  step: ProcessChange['step'],
  reason: string,
  at: Micros,
): void {
  const retainedChanges = slot.changes.slice(-(MAX_RECORDED_CHANGES - 1))
  slot.changes = Object.freeze([...retainedChanges, Object.freeze({ at, step, reason })])
}

/** The information about a process that is visible to its host's init system. */
export type HostProcessInfo = Pick<Slot, 'id' | 'kind' | 'up' | 'isTerminating' | 'createdAt' | 'changes'>

/** Returns the value of the newest impairment with this name, if any. */
export function findImpairment({ impairments }: Slot, name: string): ImpairmentValue | undefined {
  for (let i = impairments.length - 1; i >= 0; i--) {
    const impairment = impairments[i]
    if (impairment?.name === name) return impairment.value
  }
  return undefined
}

export function createSlot(
  {
    id,
    kind,
    host,
    index,
    owner,
    createdAt,
  }: Pick<Slot, 'id' | 'kind' | 'host' | 'index' | 'owner' | 'createdAt'>,
  config: unknown,
  seed: number,
): Slot {
  return {
    id,
    kind,
    host,
    index,
    config: deepFreeze(config),
    createdAt,
    state: undefined,
    stream: hashString(`${seed}/${id}`) | 0,
    up: false,
    frozen: false,
    frozenSince: 0,
    isTerminating: false,
    changes: NO_CHANGES,
    startSeq: 0,
    disk: undefined,
    deadConnections: NO_DEAD_CONNECTIONS,
    backlog: EMPTY_BACKLOG,
    impairments: NO_IMPAIRMENTS,
    busyUntil: 0,
    owner,
    isSnapshot: false,
    previousSnapshot: null,
  }
}

/**
 * Turns a shared slot into a snapshot and returns a mutable replacement. The replacement keeps the original
 * state objects, because the generators of suspended tasks are attached to them. If another simulator has
 * already turned the slot into a snapshot, the replacement gets a clone of the state instead.
 */
export function copySlotForWrite(slot: Slot, owner: SlotOwner): Slot {
  const mutableSlot: Slot = { ...slot, owner, isSnapshot: false, previousSnapshot: slot }
  if (slot.isSnapshot) {
    mutableSlot.state = clonePlain(slot.state)
    mutableSlot.disk = clonePlain(slot.disk)
    if (slot.deadConnections !== NO_DEAD_CONNECTIONS)
      mutableSlot.deadConnections = slot.deadConnections.clone()
    return mutableSlot
  }
  const { previousSnapshot } = slot
  slot.state = snapshot(mutableSlot.state, previousSnapshot?.state)
  slot.disk = snapshot(mutableSlot.disk, previousSnapshot?.disk)
  if (slot.deadConnections !== NO_DEAD_CONNECTIONS)
    slot.deadConnections = mutableSlot.deadConnections.snapshot()
  slot.isSnapshot = true
  slot.previousSnapshot = null
  return mutableSlot
}

/**
 * Samples the latency of one message over a healthy link, in microseconds, using the sender's random stream.
 */
export const sampleLatency = ({ base, spread }: Latency, sender: Pick<Slot, 'stream'>): number =>
  Math.floor(base + spread * nextRandom(sender))

/** Advances the process's random stream and returns a number in [0, 1). */
export function nextRandom(slot: Pick<Slot, 'stream'>): number {
  slot.stream = advanceStream(slot.stream)
  return streamValue(slot.stream)
}

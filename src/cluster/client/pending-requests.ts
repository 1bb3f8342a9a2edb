// Tracks a client's pending requests in ID order. They are stored in a list inside the client's state instead
// of a map. In a large cluster, a process's data has left the CPU cache by the time a response arrives, so
// every indirection costs a memory fetch.

import type { Token } from '../../simulator/task.ts'
import type { RequestMessage } from '../api/messages.ts'

/** Identifies a reflector's list or watch request. */
export interface ReflectorWaiter {
  readonly verb: 'list' | 'watch'
  readonly resource: string
}

/** The recipient of a response: a task or a reflector. */
export type Waiter = Token | ReflectorWaiter

export const isReflectorWaiter = (waiter: Waiter): waiter is ReflectorWaiter => 'verb' in waiter

/** The `seq` of a request that is waiting to be sent. */
export const NOT_SENT = 0
export const NO_DEADLINE = 0

/**
 * A class instead of an object literal, to avoid V8's pretenuring (see `DeliveryRecord`). It is mutated in
 * place, because most requests to a busy server are sent several times.
 */
export class PendingRequest {
  readonly id: number
  readonly waiter: Waiter
  /**
   * The sequence number of the sent message, or `NOT_SENT` while the request is delayed by the rate limit or
   * by Retry-After.
   */
  seq: number
  /**
   * The time at which the request times out, or `NO_DEADLINE` for an established watch or a request that is
   * waiting to be retried.
   */
  deadline: number
  attempt = 1
  readonly message: RequestMessage
  /** The timeout of each attempt. */
  readonly timeoutMicros: number

  constructor(waiter: Waiter, message: RequestMessage, seq: number, deadline: number, timeoutMicros: number) {
    this.id = message.id
    this.waiter = waiter
    this.seq = seq
    this.deadline = deadline
    this.message = message
    this.timeoutMicros = timeoutMicros
  }
}

export interface PendingRequestList {
  /**
   * The most recently added request, if it is still pending. Most processes have one request at a time, so
   * they never need to search `older`.
   */
  newest: PendingRequest | null
  /**
   * Only the first `olderCount` slots are in use. The array never shrinks, because an emptied array would be
   * reallocated for each new entry.
   */
  readonly older: (PendingRequest | null)[]
  olderCount: number
}

export const hasNoPendingRequests = ({ newest, olderCount }: PendingRequestList): boolean =>
  newest === null && olderCount === 0

/** Appends a request. IDs always increase, so the list stays sorted. */
export function addPending(state: PendingRequestList, pending: PendingRequest): void {
  if (state.newest !== null) state.older[state.olderCount++] = state.newest
  state.newest = pending
}

/** The number of trailing entries to scan before falling back to binary search. */
const TAIL_SCAN_LENGTH = 4

/** Returns the request's index in `older`, or -1 if it is not there. */
function indexOfRequest({ older, olderCount }: PendingRequestList, id: number): number {
  let high = olderCount
  for (let scanned = 0; scanned < TAIL_SCAN_LENGTH && high > 0; scanned++) {
    const tailId = older[--high]?.id ?? 0
    if (tailId === id) return high
    if (tailId < id) return -1
  }
  let low = 0
  while (low < high) {
    const middle = (low + high) >>> 1
    const middleId = older[middle]?.id ?? 0
    if (middleId === id) return middle
    if (middleId < id) low = middle + 1
    else high = middle
  }
  return -1
}

export function findPending(state: PendingRequestList, id: number): PendingRequest | null {
  if (state.newest?.id === id) return state.newest
  const index = indexOfRequest(state, id)
  return index < 0 ? null : (state.older[index] ?? null)
}

export function removePending(state: PendingRequestList, { id }: PendingRequest): void {
  if (state.newest?.id === id) {
    state.newest = null
    return
  }
  const { older } = state
  const index = indexOfRequest(state, id)
  if (index < 0) return
  const lastIndex = --state.olderCount
  for (let i = index; i < lastIndex; i++) older[i] = older[i + 1] ?? null
  older[lastIndex] = null
}

/** Removes and returns the requests that match `predicate`, in ID order. */
export function takePending(
  state: PendingRequestList,
  predicate: (pending: PendingRequest) => boolean,
): PendingRequest[] {
  const removed: PendingRequest[] = []
  const { older, olderCount, newest } = state
  let keptCount = 0
  for (let i = 0; i < olderCount; i++) {
    const pending = older[i]
    if (pending == null) continue
    if (predicate(pending)) removed.push(pending)
    else older[keptCount++] = pending
  }
  older.fill(null, keptCount, olderCount)
  state.olderCount = keptCount
  if (newest !== null && predicate(newest)) {
    removed.push(newest)
    state.newest = null
  }
  return removed
}

/** Returns true if any pending request has been sent. */
export function hasInFlightRequests({ newest, older, olderCount }: PendingRequestList): boolean {
  if (newest !== null && newest.seq !== NOT_SENT) return true
  for (let i = 0; i < olderCount; i++) if ((older[i]?.seq ?? NOT_SENT) !== NOT_SENT) return true
  return false
}

/** Returns `NO_DEADLINE` if no request has a deadline. */
export function earliestDeadline({ newest, older, olderCount }: PendingRequestList): number {
  let earliest = newest?.deadline ?? NO_DEADLINE
  for (let i = 0; i < olderCount; i++) {
    const deadline = older[i]?.deadline ?? NO_DEADLINE
    if (deadline !== NO_DEADLINE && (earliest === NO_DEADLINE || deadline < earliest)) earliest = deadline
  }
  return earliest
}

// A queue of keys shared by any number of workers. Queued keys are deduplicated, and a key is never processed
// by two workers at once. Models client-go/util/workqueue with its per-item exponential rate limiter, but
// without the overall token bucket.
import { micros } from '../../simulator/micros.ts'
import type { Context } from '../../simulator/process.ts'

export interface WorkQueue {
  /** Identifies the queue in timer messages, because a process can have several. */
  readonly name: string
  /** The queued keys, starting at index `head`. */
  waiting: string[]
  head: number
  /** Maps each key that needs processing to the `seq` of the event that added it. */
  readonly dirty: Map<string, number>
  readonly processing: Map<string, true>
  readonly failures: Map<string, number>
  /** Maps each delayed key to the time at which it will be added. */
  readonly delayed: Map<string, number>
  /** The dirty keys that `doneKeyAfter` will requeue when its delay expires. */
  readonly parked: Map<string, true>
}

export interface QueueMessage {
  readonly type: 'queue-add'
  readonly queue: string
  readonly key: string
  readonly at: number
}

export interface RequeueMessage {
  readonly type: 'requeue'
  readonly queue: string
  readonly key: string
}

export interface QueueItem {
  readonly key: string
  /** The `seq` of the event that first queued the key. */
  readonly cause: number
}

const BASE_DELAY_MICROS = 5_000
const MAX_DELAY_MICROS = 1_000_000_000
const COMPACTION_THRESHOLD = 1024

export function createWorkQueue(name: string): WorkQueue {
  return {
    name,
    waiting: [],
    head: 0,
    dirty: new Map(),
    processing: new Map(),
    failures: new Map(),
    delayed: new Map(),
    parked: new Map(),
  }
}

export function addKey(queue: WorkQueue, key: string, cause: number): void {
  if (queue.dirty.has(key)) return
  queue.dirty.set(key, cause)
  if (!queue.processing.has(key)) queue.waiting.push(key)
}

/**
 * Dequeues the next key and marks it as processing until `doneKey` is called. Returns null if the queue is
 * empty.
 */
export function takeKey(queue: WorkQueue): QueueItem | null {
  if (queue.head === queue.waiting.length) return null
  const key = queue.waiting[queue.head]
  if (key === undefined) return null
  queue.head++
  if (queue.head === queue.waiting.length) {
    queue.waiting = []
    queue.head = 0
  } else if (queue.head >= COMPACTION_THRESHOLD && queue.head * 2 >= queue.waiting.length) {
    queue.waiting = queue.waiting.slice(queue.head)
    queue.head = 0
  }
  const cause = queue.dirty.get(key) ?? 0
  queue.dirty.delete(key)
  queue.processing.set(key, true)
  return { key, cause }
}

export function doneKey(queue: WorkQueue, key: string): void {
  queue.processing.delete(key)
  if (queue.dirty.has(key)) queue.waiting.push(key)
}

/**
 * Like `doneKey`, but a dirty key is requeued only after `delayMicros`. This gives the watch time to deliver
 * the worker's write to the informer cache, as usually happens in a real cluster. Without the delay, the next
 * sync would read the stale object and get a Conflict.
 */
export function doneKeyAfter(queue: WorkQueue, key: string, delayMicros: number, context: Context): void {
  queue.processing.delete(key)
  const cause = queue.dirty.get(key)
  if (cause === undefined) return
  queue.parked.set(key, true)
  context.cause = cause
  const message: RequeueMessage = { type: 'requeue', queue: queue.name, key }
  context.timer(micros(delayMicros), message, { continues: true })
}

/** Handles a timer set by `doneKeyAfter`. */
export function requeueParkedKey(queue: WorkQueue, key: string): void {
  if (queue.parked.delete(key)) queue.waiting.push(key)
}

export function queueLength(queue: WorkQueue): number {
  return queue.waiting.length - queue.head
}

/**
 * Adds the key after a delay, unless it is already due at that time or earlier. If `continues` is true, the
 * trace records the current event as the cause of the delayed work. Pass false for work that is caused only
 * by the passage of time, such as a deadline check.
 */
export function addKeyAfter(
  queue: WorkQueue,
  key: string,
  delayMicros: number,
  context: Context,
  continues = true,
): void {
  if (delayMicros <= 0) {
    addKey(queue, key, context.cause)
    return
  }
  const delay = micros(delayMicros)
  const at = context.now + delay
  const scheduledAt = queue.delayed.get(key)
  if (scheduledAt !== undefined && scheduledAt <= at) return
  queue.delayed.set(key, at)
  const message: QueueMessage = { type: 'queue-add', queue: queue.name, key, at }
  context.timer(delay, message, { continues })
}

/** Handles a timer set by `addKeyAfter`. */
export function addDelayedKey(queue: WorkQueue, message: QueueMessage, context: Context): void {
  if (queue.delayed.get(message.key) !== message.at) return
  queue.delayed.delete(message.key)
  addKey(queue, message.key, context.cause)
}

/** Requeues a key after a failure, with a delay that starts at `baseDelayMicros` and doubles each time. */
export function addKeyRateLimited(
  queue: WorkQueue,
  key: string,
  context: Context,
  baseDelayMicros = BASE_DELAY_MICROS,
  maxDelayMicros = MAX_DELAY_MICROS,
): void {
  const failures = queue.failures.get(key) ?? 0
  queue.failures.set(key, failures + 1)
  let delay = baseDelayMicros
  for (let i = 0; i < failures && delay < maxDelayMicros; i++) delay *= 2
  addKeyAfter(queue, key, Math.min(delay, maxDelayMicros), context)
}

/** Resets the key's backoff. Call this after processing it successfully. */
export function forgetKey(queue: WorkQueue, key: string): void {
  queue.failures.delete(key)
}

export function numRequeues(queue: WorkQueue, key: string): number {
  return queue.failures.get(key) ?? 0
}

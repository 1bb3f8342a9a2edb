// Posts Events asynchronously, one at a time. Models client-go/tools/record/event.go, with the apiserver as
// the only sink.

import { hex, hex24 } from '../../linux/encodings/hex.ts'
import { formatTime, VIRTUAL_EPOCH_SECONDS } from '../../linux/encodings/time.ts'
import { deepFreeze } from '../../simulator/plain-data.ts'
import type { Context } from '../../simulator/process.ts'
import type { Effect, Task, TaskState } from '../../simulator/task.ts'
import { perform } from '../../simulator/task.ts'
import type { KubeObject, ObjectReference } from '../api/objects.ts'
import { EVENTS } from '../api/resources.ts'
import type { CorrelatorState, EventObject } from './event-correlator.ts'
import { correlate, createCorrelatorState } from './event-correlator.ts'
import type { ApiResult } from './requests.ts'
import { api, failedWith, requests, sleep } from './requests.ts'

export interface EventRecorderState {
  readonly component: string
  readonly host: string
  /** One queue per reporting component, because each has a separate broadcaster. */
  readonly queues: Record<string, EventQueue>
  /** Makes the names of Events recorded in the same microsecond unique. */
  sequence: number
}

interface EventQueue {
  readonly source: EventSource
  readonly correlator: CorrelatorState
  readonly pending: QueuedEvent[]
  /** The Event that is being sent, if any. */
  inFlight: QueuedEvent | null
}

/** The reporter of an Event. All Events of a component share one object. */
interface EventSource {
  readonly component: string
  readonly host?: string
}

interface QueuedEvent {
  /** `count` patches an existing Event with a higher count. */
  readonly action: 'create' | 'count'
  readonly event: EventObject
  readonly cause: number
}

export interface EventDraft {
  readonly object: KubeObject | ObjectReference
  readonly type: 'Normal' | 'Warning'
  readonly reason: string
  readonly message: string
  /** The reporting component if it differs from the process, such as `replicaset-controller`. */
  readonly component?: string
}

/**
 * The effect behind `yield* recordEvent({...})`. The process performs it with `EventRecorder.record` and
 * resolves it immediately.
 */
export interface RecordEventEffect extends Effect {
  readonly effect: 'record-event'
  readonly draft: EventDraft
}

export function recordEvent(draft: EventDraft): Task<void> {
  const effect: RecordEventEffect = { effect: 'record-event', draft }
  return perform<void>(effect)
}

export interface EventRecorderDelegate<S> {
  state(state: S): EventRecorderState
  /** Starts one of `eventRecorderTasks` on the process's `TaskRunner`. */
  startTask(state: S, name: string, args: readonly unknown[], context: Context): void
  /**
   * Sends an Event's first request without the overhead of a task, because retries are rarely needed. The
   * result must be passed to `handleResponse`. Only suitable for a process that reports as a single
   * component. If omitted, every Event gets a task.
   */
  send?(state: S, request: Effect, context: Context): void
}

const POST_TASK = 'events/post'
const QUEUE_LIMIT = 1000
const MAX_ATTEMPTS = 12
const RETRY_MICROS = 10_000_000
const NANOS_PER_MICRO = 1000

export function createEventRecorderState(component: string, host: string): EventRecorderState {
  return { component, host, queues: {}, sequence: 0 }
}

export class EventRecorder<S> {
  private readonly delegate: EventRecorderDelegate<S>

  constructor(delegate: EventRecorderDelegate<S>) {
    this.delegate = delegate
  }

  record(state: S, draft: EventDraft, context: Context): void {
    const recorder = this.delegate.state(state)
    const queue = getOrCreateQueue(recorder, draft.component ?? recorder.component)
    recorder.sequence = (recorder.sequence + 1) % NANOS_PER_MICRO
    const event = buildEvent(draft, queue.source, recorder.sequence, context.clock)
    const correlation = correlate(queue.correlator, event, context.now)
    if (correlation.action === 'drop') return
    const { action, event: correlatedEvent } = correlation
    const queued: QueuedEvent = { action, event: correlatedEvent, cause: context.cause }
    if (queue.inFlight === null) this.post(state, queue, queued, context)
    else if (queue.pending.length < QUEUE_LIMIT) queue.pending.push(deepFreeze(queued))
  }

  /** Handles the result of a first attempt made through the delegate's `send`. */
  handleResponse(state: S, result: ApiResult<unknown>, context: Context): void {
    const { queues, component } = this.delegate.state(state)
    const queue = queues[component]
    if (queue === undefined || queue.inFlight === null) return
    const { action, event } = queue.inFlight
    if (!result.ok) return this.delegate.startTask(state, POST_TASK, [action, event, result], context)
    queue.inFlight = null
    this.postNext(state, queue, context)
  }

  /** Call this when any task finishes. Returns true if the task belonged to the recorder. */
  handleTaskFinished(state: S, task: TaskState, context: Context): boolean {
    const component = getReportingComponent(task)
    if (component === null) return false
    const queue = this.delegate.state(state).queues[component]
    if (queue === undefined) return true
    queue.inFlight = null
    this.postNext(state, queue, context)
    return true
  }

  private postNext(state: S, queue: EventQueue, context: Context): void {
    const next = queue.pending.shift()
    if (next !== undefined) this.post(state, queue, next, context)
  }

  private post(state: S, queue: EventQueue, next: QueuedEvent, context: Context): void {
    queue.inFlight = next
    const { cause } = context
    context.cause = next.cause
    const { send } = this.delegate
    if (send === undefined)
      this.delegate.startTask(state, POST_TASK, [next.action, next.event, null], context)
    else send(state, buildEventRequest(next.action, next.event), context)
    context.cause = cause
  }
}

/** Returns the component whose Event the task is posting, or null for any other task. */
export function getReportingComponent(task: TaskState): string | null {
  return task.name === POST_TASK ? componentOf(task.args[1] as EventObject) : null
}

const componentOf = (event: EventObject): string => event.source?.component ?? ''

/** Builds the request that creates an Event or updates its count. */
function buildEventRequest(action: QueuedEvent['action'], event: EventObject): Effect {
  if (action === 'create') return requests.create(EVENTS, event)
  const { metadata, count, lastTimestamp, message } = event
  const { namespace, name } = metadata
  return requests.patch(EVENTS, namespace, name, 'strategic', { count, lastTimestamp, message })
}

/** Spread these into the process's task functions. */
export const eventRecorderTasks = {
  /** `firstResult` is the result of an attempt that was already made, or null. */
  *[POST_TASK](
    action: QueuedEvent['action'],
    event: EventObject,
    firstResult: ApiResult<unknown> | null,
  ): Task<void> {
    let response = firstResult ?? (yield* perform<ApiResult<unknown>>(buildEventRequest(action, event)))
    for (let attempt = 1; ; attempt++) {
      // An Event that has expired or was deleted can't be patched, so it is created again.
      const isMissing = action === 'count' && failedWith(response, 'NotFound')
      const result = isMissing ? yield* api.create(EVENTS, event) : response
      // Retry only transport errors, because the server may be restarting. A rejected Event would be rejected
      // again.
      if (result.ok || result.status.code !== 0) return
      yield* sleep(RETRY_MICROS)
      if (attempt === MAX_ATTEMPTS) return
      response = yield* perform<ApiResult<unknown>>(buildEventRequest(action, event))
    }
  },
} as const

function getOrCreateQueue(recorder: EventRecorderState, component: string): EventQueue {
  const existing = recorder.queues[component]
  if (existing !== undefined) return existing
  const { host } = recorder
  const source = Object.freeze(host === '' ? { component } : { component, host })
  const queue: EventQueue = { source, correlator: createCorrelatorState(), pending: [], inFlight: null }
  recorder.queues[component] = queue
  return queue
}

/** @param sequence distinguishes the names of Events that are recorded in the same microsecond */
export function buildEvent(
  draft: EventDraft,
  source: EventSource,
  sequence: number,
  now: number,
): EventObject {
  const involvedObject = toObjectReference(draft.object)
  const time = formatTime(now)
  return {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: {
      name: generateEventName(involvedObject.name ?? '', now, sequence),
      namespace: involvedObject.namespace ?? 'default',
    },
    involvedObject,
    reason: draft.reason,
    message: draft.message,
    source,
    firstTimestamp: time,
    lastTimestamp: time,
    count: 1,
    type: draft.type,
    reportingComponent: source.component,
    reportingInstance: source.host ?? '',
  }
}

/** 2^24, the range of six hex digits. */
const LOW_PART_RADIX = 0x1000000

/**
 * Returns the object's name followed by the time in nanoseconds, in hex. The time exceeds the safe integer
 * range, so its last six digits are computed separately. Uses `join` because names are long-lived and a
 * concatenated string retains all its parts.
 */
function generateEventName(name: string, now: number, nanoseconds: number): string {
  const micros = VIRTUAL_EPOCH_SECONDS * 1_000_000 + now
  const high = Math.floor(micros / LOW_PART_RADIX)
  const low = (micros - high * LOW_PART_RADIX) * NANOS_PER_MICRO + nanoseconds
  const carry = Math.floor(low / LOW_PART_RADIX)
  return [name, '.', hex(high * NANOS_PER_MICRO + carry), hex24(low - carry * LOW_PART_RADIX)].join('')
}

function toObjectReference(object: KubeObject | ObjectReference): ObjectReference {
  if (!isKubeObject(object)) return object
  const { namespace, name, uid, resourceVersion } = object.metadata
  const { apiVersion, kind } = object
  return namespace === undefined
    ? { kind, name, uid, apiVersion, resourceVersion }
    : { kind, namespace, name, uid, apiVersion, resourceVersion }
}

const isKubeObject = (object: KubeObject | ObjectReference): object is KubeObject => 'metadata' in object

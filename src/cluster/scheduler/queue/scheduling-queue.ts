// The scheduling queue, with active, backoff and unschedulable Pods. Models pkg/scheduler/backend/queue with
// SchedulerQueueingHints and SchedulerPopFromBackoffQ. Omits in-flight events, because an attempt here makes
// its decision at a single instant. Nominated Pods are tracked separately.

import { assert } from '../../../simulator/assert.ts'
import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap, orderedCowMap } from '../../../simulator/collections/cow-map.ts'
import type { Pod } from '../../api/objects.ts'
import type { ClusterEvent } from '../framework/cluster-event.ts'
import { newPodInfo, updatePodInfo } from '../framework/pod-info.ts'
import type { Framework } from '../framework/registry.ts'
import type { ActiveQueue } from './active-queue.ts'
import { createActiveQueue, insertActive, peekActive, removeActive } from './active-queue.ts'
import type { QueuedPod, SubQueue } from './queued-pod.ts'
import { computeBackoffExpiry } from './queued-pod.ts'

export interface SchedulingQueue {
  /** All queued Pods, keyed by UID. Excludes the Pod that is being scheduled. */
  readonly pods: CowMap<QueuedPod>
  readonly active: ActiveQueue
  /** Pod UIDs, sorted by `orderKey`. */
  readonly backoff: CowMap<string>
  readonly errorBackoff: CowMap<string>
  /** The UIDs of the unschedulable and gated Pods. */
  readonly unschedulable: CowMap<string>
}

/**
 * How long an unschedulable Pod waits before it is retried anyway, in case a queueing hint missed an event.
 */
const MAX_IN_UNSCHEDULABLE_MICROS = 300_000_000

/** The interval between checks for Pods that have exceeded `MAX_IN_UNSCHEDULABLE_MICROS`. */
const LEFTOVER_PERIOD_MICROS = 30_000_000

export function createSchedulingQueue(): SchedulingQueue {
  return {
    pods: cowMap(),
    active: createActiveQueue(),
    backoff: orderedCowMap(),
    errorBackoff: orderedCowMap(),
    unschedulable: orderedCowMap(),
  }
}

function getSubQueue(queue: SchedulingQueue, subQueue: Exclude<SubQueue, 'active'>): CowMap<string> {
  switch (subQueue) {
    case 'backoff':
      return queue.backoff
    case 'error-backoff':
      return queue.errorBackoff
    case 'unschedulable':
    case 'gated':
      return queue.unschedulable
  }
}

const NO_PLUGINS: readonly string[] = Object.freeze([])

type QueuedPodFields = Omit<QueuedPod, 'place' | 'orderKey'>

function enqueue(
  queue: SchedulingQueue,
  framework: Framework,
  queuedPod: QueuedPodFields,
  target: SubQueue,
): void {
  const { pod } = queuedPod.info
  const { uid } = pod.metadata
  const gatingPlugin = target === 'unschedulable' ? undefined : findGatingPlugin(framework, pod)
  const subQueue = gatingPlugin === undefined ? target : 'gated'
  const orderKey = buildOrderKey(framework, queuedPod, subQueue)
  const unschedulablePlugins = gatingPlugin === undefined ? queuedPod.rejectors : [gatingPlugin]
  // Here and in `popPod`, listing the fields gives all entries the same object shape, which spreading
  // doesn't.
  const { info, timestamp, attempts, unschedulableCount, errorCount, trigger, cause } = queuedPod
  const entry: QueuedPod = Object.freeze({
    info,
    place: subQueue,
    timestamp,
    attempts,
    unschedulableCount,
    errorCount,
    rejectors: unschedulablePlugins.length === 0 ? NO_PLUGINS : Object.freeze(unschedulablePlugins),
    backoffUntil: queuedPod.backoffUntil,
    trigger,
    cause,
    orderKey,
  })
  queue.pods.set(uid, entry)
  if (subQueue === 'active') insertActive(queue.active, entry)
  else getSubQueue(queue, subQueue).set(orderKey, uid)
}

/** Enough for any safe integer, so that padded times sort in numeric order. */
const TIME_DIGITS = 16

/** Active Pods sort in QueueSort order, and Pods in backoff by its expiry first. The UID makes keys unique. */
function buildOrderKey(
  framework: Framework,
  { info: { pod }, timestamp, backoffUntil }: QueuedPodFields,
  subQueue: SubQueue,
): string {
  const { uid } = pod.metadata
  if (subQueue === 'unschedulable' || subQueue === 'gated') return uid
  const key = `${framework.queueSort.queueSortKey({ pod, timestamp })}/${uid}`
  return subQueue === 'active' ? key : `${String(backoffUntil).padStart(TIME_DIGITS, '0')}/${key}`
}

/** Returns the name of the first PreEnqueue plugin that blocks the Pod, if any. */
function findGatingPlugin(framework: Framework, pod: Pod): string | undefined {
  for (const plugin of framework.preEnqueue) if (plugin.preEnqueue(pod) !== null) return plugin.name
  return undefined
}

/** Removes the Pod from `pods` and from its subqueue, which `place` names. */
function dequeue(queue: SchedulingQueue, queuedPod: QueuedPod): void {
  queue.pods.delete(queuedPod.info.pod.metadata.uid)
  if (queuedPod.place === 'active') removeActive(queue.active, queuedPod)
  else getSubQueue(queue, queuedPod.place).delete(queuedPod.orderKey)
}

/** Adds a new Pod to the active queue, unless it is gated. */
export function addPod(
  queue: SchedulingQueue,
  framework: Framework,
  pod: Pod,
  now: number,
  cause: number,
): void {
  const entry: QueuedPodFields = {
    info: newPodInfo(pod),
    timestamp: now,
    attempts: 0,
    unschedulableCount: 0,
    errorCount: 0,
    rejectors: NO_PLUGINS,
    backoffUntil: now,
    trigger: 'PodAdd',
    cause,
  }
  enqueue(queue, framework, entry, 'active')
}

/** Updates a queued Pod, and requeues it if a plugin that rejected it hints that the change may help. */
export function updatePod(
  queue: SchedulingQueue,
  framework: Framework,
  event: Extract<ClusterEvent, { resource: 'pod' }>,
  now: number,
  cause: number,
): void {
  const queuedPod = queue.pods.get(event.pod.metadata.uid)
  if (queuedPod === undefined) return
  const updated = { ...queuedPod, info: updatePodInfo(queuedPod.info, event.pod) }
  dequeue(queue, queuedPod)
  const isWaitingForEvent = queuedPod.place === 'unschedulable' || queuedPod.place === 'gated'
  if (!isWaitingForEvent || !isWorthRequeuing(framework, queuedPod, event)) {
    // `enqueue` gates the Pod again if a PreEnqueue plugin still blocks it.
    enqueue(queue, framework, updated, queuedPod.place === 'gated' ? 'active' : queuedPod.place)
    return
  }
  requeue(queue, framework, { ...updated, trigger: 'PodUpdate', cause }, now)
}

export function deletePod(queue: SchedulingQueue, uid: string): void {
  const queuedPod = queue.pods.get(uid)
  if (queuedPod !== undefined) dequeue(queue, queuedPod)
}

/**
 * Pops the next Pod. If the active queue is empty, pops from the backoff queue early, because backoff exists
 * for fairness and no other Pod is waiting. Pods that are backing off after an error are never popped early.
 */
export function popPod(queue: SchedulingQueue): QueuedPod | null {
  const queuedPod = peekActive(queue.active) ?? peekBackoff(queue, queue.backoff)
  if (queuedPod === null) return null
  dequeue(queue, queuedPod)
  const { info, place: subQueue, timestamp, attempts, unschedulableCount, errorCount } = queuedPod
  const { rejectors: unschedulablePlugins, backoffUntil, trigger, cause, orderKey } = queuedPod
  return Object.freeze({
    info,
    place: subQueue,
    timestamp,
    attempts: attempts + 1,
    unschedulableCount,
    errorCount,
    rejectors: unschedulablePlugins,
    backoffUntil,
    trigger,
    cause,
    orderKey,
  })
}

function peekBackoff({ pods }: SchedulingQueue, backoff: CowMap<string>): QueuedPod | null {
  if (backoff.size === 0) return null
  const queuedPod = pods.get(backoff.get(backoff.minKey() ?? '') ?? '')
  assert(queuedPod !== undefined, 'a Pod in the backoff queue is missing from `pods`')
  return queuedPod
}

/** Adds a Pod that fit on no node to the unschedulable Pods, where it waits for a relevant event. */
export function addUnschedulable(
  queue: SchedulingQueue,
  framework: Framework,
  queuedPod: QueuedPod,
  unschedulablePlugins: readonly string[],
  now: number,
): void {
  const unschedulableCount = queuedPod.unschedulableCount + 1
  const backoffUntil = computeBackoffExpiry(now, unschedulableCount)
  const next = {
    ...queuedPod,
    rejectors: unschedulablePlugins,
    unschedulableCount,
    errorCount: 0,
    timestamp: now,
    backoffUntil,
  }
  enqueue(queue, framework, next, 'unschedulable')
}

/**
 * Requeues a Pod with backoff after an error that no cluster event would resolve, such as a rejected binding.
 */
export function requeueAfterError(
  queue: SchedulingQueue,
  framework: Framework,
  queuedPod: QueuedPod,
  now: number,
): void {
  const errorCount = queuedPod.errorCount + 1
  const backoffUntil = computeBackoffExpiry(now, errorCount)
  const next = { ...queuedPod, rejectors: [], errorCount, timestamp: now, backoffUntil }
  enqueue(queue, framework, { ...next, trigger: 'ScheduleAttemptFailure' }, 'error-backoff')
}

/** Requeues every unschedulable Pod that the event may help, and returns their number. */
export function moveOnEvent(
  queue: SchedulingQueue,
  framework: Framework,
  event: ClusterEvent,
  now: number,
  cause: number,
): number {
  let movedCount = 0
  for (const uid of queue.unschedulable.valuesArray()) {
    const queuedPod = queue.pods.get(uid)
    if (
      queuedPod === undefined ||
      queuedPod.place === 'gated' ||
      !isWorthRequeuing(framework, queuedPod, event)
    )
      continue
    dequeue(queue, queuedPod)
    requeue(queue, framework, { ...queuedPod, trigger: getEventLabel(event), cause }, now)
    movedCount++
  }
  return movedCount
}

function requeue(
  queue: SchedulingQueue,
  framework: Framework,
  queuedPod: QueuedPodFields,
  now: number,
): void {
  enqueue(queue, framework, queuedPod, queuedPod.backoffUntil > now ? 'backoff' : 'active')
}

/**
 * Checks the queueing hints of the plugins that rejected the Pod. A plugin without a hint counts as returning
 * `queue`.
 */
function isWorthRequeuing(framework: Framework, queuedPod: QueuedPod, event: ClusterEvent): boolean {
  // No plugin ran if the cluster had no nodes, so any event may help.
  if (queuedPod.rejectors.length === 0) return true
  return queuedPod.rejectors.some((name) => {
    const plugin = framework.plugins[name]
    return (plugin?.queueingHint?.(queuedPod.info.pod, event) ?? 'queue') === 'queue'
  })
}

function getEventLabel(event: ClusterEvent): string {
  const names = { node: 'Node', 'gone-node': 'Node', 'assigned-pod': 'AssignedPod', pod: 'Pod' }
  const resource = event.resource === 'storage' ? event.object.kind : names[event.resource]
  const actions = { add: 'Add', update: 'Update', delete: 'Delete' }
  return `${resource}${actions[event.action]}`
}

/** Activates Pods whose backoff has expired, and requeues Pods that have been unschedulable for too long. */
export function flush(queue: SchedulingQueue, framework: Framework, now: number): void {
  for (const backoffQueue of [queue.backoff, queue.errorBackoff]) {
    for (const uid of backoffQueue.valuesArray()) {
      const queuedPod = queue.pods.get(uid)
      if (queuedPod === undefined || queuedPod.backoffUntil > now) break
      dequeue(queue, queuedPod)
      const trigger = queuedPod.place === 'backoff' ? queuedPod.trigger : 'BackoffComplete'
      enqueue(queue, framework, { ...queuedPod, trigger }, 'active')
    }
  }
  for (const uid of queue.unschedulable.valuesArray()) {
    const queuedPod = queue.pods.get(uid)
    if (queuedPod === undefined || queuedPod.place === 'gated') continue
    if (now - queuedPod.timestamp <= MAX_IN_UNSCHEDULABLE_MICROS) continue
    dequeue(queue, queuedPod)
    requeue(queue, framework, { ...queuedPod, trigger: 'UnschedulableTimeout' }, now)
  }
}

/** Returns when `flush` should run next, or null if no Pod is backing off, unschedulable or gated. */
export function getNextFlushTime(queue: SchedulingQueue, now: number): number | null {
  if (queue.unschedulable.size + queue.backoff.size + queue.errorBackoff.size === 0) return null
  let next = queue.unschedulable.size === 0 ? null : now + LEFTOVER_PERIOD_MICROS
  for (const backoffQueue of [queue.backoff, queue.errorBackoff]) {
    const first = peekBackoff(queue, backoffQueue)
    if (first !== null) next = Math.min(next ?? first.backoffUntil, first.backoffUntil)
  }
  return next
}

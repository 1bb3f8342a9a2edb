// Detects changes in the runtime. Models the Pod lifecycle event generator (PLEG): changes take effect at the
// next tick of a 1 s period. The runtime streams its events, as with evented PLEG, so no ticks are needed
// while nothing changes. The generic PLEG would get the same result by listing everything every second.

import { micros, seconds } from '../../../../simulator/micros.ts'
import type { Context, Message } from '../../../../simulator/process.ts'
import { someItem } from '../../../api/frozen-lists.ts'
import type { ContainerStatus, CriEventMessage, PodSandboxStatus } from '../../runtime/cri.ts'
import type { KubeletState, PodWorker } from '../kubelet-state.ts'
import { scheduleGcForOrphans } from '../node/container-gc.ts'
import { watchUsage } from '../node/usage-trace.ts'
import { applyCriEvent, EMPTY_RUNTIME, freezeRuntime, isRunning } from './pod-runtime.ts'

const RELIST_PERIOD = seconds(1)

export interface RelistMessage extends Message {
  readonly type: 'relist'
}

const RELIST: RelistMessage = Object.freeze({ type: 'relist' })

export function receiveCriEvent(state: KubeletState, message: CriEventMessage, context: Context): void {
  if (isListing(state)) {
    state.bufferedCriEvents = Object.freeze([...state.bufferedCriEvents, message])
    return
  }
  const worker = state.workers.get(message.podUid)
  if (worker === undefined) return handleUnknownPodEvent(state, message, context)
  const { event } = message
  worker.pendingRuntime = applyCriEvent(worker.pendingRuntime ?? worker.runtime, event)
  if (event.kind !== 'removed') worker.hasSyncWorthyEvent = true
  worker.pendingRuntimeCause = context.cause
  scheduleRelist(state, worker, context)
}

/**
 * Returns false for the sandbox of a container started outside Kubernetes. Such a sandbox has no Kubernetes
 * namespace, and the kubelet ignores it.
 */
export const isPodSandbox = ({ metadata }: PodSandboxStatus): boolean => metadata.namespace !== ''

/** Handles an event for a Pod whose worker hasn't been created yet or has already been removed. */
function handleUnknownPodEvent(
  state: KubeletState,
  { podUid, event }: CriEventMessage,
  context: Context,
): void {
  if (!state.isSyncLoopRunning) {
    const runtime = applyCriEvent(state.unclaimedPods.get(podUid) ?? EMPTY_RUNTIME, event)
    state.unclaimedPods.set(podUid, freezeRuntime(runtime))
  } else if (
    event.kind === 'sandbox' &&
    event.sandbox.state === 'SANDBOX_READY' &&
    isPodSandbox(event.sandbox)
  ) {
    state.orphanedSandboxes.set(podUid, [...(state.orphanedSandboxes.get(podUid) ?? []), event.sandbox.id])
    scheduleGcForOrphans(state, context)
  }
}

/** Returns true until the runtime has been listed after startup or after a disconnect. */
const isListing = ({ runtimeListed, runtimeLostAt }: KubeletState): boolean =>
  !runtimeListed || runtimeLostAt !== null

/** Marks the Pod as dirty and makes sure that a relist is scheduled. */
export function scheduleRelist(state: KubeletState, worker: PodWorker, context: Context): void {
  if (!worker.isDirty) {
    worker.isDirty = true
    state.dirtyPodUids.push(worker.uid)
  }
  if (state.relistAt !== 0) return
  const ticks = Math.floor((context.now - state.startedAt) / RELIST_PERIOD) + 1
  state.relistAt = state.startedAt + ticks * RELIST_PERIOD
  context.timer(micros(state.relistAt - context.now), RELIST)
}

/**
 * Applies the pending runtime events to the Pod's cache entry. Returns true if one of them requires a sync.
 */
export function applyPendingRuntime(worker: PodWorker, context: Context): boolean {
  const { pendingRuntime, hasSyncWorthyEvent } = worker
  if (pendingRuntime === null) return false
  const { containers } = worker.runtime
  worker.pendingRuntime = null
  worker.hasSyncWorthyEvent = false
  worker.runtime = freezeRuntime(pendingRuntime)
  const { cause } = context
  context.cause = worker.pendingRuntimeCause
  trackStartedContainers(worker, containers, context)
  context.cause = cause
  return hasSyncWorthyEvent
}

/** Starts measuring the usage of containers that have newly started running. */
export function trackStartedContainers(
  worker: PodWorker,
  previousStatuses: readonly ContainerStatus[],
  context: Context,
): void {
  const { containers } = worker.runtime
  for (let index = 0; index < containers.length; index++) {
    const status = containers[index]
    if (status === undefined || !isRunning(status) || wasRunning(status, previousStatuses)) continue
    watchUsage(worker, status, context)
  }
}

const wasRunning = ({ id }: ContainerStatus, previousStatuses: readonly ContainerStatus[]): boolean =>
  someItem(previousStatuses, (old) => old.id === id && isRunning(old))

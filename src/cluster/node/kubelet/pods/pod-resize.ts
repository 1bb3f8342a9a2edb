// In-place resizing of a Pod's CPU and memory. Models pkg/kubelet/allocation: the kubelet syncs a Pod with
// its allocated resources, which can lag behind the spec. Upstream saves the allocation on disk, whereas here
// a restarted kubelet reads it from the Pod's status. Swap, Windows and exclusive CPUs are not modeled. This
// module is loaded lazily (see `node/lazy.ts`).

import { formatTime } from '../../../../linux/encodings/time.ts'
import { deepEqual, getOwn } from '../../../../simulator/json.ts'
import { deepFreeze } from '../../../../simulator/plain-data.ts'
import type { Context } from '../../../../simulator/process.ts'
import { unitValue } from '../../../api/formats/quantity.ts'
import type { Container, Pod, PodCondition, ResourceRequirements } from '../../../api/objects.ts'
import { parseResourceAmounts, podRequests, RESOURCE_NAMES } from '../../../api/quota/pod-requests.ts'
import type { KubeletRunner } from '../kubelet-runner.ts'
import type { KubeletState, PodWorker } from '../kubelet-state.ts'
import { admitPod, getNodeAnyWay } from '../node/admission.ts'
import { getMemoryUsage } from '../node/stats-summary.ts'
import type { ResizeState } from './container-resources.ts'
import {
  getContainerResources,
  haveSameResources,
  NO_RESOURCES,
  requiresRestartToResize,
  withResources,
} from './container-resources.ts'
import { allContainers, isRunning, latestContainer } from './pod-runtime.ts'

const NO_RESIZE: ResizeState = deepFreeze({ pending: null, inProgress: null, actual: {} })

/**
 * Tries to allocate the resources of an updated Pod. Returns the Pod with its allocated resources, which are
 * the old ones if the resize was not admitted.
 */
export function allocateResources(
  state: KubeletState,
  worker: PodWorker,
  pod: Pod,
  context: Context,
  runner: KubeletRunner,
): Pod {
  const { pod: allocatedPod, resize } = worker
  if (haveSameResources(pod.spec, allocatedPod.spec)) {
    if (resize !== null && resize.pending !== null) worker.resize = updateResize(resize, { pending: null })
    return pod
  }
  const unresizedPod = withResources(pod, (name) => getContainerResources(allocatedPod.spec, name))
  if (worker.workState !== 'sync' || pod.metadata.deletionTimestamp !== undefined) return unresizedPod
  const rejection = checkResize(state, worker, pod)
  if (rejection === null) {
    startResize(state, worker, pod, context, runner)
    return pod
  }
  const { reason, message } = rejection
  const previous = resize?.pending?.condition
  const condition = buildResizeCondition('PodResizePending', pod, previous, reason, message, context)
  worker.resize = updateResize(resize ?? NO_RESIZE, { pending: { desiredPod: pod, condition } })
  if (condition !== previous)
    recordResizeEvent(
      state,
      pod,
      'Warning',
      `Resize${reason}`,
      `Pod resize ${reason}`,
      message,
      context,
      runner,
    )
  return unresizedPod
}

interface ResizeRejection {
  /** A deferred resize may fit once other Pods leave. An infeasible one exceeds the whole node. */
  readonly reason: 'Deferred' | 'Infeasible'
  readonly message: string
}

function checkResize(state: KubeletState, worker: PodWorker, pod: Pod): ResizeRejection | null {
  const requests = podRequests(pod)
  const node = getNodeAnyWay(state)
  const capacity = parseResourceAmounts(node.status.allocatable)
  for (const name of ['memory', 'cpu'] as const)
    if (requests[name] > capacity[name]) {
      const message = `Node didn't have enough capacity: ${name}, requested: ${requests[name]}, capacity: ${capacity[name]}`
      return { reason: 'Infeasible', message }
    }
  const { load } = state
  const otherPodsLoad = { pods: load.pods - 1, requests: { ...load.requests } }
  for (const name of RESOURCE_NAMES) otherPodsLoad.requests[name] -= worker.requests[name]
  const rejection = admitPod(pod, requests, node, otherPodsLoad)
  return rejection === null ? null : { reason: 'Deferred', message: rejection.message }
}

function startResize(
  state: KubeletState,
  worker: PodWorker,
  pod: Pod,
  context: Context,
  runner: KubeletRunner,
): void {
  const requests = deepFreeze(podRequests(pod))
  for (const name of RESOURCE_NAMES) state.load.requests[name] += requests[name] - worker.requests[name]
  worker.requests = requests
  const actual: Record<string, ResourceRequirements> = {}
  for (const { name, resources = NO_RESOURCES } of allContainers(pod)) {
    const status = latestContainer(worker.runtime, name)
    const actualResources =
      getOwn(worker.resize?.actual ?? {}, name) ?? getContainerResources(worker.pod.spec, name)
    if (status !== undefined && isRunning(status) && !deepEqual(actualResources, resources))
      actual[name] = actualResources
  }
  const inProgress = buildResizeCondition('PodResizeInProgress', pod, undefined, '', '', context)
  worker.resize = deepFreeze({ pending: null, inProgress, actual })
  recordResizeEvent(state, pod, 'Normal', 'ResizeStarted', 'Pod resize started', '', context, runner)
}

/** Applies `change` to the resize state. Returns null if nothing remains pending or in progress. */
function updateResize(resize: ResizeState, change: Partial<ResizeState>): ResizeState | null {
  const next = { ...resize, ...change }
  return next.pending === null && next.inProgress === null ? null : deepFreeze(next)
}

/** Records that a container now runs with its allocated resources. */
export function recordContainerResized(worker: PodWorker, name: string): void {
  const { resize } = worker
  if (resize === null || getOwn(resize.actual, name) === undefined) return
  const actual = Object.fromEntries(Object.entries(resize.actual).filter(([other]) => other !== name))
  worker.resize = updateResize(resize, { actual })
}

/** Records that the containers' resources could not be reduced. The resize will be retried. */
export function recordResizeFailure(
  state: KubeletState,
  worker: PodWorker,
  error: string,
  context: Context,
  runner: KubeletRunner,
): void {
  const { resize, pod } = worker
  if (resize === null) return
  const previous = resize.inProgress ?? undefined
  const inProgress = buildResizeCondition('PodResizeInProgress', pod, previous, 'Error', error, context)
  if (inProgress === previous) return
  worker.resize = updateResize(resize, { inProgress })
  recordResizeEvent(state, pod, 'Warning', 'ResizeError', 'Pod resize error', error, context, runner)
}

/** Completes the resize once all containers have their new resources. */
export function completeResizeIfDone(
  state: KubeletState,
  worker: PodWorker,
  context: Context,
  runner: KubeletRunner,
): void {
  const { resize, pod } = worker
  if (resize === null || resize.inProgress === null || Object.keys(resize.actual).length > 0) return
  worker.resize = updateResize(resize, { inProgress: null })
  recordResizeEvent(state, pod, 'Normal', 'ResizeCompleted', 'Pod resize completed', '', context, runner)
}

/** Builds a resize condition, or returns `previous` if its content is unchanged. */
function buildResizeCondition(
  type: string,
  { metadata: { generation } }: Pod,
  previous: PodCondition | undefined,
  reason: string,
  message: string,
  context: Context,
): PodCondition {
  const previousCondition = previous as (PodCondition & { readonly observedGeneration?: number }) | undefined
  const {
    reason: previousReason = '',
    message: previousMessage = '',
    lastTransitionTime: previousTransitionTime,
  } = previousCondition ?? {}
  const isSame = previousReason === reason && previousMessage === message
  if (previous !== undefined && isSame && previousCondition?.observedGeneration === generation)
    return previous
  const now = formatTime(context.clock)
  const lastTransitionTime = previousReason === reason ? (previousTransitionTime ?? now) : now
  return deepFreeze({
    type,
    ...(generation === undefined ? {} : { observedGeneration: generation }),
    status: 'True',
    lastProbeTime: now,
    lastTransitionTime,
    ...(reason === '' ? {} : { reason }),
    ...(message === '' ? {} : { message }),
  })
}

function recordResizeEvent(
  state: KubeletState,
  pod: Pod,
  type: 'Normal' | 'Warning',
  reason: string,
  text: string,
  error: string,
  context: Context,
  runner: KubeletRunner,
): void {
  const { initContainers, containers } = pod.spec
  const summarize = (containerList: readonly Container[]): readonly object[] =>
    containerList.map(({ name, resources: { limits, requests } = NO_RESOURCES }) => ({
      name,
      resources: { limits: sortByKey(limits), requests: sortByKey(requests) },
    }))
  const summary = JSON.stringify({
    initContainers: initContainers === undefined ? undefined : summarize(initContainers),
    containers: summarize(containers),
    generation: pod.metadata.generation ?? 0,
    error: error === '' ? undefined : error,
  })
  runner.recordEvent(state, { object: pod, type, reason, message: `${text}: ${summary}` }, context)
}

const sortByKey = (amounts: ResourceRequirements['limits']): ResourceRequirements['limits'] =>
  amounts && Object.fromEntries(Object.entries(amounts).sort(([a], [b]) => (a < b ? -1 : 1)))

/**
 * Returns an error message if the resize would lower a memory limit to the current usage or below, or an
 * empty string otherwise. A container's own limit isn't checked if the resize restarts that container.
 */
export function validateMemoryResize(worker: PodWorker, context: Context): string {
  const { pod, resize } = worker
  const limitOf = (resources: ResourceRequirements): number => unitValue(resources.limits?.memory ?? '0')
  const { containers } = pod.spec
  const usages = containers.map((container) => getMemoryUsage(worker, container, context))
  const errors: string[] = []
  const oldLimits = containers.map(({ name, resources = NO_RESOURCES }) =>
    limitOf(getOwn(resize?.actual ?? {}, name) ?? resources),
  )
  const newLimits = containers.map(({ resources = NO_RESOURCES }) => limitOf(resources))
  const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0)
  // The Pod has a memory limit only if all its containers do. A limit of 0 means unlimited.
  const hasPodLimit = !oldLimits.includes(0) && !newLimits.includes(0)
  if (hasPodLimit && sum(newLimits) < sum(oldLimits) && sum(usages) >= sum(newLimits))
    errors.push(`attempting to set pod memory limit (${sum(newLimits)}) below current usage (${sum(usages)})`)
  containers.forEach((container, index) => {
    const [limit = 0, oldLimit = 0, usage = 0] = [newLimits[index], oldLimits[index], usages[index]]
    const isLowered = limit !== 0 && (oldLimit === 0 || limit < oldLimit)
    if (!isLowered || usage < limit) return
    const actual = getOwn(resize?.actual ?? {}, container.name)
    if (actual === undefined || requiresRestartToResize(container, actual)) return
    errors.push(
      `attempting to set container "${container.name}" memory limit (${limit}) below current usage (${usage})`,
    )
  })
  if (errors.length === 0) return ''
  return `cannot decrease memory limits: ${errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`}`
}

// Computes the READY, STATUS and RESTARTS columns of a Pod from its container statuses. Models `printPod` in
// kubernetes/pkg/printers/internalversion.

import { parseTime } from '../../linux/encodings/time.ts'
import { formatAge } from './formats/duration.ts'
import type { ContainerStatus, Pod } from './objects.ts'

export interface PodStatusCells {
  readonly ready: string
  readonly status: string
  readonly restarts: string
}

interface Restarts {
  readonly count: number
  readonly lastRestartAt: number | undefined
}

const NO_RESTARTS: Restarts = { count: 0, lastRestartAt: undefined }

interface PodSummary {
  readonly reason: string
  readonly ready: number
  readonly restarts: Restarts
}

export function formatPodStatusCells(pod: Pod, nowMicros: number): PodStatusCells {
  const sidecarNames = getSidecarNames(pod)
  const { reason, ready, restarts } = summarizePod(pod, sidecarNames)
  const total = pod.spec.containers.length + sidecarNames.size
  const ago =
    restarts.lastRestartAt === undefined ? '' : ` (${formatAge(nowMicros - restarts.lastRestartAt)} ago)`
  return {
    ready: `${ready}/${total}`,
    status: applyDeletionReason(pod, reason),
    restarts: restarts.count === 0 ? '0' : `${restarts.count}${ago}`,
  }
}

const NO_SIDECARS: ReadonlySet<string> = new Set()

function getSidecarNames({ spec: { initContainers } }: Pod): ReadonlySet<string> {
  if (initContainers === undefined) return NO_SIDECARS
  return new Set(
    initContainers.filter(({ restartPolicy }) => restartPolicy === 'Always').map(({ name }) => name),
  )
}

function applyDeletionReason(pod: Pod, reason: string): string {
  if (pod.metadata.deletionTimestamp === undefined) return reason
  if (pod.status.reason === 'NodeLost') return 'Unknown'
  const isTerminal = pod.status.phase === 'Succeeded' || pod.status.phase === 'Failed'
  return isTerminal ? reason : 'Terminating'
}

function getBaseReason(pod: Pod): string {
  const isGated = pod.status.conditions?.some(
    (condition) => condition.type === 'PodScheduled' && condition.reason === 'SchedulingGated',
  )
  if (isGated === true) return 'SchedulingGated'
  return pod.status.reason ?? pod.status.phase ?? ''
}

/** Until the Pod is initialized, only its init containers determine the displayed status. */
function summarizePod(pod: Pod, sidecarNames: ReadonlySet<string>): PodSummary {
  let ready = 0
  let initRestarts = NO_RESTARTS
  let sidecarRestarts = NO_RESTARTS
  for (const [index, status] of (pod.status.initContainerStatuses ?? []).entries()) {
    initRestarts = addRestarts(initRestarts, status)
    const isSidecar = sidecarNames.has(status.name)
    if (isSidecar) sidecarRestarts = addRestarts(sidecarRestarts, status)
    if (status.state?.terminated?.exitCode === 0) continue
    if (isSidecar && status.started === true) {
      if (status.ready) ready++
      continue
    }
    const reason = `Init:${getInitReason(status, index, pod)}`
    if (!hasTrueCondition(pod, 'Initialized')) return { reason, ready, restarts: initRestarts }
    return summarizeContainers(pod, { reason, ready, restarts: sidecarRestarts })
  }
  return summarizeContainers(pod, { reason: getBaseReason(pod), ready, restarts: sidecarRestarts })
}

const hasTrueCondition = (pod: Pod, type: string): boolean =>
  pod.status.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false

function getInitReason(status: ContainerStatus, index: number, pod: Pod): string {
  const terminated = status.state?.terminated
  const waiting = status.state?.waiting
  if (terminated !== undefined) {
    if ((terminated.reason ?? '') !== '') return terminated.reason ?? ''
    return formatExit(terminated)
  }
  const reason = waiting?.reason ?? ''
  return reason !== '' && reason !== 'PodInitializing'
    ? reason
    : `${index}/${(pod.spec.initContainers ?? []).length}`
}

function summarizeContainers(pod: Pod, initSummary: PodSummary): PodSummary {
  let { reason, ready, restarts } = initSummary
  let hasRunning = false
  // Iterate in reverse so that the first container with a reason takes precedence.
  for (const status of (pod.status.containerStatuses ?? []).toReversed()) {
    restarts = addRestarts(restarts, status)
    const { waiting, terminated } = status.state ?? {}
    if ((waiting?.reason ?? '') !== '') reason = waiting?.reason ?? ''
    else if (terminated !== undefined) {
      reason = (terminated.reason ?? '') !== '' ? (terminated.reason ?? '') : formatExit(terminated)
    } else if (status.ready && status.state?.running !== undefined) {
      hasRunning = true
      ready++
    }
  }
  if (reason === 'Completed' && hasRunning) reason = hasTrueCondition(pod, 'Ready') ? 'Running' : 'NotReady'
  return { reason, ready, restarts }
}

function formatExit(terminated: { readonly exitCode: number; readonly signal?: number }): string {
  const { signal = 0, exitCode } = terminated
  return signal !== 0 ? `Signal:${signal}` : `ExitCode:${exitCode}`
}

function addRestarts({ count, lastRestartAt }: Restarts, status: ContainerStatus): Restarts {
  const finishedAt = status.lastState?.terminated?.finishedAt
  const restartAt = finishedAt === undefined ? undefined : parseTime(finishedAt)
  const isLatest = restartAt !== undefined && (lastRestartAt === undefined || restartAt > lastRestartAt)
  return { count: count + status.restartCount, lastRestartAt: isLatest ? restartAt : lastRestartAt }
}

// Tracks the runtime state of containers and Pod networks on the machines. A power failure clears it
// immediately, before the objects in etcd reflect the change.
import type { RecordedEvent } from '../../simulator/trace.ts'
import type { ContainerView, PodView, RunIntervals } from './diagram-state.ts'
import { assignPodSlot, NO_RUN_INTERVALS, removePodFromDiagram } from './diagram-storage.ts'
import type { DiagramTables } from './diagram-tables.ts'
import { recordOomKill } from './diagram-usage.ts'
import type { PodFields } from './pod-state.ts'
import { hasOpenInterval, putPod } from './pod-state.ts'

type RuntimeEvent = RecordedEvent & { readonly type: 'runtime' }

export function reduceRuntime(diagram: DiagramTables, event: RuntimeEvent): DiagramTables {
  const existing = diagram.pods.get(event.uid)
  if (existing === undefined)
    return isNewDockerContainer(diagram, event) ? addDockerContainer(diagram, event) : diagram
  const pod = applyRuntimeEvent(existing, event)
  if (pod === existing) return diagram
  const isRetainedByDocker = pod.isDocker === true && event.step !== 'pod-removed'
  const shouldRemove =
    !pod.existsInApi &&
    !isRetainedByDocker &&
    pod.sandbox === 'absent' &&
    pod.containers.every((container) => container.state !== 'running')
  return shouldRemove ? removePodFromDiagram(diagram, existing) : putPod(diagram, pod)
}

/** Only Docker creates a sandbox that has no object in etcd. */
const isNewDockerContainer = ({ hosts }: DiagramTables, { step, pod }: RuntimeEvent): boolean =>
  step === 'sandbox-created' && hosts.get(hostOf(pod))?.role === 'docker'

const hostOf = (pod: string): string => pod.slice(0, pod.indexOf('/'))

/** Adds a Docker container, represented as a Pod with a single container of the same name. */
function addDockerContainer(diagram: DiagramTables, { uid, pod, seq, at }: RuntimeEvent): DiagramTables {
  const host = hostOf(pod)
  const name = pod.slice(host.length + 1)
  const view: PodFields = {
    uid,
    namespace: host,
    name,
    existsInApi: false,
    isDocker: true,
    node: host,
    slot: null,
    phase: '',
    status: '',
    ended: false,
    ready: false,
    deleting: false,
    ip: null,
    owner: null,
    nameParts: null,
    requests: { cpu: 0, memory: 0 },
    reserved: { cpu: 0, memory: 0 },
    accepted: true,
    sandbox: 'created',
    sandboxIp: null,
    sandboxIntervals: [at],
    pauseIntervals: NO_RUN_INTERVALS,
    seq,
    containers: [
      { name, image: '', state: 'absent', exitCode: null, restarts: 0, runIntervals: NO_RUN_INTERVALS },
    ],
  }
  return assignPodSlot(putPod(diagram, view), host, uid)
}

function applyRuntimeEvent(pod: PodView, event: RuntimeEvent): PodView {
  switch (event.step) {
    case 'pod-accepted':
      return { ...pod, accepted: true }
    case 'sandbox-created':
      return { ...pod, sandbox: 'created', sandboxIntervals: [event.at] }
    case 'network-ready':
      return { ...pod, sandbox: 'networked', sandboxIp: event.ip ?? null }
    case 'pause-started':
      return { ...pod, pauseIntervals: [event.at] }
    case 'network-removed':
      return pod.sandbox === 'networked' ? { ...pod, sandbox: 'created', sandboxIp: null } : pod
    case 'sandbox-stopped':
      return {
        ...pod,
        sandbox: 'absent',
        sandboxIp: null,
        sandboxIntervals: updateRunIntervals(pod.sandboxIntervals, false, event.at),
        pauseIntervals: updateRunIntervals(pod.pauseIntervals, false, event.at),
      }
    case 'pod-removed':
      // If pause is running, the kubelet has only garbage-collected an earlier sandbox.
      return pod.state.isPauseRunning ? pod : clearRuntimeState(pod)
    case 'pull-started':
      return withContainers(pod, event, { state: 'pulling' })
    case 'pull-finished':
    case 'pull-failed':
      return withContainers(pod, event, { state: 'absent' }, 'pulling')
    case 'container-created':
      return withContainers(pod, event, { state: 'created', exitCode: null })
    case 'container-started':
      return withContainers(pod, event, {
        state: 'running',
        exitCode: null,
        // A Docker container has no API object that would provide these fields.
        ...(pod.isDocker && { image: event.image ?? '', restarts: countDockerRestarts(pod) }),
      })
    case 'container-exited':
    case 'container-killed':
      return withContainers(pod, event, {
        state: 'exited',
        exitCode: event.exitCode ?? null,
        endReason: event.reason ?? '',
      })
    default:
      return pod
  }
}

/** Includes the start in progress. Every start after the first is a restart. */
const countDockerRestarts = ({ containers: [container] }: PodView): number =>
  container === undefined || container.runIntervals.length === 0 ? 0 : container.restarts + 1

const clearRuntimeState = (pod: PodView): PodView => ({
  ...pod,
  sandbox: 'absent',
  sandboxIp: null,
  sandboxIntervals: NO_RUN_INTERVALS,
  pauseIntervals: NO_RUN_INTERVALS,
  containers: pod.containers.map((container) => ({
    ...container,
    state: 'absent',
    exitCode: null,
    restarts: pod.isDocker ? 0 : container.restarts,
    runIntervals: NO_RUN_INTERVALS,
  })),
})

/** A start and an end. */
const TIMES_PER_INTERVAL = 2
const MAX_RUN_INTERVALS = 4

/** Appends `at` if the running state changed. A new start drops the oldest interval if the list is full. */
function updateRunIntervals(intervals: RunIntervals, isRunning: boolean, at: number): RunIntervals {
  const wasRunning = hasOpenInterval(intervals)
  if (isRunning === wasRunning) return intervals
  const dropsOldest = isRunning && intervals.length >= TIMES_PER_INTERVAL * MAX_RUN_INTERVALS
  return [...intervals.slice(dropsOldest ? TIMES_PER_INTERVAL : 0), at]
}

function withContainers(
  pod: PodView,
  event: RuntimeEvent,
  fields: Partial<ContainerView>,
  requiredState?: ContainerView['state'],
): PodView {
  const isAffected = (container: ContainerView): boolean =>
    (event.container === undefined ? container.image === event.image : container.name === event.container) &&
    (requiredState === undefined || container.state === requiredState)
  if (!pod.containers.some(isAffected)) return pod
  return {
    ...pod,
    containers: pod.containers.map((container) =>
      isAffected(container)
        ? recordOomKill({
            ...container,
            ...fields,
            runIntervals: updateRunIntervals(container.runIntervals, fields.state === 'running', event.at),
          })
        : container,
    ),
  }
}

/** Clears the runtime state of every Pod on a node that has lost power or is booting. */
export function clearNodeRuntime(diagram: DiagramTables, node: string): DiagramTables {
  let next = diagram
  for (const uid of diagram.podSlots.get(node) ?? []) {
    const pod = next.pods.get(uid)
    if (pod === undefined) continue
    next =
      pod.existsInApi || pod.isDocker === true
        ? putPod(next, clearRuntimeState(pod))
        : removePodFromDiagram(next, pod)
  }
  return next
}

// Pure functions that compute the Pod status that a kubelet reports. Models generateAPIPodStatus and
// convertToAPIContainerStatuses of pkg/kubelet/kubelet_pods.go. The `user` field of container statuses is not
// modeled.

import { formatTime } from '../../../../linux/encodings/time.ts'
import { getOwn } from '../../../../simulator/json.ts'
import type { Micros } from '../../../../simulator/micros.ts'
import { deepFreeze } from '../../../../simulator/plain-data.ts'
import { findCondition } from '../../../api/conditions.ts'
import { findByName, someItem } from '../../../api/frozen-lists.ts'
import type {
  Container,
  ContainerState,
  ContainerStatus,
  Pod,
  PodCondition,
  PodPhase,
  PodStatus,
} from '../../../api/objects.ts'
import { isRestartableInit } from '../../../api/restart-policy.ts'
import type { ContainerStatus as RuntimeContainerStatus } from '../../runtime/cri.ts'
import { CONTAINER_ID_PREFIX } from '../../runtime/cri.ts'
import type { ResizeState } from './container-resources.ts'
import { NO_RESOURCES } from './container-resources.ts'
import { isInitialized, podSandboxChanged } from './pod-actions.ts'
import { generatePodConditions, isKubeletCondition } from './pod-conditions.ts'
import { getPodPhase } from './pod-phase.ts'
import type { PodRuntime } from './pod-runtime.ts'
import { latestContainer, previousContainer, shouldBeRestarted } from './pod-runtime.ts'

/** 128 + SIGKILL. */
const KILLED_EXIT_CODE = 137
const UNIX_EPOCH = '1970-01-01T00:00:00Z'

/** The reason why a container waits, such as `ErrImagePull` or `CrashLoopBackOff`, with its message. */
export interface WaitingReason {
  readonly reason: string
  readonly message: string
}

export interface PodStatusInputs {
  readonly now: Micros
  readonly hostIP: string
  /** The time at which the kubelet accepted the Pod. */
  readonly startTime: string
  /** The last reported status. */
  readonly previous: PodStatus
  /** True if this kubelet process hasn't generated a status for the Pod yet. */
  readonly isFirstStatus?: boolean
  /** True if no container will be restarted. */
  readonly finished: boolean
  /** True if the Pod has fully terminated, so this is its final status. */
  readonly isFinalStatus: boolean
  /**
   * The init container statuses from before termination began. An init container that exited only because of
   * SIGTERM doesn't count as completed.
   */
  readonly initStatusesAtStop?: readonly ContainerStatus[] | undefined
  readonly waitingReasons: Readonly<Record<string, WaitingReason>>
  readonly resize: ResizeState | null
  isReady(container: Container, status: RuntimeContainerStatus): boolean
  isStarted(container: Container, status: RuntimeContainerStatus): boolean
}

export function generatePodStatus(pod: Pod, runtime: PodRuntime, inputs: PodStatusInputs): PodStatus {
  const { previous } = inputs
  const { initContainers, containers } = pod.spec
  const sandbox = runtime.sandboxes[0]
  let initStatuses =
    initContainers === undefined
      ? NO_STATUSES
      : buildContainerStatuses(initContainers, true, pod, runtime, inputs)
  let containerStatuses = buildContainerStatuses(containers, false, pod, runtime, inputs)
  // A terminal phase is final, whatever the containers do afterward.
  const wasTerminal = previous.phase === 'Failed' || previous.phase === 'Succeeded'
  const hasAppStarted = initContainers !== undefined && isInitialized(pod, runtime, sandbox?.id ?? '')
  let phase = wasTerminal
    ? (previous.phase as PodPhase)
    : getPodPhase(pod, initStatuses, containerStatuses, inputs.finished, hasAppStarted)
  const sandboxIP = sandbox?.state === 'SANDBOX_READY' ? sandbox.ip : ''
  const ip = pod.spec.hostNetwork === true ? inputs.hostIP : sandboxIP
  // A stopped sandbox has released its address, which the status shows for as long as the kubelet remembers it.
  const rememberedIP = inputs.isFirstStatus ? undefined : previous.podIP
  const podIP = ip === '' ? rememberedIP : ip
  const externalConditions = filterExternalConditions(previous.conditions)
  const conditionInputs = {
    pod,
    phase,
    sandboxReady: !podSandboxChanged(pod, runtime).changed,
    initStatuses,
    statuses: containerStatuses,
    externalConditions,
    resize: inputs.resize,
  }
  const scheduledCondition = findCondition(pod.status.conditions, 'PodScheduled')
  const previousConditions =
    previous.conditions ?? (scheduledCondition === undefined ? [] : [scheduledCondition])
  const conditions = generatePodConditions(conditionInputs, previousConditions, formatTime(inputs.now))
  if (inputs.isFinalStatus) {
    if (phase !== 'Succeeded') phase = 'Failed'
    const finalStatuses = finalizeStatuses(pod, initStatuses, containerStatuses, inputs.initStatusesAtStop)
    initStatuses = finalStatuses.init
    containerStatuses = finalStatuses.app
  }
  const { hostIP, startTime } = inputs
  const hostIPs = toAddressList(hostIP, previous.hostIPs)
  const { generation: observedGeneration } = pod.metadata
  const { ephemeralContainers } = pod.spec
  const { qosClass } = pod.status
  // Build the two common shapes (with and without a Pod IP) as single object literals, which use the least
  // memory.
  const isCommonShape = !wasTerminal && initStatuses.length === 0 && ephemeralContainers === undefined
  if (observedGeneration !== undefined && qosClass !== undefined && isCommonShape) {
    if (podIP === undefined) {
      const statusWithoutIP: StatusDraft = {
        observedGeneration,
        phase,
        conditions,
        hostIP,
        hostIPs,
        startTime,
        containerStatuses,
        qosClass,
      }
      return statusWithoutIP
    }
    const podIPs = toAddressList(podIP, previous.podIPs)
    const statusWithIP: StatusDraft = {
      observedGeneration,
      phase,
      conditions,
      hostIP,
      hostIPs,
      podIP,
      podIPs,
      startTime,
      containerStatuses,
      qosClass,
    }
    return statusWithIP
  }
  // Assign field by field, because object spread is slow in JavaScript engines.
  const status: StatusDraft = {}
  if (observedGeneration !== undefined) status.observedGeneration = observedGeneration
  status.phase = phase
  status.conditions = conditions
  if (wasTerminal && previous.message !== undefined) status.message = previous.message
  if (wasTerminal && previous.reason !== undefined) status.reason = previous.reason
  status.hostIP = hostIP
  status.hostIPs = hostIPs
  if (podIP !== undefined) {
    status.podIP = podIP
    status.podIPs = toAddressList(podIP, previous.podIPs)
  }
  status.startTime = startTime
  if (initStatuses.length > 0) status.initContainerStatuses = initStatuses
  status.containerStatuses = containerStatuses
  if (ephemeralContainers !== undefined)
    status.ephemeralContainerStatuses = buildEphemeralStatuses(ephemeralContainers, pod, runtime, inputs)
  if (qosClass !== undefined) status.qosClass = qosClass
  return status
}

const NO_CONDITIONS: readonly PodCondition[] = Object.freeze([])

const isExternalCondition = ({ type }: PodCondition): boolean => !isKubeletCondition(type)

/** Returns the conditions that the kubelet doesn't own. */
function filterExternalConditions(conditions = NO_CONDITIONS): readonly PodCondition[] {
  return someItem(conditions, isExternalCondition) ? conditions.filter(isExternalCondition) : NO_CONDITIONS
}

/** Returns a list that contains only `ip`. Reuses `previous` if it is unchanged. */
const toAddressList = (ip: string, previous: PodStatus['podIPs']): NonNullable<PodStatus['podIPs']> =>
  previous?.length === 1 && previous[0]?.ip === ip ? previous : Object.freeze([Object.freeze({ ip })])

type StatusDraft = { -readonly [Member in keyof PodStatus]: PodStatus[Member] } & {
  observedGeneration?: number
}

export const formatRejectionMessage = (message: string): string => `Pod was rejected: ${message}`

/** Builds the status of a Pod that failed kubelet admission. */
export function buildRejectedPodStatus(pod: Pod, reason: string, message: string, now: string): PodStatus {
  const { qosClass } = pod.status
  return {
    ...(pod.metadata.generation === undefined ? {} : { observedGeneration: pod.metadata.generation }),
    phase: 'Failed',
    reason,
    message: formatRejectionMessage(message),
    startTime: now,
    ...(qosClass === undefined ? {} : { qosClass }),
  }
}

function buildContainerStatuses(
  containers: readonly Container[],
  isInit: boolean,
  pod: Pod,
  runtime: PodRuntime,
  inputs: PodStatusInputs,
): readonly ContainerStatus[] {
  const statuses = sortForStatus(containers, isInit).map((container) =>
    buildContainerStatus(container, isInit, pod, runtime, inputs),
  )
  return Object.freeze(statuses)
}

/** The statuses of ephemeral containers, which have no probes. */
const buildEphemeralStatuses = (
  containers: readonly Container[],
  pod: Pod,
  runtime: PodRuntime,
  inputs: PodStatusInputs,
): readonly ContainerStatus[] =>
  buildContainerStatuses(containers, false, pod, runtime, inputs).map(({ started: _, ...status }) => ({
    ...status,
    ready: false,
  }))

/** Init containers are reported in the order in which they run, and app containers by name. */
const sortForStatus = (containers: readonly Container[], isInit: boolean): readonly Container[] =>
  isInit || containers.length === 1 ? containers : [...containers].sort((a, b) => (a.name < b.name ? -1 : 1))

function buildContainerStatus(
  container: Container,
  isInit: boolean,
  pod: Pod,
  runtime: PodRuntime,
  inputs: PodStatusInputs,
): ContainerStatus {
  const latest = latestContainer(runtime, container.name)
  const oldStatus = findOldStatus(container, isInit, inputs.previous)
  if (latest === undefined) return buildMissingContainerStatus(container, pod, oldStatus, inputs)
  const previousInstance = previousContainer(runtime, container.name)
  const waitingReason = getOwn(inputs.waitingReasons, container.name)
  const currentState = toContainerState(latest)
  const containerID = CONTAINER_ID_PREFIX + latest.id
  const isWaitingToRestart = waitingReason !== undefined && shouldBeRestarted(container, pod, runtime)
  const state: ContainerState = isWaitingToRestart ? { waiting: waitingReason } : currentState
  const previousState =
    previousInstance === undefined ? oldStatus?.lastState : toContainerState(previousInstance)
  // After the kubelet observes a container's exit, it removes the previous instance, so `lastState` is empty
  // until the next restart.
  const wasExitReported = oldStatus?.containerID === containerID && oldStatus.state?.running === undefined
  let lastState = previousState
  if (currentState.terminated !== undefined) {
    if (isWaitingToRestart) lastState = currentState
    else if (wasExitReported) lastState = NO_STATE
  }
  const running = latest.state === 'CONTAINER_RUNNING'
  const started = running && inputs.isStarted(container, latest)
  const ready =
    isInit && !isRestartableInit(container)
      ? currentState.terminated?.exitCode === 0
      : running && started && inputs.isReady(container, latest)
  const { resources = NO_RESOURCES } = container
  const { requests } = resources
  // During a resize, a running container still has its old resources.
  const actualResources = running ? getOwn(inputs.resize?.actual ?? NO_RESIZE, container.name) : undefined
  return Object.freeze({
    ...(requests === undefined ? {} : { allocatedResources: requests }),
    containerID,
    image: latest.image,
    imageID: latest.imageRef,
    lastState: lastState ?? NO_STATE,
    name: container.name,
    ready,
    resources: actualResources ?? resources,
    restartCount: latest.metadata.attempt,
    started,
    state: Object.freeze(state),
    ...buildMountStatuses(container, oldStatus),
  })
}

const NO_STATUSES: readonly ContainerStatus[] = Object.freeze([])
const NO_STATE: ContainerState = Object.freeze({})
const NO_RESIZE: ResizeState['actual'] = Object.freeze({})
const CREATING: ContainerState = deepFreeze({ waiting: { reason: 'ContainerCreating' } })
const INITIALIZING: ContainerState = deepFreeze({ waiting: { reason: 'PodInitializing' } })

function findOldStatus(
  { name }: Container,
  isInit: boolean,
  { initContainerStatuses, containerStatuses, ephemeralContainerStatuses }: PodStatus,
): ContainerStatus | undefined {
  const status = findByName((isInit ? initContainerStatuses : containerStatuses) ?? NO_STATUSES, name)
  return status ?? findByName(ephemeralContainerStatuses ?? NO_STATUSES, name)
}

/**
 * Builds the status of a container that isn't in the runtime, because it hasn't been created yet or has been
 * removed.
 */
function buildMissingContainerStatus(
  container: Container,
  pod: Pod,
  oldStatus: ContainerStatus | undefined,
  inputs: PodStatusInputs,
): ContainerStatus {
  if (oldStatus?.state?.terminated !== undefined) return oldStatus
  const hasInit = (pod.spec.initContainers ?? []).length > 0
  const waitingReason = getOwn(inputs.waitingReasons, container.name)
  const { lastState = NO_STATE, restartCount = 0 } = oldStatus ?? {}
  const defaultState = hasInit ? INITIALIZING : CREATING
  // The container was last reported as running, but has disappeared from the runtime.
  const isLost = oldStatus?.state?.running !== undefined && lastState.terminated === undefined
  return Object.freeze({
    image: container.image ?? '',
    imageID: '',
    lastState: isLost ? LOST_STATE : lastState,
    name: container.name,
    ready: false,
    restartCount: isLost && pod.metadata.deletionTimestamp === undefined ? restartCount + 1 : restartCount,
    started: false,
    state: waitingReason === undefined ? defaultState : Object.freeze({ waiting: waitingReason }),
    ...buildMountStatuses(container, oldStatus),
  })
}

/** A container's mounts never change, so all its statuses share one list. */
function buildMountStatuses(
  { volumeMounts: mounts }: Container,
  oldStatus: ContainerStatus | undefined,
): Pick<ContainerStatus, 'volumeMounts'> {
  if (mounts === undefined) return EMPTY
  const volumeMounts =
    oldStatus?.volumeMounts ??
    deepFreeze(
      mounts.map(({ mountPath, name, readOnly }) =>
        readOnly === true
          ? { mountPath, name, readOnly, recursiveReadOnly: 'Disabled' }
          : { mountPath, name },
      ),
    )
  return { volumeMounts }
}

const unknownTerminatedState = (message: string): ContainerState =>
  deepFreeze({ terminated: { reason: 'ContainerStatusUnknown', message, exitCode: KILLED_EXIT_CODE } })
const LOST_STATE = unknownTerminatedState(
  'The container could not be located when the pod was deleted.  The container used to be Running',
)
const UNOBSERVED_EXIT_STATE = unknownTerminatedState(
  'The container could not be located when the pod was terminated',
)

const hasNeverStarted = ({ state, lastState }: ContainerStatus): boolean =>
  state?.waiting !== undefined && lastState?.terminated === undefined

/**
 * Marks containers whose exit was never observed as failed, except those that initialization never reached.
 * Models TerminatePod of pkg/kubelet/status.
 */
function finalizeStatuses(
  { spec: { initContainers } }: Pod,
  init: readonly ContainerStatus[],
  app: readonly ContainerStatus[],
  initStatusesAtStop = init,
): { readonly init: readonly ContainerStatus[]; readonly app: readonly ContainerStatus[] } {
  const lastInitContainer = initContainers?.at(-1)
  const lastStatus = initStatusesAtStop.at(-1)
  const { state, lastState } = lastStatus ?? {}
  const isInitDone =
    lastInitContainer === undefined ||
    (isRestartableInit(lastInitContainer)
      ? lastStatus?.started === true
      : (state?.terminated ?? lastState?.terminated)?.exitCode === 0)
  const lastStartedIndex = Math.max(
    0,
    init.findLastIndex((status) => !hasNeverStarted(status)),
  )
  return {
    init: init.map((status, index) => (index <= lastStartedIndex ? ensureTerminated(status) : status)),
    app: isInitDone || someItem(app, (status) => !hasNeverStarted(status)) ? app.map(ensureTerminated) : app,
  }
}

const ensureTerminated = (status: ContainerStatus): ContainerStatus =>
  status.state?.terminated === undefined ? { ...status, state: UNOBSERVED_EXIT_STATE } : status

const EMPTY = Object.freeze({})

/**
 * Converts a runtime status to an API container state. The nested object is frozen, but the result itself
 * isn't.
 */
function toContainerState(status: RuntimeContainerStatus): ContainerState {
  switch (status.state) {
    case 'CONTAINER_RUNNING':
      return { running: Object.freeze({ startedAt: formatTime(status.startedAt) }) }
    case 'CONTAINER_CREATED':
      return { waiting: EMPTY }
    case 'CONTAINER_EXITED':
      return {
        terminated: Object.freeze({
          containerID: CONTAINER_ID_PREFIX + status.id,
          exitCode: status.exitCode,
          finishedAt: formatTime(status.finishedAt),
          ...(status.message === '' ? {} : { message: status.message }),
          reason: status.reason,
          // A container that never started reports the Unix epoch, which is the runtime's zero timestamp.
          startedAt: status.startedAt === 0 ? UNIX_EPOCH : formatTime(status.startedAt),
        }),
      }
  }
}

// Pure functions that compute the Pod conditions owned by the kubelet. Models pkg/kubelet/status/generate.go,
// including its reasons and messages.

import type { Mutable } from '../../../../simulator/json.ts'
import { findCondition } from '../../../api/conditions.ts'
import { findByName } from '../../../api/frozen-lists.ts'
import type { Container, ContainerStatus, Pod, PodCondition, PodPhase } from '../../../api/objects.ts'
import { isRestartableInit } from '../../../api/restart-policy.ts'
import type { ResizeState } from './container-resources.ts'

interface ConditionState {
  readonly status: 'True' | 'False'
  readonly reason?: string
  readonly message?: string
}

const CONDITION_TRUE: ConditionState = { status: 'True' }
const CONDITION_FALSE: ConditionState = { status: 'False' }

export interface ConditionInputs {
  readonly pod: Pod
  readonly phase: PodPhase
  /** True if the Pod has a sandbox with networking configured. */
  readonly sandboxReady: boolean
  readonly initStatuses: readonly ContainerStatus[]
  readonly statuses: readonly ContainerStatus[]
  /** Conditions owned by other components. */
  readonly externalConditions: readonly PodCondition[]
  readonly resize: ResizeState | null
}

/** The reason of a DisruptionTarget condition that a kubelet set. */
export const TERMINATION_BY_KUBELET = 'TerminationByKubelet'

export const KUBELET_CONDITIONS: readonly string[] = [
  'PodReadyToStartContainers',
  'Initialized',
  'Ready',
  'ContainersReady',
  'PodScheduled',
]

/** True if the kubelet owns this condition type. */
export function isKubeletCondition(type: string): boolean {
  for (const kubeletType of KUBELET_CONDITIONS) if (kubeletType === type) return true
  return type === 'PodResizePending' || type === 'PodResizeInProgress'
}

/** Transition times are carried over from `previous` where the status is the same. */
export function generatePodConditions(
  inputs: ConditionInputs,
  previous: readonly PodCondition[] | undefined,
  now: string,
): readonly PodCondition[] {
  const containersReady = computeContainersReady(inputs)
  const { generation } = inputs.pod.metadata
  const condition = (type: string, conditionState: ConditionState): PodCondition =>
    updateCondition(findCondition(previous, type), type, generation, conditionState, now)
  const kubeletConditions = [
    condition('PodReadyToStartContainers', inputs.sandboxReady ? CONDITION_TRUE : CONDITION_FALSE),
    condition('Initialized', computeInitialized(inputs)),
    condition('Ready', computeReady(inputs, containersReady)),
    condition('ContainersReady', containersReady),
    condition('PodScheduled', CONDITION_TRUE),
  ]
  const resizeConditions = inputs.resize === null ? NO_CONDITIONS : listResizeConditions(inputs.resize)
  const hasOtherConditions = inputs.externalConditions.length + resizeConditions.length > 0
  return Object.freeze(
    hasOtherConditions
      ? [...inputs.externalConditions, ...resizeConditions, ...kubeletConditions]
      : kubeletConditions,
  )
}

const NO_CONDITIONS: readonly PodCondition[] = Object.freeze([])

const listResizeConditions = ({ pending, inProgress }: ResizeState): readonly PodCondition[] =>
  [pending?.condition ?? null, inProgress].filter((condition) => condition !== null)

function updateCondition(
  previous: PodCondition | undefined,
  type: string,
  generation: number | undefined,
  conditionState: ConditionState,
  now: string,
): PodCondition {
  const transitionTime = previous?.status === conditionState.status ? previous.lastTransitionTime : undefined
  if (previous === undefined || transitionTime === undefined)
    return createCondition(type, generation, conditionState, now)
  if (matchesState(previous, conditionState, generation)) return previous
  return createCondition(type, generation, conditionState, transitionTime)
}

/**
 * Returns true if the previous condition already has this content, so that the frozen object can be reused.
 */
const matchesState = (
  previous: Condition,
  { status, reason, message }: ConditionState,
  generation: number | undefined,
): boolean =>
  previous.status === status &&
  previous.reason === reason &&
  previous.message === message &&
  previous.observedGeneration === generation &&
  previous.lastProbeTime === undefined

type Condition = PodCondition & { readonly observedGeneration?: number }
type ConditionDraft = Mutable<Condition>

/**
 * Creates a frozen condition. The common combinations of fields get a single object literal, which uses the
 * least memory. The others are built field by field.
 */
function createCondition(
  type: string,
  generation: number | undefined,
  { status, reason, message }: ConditionState,
  lastTransitionTime: string,
): PodCondition {
  if (generation !== undefined && reason === undefined && message === undefined)
    return Object.freeze<Condition>({ type, observedGeneration: generation, status, lastTransitionTime })
  if (generation !== undefined && reason !== undefined && message !== undefined)
    return Object.freeze<Condition>({
      type,
      observedGeneration: generation,
      status,
      reason,
      message,
      lastTransitionTime,
    })
  const condition: ConditionDraft =
    generation === undefined ? { type, status } : { type, observedGeneration: generation, status }
  if (reason !== undefined) condition.reason = reason
  if (message !== undefined) condition.message = message
  condition.lastTransitionTime = lastTransitionTime
  return Object.freeze(condition)
}

function computeContainersReady(inputs: ConditionInputs): ConditionState {
  const { initContainers, containers } = inputs.pod.spec
  const readinessContainers: readonly Container[] =
    initContainers === undefined ? containers : [...initContainers.filter(isRestartableInit), ...containers]
  const { phase } = inputs
  const fastResult =
    phase === 'Succeeded' || phase === 'Failed'
      ? null
      : computeContainersReadyFast(readinessContainers, inputs)
  if (fastResult !== null) return fastResult
  const unknownContainers = readinessContainers.filter(
    ({ name }) => findContainerStatus(inputs, name) === undefined,
  )
  if (phase === 'Succeeded' && unknownContainers.length === 0)
    return { status: 'False', reason: 'PodCompleted' }
  if (phase === 'Failed') return { status: 'False', reason: 'PodFailed' }
  const unreadyContainers = readinessContainers.filter(
    ({ name }) => findContainerStatus(inputs, name)?.ready === false,
  )
  return stateFromMessages('ContainersNotReady', [
    formatContainerList('containers with unknown status', unknownContainers),
    formatContainerList('containers with unready status', unreadyContainers),
  ])
}

/**
 * A fast path that avoids filtering, for the common case in which all containers have a status and at most
 * one is unready. Returns null in all other cases.
 */
function computeContainersReadyFast(
  readinessContainers: readonly Container[],
  inputs: ConditionInputs,
): ConditionState | null {
  let unreadyName: string | null = null
  for (let index = 0; index < readinessContainers.length; index++) {
    const { name = '' } = readinessContainers[index] ?? {}
    const status = findContainerStatus(inputs, name)
    if (status?.ready === true) continue
    if (status === undefined || unreadyName !== null) return null
    unreadyName = name
  }
  return unreadyName === null ? CONDITION_TRUE : containerNotReady(unreadyName)
}

const containerNotReady = (container: string): ConditionState => {
  // `join` makes a flat string. A concatenated one would take more memory in every stored status.
  const message = ['containers with unready status: [', container, ']'].join('')
  return { status: 'False', reason: 'ContainersNotReady', message }
}

const findContainerStatus = (
  { initStatuses, statuses }: ConditionInputs,
  name: string,
): ContainerStatus | undefined => findByName(initStatuses, name) ?? findByName(statuses, name)

const formatContainerList = (text: string, containers: readonly Container[]): string =>
  containers.length === 0 ? '' : [text, ': [', containers.map(({ name }) => name).join(' '), ']'].join('')

function stateFromMessages(reason: string, messages: readonly string[]): ConditionState {
  const message = messages.filter((text) => text !== '').join(', ')
  return message === '' ? CONDITION_TRUE : { status: 'False', reason, message }
}

function computeReady(inputs: ConditionInputs, containersReady: ConditionState): ConditionState {
  if (containersReady.status !== 'True' || inputs.pod.spec.readinessGates === undefined)
    return containersReady
  const messages = inputs.pod.spec.readinessGates.map(({ conditionType }) => {
    const condition = findCondition(inputs.pod.status.conditions, conditionType)
    if (condition === undefined)
      return `corresponding condition of pod readiness gate "${conditionType}" does not exist.`
    if (condition.status === 'True') return ''
    return `the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`
  })
  return stateFromMessages('ReadinessGatesNotReady', messages)
}

function computeInitialized(inputs: ConditionInputs): ConditionState {
  const containers = inputs.pod.spec.initContainers
  if (containers === undefined && inputs.phase !== 'Succeeded') return CONDITION_TRUE
  return checkInitContainers(inputs, containers ?? [])
}

function checkInitContainers(inputs: ConditionInputs, containers: readonly Container[]): ConditionState {
  const statusOf = (name: string): ContainerStatus | undefined => findByName(inputs.initStatuses, name)
  const unknownContainers = containers.filter(({ name }) => statusOf(name) === undefined)
  if (inputs.phase === 'Succeeded' && unknownContainers.length === 0)
    return { status: 'True', reason: 'PodCompleted' }
  // Once an app container has run, the Pod was initialized, even if a sidecar fails now.
  if (inputs.statuses.some(({ state, lastState }) => hasRun(state) || hasRun(lastState)))
    return CONDITION_TRUE
  const incompleteContainers = containers.filter((container) => {
    const status = statusOf(container.name)
    if (status === undefined) return false
    return isRestartableInit(container) ? status.started !== true : !status.ready
  })
  return stateFromMessages('ContainersNotInitialized', [
    formatContainerList('containers with unknown status', unknownContainers),
    formatContainerList('containers with incomplete status', incompleteContainers),
  ])
}

const hasRun = (state: ContainerStatus['state']): boolean =>
  state?.running !== undefined || state?.terminated !== undefined

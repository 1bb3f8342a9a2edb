// Pure functions that build the strategic merge patch for a Pod's status, which contains only the changed
// fields. Models PreparePatchBytesForPodStatus.

import type { Json, JsonObject } from '../../../../simulator/json.ts'
import { asJson, deepEqual, deepFreeze, setOwnProperty, shallowCopy } from '../../../../simulator/json.ts'
import { findCondition } from '../../../api/conditions.ts'
import { someItem } from '../../../api/frozen-lists.ts'
import type { PodCondition, PodStatus } from '../../../api/objects.ts'
import { isKubeletCondition, KUBELET_CONDITIONS, TERMINATION_BY_KUBELET } from './pod-conditions.ts'

/** The merge key and the `$setElementOrder` directive of a list that the apiserver merges. */
interface MergeStrategy {
  readonly mergeKey: string
  readonly orderDirective: string
}

const CONDITIONS: MergeStrategy = { mergeKey: 'type', orderDirective: '$setElementOrder/conditions' }
const POD_IPS: MergeStrategy = { mergeKey: 'ip', orderDirective: '$setElementOrder/podIPs' }
const HOST_IPS: MergeStrategy = { mergeKey: 'ip', orderDirective: '$setElementOrder/hostIPs' }

/**
 * Returns the strategy for a list that a patch merges by key, keeping the elements that it doesn't mention.
 * Returns null for a field that a patch replaces entirely.
 */
function getMergeStrategy(field: string): MergeStrategy | null {
  if (field === 'conditions') return CONDITIONS
  if (field === 'podIPs') return POD_IPS
  return field === 'hostIPs' ? HOST_IPS : null
}

/** Returns the patch that turns `from` into `to`, or null if they are equal. */
export function buildPodStatusPatch(uid: string, from: PodStatus, to: PodStatus): JsonObject | null {
  const before = asJson(from)
  const after = asJson(to)
  const status: Record<string, unknown> = {}
  let differs = false
  for (const field in after) {
    if (after[field] === undefined || deepEqual(before[field], after[field])) continue
    differs = true
    const strategy = getMergeStrategy(field)
    if (strategy === null) {
      status[field] = after[field]
      continue
    }
    const newEntries = asEntries(after[field])
    status[strategy.orderDirective] = buildElementOrder(newEntries, strategy.mergeKey)
    status[field] = diffMergeList(strategy.mergeKey, asEntries(before[field]), newEntries)
  }
  for (const field in before) {
    if (after[field] !== undefined || before[field] === undefined) continue
    differs = true
    status[field] = null
  }
  return differs ? asJson({ metadata: { uid }, status }) : null
}

function diffMergeList(
  key: string,
  before: readonly JsonObject[],
  after: readonly JsonObject[],
): readonly JsonObject[] {
  // If the list was empty, as before the first IP address is assigned, every entry is new.
  if (before.length === 0) return after
  const patchEntries: JsonObject[] = []
  for (let index = 0; index < before.length; index++) {
    const entry = before[index]
    if (entry !== undefined && findByMergeKey(entry, key, after, index) === undefined)
      patchEntries.push(deleteDirective(entry, key))
  }
  for (let index = 0; index < after.length; index++) {
    const entry = after[index]
    if (entry === undefined) continue
    const old = findByMergeKey(entry, key, before, index)
    if (old === undefined) patchEntries.push(entry)
    else if (!deepEqual(old, entry)) patchEntries.push(withRemovedFieldsNulled(old, entry))
  }
  return patchEntries
}

/** Finds the entry with the same merge key. Checks `index` first, because entries rarely move. */
function findByMergeKey(
  entry: JsonObject,
  key: string,
  list: readonly JsonObject[],
  index: number,
): JsonObject | undefined {
  const keyValue = entry[key]
  const entryAtIndex = list[index]
  if (entryAtIndex !== undefined && entryAtIndex[key] === keyValue) return entryAtIndex
  for (const candidate of list) if (candidate[key] === keyValue) return candidate
  return undefined
}

const deleteDirective = (entry: JsonObject, key: string): JsonObject => ({
  $patch: 'delete',
  [key]: entry[key] ?? null,
})

/**
 * Sets removed fields, such as a cleared message, to null, because a merge keeps the fields that the patch
 * omits.
 */
function withRemovedFieldsNulled(old: JsonObject, entry: JsonObject): JsonObject {
  let patchEntry: Record<string, Json> | undefined
  for (const name in old)
    if (entry[name] === undefined) {
      patchEntry ??= { ...entry }
      setOwnProperty(patchEntry, name, null)
    }
  return patchEntry ?? entry
}

/**
 * Builds the `$setElementOrder` value. Most Pods have only the kubelet's conditions and share one constant.
 */
function buildElementOrder(list: readonly JsonObject[], key: string): readonly JsonObject[] {
  // An IP address entry consists only of its merge key.
  if (key === 'ip') return list
  return isDefaultOrder(list) ? DEFAULT_ORDER : list.map((entry) => ({ [key]: entry[key] ?? null }))
}

function isDefaultOrder(conditions: readonly JsonObject[]): boolean {
  if (conditions.length !== DEFAULT_ORDER.length) return false
  for (let index = 0; index < conditions.length; index++)
    if (conditions[index]?.type !== KUBELET_CONDITIONS[index]) return false
  return true
}

const DEFAULT_ORDER: readonly JsonObject[] = deepFreeze(KUBELET_CONDITIONS.map((type) => ({ type })))

const NO_ENTRIES: readonly JsonObject[] = Object.freeze([])

const asEntries = (list: unknown): readonly JsonObject[] => (Array.isArray(list) ? list : NO_ENTRIES)

/**
 * Merges the kubelet's status into the stored one. Conditions owned by other components are preserved, and a
 * terminal phase is withheld while containers may still be running, because the scheduler would give the
 * Pod's resources to another one. Models mergePodStatus of pkg/kubelet/status.
 */
export function mergePodStatus(
  oldStatus: PodStatus,
  newStatus: PodStatus,
  couldHaveRunningContainers: boolean,
): PodStatus {
  const isTerminal = newStatus.phase === 'Failed' || newStatus.phase === 'Succeeded'
  const wasTerminal = oldStatus.phase === 'Failed' || oldStatus.phase === 'Succeeded'
  const isTerminalTransition = isTerminal && !wasTerminal && !couldHaveRunningContainers
  const conditions =
    newStatus.conditions === undefined
      ? oldStatus.conditions
      : mergeConditions(oldStatus.conditions ?? NO_CONDITIONS, newStatus.conditions, isTerminalTransition)
  const qosClass = oldStatus.qosClass ?? newStatus.qosClass
  const mergedStatus =
    conditions === newStatus.conditions && qosClass === newStatus.qosClass
      ? newStatus
      : withConditionsAndQos(newStatus, conditions, qosClass)
  if (!isTerminal || wasTerminal || !couldHaveRunningContainers) return mergedStatus
  const { phase: _phase, reason: _reason, message: _message, ...rest } = mergedStatus
  const { phase, reason, message } = oldStatus
  return {
    ...rest,
    ...(phase === undefined ? {} : { phase }),
    ...(reason === undefined ? {} : { reason }),
    ...(message === undefined ? {} : { message }),
  }
}

function withConditionsAndQos(
  newStatus: PodStatus,
  conditions: PodStatus['conditions'],
  qosClass: PodStatus['qosClass'],
): PodStatus {
  const status = shallowCopy(newStatus)
  if (conditions !== undefined) status.conditions = conditions
  if (qosClass !== undefined) status.qosClass = qosClass
  return status
}

const NO_CONDITIONS: readonly PodCondition[] = Object.freeze([])

const isExternalCondition = ({ type }: PodCondition): boolean => !isKubeletCondition(type)

/**
 * Returns the stored external conditions, followed by the kubelet's. The kubelet's `DisruptionTarget`
 * condition is added only on the transition to a terminal phase.
 */
function mergeConditions(
  oldConditions: readonly PodCondition[],
  newConditions: readonly PodCondition[],
  isTerminalTransition: boolean,
): readonly PodCondition[] {
  const isOwnedByKubelet = (condition: PodCondition): boolean =>
    !isExternalCondition(condition) || (isTerminalTransition && condition.reason === TERMINATION_BY_KUBELET)
  const kubeletConditions = someItem(newConditions, isExternalCondition)
    ? newConditions.filter(isOwnedByKubelet)
    : newConditions
  // In the common case, all stored conditions belong to the kubelet.
  if (!someItem(oldConditions, isExternalCondition)) return kubeletConditions
  const externalConditions = oldConditions.filter(
    (condition) =>
      isExternalCondition(condition) && findCondition(kubeletConditions, condition.type) === undefined,
  )
  return externalConditions.length === 0 ? kubeletConditions : [...externalConditions, ...kubeletConditions]
}

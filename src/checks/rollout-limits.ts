// Checks that the Deployment controller respects maxSurge and maxUnavailable when it scales ReplicaSets.
// Because the controller's cache may be stale, any limits and availability from the last minute are accepted,
// not counting time during which the controller was frozen. etcd may commit a write long after it was sent,
// so a write is also allowed if it respected the limits when it was sent.
import type { Deployment, ReplicaSet } from '../cluster/api/objects.ts'
import type { EtcdRequest } from '../cluster/etcd/messages.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import type { StoreChange } from './recorded-store.ts'

const STALENESS_WINDOW_MICROS = 60_000_000

const CONTROLLER_MANAGER = 'kube-controller-manager'
const REPLICA_SET_PREFIX = '/registry/replicasets/'

/** The rollout limits of a Deployment that took effect at `at`, a time on the `controllerTime` clock. */
interface Limits {
  readonly at: number
  readonly maxReplicas: number
  readonly minAvailable: number
}

/** The desired and available replicas of a ReplicaSet at one moment. */
interface ReplicaSetSample {
  readonly at: number
  readonly desired: number
  readonly available: number
}

const EMPTY_SAMPLE: ReplicaSetSample = { at: 0, desired: 0, available: 0 }

class RolloutLimitsChecker {
  readonly eventTypes = ['process', 'etcd-request']
  /** The IDs of the kube-controller-manager processes that are currently frozen (suspended). */
  private readonly frozen = new Set<string>()
  private frozenSince = 0
  /** The total time during which a controller was frozen. */
  private frozenMicros = 0
  /** The recent limits, oldest first, by Deployment UID. */
  private readonly limits = new Map<string, readonly Limits[]>()
  /** The recent samples, oldest first, by ReplicaSet UID. */
  private readonly samples = new Map<string, readonly ReplicaSetSample[]>()
  private readonly replicaSetsByDeployment = new Map<string, Map<string, ReplicaSet>>()
  /** The writes that respected the limits when they were sent to etcd, by `writeKey`. */
  private readonly allowedWrites = new Set<string>()

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event) && event.type === 'etcd-request')
      this.recordWrite(this.controllerTime(event.sentAt), event.message as EtcdRequest)
    if (isMessage(event) || event.type !== 'process' || !event.target.startsWith(CONTROLLER_MANAGER))
      return NO_VIOLATIONS
    if (event.step === 'frozen') {
      if (this.frozen.size === 0) this.frozenSince = event.at
      this.frozen.add(event.target)
    } else if (this.frozen.delete(event.target) && this.frozen.size === 0)
      this.frozenMicros += event.at - this.frozenSince
    return NO_VIOLATIONS
  }

  /** Converts virtual time to a clock that stops while a controller is frozen. Both are in microseconds. */
  private controllerTime(at: number): number {
    return (this.frozen.size > 0 ? this.frozenSince : at) - this.frozenMicros
  }

  private recordWrite(at: number, { request }: EtcdRequest): void {
    if (request.op !== 'optimistic-put' || !request.key.startsWith(REPLICA_SET_PREFIX)) return
    const replicaSet = request.value as ReplicaSet
    const ownerUid = deploymentUidOf(replicaSet)
    if (ownerUid === undefined) return
    const siblings = this.replicaSetsByDeployment.get(ownerUid) ?? new Map<string, ReplicaSet>()
    const stored = siblings.get(replicaSet.metadata.uid)
    const isScaling = stored === undefined || replicasOf(stored) !== replicasOf(replicaSet)
    if (isScaling && this.checkScaling(at, ownerUid, siblings, replicaSet).length === 0)
      this.allowedWrites.add(writeKey(replicaSet))
  }

  onChange({ event, resource, object, previous }: StoreChange): ViolationMessages {
    const at = this.controllerTime(event.at)
    if (resource === 'deployments')
      this.onDeploymentChange(at, object as Deployment | null, previous?.object.metadata.uid)
    if (resource !== 'replicasets') return NO_VIOLATIONS
    return this.onReplicaSetChange(
      at,
      object as ReplicaSet | null,
      previous?.object as ReplicaSet | undefined,
    )
  }

  private onDeploymentChange(at: number, deployment: Deployment | null, uid: string | undefined): void {
    if (deployment === null) {
      this.limits.delete(uid ?? '')
      return
    }
    const history = this.limits.get(deployment.metadata.uid) ?? []
    const currentLimits = computeLimits(deployment, at)
    const last = history[history.length - 1]
    if (last?.maxReplicas === currentLimits.maxReplicas && last.minAvailable === currentLimits.minAvailable)
      return
    this.limits.set(deployment.metadata.uid, [...getRecentEntries(history, at), currentLimits])
  }

  private onReplicaSetChange(
    at: number,
    updated: ReplicaSet | null,
    previous: ReplicaSet | undefined,
  ): ViolationMessages {
    const replicaSet = updated ?? previous
    const ownerUid = replicaSet && deploymentUidOf(replicaSet)
    if (replicaSet === undefined || ownerUid === undefined) return NO_VIOLATIONS
    const { uid } = replicaSet.metadata
    const siblings = this.replicaSetsByDeployment.get(ownerUid) ?? new Map<string, ReplicaSet>()
    this.replicaSetsByDeployment.set(ownerUid, siblings)
    if (updated === null) {
      siblings.delete(uid)
      this.samples.delete(uid)
      if (siblings.size === 0) this.replicaSetsByDeployment.delete(ownerUid)
      return NO_VIOLATIONS
    }
    const isScaling = previous === undefined || replicasOf(previous) !== replicasOf(updated)
    const wasAllowed = this.allowedWrites.delete(writeKey(updated))
    const violations =
      isScaling && !wasAllowed ? this.checkScaling(at, ownerUid, siblings, updated) : NO_VIOLATIONS
    siblings.set(uid, updated)
    this.recordSample(at, uid, updated)
    return violations
  }

  private recordSample(at: number, uid: string, updated: ReplicaSet): void {
    // Before its creation the ReplicaSet had no Pods.
    const history = this.samples.get(uid) ?? [{ at, desired: 0, available: 0 }]
    const last = history[history.length - 1]
    const desired = replicasOf(updated)
    const available = updated.status?.availableReplicas ?? 0
    if (last?.available !== available || last.desired !== desired)
      this.samples.set(uid, [...getRecentEntries(history, at), { at, desired, available }])
  }

  /**
   * Checks a scaling operation. `siblings` still contains the previous version of the `updated` ReplicaSet.
   */
  private checkScaling(
    at: number,
    deploymentUid: string,
    siblings: ReadonlyMap<string, ReplicaSet>,
    updated: ReplicaSet,
  ): ViolationMessages {
    const limits = getRecentEntries(this.limits.get(deploymentUid) ?? [], at)
    if (limits.length === 0) return NO_VIOLATIONS
    const { uid, name, namespace } = updated.metadata
    const previous = siblings.get(uid)
    const delta = replicasOf(updated) - (previous === undefined ? 0 : replicasOf(previous))
    // Assume the recent samples that favor the controller: the lowest size and the highest availability.
    let totalReplicas = replicasOf(updated)
    let availableBefore = 0
    for (const replicaSet of siblings.values()) {
      const history = this.getRecentSamples(replicaSet.metadata.uid, at)
      if (replicaSet !== previous) totalReplicas += Math.min(...history.map(({ desired }) => desired))
      availableBefore += Math.max(...history.map(({ available }) => available))
    }
    // The controller first removes the Pods that it believes to be unavailable.
    const minObservedAvailable = Math.min(...this.getRecentSamples(uid, at).map(({ available }) => available))
    const unavailable = previous === undefined ? 0 : Math.max(0, replicasOf(previous) - minObservedAvailable)
    const removedAvailable = Math.max(0, -delta - unavailable)
    const availableAfter = availableBefore - removedAvailable
    const maxReplicas = Math.max(...limits.map((limit) => limit.maxReplicas))
    const minAvailable = Math.min(...limits.map((limit) => limit.minAvailable))
    const description = `scaling ReplicaSet ${namespace}/${name} to ${replicasOf(updated)}`
    if (delta > 0 && totalReplicas > maxReplicas)
      return [`${description} makes ${totalReplicas} Pods, where ${maxReplicas} are allowed at most`]
    // If a Deployment is scaled during a rollout, its ReplicaSets are scaled in proportion to their size,
    // regardless of availability.
    const isProportionalScaling =
      previous !== undefined && desiredReplicasAnnotationOf(previous) !== desiredReplicasAnnotationOf(updated)
    const dropsBelowMinimum = availableAfter < minAvailable && availableAfter < availableBefore
    if (delta < 0 && dropsBelowMinimum && !isProportionalScaling)
      return [`${description} leaves ${availableAfter} available, where ${minAvailable} have to be`]
    return NO_VIOLATIONS
  }

  /**
   * Returns the states of a ReplicaSet from the last minute, any of which may be in the controller's cache.
   * The status can still count Pods in excess of `spec.replicas`, and the watch event for a new ReplicaSet
   * can be delayed.
   */
  private getRecentSamples(uid: string, at: number): readonly ReplicaSetSample[] {
    return getRecentEntries(this.samples.get(uid) ?? [EMPTY_SAMPLE], at)
  }
}

const deploymentUidOf = ({ metadata }: ReplicaSet): string | undefined =>
  metadata.ownerReferences?.find(({ kind, controller }) => controller === true && kind === 'Deployment')?.uid

/** Identifies one change of a ReplicaSet's size, in the request to etcd and in the stored object. */
const writeKey = (replicaSet: ReplicaSet): string =>
  `${replicaSet.metadata.uid} ${replicaSet.metadata.generation} ${replicasOf(replicaSet)}`

/** Returns the Deployment's `spec.replicas` as last recorded in the ReplicaSet's annotation. */
const desiredReplicasAnnotationOf = ({ metadata }: ReplicaSet): string =>
  metadata.annotations?.['deployment.kubernetes.io/desired-replicas'] ?? ''

const replicasOf = ({ spec }: ReplicaSet): number => spec.replicas ?? 1

/** Returns the entries from the last minute, plus the one that was in effect when that minute began. */
function getRecentEntries<T extends { readonly at: number }>(
  history: readonly T[],
  now: number,
): readonly T[] {
  let first = history.length - 1
  while (first > 0 && (history[first]?.at ?? 0) > now - STALENESS_WINDOW_MICROS) first--
  return first <= 0 ? history : history.slice(first)
}

function computeLimits({ spec }: Deployment, at: number): Limits {
  const desired = spec.replicas ?? 1
  if (spec.strategy?.type === 'Recreate') return { at, maxReplicas: desired, minAvailable: 0 }
  const { maxSurge = '25%', maxUnavailable = '25%' } = spec.strategy?.rollingUpdate ?? {}
  const surge = scaleIntOrPercent(maxSurge, desired, Math.ceil)
  const unavailable = scaleIntOrPercent(maxUnavailable, desired, Math.floor)
  // If both limits resolve to 0, maxUnavailable is treated as 1 so that the rollout can make progress.
  return {
    at,
    maxReplicas: desired + surge,
    minAvailable: desired - (surge === 0 && unavailable === 0 ? 1 : unavailable),
  }
}

function scaleIntOrPercent(
  intOrPercent: number | string,
  total: number,
  round: (value: number) => number,
): number {
  if (typeof intOrPercent === 'number') return intOrPercent
  if (!intOrPercent.endsWith('%')) return Number(intOrPercent)
  return round((Number(intOrPercent.slice(0, -1)) * total) / 100)
}

export const rolloutLimits: Check = {
  name: 'rollout-limits',
  title: { en: 'Rollouts respect maxSurge and maxUnavailable', 'zh-CN': '滚动更新不超出限制' },
  description: {
    en: 'A rolling update never scales up further than maxSurge allows, or down further than maxUnavailable allows.',
    'zh-CN':
      '滚动更新期望的 Pod 总数不超过 maxSurge 允许的上限，也不会主动终止 maxUnavailable 要求保持可用的 Pod。',
  },
  start: () => new RolloutLimitsChecker(),
}

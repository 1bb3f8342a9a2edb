// Checks that a ReplicaSet never creates more Pods than desired. The check applies only while the control
// plane is healthy: in real Kubernetes, too, the controller may be unaware of its newest Pods after a restart
// or after a lost or ambiguous response.
import type { ResponseMessage } from '../cluster/api/messages.ts'
import type { Pod, ReplicaSet } from '../cluster/api/objects.ts'
import type { RecordedEvent, TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import { isPodTerminal } from './pod-requests.ts'
import type { StoreChange } from './recorded-store.ts'

/** How long the effects of a fault may persist after it ends, and how stale a controller's cache may be. */
const STALENESS_WINDOW_MICROS = 60_000_000
/** Matches the fault targets and process IDs that affect the control plane, including the `*` wildcard. */
const CONTROL_PLANE = /control-plane|kube-|\*/
const CONTROLLER_MANAGER = 'kube-controller-manager'

interface DesiredCount {
  readonly at: number
  readonly replicas: number
}

/** Returns every desired count that was in effect during the last minute, even if it was set earlier. */
const getRecentCounts = (history: readonly DesiredCount[], now: number): readonly DesiredCount[] =>
  history.filter((_, index) => {
    const replacedAt = history[index + 1]?.at ?? now
    return replacedAt > now - STALENESS_WINDOW_MICROS
  })

class SurplusPodChecker {
  readonly eventTypes = ['fault', 'process', 'response']
  /** Active faults of the control plane. */
  private readonly faults = new Set<string>()
  private lastDisruptionAt = Number.NEGATIVE_INFINITY
  /** The recent values of `spec.replicas`, oldest first, by ReplicaSet UID. */
  private readonly desiredCounts = new Map<string, readonly DesiredCount[]>()
  /** The UIDs of the Pods that are neither terminal nor terminating, by ReplicaSet UID. */
  private readonly activePodsByOwner = new Map<string, Set<string>>()

  onEvent(event: TraceEvent): ViolationMessages {
    if (isMessage(event)) {
      if (
        event.to.startsWith(CONTROLLER_MANAGER) &&
        (event.message as ResponseMessage).response.status >= 500
      )
        this.lastDisruptionAt = event.at
    } else if (event.type === 'fault' || event.type === 'process') this.recordDisruption(event)
    return NO_VIOLATIONS
  }

  private recordDisruption(event: RecordedEvent & { readonly type: 'fault' | 'process' }): void {
    if (!CONTROL_PLANE.test(event.target)) return
    this.lastDisruptionAt = event.at
    if (event.type === 'process') return
    if (event.step === 'injected') this.faults.add(event.id)
    else this.faults.delete(event.id)
  }

  onChange({ event: { at }, resource, key, object, previous }: StoreChange): ViolationMessages {
    if (resource === 'replicasets')
      this.onReplicaSetChange(at, object as ReplicaSet | null, previous?.object.metadata.uid ?? '')
    if (resource !== 'pods') return NO_VIOLATIONS
    return this.onPodChange(at, key, object as Pod | null, previous?.object as Pod | undefined)
  }

  private onReplicaSetChange(at: number, replicaSet: ReplicaSet | null, uid: string): void {
    if (replicaSet === null) {
      this.desiredCounts.delete(uid)
      return
    }
    const replicas = replicaSet.spec.replicas ?? 1
    const history = this.desiredCounts.get(replicaSet.metadata.uid) ?? []
    if (history[history.length - 1]?.replicas === replicas) return
    const recent = getRecentCounts(history, at)
    this.desiredCounts.set(replicaSet.metadata.uid, [...recent, { at, replicas }])
  }

  private onPodChange(
    at: number,
    key: string,
    newPod: Pod | null,
    oldPod: Pod | undefined,
  ): ViolationMessages {
    const owner = getActivePodOwner(newPod)
    const oldOwner = getActivePodOwner(oldPod)
    const uid = (newPod ?? oldPod)?.metadata.uid ?? ''
    if (oldOwner !== undefined && oldOwner !== owner) this.activePodsByOwner.get(oldOwner)?.delete(uid)
    if (owner === undefined) return NO_VIOLATIONS
    const activePods = this.activePodsByOwner.get(owner) ?? new Set<string>()
    this.activePodsByOwner.set(owner, activePods)
    activePods.add(uid)
    return oldPod === undefined ? this.checkCreatedPod(at, key, owner, activePods.size) : NO_VIOLATIONS
  }

  private checkCreatedPod(at: number, key: string, owner: string, podCount: number): ViolationMessages {
    if (this.faults.size > 0 || at - this.lastDisruptionAt < STALENESS_WINDOW_MICROS) return NO_VIOLATIONS
    const history = this.desiredCounts.get(owner) ?? []
    const recent = getRecentCounts(history, at)
    const maxDesired = Math.max(...recent.map(({ replicas }) => replicas))
    if (recent.length === 0 || podCount <= maxDesired) return NO_VIOLATIONS
    return [`${key} is created although its ReplicaSet has ${podCount - 1} Pods and wants ${maxDesired}`]
  }
}

/**
 * Returns the UID of the ReplicaSet that controls the Pod, or undefined if there is none or the Pod is
 * terminal or terminating.
 */
function getActivePodOwner(pod: Pod | null | undefined): string | undefined {
  if (pod === null || pod === undefined || isPodTerminal(pod) || pod.metadata.deletionTimestamp !== undefined)
    return undefined
  return pod.metadata.ownerReferences?.find(
    ({ kind, controller }) => kind === 'ReplicaSet' && controller === true,
  )?.uid
}

export const replicasNotExceeded: Check = {
  name: 'replicas-not-exceeded',
  title: { en: 'No more Pods than desired', 'zh-CN': 'Pod 数不超过期望值' },
  description: {
    en: 'While the control plane is healthy, a ReplicaSet creates no surplus Pods, because its controller tracks each creation until it observes the Pod.',
    'zh-CN':
      '控制平面正常时，ReplicaSet 不会创建多于期望数量的 Pod，因为控制器会跟踪已创建但尚未监听到的 Pod。',
  },
  start: () => new SurplusPodChecker(),
}

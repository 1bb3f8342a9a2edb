// Checks that everything reaches its desired state after all faults are healed: nodes are Ready, Deployments are available, every
// waiting object states a reason, and no deletion is stuck.

import type { ContainerStatus, Deployment, Node, Pod, ReplicaSet } from '../cluster/api/objects.ts'
import { parseTime } from '../linux/encodings/time.ts'
import type { Check, Processes, ViolationMessages } from './check.ts'
import { hasCondition } from './conditions.ts'
import { isPodTerminal } from './pod-requests.ts'
import type { RecordedStore } from './recorded-store.ts'
import { hasReplicaFailure } from './replica-counts.ts'

/** Container waiting reasons that do not indicate a problem with the cluster. */
const VALID_WAITING_REASONS: ReadonlySet<string> = new Set([
  'CrashLoopBackOff',
  'ImagePullBackOff',
  'ErrImagePull',
  'InvalidImageName',
  'ErrImageNeverPull',
  'CreateContainerConfigError',
  'CreateContainerError',
  'RunContainerError',
  'PostStartHookError',
])

const MAX_REPORTED_VIOLATIONS = 10
/** How long a new Job or DaemonSet Pod may be unready without a reason. */
const STARTUP_GRACE_MICROS = 10_000_000

class DesiredStateChecker {
  private readonly recorded: RecordedStore

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onSettled(processes: Processes): ViolationMessages {
    const liveNodes = new Set<string>()
    for (const { id, kind, up } of processes.slots())
      if (kind === 'kubelet' && up) liveNodes.add(id.slice(0, id.indexOf('/')))
    const exemptOwnerUids = new Set<string>()
    const violations = [
      ...this.checkNodes(liveNodes),
      ...this.checkPods(liveNodes, exemptOwnerUids, processes.now),
      ...this.checkDeployments(exemptOwnerUids),
      ...this.checkDeletions(liveNodes),
    ]
    return violations.slice(0, MAX_REPORTED_VIOLATIONS)
  }

  private checkNodes(liveNodes: ReadonlySet<string>): string[] {
    const violations: string[] = []
    for (const { object } of this.recorded.getByResource('nodes').values()) {
      const { metadata, status, spec } = object as Node
      if (!liveNodes.has(metadata.name)) continue
      const ready = status?.conditions?.find(({ type }) => type === 'Ready')
      if (ready?.status !== 'True')
        violations.push(`node ${metadata.name} is not Ready: ${ready?.message ?? 'no status reported'}`)
      const taint = spec?.taints?.find(({ key }) =>
        /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key),
      )
      if (ready?.status === 'True' && taint !== undefined)
        violations.push(`node ${metadata.name} is Ready and still has the taint ${taint.key}`)
    }
    for (const name of liveNodes)
      if (!this.recorded.getByResource('nodes').has(`/registry/minions/${name}`))
        violations.push(`the kubelet of ${name} runs, and there is no such node`)
    return violations
  }

  /**
   * Reports Pods that are unready without a reason. If a Pod has a valid reason or its kubelet is down, the
   * UID of its controller is added to `exemptOwnerUids`.
   */
  private checkPods(liveNodes: ReadonlySet<string>, exemptOwnerUids: Set<string>, now: number): string[] {
    const violations: string[] = []
    for (const { object } of this.recorded.getByResource('pods').values()) {
      const pod = object as Pod
      const { metadata, spec } = pod
      if (metadata.deletionTimestamp !== undefined || isPodTerminal(pod) || hasCondition(pod, 'Ready'))
        continue
      if (isNewJobOrDaemonSetPod(pod, now)) continue
      const node = spec.nodeName ?? ''
      const isKubeletDown = node !== '' && !liveNodes.has(node)
      if (hasReasonToBeUnready(pod) || isKubeletDown)
        exemptOwnerUids.add(
          metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid ?? '',
        )
      else
        violations.push(
          `pod ${metadata.namespace}/${metadata.name} is not ready and reports no reason (${node === '' ? 'not bound' : `on ${node}`}, ${pod.status?.phase ?? 'no phase'})`,
        )
    }
    return violations
  }

  private checkDeployments(exemptOwnerUids: ReadonlySet<string>): string[] {
    const exemptDeploymentUids = new Set<string>()
    for (const { object } of this.recorded.getByResource('replicasets').values())
      if (exemptOwnerUids.has(object.metadata.uid) || hasReplicaFailure(object as ReplicaSet))
        for (const { uid } of object.metadata.ownerReferences ?? []) exemptDeploymentUids.add(uid)
    const violations: string[] = []
    for (const { object } of this.recorded.getByResource('deployments').values()) {
      const { metadata, spec, status } = object as Deployment
      if (metadata.deletionTimestamp !== undefined || spec.paused === true) continue
      const name = `deployment ${metadata.namespace}/${metadata.name}`
      const desiredReplicas = spec.replicas ?? 1
      if (status?.observedGeneration !== metadata.generation)
        violations.push(
          `${name} is at generation ${metadata.generation}, of which ${status?.observedGeneration ?? 0} is seen`,
        )
      if (exemptDeploymentUids.has(metadata.uid) || this.isDeadlocked(object as Deployment)) continue
      const available = status?.availableReplicas ?? 0
      const updated = status?.updatedReplicas ?? 0
      if (
        available !== desiredReplicas ||
        updated !== desiredReplicas ||
        (status?.replicas ?? 0) !== desiredReplicas
      )
        violations.push(
          `${name} wants ${desiredReplicas} Pods and has ${available} available, ${updated} up to date`,
        )
    }
    return violations
  }

  /**
   * Detects an upstream bug that the simulated controller reproduces (kubernetes/kubernetes issue 102551;
   * pull request 138036 would fix it). If a Deployment is scaled to the size that its only active ReplicaSet
   * already has, the `desired-replicas` annotation is not updated. Every sync then treats the mismatch as a
   * scaling event and finds nothing to scale, so the rollout stalls.
   */
  private isDeadlocked({ metadata, spec }: Deployment): boolean {
    const activeReplicaSets: ReplicaSet[] = []
    for (const { object } of this.recorded.getByResource('replicasets').values()) {
      const replicaSet = object as ReplicaSet
      const isOwned = replicaSet.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid) === true
      if (isOwned && (replicaSet.spec.replicas ?? 1) > 0) activeReplicaSets.push(replicaSet)
    }
    const [activeReplicaSet] = activeReplicaSets
    if (activeReplicaSet === undefined || activeReplicaSets.length > 1) return false
    const annotatedReplicas =
      activeReplicaSet.metadata.annotations?.['deployment.kubernetes.io/desired-replicas']
    const desiredReplicas = spec.replicas ?? 1
    return (
      activeReplicaSet.spec.replicas === desiredReplicas &&
      annotatedReplicas !== undefined &&
      annotatedReplicas !== String(desiredReplicas)
    )
  }

  private checkDeletions(liveNodes: ReadonlySet<string>): string[] {
    const violations: string[] = []
    for (const { key, object, resource } of this.recorded.all()) {
      const metadata = (object as Partial<typeof object>).metadata
      if (metadata?.deletionTimestamp === undefined || (metadata.finalizers?.length ?? 0) > 0) continue
      const node = resource === 'pods' ? ((object as Pod).spec.nodeName ?? '') : ''
      if (node !== '' && !liveNodes.has(node)) continue
      violations.push(`${key} has been due for deletion since ${metadata.deletionTimestamp}`)
    }
    return violations
  }
}

/**
 * Whether the Pod belongs to a Job or DaemonSet and is still within its startup grace period. Such Pods can
 * appear even in a settled cluster: CronJobs create Jobs, and a DaemonSet replaces a failed Pod after a
 * backoff of up to 15 minutes.
 */
const isNewJobOrDaemonSetPod = ({ metadata }: Pod, now: number): boolean =>
  metadata.ownerReferences?.some(({ kind }) => kind === 'Job' || kind === 'DaemonSet') === true &&
  now - (parseTime(metadata.creationTimestamp) ?? 0) < STARTUP_GRACE_MICROS

const containerStatusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
]

/**
 * Detects an upstream bug (kubernetes/kubernetes issue 118321; pull request 141948 would fix it). If a
 * sandbox is lost after a container was created in it but before that container started, a Pod with
 * `restartPolicy: Never` gets no new sandbox and waits forever.
 */
function isStuckWithoutSandbox(pod: Pod): boolean {
  const sandbox = pod.status?.conditions?.find(({ type }) => type === 'PodReadyToStartContainers')
  return (
    pod.spec.restartPolicy === 'Never' &&
    sandbox?.status === 'False' &&
    containerStatusesOf(pod).some(
      ({ containerID, state }) => containerID !== undefined && state?.waiting !== undefined,
    )
  )
}

function hasReasonToBeUnready(pod: Pod): boolean {
  const { spec, status } = pod
  const scheduled = status?.conditions?.find(({ type }) => type === 'PodScheduled')
  if (scheduled?.status === 'False')
    return scheduled.reason === 'Unschedulable' || scheduled.reason === 'SchedulingGated'
  if (isStuckWithoutSandbox(pod)) return true
  const containerStatuses = containerStatusesOf(pod)
  if (containerStatuses.some(({ state }) => VALID_WAITING_REASONS.has(state?.waiting?.reason ?? '')))
    return true
  const hasRestartedOrTerminated = containerStatuses.some(
    ({ restartCount, state }) => (restartCount ?? 0) > 0 || state?.terminated !== undefined,
  )
  if (hasRestartedOrTerminated) return true
  if (spec.readinessGates !== undefined && spec.readinessGates.length > 0) return true
  const hasProbe = spec.containers.some(({ readinessProbe, startupProbe }) => readinessProbe ?? startupProbe)
  const mayFailProbe = hasProbe && containerStatuses.some(({ state }) => state?.running !== undefined)
  // An init container may run for a long time.
  const isInitializing = status?.initContainerStatuses?.some(({ state }) => state?.running !== undefined)
  return mayFailProbe || isInitializing === true
}

export const desiredState: Check = {
  name: 'desired-state',
  title: { en: 'Everything reaches its desired state', 'zh-CN': '所有对象达到期望状态' },
  description: {
    en: 'Once all faults are healed, nodes become Ready, Deployments become available and deletions finish. Any object that is still waiting reports why.',
    'zh-CN': '所有故障修复之后，节点恢复 Ready，Deployment 可用，删除完成；仍在等待的对象会如实说明原因。',
  },
  requiresSettledCluster: true,
  start: (recorded) => new DesiredStateChecker(recorded),
}

// Determines which of a command's objects haven't reached the state that it asked for. Only its own work counts: a
// broken Pod that it didn't create or enable doesn't hold it up.

import type { KubeObject, Node, Pod, Service } from '../../../../cluster/api/objects.ts'
import { findToleration } from '../../../../cluster/api/selectors/tolerations.ts'
import { getNested } from '../../../../simulator/json.ts'
import { seconds } from '../../../../simulator/micros.ts'
import { listContainerStatuses } from '../../../projections/pod-references.ts'
import { groupBy } from '../../../shared/group-by.ts'
import {
  changesIntent,
  isAdmissionPolicy,
  isWaitingToStart,
  listStartDependencies,
  listVolumeSources,
  mayLiftRejection,
} from '../../causality/references.ts'
import type { Round } from '../../causality/rounds.ts'
import { isFromClient, isRemoval, isTarget } from '../../causality/rounds.ts'
import { findSlices } from '../../diagnosis/causes/endpoints.ts'
import { isActuallyRunning } from '../../diagnosis/causes/pods.ts'
import type { Workload } from '../../diagnosis/causes/workloads.ts'
import { getDesiredReplicas, hasUnobservedGeneration } from '../../diagnosis/causes/workloads.ts'
import type { ClusterIndex } from '../../diagnosis/cluster.ts'
import { controllerOf, isPodTerminal, isTerminating } from '../../diagnosis/cluster.ts'
import { objectAt } from '../../diagnosis/cluster-view.ts'
import { isReporting, REPLICATED_KINDS } from '../../diagnosis/health.ts'
import { classifyChange } from './change-types.ts'
import { countUpdatedPods, hasCondition, specOf, statusOf } from './objects.ts'
import { findRemainingObject, listRepeatedDeletions } from './repeated-deletions.ts'

export interface PendingWork {
  readonly object: KubeObject
  /**
   * `retry`: the command may have unblocked the object, whose component hasn't tried again yet. `repair`: nothing more is
   * expected, so it counts only if the diagnosis reports the object.
   */
  readonly awaits:
    | 'controller'
    | 'scheduling'
    | 'readiness'
    | 'completion'
    | 'removal'
    | 'binding'
    | 'eviction'
    | 'collection'
    | 'heartbeat'
    | 'retry'
    | 'repair'
}

/** The longest backoffs: of the scheduler, of the kubelet's mounts and volume refreshes, and of a controller's queue. */
const SCHEDULER_RETRY_MICROS = seconds(11)
const KUBELET_RETRY_MICROS = seconds(130)
const CONTROLLER_RETRY_MICROS = seconds(1_000)
/** A load balancer's address arrives within this time, if the cluster provides one at all. */
const ADDRESS_MICROS = seconds(15)

const when = (
  isPending: boolean,
  object: KubeObject,
  awaits: PendingWork['awaits'],
): readonly PendingWork[] => (isPending ? [{ object, awaits }] : [])

export function listPendingWork(rounds: readonly Round[], cluster: ClusterIndex): readonly PendingWork[] {
  const own = rounds.filter(isTarget)
  const touched = new Set(own.map(({ object }) => object.metadata.uid))
  const ownersOfDeleted = new Set<Workload | undefined>()
  const work = [...groupBy(own, ({ object }) => object.metadata.uid).values()].flatMap((history) => {
    const last = history.at(-1)
    if (last === undefined) return []
    const stored = objectAt(cluster.view, last.key)
    const current = stored?.metadata.uid === last.object.metadata.uid ? stored : undefined
    const userWrite = history.findLast(({ write }) => isFromClient(write))
    const retries = (userWrite === undefined ? [] : listUnblocked(userWrite, cluster)).filter(
      ({ metadata }) => !touched.has(metadata.uid),
    )
    const isDeleted = history.some(
      (round) => isRemoval(round) || (isTerminating(round.object) && changesIntent(round)),
    )
    const reference = isDeleted ? controllerOf(last.object) : undefined
    ownersOfDeleted.add(
      reference && cluster.get<Workload>(reference.kind, last.object.metadata.namespace, reference.name),
    )
    const isRequested = history.some(
      (round) =>
        changesIntent(round) ||
        round.before?.metadata.generation !== round.object.metadata.generation ||
        (round.write.actor === 'kubelet' && round.object.kind === 'Pod'),
    )
    return [
      ...(isDeleted && !isLeftBehind(history, own, cluster)
        ? checkDeletion(last.object, current, cluster)
        : []),
      ...(isRequested && current !== undefined && !isTerminating(current)
        ? checkObject(current, history, cluster)
        : []),
      ...retries.map((object) => ({ object, awaits: 'retry' as const })),
    ]
  })
  const owners = [...ownersOfDeleted].filter((owner) => owner !== undefined)
  // A command without rounds is `unchanged`, whatever it waits for.
  const origin = rounds[0]?.write.link.origin
  const remaining = (origin === undefined ? [] : listRepeatedDeletions(origin, cluster.view.now)).flatMap(
    (call) => findRemainingObject(call, cluster) ?? [],
  )
  return [
    ...work,
    ...remaining.flatMap((object) => when(true, object, 'removal')),
    ...owners.flatMap((owner) =>
      when(!isTerminating(owner) && lacksPods(owner, cluster), owner, 'controller'),
    ),
  ]
}

/**
 * True for an old Pod on a dead node, which a rollout has deleted but doesn't wait for. Like `kubectl rollout status`, a
 * rolling update of a Deployment ignores terminating Pods, and a DaemonSet ignores a node that it can't schedule to.
 */
function isLeftBehind(history: readonly Round[], own: readonly Round[], cluster: ClusterIndex): boolean {
  const pod = history.at(-1)?.object as Pod
  if (pod.kind !== 'Pod' || !isTerminating(pod) || history.some(({ write }) => isFromClient(write)))
    return false
  const node = cluster.get<Node>('Node', '', pod.spec.nodeName ?? '')
  if (node === undefined || hasCondition(node, 'Ready')) return false
  const workload = cluster.workloadOf(pod)
  const isIgnored =
    workload.kind === 'DaemonSet'
      ? (node.spec.taints ?? []).some(
          (taint) =>
            taint.effect === 'NoSchedule' && findToleration(pod.spec.tolerations ?? [], taint) === undefined,
        )
      : workload.kind === 'Deployment' && getNested(specOf(workload).strategy, 'type') !== 'Recreate'
  return isIgnored && startsRollout(own.filter(({ object }) => object.metadata.uid === workload.metadata.uid))
}

/** @param history The command's changes to a workload. */
const startsRollout = (history: readonly Round[]): boolean =>
  history.some(
    (round) =>
      specOf(round.before).paused === true || (changesIntent(round) && classifyChange(round) === 'template'),
  )

function checkDeletion(
  object: KubeObject,
  current: KubeObject | undefined,
  cluster: ClusterIndex,
): readonly PendingWork[] {
  const isRunning = object.kind === 'Pod' && isActuallyRunning(cluster, object as Pod)

  const dependents =
    object.kind === 'Pod'
      ? []
      : ['ReplicaSet', 'Job', 'Pod', 'EndpointSlice'].flatMap((kind) => cluster.ownedBy(object, kind))
  const isNodeGone = object.kind === 'Node' && cluster.get('Node', '', object.metadata.name) === undefined
  const strandedPods = isNodeGone ? cluster.podsOn(object.metadata.name) : []
  const volume =
    object.kind === 'PersistentVolumeClaim'
      ? cluster.get('PersistentVolume', '', String(specOf(object).volumeName))
      : undefined
  const isReclaimed =
    volume !== undefined &&
    specOf(volume).persistentVolumeReclaimPolicy === 'Delete' &&
    statusOf(volume).phase !== 'Failed'
  return [
    ...when(current !== undefined || isRunning, current ?? object, 'removal'),
    ...dependents.flatMap((dependent) => when(!isTerminating(dependent), dependent, 'controller')),
    ...strandedPods.flatMap((pod) => when(true, pod, 'collection')),
    ...(isReclaimed && current === undefined ? when(true, volume, 'controller') : []),
  ]
}

const countActivePods = (workload: Workload, cluster: ClusterIndex): number =>
  cluster.podsOf(workload).filter((pod) => !isTerminating(pod) && !isPodTerminal(pod)).length

const isJobActive = (job: KubeObject): boolean =>
  !hasCondition(job, 'Complete') &&
  !hasCondition(job, 'Failed') &&
  specOf(job).suspend !== true &&
  specOf(job).parallelism !== 0

const lacksPods = (workload: Workload, cluster: ClusterIndex): boolean =>
  workload.kind === 'Job'
    ? isJobActive(workload) && countActivePods(workload, cluster) === 0
    : isReplicated(workload) && countActivePods(workload, cluster) < getDesiredReplicas(workload)

export const isReplicated = ({ kind }: KubeObject): boolean => REPLICATED_KINDS.includes(kind)

function checkObject(
  object: KubeObject,
  history: readonly Round[],
  cluster: ClusterIndex,
): readonly PendingWork[] {
  const [first] = history
  const spec = specOf(object)
  // A custom resource has no known final state.
  if (first === undefined || first.key.split('/', 1)[0]?.includes('.')) return []
  if (isReplicated(object)) return checkWorkload(object as Workload, history, cluster)
  switch (object.kind) {
    case 'Pod':
      return checkPod(object as Pod)
    case 'Job':
      // Changing a running Job, such as its parallelism, doesn't make its completion this command's work.
      if (first.before !== null && specOf(first.before).suspend !== true) return []
      if (hasCondition(object, 'Failed')) return when(true, object, 'repair')
      return when(
        isJobActive(object),
        object,
        cluster.ownedBy(object, 'Pod').length === 0 ? 'controller' : 'completion',
      )
    case 'HorizontalPodAutoscaler':
      return when(statusOf(object).conditions === undefined, object, 'controller')
    case 'Namespace':
      return when(
        first.before === null && cluster.inNamespace('ServiceAccount', object.metadata.name).length === 0,
        object,
        'controller',
      )
    case 'PersistentVolumeClaim': {
      const storageClass = cluster.get('StorageClass', '', String(spec.storageClassName))
      const awaitsConsumer = getNested(storageClass, 'volumeBindingMode') === 'WaitForFirstConsumer'
      return when(statusOf(object).phase === 'Pending' && !awaitsConsumer, object, 'binding')
    }
    case 'Service': {
      const hasSlice = findSlices(cluster, object as Service).length > 0
      const lacksSlice =
        spec.type !== 'ExternalName' && Object.keys(spec.selector ?? {}).length > 0 && !hasSlice
      const lacksAddress =
        spec.type === 'LoadBalancer' && getNested(statusOf(object).loadBalancer, 'ingress') === undefined
      return when(
        lacksSlice || (lacksAddress && cluster.view.now - first.stored.at < ADDRESS_MICROS),
        object,
        'controller',
      )
    }
    case 'Node':
      return listTaintedPods(object as Node, first, cluster).flatMap((pod) => when(true, pod, 'eviction'))
    default:
      return []
  }
}

function checkPod(pod: Pod): readonly PendingWork[] {
  if (isPodTerminal(pod))
    return when(pod.status.phase === 'Failed' && controllerOf(pod) === undefined, pod, 'repair')
  if (pod.spec.nodeName === undefined) return when(true, pod, 'scheduling')
  const { ephemeralContainerStatuses = [] } = pod.status
  const isDebuggerStarting =
    (pod.spec.ephemeralContainers?.length ?? 0) >
    ephemeralContainerStatuses.filter(({ state }) => state?.waiting === undefined).length
  if (!hasCondition(pod, 'Ready') || isDebuggerStarting) return when(true, pod, 'readiness')
  return when(
    listContainerStatuses(pod).some(({ restartCount }) => restartCount > 0),
    pod,
    'repair',
  )
}

function checkWorkload(
  workload: Workload,
  history: readonly Round[],
  cluster: ClusterIndex,
): readonly PendingWork[] {
  if (hasUnobservedGeneration(workload)) return when(true, workload, 'controller')
  const { kind, spec } = workload
  if (spec.paused === true) return []
  const desired = getDesiredReplicas(workload)
  const active = countActivePods(workload, cluster)
  const types = history.filter(changesIntent).map(classifyChange)
  const { updateStrategy } = specOf(workload)
  const strategy = getNested(updateStrategy, 'type')
  const isRollout = startsRollout(history) && !kind.startsWith('Replica') && strategy !== 'OnDelete'
  if (!isRollout) {
    const isScaled = types.includes('scaled') || types.includes('created')
    // An earlier rollout may keep a Deployment above its desired count.
    return when(
      isScaled && (kind === 'Deployment' ? active < desired : active !== desired),
      workload,
      'controller',
    )
  }
  const updated = countUpdatedPods(workload)
  return when(
    active !== desired ||
      updated < desired - Number(getNested(updateStrategy, 'rollingUpdate', 'partition') ?? 0),
    workload,
    'controller',
  )
}

/** Lists the nodes that have fallen silent since `before`, but that the node controller hasn't marked yet. */
export const listSilentNodes = (before: ClusterIndex, cluster: ClusterIndex): readonly PendingWork[] =>
  cluster.all<Node>('Node').flatMap((node) => {
    const { name } = node.metadata
    const isSilent = !isReporting(cluster.view, name) && isReporting(before.view, name)
    return when(isSilent && hasCondition(node, 'Ready'), node, 'heartbeat')
  })

/** Lists the Pods that the command's NoExecute taints will evict. */
function listTaintedPods({ metadata, spec }: Node, { before }: Round, cluster: ClusterIndex): readonly Pod[] {
  const existing = (before as Node | null)?.spec.taints ?? []
  const taints = (spec.taints ?? []).filter(
    ({ key, effect }) =>
      effect === 'NoExecute' && !existing.some((taint) => taint.key === key && taint.effect === effect),
  )
  const isEvicted = (pod: Pod): boolean =>
    taints.some((taint) => {
      const toleration = findToleration(pod.spec.tolerations ?? [], taint)
      return toleration === undefined || toleration.tolerationSeconds !== undefined
    })
  return cluster
    .all<Pod>('Pod')
    .filter((pod) => pod.spec.nodeName === metadata.name && !isTerminating(pod) && isEvicted(pod))
}

const SCHEDULING_KINDS: ReadonlySet<string> = new Set([
  'Node',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'StorageClass',
])

/** Lists the objects that were waiting for the object of `round`, and whose next attempt is still to come. */
function listUnblocked(round: Round, cluster: ClusterIndex): readonly KubeObject[] {
  const { key, object, stored, work } = round
  const elapsed = cluster.view.now - stored.at
  if (SCHEDULING_KINDS.has(object.kind))
    return elapsed > SCHEDULER_RETRY_MICROS
      ? []
      : cluster.all<Pod>('Pod').filter(({ spec }) => spec.nodeName === undefined)
  if (object.kind === 'ConfigMap' || object.kind === 'Secret') {
    if (elapsed > KUBELET_RETRY_MICROS || isRemoval(round) || !changesIntent(round)) return []
    const isStale = (pod: Pod): boolean =>
      listVolumeSources(pod).includes(key) &&
      !work.some((event) => 'uid' in event && event.uid === pod.metadata.uid && event.at <= cluster.view.now)
    return cluster
      .inNamespace<Pod>('Pod', object.metadata.namespace)
      .filter((pod) => pod.spec.nodeName !== undefined && !isPodTerminal(pod) && !isTerminating(pod))
      .filter((pod) => cluster.microsSince(pod.metadata.creationTimestamp) > elapsed + seconds(1))
      .filter((pod) => (isWaitingToStart(pod) ? listStartDependencies(pod).includes(key) : isStale(pod)))
  }
  if (!isAdmissionPolicy(object) || elapsed > CONTROLLER_RETRY_MICROS) return []
  return cluster.view.errors.rejections.values().flatMap((rejection) => {
    const { kind, namespace, name } = rejection.owner
    const workload = mayLiftRejection(round, rejection)
      ? cluster.get<Workload>(kind, namespace, name)
      : undefined
    // The backoff doubles, so the next attempt comes within about the time that the failures have lasted.
    const failingMicros = stored.at - rejection.since
    return workload !== undefined && lacksPods(workload, cluster) && elapsed < 2 * failingMicros
      ? [workload]
      : []
  })
}

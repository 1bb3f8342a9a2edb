// Plans the reaction to a worker node's power failure: the grace period, NotReady (round A), the endpoint's
// removal (B), the taint (C), the toleration, the eviction (D) and the replacement. Rounds that don't apply to
// the node's Pod are left out, and so are those that an earlier failure has already completed.

import type { Node, Pod } from '../../../../cluster/api/objects.ts'
import { MONITOR_GRACE_MICROS } from '../../../../cluster/controllers/node-lifecycle/health.ts'
import { MONITOR_PERIOD_MICROS } from '../../../../cluster/controllers/node-lifecycle/node-lifecycle.ts'
import { noExecute, UNREACHABLE } from '../../../../cluster/controllers/node-lifecycle/taints.ts'
import { areEvictionsDisabled } from '../../../../cluster/controllers/node-lifecycle/zones.ts'
import { getMinTolerationMicros } from '../../../../cluster/controllers/taint-eviction.ts'
import { seconds } from '../../../../simulator/micros.ts'
import type { StorageEvent } from '../../../projections/newest-writes.ts'
import { findActiveReplica, listPoweredOffHosts } from '../blockers.ts'
import type {
  Context,
  CreationSubjects,
  Explanation,
  Plan,
  PlannedRound,
  PlannedStep,
  TracedStep,
} from '../plan.ts'
import { APISERVER, CONTROLLER_MANAGER, ETCD, FAST_FORWARD_SPEED } from '../plan.ts'
import { OVERDUE_MICROS } from '../progress.ts'
import * as texts from '../texts/node-failure.ts'
import * as results from '../texts/node-failure-results.ts'
import { controllerName, NODE_CONTROLLER, TAINT_EVICTION_CONTROLLER } from '../texts/phrases.ts'
import { asObject, hasEvictionTaint, isReady } from '../trace/messages.ts'
import type { PowerChange } from '../trace/trace-index.ts'
import type { Request, TrackedObject } from '../trace/tracked-object.ts'
import {
  buildObjectKey,
  eventsUpTo,
  findDeletion,
  findEviction,
  findRootOwner,
  findTransition,
  getPreviousVersionTime,
  getValueAt,
} from '../trace/tracked-object.ts'
import { findRecoveryTime, findRoutes, measureTraffic } from '../traffic.ts'
import { chooseAffectedPod, isReplacedAfterEviction, listNodePods } from './affected-pod.ts'
import type { ServiceSlice } from './endpoints.ts'
import { findServiceSlice, listsAsReady, planEndpointRound } from './endpoints.ts'
import { descend } from './followed-object.ts'
import {
  isProcessOf,
  targetsSubresource,
  toRound,
  traceHandling,
  traceNotify,
  traceWrite,
} from './loop-steps.ts'
import { findCountUpdate, findCreationSubjects, planPodRounds, traceReconcile } from './pod-creation.ts'

/** A toleration plays in this many seconds of screen time, which makes the default of 300 s run at ×60. */
const TOLERATION_SCREEN_SECONDS = 5
/** The replacement repeats the steps of a Pod's creation, so it plays faster. */
const REPLACEMENT_TEMPO = 0.4

/** A controller's timers run only while it can renew its Lease. */
const CONTROLLER_WAIT: TracedStep = {
  verb: 'wait',
  from: CONTROLLER_MANAGER,
  to: CONTROLLER_MANAGER,
  requires: [CONTROLLER_MANAGER, APISERVER, ETCD],
}

/** The objects involved, and the versions that mark how far the reaction has come. */
interface Failure {
  readonly change: PowerChange
  readonly node: TrackedObject
  readonly pod: TrackedObject | undefined
  readonly endpoint: ServiceSlice | undefined
  /** Null if there is no Pod to evict. */
  readonly tolerationMicros: number | null
  readonly notReady: StorageEvent | undefined
  readonly taint: StorageEvent | undefined
  readonly deletion: StorageEvent | undefined
}

/** Returns null if the machine hasn't joined the cluster. */
export function planNodeFailure(change: PowerChange, context: Context): Plan | null {
  const failure = findFailure(change, context)
  if (failure === null) return null
  const { node, pod, deletion } = failure
  const workload =
    pod !== undefined && isReplacedAfterEviction(pod) && failure.tolerationMicros !== null ? pod.owner : null
  const evictedAt = deletion?.at ?? Number.POSITIVE_INFINITY
  const target = workload && descend({ object: workload, since: evictedAt }, context.now)
  const replacement = target === null ? undefined : findCreationSubjects(target.object, context)
  const rounds = [
    ...planDetection(failure, context),
    ...planTaint(failure, context),
    ...planEviction(failure, replacement, context),
    ...(replacement === undefined ? [] : planReplacement(failure, replacement, context)),
  ]
  const replacementDeletion = replacement?.pod && findDeletion(replacement.pod, context.now)
  const canceledAt = Math.min(
    node.deletedAt,
    replacementDeletion?.at ?? workload?.deletedAt ?? node.deletedAt,
  )
  const reportedAt = rounds.find(({ id }) => id === 'report')?.steps[0]?.event?.at
  const countedAt = findCountUpdate(replacement?.owner ?? replacement?.workload, reportedAt, context.now)
  const recoveredAt = failure.endpoint && findRecoveryTime(failure.endpoint.service, reportedAt, context)
  return {
    kind: 'node-failure',
    host: change.host,
    startedAt: change.at,
    rounds,
    canceledAt: canceledAt <= context.now ? canceledAt : undefined,
    settledAt: Math.max(countedAt ?? 0, recoveredAt ?? 0),
    affectedPod: pod,
    creation: deletion && replacement,
    explainResult: () => ({ ...explainResult(failure, replacement, context), hosts: [change.host] }),
  }
}

function findFailure(change: PowerChange, context: Context): Failure | null {
  const { now, index } = context
  const node = index.objects.findNode(change.host)
  if (node === undefined || node.deletedAt <= change.at) return null
  const notReady = findTransition(node, (value) => !isReady(value), now)
  const isAffected = (candidate: TrackedObject): boolean => {
    const deletedAt = findDeletion(candidate, now)?.at
    if (deletedAt === undefined) return true
    return deletedAt > change.at && findEviction(candidate, deletedAt) !== undefined
  }
  // The scheduler keeps binding Pods to the node until it is NotReady.
  const boundBy = Math.max(change.at, notReady?.at ?? now)
  const pods = listNodePods(change.host, boundBy, change.at, context).filter(isAffected)
  const pod = chooseAffectedPod(pods, context)
  const deletion = pod && findDeletion(pod, now)
  const tolerations = (pod?.versions[0]?.object as Pod | undefined)?.spec.tolerations
  const tolerationMicros =
    pod === undefined ? null : getMinTolerationMicros([noExecute(UNREACHABLE)], tolerations)
  // The taint is removed again if all nodes fail, which cancels an eviction that hasn't happened yet.
  const firstTaint = node.versions.find(
    ({ at, object }) => at > change.at && at <= now && hasEvictionTaint(asObject(object)),
  )
  const settledAt = tolerationMicros === null ? firstTaint?.at : deletion?.at
  const taint = notReady && findTransition(node, hasEvictionTaint, settledAt ?? now)
  return {
    change,
    node,
    pod,
    endpoint: pod && findServiceSlice(pod, context),
    tolerationMicros,
    notReady,
    taint,
    deletion,
  }
}

/** Returns the active controller manager, and the earliest time at which its timers can have started. */
function findTimerStart(at: number, { index, now, diagram }: Context) {
  const acquisition = eventsUpTo(index.leaseChanges, now).findLast(
    ({ process, leader }) => leader && isProcessOf(CONTROLLER_MANAGER, process),
  )
  return {
    process: findActiveReplica(CONTROLLER_MANAGER, diagram)?.id ?? '',
    from: Math.max(at, acquisition?.at ?? 0),
  }
}

const isFromController = ({ from }: Request): boolean => isProcessOf(CONTROLLER_MANAGER, from)

/** Plans the grace period and rounds A and B. */
function planDetection(failure: Failure, context: Context): readonly PlannedRound[] {
  const { change, node, pod, endpoint, notReady } = failure
  const { now, diagram } = context
  const { host } = change
  if (notReady !== undefined && notReady.at <= change.at) return []
  const removal = endpoint && findTransition(endpoint.slice, (slice) => !listsAsReady(slice, pod), now)
  const isRouted =
    endpoint !== undefined && (removal === undefined || (notReady !== undefined && removal.at > notReady.at))
  const timer = findTimerStart(diagram.nodes.get(host)?.renewedAt ?? change.at, context)
  const gracePeriod = toRound(texts.titles.gracePeriod, {
    ...CONTROLLER_WAIT,
    id: 'grace-period',
    object: node,
    controller: NODE_CONTROLLER,
    summary: notReady && texts.summaries.gracePeriod,
    explanation: texts.gracePeriod(
      host,
      isRouted ? findRoutes(endpoint.service, context) : undefined,
      measureTraffic(change, context, endpoint?.service),
    ),
    wait: {
      speed: FAST_FORWARD_SPEED,
      expectedMicros: MONITOR_GRACE_MICROS + MONITOR_PERIOD_MICROS,
      countdown: { ...timer, ...texts.heartbeatCountdown(host), until: timer.from + MONITOR_GRACE_MICROS },
    },
  })
  const attemptsSince = notReady === undefined ? timer.from : 0
  const isAttempt = (request: Request): boolean =>
    request.at >= attemptsSince && isFromController(request) && targetsSubresource(request, 'status')
  const [write, store] = traceWrite(
    { object: node, version: notReady },
    CONTROLLER_MANAGER,
    isAttempt,
    context,
  )
  const explanations = texts.notReady(host, isRouted)
  const steps: PlannedStep[] = [
    {
      ...write,
      id: 'A1',
      explanation: explanations.write,
      controller: NODE_CONTROLLER,
      summary: texts.summaries.noHeartbeat,
    },
    { ...store, id: 'A2', explanation: explanations.store, marker: texts.markers.notReady },
  ]
  const round = { id: 'A', title: texts.titles.notReady, steps }
  if (!isRouted || pod === undefined) return [gracePeriod, round]
  const podNotReady = notReady && findTransition(pod, (value) => !isReady(value), now)
  const notify = traceNotify({ object: pod, version: podNotReady }, CONTROLLER_MANAGER, undefined, context)
  steps.push(
    { ...notify, id: 'A3', explanation: explanations.notify },
    {
      ...traceHandling(notify, context),
      id: 'A4',
      explanation: explanations.act,
      controller: controllerName('EndpointSlice'),
      summary: texts.summaries.podNotReady,
    },
  )
  return [
    gracePeriod,
    round,
    {
      ...planEndpointRound('B', { ...endpoint, pod, isAdded: false, version: removal }, context),
      explanation: texts.unrouted(host),
    },
  ]
}

/** Plans round C. */
function planTaint(
  { change, node, notReady, taint, tolerationMicros }: Failure,
  context: Context,
): readonly PlannedRound[] {
  if (taint !== undefined && taint.at <= change.at) return []
  const untaintedAt = getPreviousVersionTime(node, taint, context.now)
  const isAttempt = (request: Request): boolean =>
    notReady !== undefined &&
    request.at >= untaintedAt &&
    isFromController(request) &&
    hasEvictionTaint(asObject(request.message.request.body))
  const [write, store] = traceWrite({ object: node, version: taint }, CONTROLLER_MANAGER, isAttempt, context)
  const notify = traceNotify({ object: node, version: taint }, CONTROLLER_MANAGER, undefined, context)
  const explanations = texts.tainted(change.host, tolerationMicros)
  const obstacle = notReady && taint === undefined ? findEvictionPause(node, context) : undefined
  const steps: readonly PlannedStep[] = [
    {
      ...write,
      id: 'C1',
      explanation: explanations.write,
      controller: NODE_CONTROLLER,
      summary: texts.summaries.unreachable,
      obstacle,
      ...(write.event === undefined && {
        requires: CONTROLLER_WAIT.requires,
        delay: texts.awaitsTaint(change.host),
      }),
    },
    { ...store, id: 'C2', explanation: explanations.store, obstacle },
    { ...notify, id: 'C3', explanation: explanations.notify },
    {
      ...traceHandling(notify, context),
      id: 'C4',
      explanation: explanations.act,
      controller: TAINT_EVICTION_CONTROLLER,
      summary: texts.summaries.checksTolerations,
    },
  ]
  // kube-proxy may take a second to remove the endpoint, by which time the node has been tainted.
  const deferredUntil = notReady && notReady.at + OVERDUE_MICROS
  return [{ id: 'C', title: texts.titles.tainted, steps, deferredUntil }]
}

/** Applies the node controller's own rule for a failure of so many nodes that it stops evicting. */
function findEvictionPause(node: TrackedObject, { index, diagram, now }: Context): Explanation | undefined {
  if (node.deletedAt <= now) return undefined
  const nodes = index.objects.nodes.flatMap((candidate) => {
    const value = getValueAt(candidate, now)
    return value.metadata === undefined || candidate.deletedAt <= now ? [] : [value]
  })
  if (!areEvictionsDisabled(getValueAt(node, now) as Node, nodes as Node[])) return undefined
  const notReadyCount = nodes.filter((value) => !isReady(value)).length
  return texts.evictionsPaused(notReadyCount, nodes.length, listPoweredOffHosts(diagram, 'node'))
}

/** Plans the toleration and round D. */
function planEviction(
  failure: Failure,
  replacement: CreationSubjects | undefined,
  context: Context,
): readonly PlannedRound[] {
  const { change, pod, endpoint, taint, deletion, tolerationMicros } = failure
  if (pod === undefined || tolerationMicros === null) return []
  const timer = findTimerStart(taint?.at ?? context.now, context)
  const toleration = toRound(texts.titles.toleration(tolerationMicros), {
    ...CONTROLLER_WAIT,
    id: 'toleration',
    object: pod,
    controller: TAINT_EVICTION_CONTROLLER,
    summary: deletion && texts.summaries.toleration(tolerationMicros),
    explanation: texts.toleration(
      change.host,
      findRootOwner(pod).name,
      tolerationMicros,
      endpoint ? measureTraffic(change, context, endpoint.service) : null,
    ),
    wait: {
      speed: Math.max(FAST_FORWARD_SPEED, Math.round(tolerationMicros / seconds(TOLERATION_SCREEN_SECONDS))),
      expectedMicros: tolerationMicros,
      countdown: {
        ...timer,
        ...texts.tolerationCountdown(change.host, tolerationMicros),
        until: timer.from + tolerationMicros,
      },
    },
  })
  const attemptsSince = deletion === undefined ? timer.from : 0
  const isAttempt = (request: Request): boolean =>
    request.at >= attemptsSince && isFromController(request) && request.message.request.method === 'DELETE'
  const [write, store] = traceWrite(
    { object: pod, version: deletion },
    CONTROLLER_MANAGER,
    isAttempt,
    context,
  )
  const explanations = texts.evicted(change.host, pod.owner?.kind ?? '', findRootOwner(pod).name)
  const steps: PlannedStep[] = [
    {
      ...write,
      id: 'D1',
      explanation: explanations.write,
      controller: TAINT_EVICTION_CONTROLLER,
      summary: texts.summaries.tolerationOver,
    },
    { ...store, id: 'D2', explanation: explanations.store, marker: texts.markers.evicted },
  ]
  if (replacement !== undefined) {
    const { workload } = replacement
    const work = eventsUpTo(workload?.workEvents ?? [], replacement.pod?.createdAt ?? context.now).findLast(
      ({ at }) => deletion !== undefined && at >= deletion.at,
    )
    const notify = traceNotify({ object: pod, version: deletion }, CONTROLLER_MANAGER, work, context)
    steps.push(
      { ...notify, id: 'D3', explanation: explanations.notify },
      { ...traceReconcile(workload, work), id: '4', explanation: explanations.act },
    )
  }
  return [...(tolerationMicros > 0 ? [toleration] : []), { id: 'D', title: texts.titles.evicted, steps }]
}

function planReplacement(
  { endpoint }: Failure,
  replacement: CreationSubjects,
  context: Context,
): readonly PlannedRound[] {
  const { pod } = replacement
  const rounds = [...planPodRounds(replacement, context)]
  if (endpoint !== undefined) {
    const { slice, service } = (pod && findServiceSlice(pod, context)) ?? endpoint
    const version = slice.versions.find(
      ({ at, object }) => at <= context.now && listsAsReady(asObject(object), pod),
    )
    rounds.push(planEndpointRound('serve', { slice, service, pod, isAdded: true, version }, context))
  }
  const lastStep = rounds.at(-1)?.steps.at(-1)
  return rounds.map((round, index) => ({
    ...round,
    ...(index === 0
      ? { title: texts.titles.newPod, explanation: texts.replacement }
      : { joinsPrevious: true }),
    tempo: REPLACEMENT_TEMPO,
    steps: round.steps.map((step) => ({
      ...step,
      explanation: texts.replacing(step.explanation),
      ...(step === lastStep && { marker: texts.markers.replaced }),
    })),
  }))
}

function explainResult(
  failure: Failure,
  replacement: CreationSubjects | undefined,
  context: Context,
): Explanation {
  const { change, node, pod, endpoint, tolerationMicros } = failure
  const { now, diagram } = context
  const { host } = change
  if (node.deletedAt <= now) return results.nodeDeleted(host)
  if (pod === undefined) return results.nothingToEvict(host)
  if (tolerationMicros === null) return results.neverEvicted(host, pod.name, pod.owner?.kind === 'DaemonSet')
  if (pod.owner?.kind === 'StatefulSet') return results.statefulPod(host, pod.name)
  if (replacement?.workload === undefined) return results.barePod(host, pod.name)
  if (replacement.pod === undefined || findDeletion(replacement.pod, now) !== undefined)
    return results.replacementDeleted(host)
  const servingPods = replacement.workload.children.filter(({ uid }) => {
    const view = diagram.pods.get(uid ?? '')
    return view?.ready === true && !view.deleting && diagram.hosts.get(view.node ?? '')?.up === true
  })
  const { desired, ready } = diagram.workloads.get(buildObjectKey(findRootOwner(pod)))?.progress ?? {}
  return results.replaced({
    host,
    otherEvictions: listNodePods(host, now, change.at, context).filter(
      (other) => other !== pod && (findEviction(other, now)?.at ?? 0) > change.at,
    ).length,
    newHost: replacement.node ?? '',
    workload: findRootOwner(pod).name,
    replicas: servingPods.length === desired && ready === desired ? desired : null,
    micros: (findTransition(replacement.pod, isReady, now)?.at ?? replacement.pod.createdAt) - change.at,
    failedRequests: (endpoint && measureTraffic(change, context, endpoint.service))?.failed ?? null,
  })
}

// Checks the deletion invariants: finalizers block an object's removal, a deletion is never canceled or
// postponed, and a Pod is removed only after its containers stop, unless a client requested immediate
// deletion.
import type { RequestMessage } from '../cluster/api/messages.ts'
import type { KubeObject, ObjectMeta, Pod } from '../cluster/api/objects.ts'
import type { TraceEvent } from '../simulator/trace.ts'
import { isMessage } from '../simulator/trace.ts'
import type { Check, ViolationMessages } from './check.ts'
import { NO_VIOLATIONS } from './check.ts'
import { isPodTerminal } from './pod-requests.ts'
import type { RecordedStore, StoreChange } from './recorded-store.ts'
import { RUNTIME_EVENTS, RunningContainers } from './running-containers.ts'

/**
 * How long a request may take to apply. A write that waits for etcd's quorum takes effect once the quorum is
 * restored.
 */
const MAX_WAIT_MICROS = 600_000_000
/** The maximum number of objects whose last request time is tracked. */
const MAX_TRACKED_OBJECTS = 10_000

/** The finalizers that implement `propagationPolicy`. Each deletion request may replace them. */
const PROPAGATION_FINALIZERS: readonly string[] = ['orphan', 'foregroundDeletion']

/** The apiserver itself removes this finalizer from a CustomResourceDefinition, once its objects are gone. */
const CRD_CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io'

class DeletionChecker {
  readonly eventTypes = [...RUNTIME_EVENTS, 'request']
  private readonly runningContainers = new RunningContainers()
  private readonly recorded: RecordedStore
  /**
   * The time of the last deletion request with a `propagationPolicy`, by `namespace/name`, or `namespace/`
   * for a collection.
   */
  private readonly propagationRequestTimes = new Map<string, number>()
  /** The time of the last PUT or PATCH, which may have removed finalizers, by `namespace/name`. */
  private readonly updateRequestTimes = new Map<string, number>()
  /**
   * The time of the last request for immediate deletion, by `namespace/name`, or `namespace/` for a
   * collection.
   */
  private readonly forceDeleteTimes = new Map<string, number>()

  constructor(recorded: RecordedStore) {
    this.recorded = recorded
  }

  onEvent(event: TraceEvent): ViolationMessages {
    if (!isMessage(event)) {
      this.runningContainers.onEvent(event)
      return NO_VIOLATIONS
    }
    const message = event.message as RequestMessage
    this.recordRequest(message, event.at)
    return event.from.endsWith('/kubelet') ? this.checkKubeletDeletion(event.from, message) : NO_VIOLATIONS
  }

  private recordRequest({ request }: RequestMessage, at: number): void {
    const { method, path, query, body } = request
    if (method === 'PUT' || method === 'PATCH') {
      const [, namespace = '', name = ''] = /(?:\/namespaces\/([^/]+))?\/[^/]+\/([^/]+)$/.exec(path) ?? []
      recordTime(this.updateRequestTimes, `${namespace}/${name}`, at)
    } else if (method === 'DELETE') {
      const [, namespace = '', resource, name = ''] =
        /\/namespaces\/([^/]+)\/([^/]+)(?:\/([^/]+))?$/.exec(path) ?? []
      const objectKey = `${namespace}/${name}`
      if (resource === 'pods' && isImmediateDeletion(query, body))
        recordTime(this.forceDeleteTimes, objectKey, at)
      if (getDeleteOption('propagationPolicy', query, body) !== undefined)
        recordTime(this.propagationRequestTimes, objectKey, at)
    }
  }

  onChange({ key, resource, object, previous, event }: StoreChange): ViolationMessages {
    if (previous === undefined) return NO_VIOLATIONS
    const before = previous.object.metadata
    if (object === null)
      return [
        ...this.checkFinalizersOnRemoval(key, previous.object, event.at),
        ...(resource === 'pods' && before.deletionTimestamp === undefined
          ? this.checkImmediateDeletion(key, previous.object as Pod, event.at)
          : NO_VIOLATIONS),
      ]
    const hasZeroGracePeriod = (metadata: ObjectMeta): boolean => metadata.deletionGracePeriodSeconds === 0
    if (resource === 'pods' && hasZeroGracePeriod(object.metadata) && !hasZeroGracePeriod(before)) {
      const violations = this.checkImmediateDeletion(key, previous.object as Pod, event.at)
      if (violations !== NO_VIOLATIONS) return violations
    }
    const after = object.metadata
    if (before.uid !== after.uid || before.deletionTimestamp === undefined) return NO_VIOLATIONS
    if (after.deletionTimestamp === undefined) return [`${key} was being deleted and is not any more`]
    // If a shortened grace period has already elapsed, `deletionTimestamp` moves to the current time, which
    // may be later.
    const isShorter = (after.deletionGracePeriodSeconds ?? 0) < (before.deletionGracePeriodSeconds ?? 0)
    if (after.deletionTimestamp > before.deletionTimestamp && !isShorter)
      return [
        `the deletion of ${key} is postponed from ${before.deletionTimestamp} to ${after.deletionTimestamp}`,
      ]
    const policyMayChange = wasRecentlyRequested(this.propagationRequestTimes, after, event.at)
    const addedFinalizer = after.finalizers?.find(
      (name) =>
        before.finalizers?.includes(name) !== true &&
        !(policyMayChange && PROPAGATION_FINALIZERS.includes(name)),
    )
    return addedFinalizer === undefined
      ? NO_VIOLATIONS
      : [`${key} gets the finalizer ${addedFinalizer} while it is being deleted`]
  }

  /**
   * When an update removes the last finalizer of a terminating object, the apiserver deletes the object
   * without storing the update. An object may therefore be removed with finalizers, but only after a recent
   * update request.
   */
  private checkFinalizersOnRemoval(key: string, { metadata }: KubeObject, at: number): ViolationMessages {
    const { namespace = '', name, deletionTimestamp } = metadata
    const policyMayChange = wasRecentlyRequested(this.propagationRequestTimes, metadata, at)
    // The name of a CustomResourceDefinition is `<plural>.<group>`, which is also the resource under which
    // its objects are recorded.
    const isCleanedUp = deletionTimestamp !== undefined && this.recorded.getByResource(name).size === 0
    const finalizers = (metadata.finalizers ?? []).filter(
      (finalizer) =>
        !(policyMayChange && PROPAGATION_FINALIZERS.includes(finalizer)) &&
        !(isCleanedUp && finalizer === CRD_CLEANUP_FINALIZER),
    )
    if (finalizers.length === 0) return NO_VIOLATIONS
    const lastUpdateAt = this.updateRequestTimes.get(`${namespace}/${name}`) ?? Number.NEGATIVE_INFINITY
    const mayHaveClearedFinalizers = deletionTimestamp !== undefined && at - lastUpdateAt <= MAX_WAIT_MICROS
    return mayHaveClearedFinalizers
      ? NO_VIOLATIONS
      : [`${key} was removed despite its finalizer ${finalizers.join(', ')}`]
  }

  /**
   * A scheduled Pod must get its grace period, unless it has terminated, or its spec or a client set the
   * period to zero.
   */
  private checkImmediateDeletion(key: string, pod: Pod, at: number): ViolationMessages {
    const { metadata, spec } = pod
    if ((spec.nodeName ?? '') === '' || isPodTerminal(pod)) return NO_VIOLATIONS
    if (spec.terminationGracePeriodSeconds === 0) return NO_VIOLATIONS
    if (wasRecentlyRequested(this.forceDeleteTimes, metadata, at)) return NO_VIOLATIONS
    return [`${key} is removed without a grace period`]
  }

  /** A kubelet confirms a deletion only after all containers of the Pod have stopped. */
  private checkKubeletDeletion(from: string, { request }: RequestMessage): ViolationMessages {
    if (request.method !== 'DELETE' || !isImmediateDeletion(request.query, request.body)) return NO_VIOLATIONS
    const [, namespace, name] = /\/namespaces\/([^/]+)\/pods\/([^/]+)$/.exec(request.path) ?? []
    const stored = this.recorded.getByResource('pods').get(`/registry/pods/${namespace}/${name}`)
    if (stored === undefined) return NO_VIOLATIONS
    const node = from.slice(0, -'/kubelet'.length)
    const { metadata, spec } = stored.object as Pod
    if (spec.nodeName !== node) return NO_VIOLATIONS
    for (const [container, containerNode] of this.runningContainers.getByPod(metadata.uid) ?? [])
      if (containerNode === node)
        return [`${from} removes ${namespace}/${name} while its container ${container} runs`]
    return NO_VIOLATIONS
  }
}

/** Records the time for a key, and evicts the oldest entry if the map is full. */
function recordTime(times: Map<string, number>, key: string, at: number): void {
  times.delete(key)
  times.set(key, at)
  const oldest = times.keys().next()
  if (times.size > MAX_TRACKED_OBJECTS && oldest.done !== true) times.delete(oldest.value)
}

/** Whether a request for this object or its collection is recent enough to be taking effect now. */
const wasRecentlyRequested = (
  requestTimes: ReadonlyMap<string, number>,
  { namespace = '', name }: ObjectMeta,
  at: number,
): boolean =>
  [name, ''].some(
    (objectName) =>
      at - (requestTimes.get(`${namespace}/${objectName}`) ?? Number.NEGATIVE_INFINITY) <= MAX_WAIT_MICROS,
  )

type Query = Readonly<Record<string, string>>

const getDeleteOption = (name: string, query: Query, body: unknown): unknown =>
  (body as Readonly<Record<string, unknown>> | undefined)?.[name] ?? query[name]

const isImmediateDeletion = (query: Query, body: unknown): boolean =>
  String(getDeleteOption('gracePeriodSeconds', query, body) ?? '') === '0'

export const apiDeletion: Check = {
  name: 'api-deletion',
  title: { en: 'Finalizers and grace periods are respected', 'zh-CN': '遵守 Finalizer 与宽限期' },
  description: {
    en: 'An object with finalizers isn’t removed, a deletion is never canceled or postponed, and a kubelet removes a Pod only after its containers terminate.',
    'zh-CN':
      '带 Finalizer 的对象不会被移除；已开始的删除既不撤销也不推迟；kubelet 只在 Pod 的容器全部结束后才移除 Pod。',
  },
  start: (recorded) => new DeletionChecker(recorded),
}

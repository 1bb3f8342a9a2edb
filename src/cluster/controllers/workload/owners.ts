// Maps Pod changes to the affected workloads. Models resolveControllerRef and the Pod event handlers of the
// upstream workload controllers.

import { seconds } from '../../../simulator/micros.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { getPodSelector, selectorMatches } from '../../api/selectors/label-selector.ts'
import type { InformerSpec } from '../../client/index.ts'
import { getReplacedObject } from '../../client/index.ts'
import type { Change, ChangeTools } from '../shared/controller.ts'
import { creationObserved, deletionObserved, forgetExpectations } from '../shared/expectations.ts'
import { BY_NAMESPACE, OWNED_OBJECT_INDEXES } from '../shared/informers.ts'
import { ownerOf } from '../shared/owner.ts'
import { isReady } from '../shared/pod-state.ts'
import type { Workload } from './claim.ts'
import { labelsOrControllerChanged } from './claim.ts'

/** Creates a workload informer, indexed by owner and by namespace (to find adopters for an orphan). */
export const workloadInformer = (ref: ResourceRef<KubeObject>): InformerSpec => ({
  ref,
  indexes: OWNED_OBJECT_INDEXES,
})

/**
 * Returns the object's controller if it is of kind `ref`. Returns undefined if the controller is missing or
 * was recreated with another UID.
 */
export function resolveControllerRef<T extends KubeObject>(
  ref: ResourceRef<T>,
  object: KubeObject,
  tools: Pick<ChangeTools, 'get'>,
): T | undefined {
  const owner = ownerOf(object)
  if (owner === undefined || owner.reference.kind !== ref.kind) return undefined
  const cached = tools.get(ref, owner.key)
  return cached?.metadata.uid === owner.reference.uid ? cached : undefined
}

/** Enqueues all workloads whose selector matches an orphan: each of them may adopt it. */
export function enqueueAdopters(ref: ResourceRef<Workload>, orphan: KubeObject, tools: ChangeTools): void {
  for (const candidate of tools.byIndex(ref, BY_NAMESPACE, orphan.metadata.namespace ?? ''))
    if (selectorMatches(getPodSelector(candidate), orphan.metadata.labels))
      tools.enqueue(objectKey(candidate))
}

/** Enqueues a changed workload, and drops its expectations if it was deleted or replaced. */
export function onWorkloadChange(change: Change, tools: ChangeTools): void {
  const key = objectKey(change.object)
  if (change.type === 'delete' || getReplacedObject(change) !== undefined)
    forgetExpectations(tools.expectations, key)
  tools.enqueue(key)
}

/**
 * Splits a change into two if a new Pod replaced a Pod of the same name: the unobserved deletion of the old
 * Pod, and the change to the new Pod.
 */
export function splitPodReplacement(change: Change): readonly Change[] {
  const replacedPod = getReplacedObject(change)
  if (replacedPod === undefined) return [change]
  const type = change.type === 'delete' ? 'delete' : 'add'
  return [
    { ...change, type: 'delete', object: replacedPod },
    { ...change, type, previous: undefined },
  ]
}

/** Updates expectations, and enqueues the Pod's current owner, previous owner or potential adopters. */
export function onPodChange(ref: ResourceRef<Workload>, change: Change, tools: ChangeTools): void {
  const { type, previous } = change
  const pod = change.object as Pod
  const owner = resolveControllerRef(ref, pod, tools)
  // A deletion counts as observed once the Pod is terminating, without waiting for the grace period.
  if (type === 'delete' || pod.metadata.deletionTimestamp !== undefined) {
    if (owner === undefined) return
    const key = objectKey(owner)
    deletionObserved(tools.expectations, key, pod.metadata.uid)
    tools.enqueue(key)
    return
  }
  if (labelsOrControllerChanged(previous, pod)) {
    const previousOwner = previous === undefined ? undefined : resolveControllerRef(ref, previous, tools)
    if (previousOwner !== undefined && previousOwner !== owner) tools.enqueue(objectKey(previousOwner))
    if (ownerOf(pod) === undefined) enqueueAdopters(ref, pod, tools)
  }
  if (owner === undefined) return
  const key = objectKey(owner)
  if (type === 'add') creationObserved(tools.expectations, key)
  tools.enqueue(key)
  const { minReadySeconds = 0 } = owner.spec
  if (minReadySeconds === 0) return
  const wasReady = previous !== undefined && isReady(previous as Pod)
  // No watch event marks the moment when a ready Pod becomes available. The extra second allows for the
  // resolution of condition timestamps.
  if (isReady(pod) && !wasReady) tools.enqueueAfter(key, seconds(minReadySeconds + 1))
}

// Sums the desired replicas of the Pods' controllers, which is the base for a percentage budget. Models
// getExpectedScale in pkg/controller/disruption/disruption.go.

import type { Task } from '../../../simulator/task.ts'
import type { KubeObject, Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { DEPLOYMENTS, resourcePath } from '../../api/resources.ts'
import { api, failedWith } from '../../client/index.ts'
import { cache } from '../shared/effects.ts'
import type { Owner } from '../shared/owner.ts'
import { ownerOf } from '../shared/owner.ts'
import type { ScalableObject } from '../shared/rest-mapper.ts'
import { findResource, SCALABLE_KINDS } from '../shared/rest-mapper.ts'

/** Ignores unmanaged Pods. Returns an error message if a controller's scale can't be determined. */
export function* getExpectedScale(pods: readonly Pod[]): Task<number | string> {
  const scales = new Map<string, number>()
  for (const pod of pods) {
    const owner = ownerOf(pod)
    if (owner === undefined || scales.has(owner.reference.uid)) continue
    const controller = yield* findScalableController(owner)
    if (typeof controller === 'string') return controller
    if (controller === undefined) return `found no controllers for pod "${pod.metadata.name}"`
    // Mark the direct owner as visited. If it is a Deployment's ReplicaSet, only the Deployment's replicas
    // count.
    scales.set(owner.reference.uid, 0)
    scales.set(controller.metadata.uid, controller.spec.replicas ?? 1)
  }
  return [...scales.values()].reduce((sum, scale) => sum + scale, 0)
}

/**
 * Returns the object that defines the owner's replica count, undefined if it doesn't exist, or an error
 * message. A ReplicaSet resolves to its Deployment, if any, because a rollout splits the replicas between
 * ReplicaSets.
 */
function* findScalableController(owner: Owner): Task<ScalableObject | string | undefined> {
  const { kind, apiVersion } = owner.reference
  const resource = yield* findResource(apiVersion, kind)
  if (typeof resource === 'string') return resource
  const ref = SCALABLE_KINDS.find((candidate) => candidate === resource)
  if (ref === undefined) return yield* fetchScale(resource, owner)
  const controller = yield* cache.get(ref, owner.key)
  const parent = controller === undefined ? undefined : ownerOf(controller)
  if (parent === undefined || parent.reference.kind !== DEPLOYMENTS.kind) return controller
  return yield* cache.get(DEPLOYMENTS, parent.key)
}

const formatNoScaleError = ({ resource, group }: ResourceRef<KubeObject>): string =>
  `${resource}${group === '' ? '' : `.${group}`} does not implement the scale subresource`

/** Reads the replica count of another kind, such as an Argo Rollout, from its `scale` subresource. */
function* fetchScale(
  ref: ResourceRef<KubeObject>,
  { reference, namespace }: Owner,
): Task<ScalableObject | string | undefined> {
  const path = resourcePath(ref, namespace, reference.name, 'scale')
  const result = yield* api.raw({ method: 'GET', path, query: {}, headers: { accept: 'application/json' } })
  if (result.ok) {
    const scale = result.object as ScalableObject
    return scale.metadata.uid === reference.uid
      ? { ...scale, spec: { replicas: scale.spec.replicas ?? 0 } }
      : undefined
  }
  if (!failedWith(result, 'NotFound')) return result.status.message ?? 'get failed'
  // NotFound can refer to the owner or only to its subresource.
  const ownerResult = yield* api.get(ref, namespace, reference.name)
  return ownerResult.ok ? formatNoScaleError(ref) : undefined
}

// Binds a Pod's claims before the Pod is bound to its node: reserves existing volumes, triggers provisioning
// for the other claims, and polls every second until all are bound. Models BindPodVolumes in
// plugins/volumebinding/binder.go.

import { shallowMerge } from '../../simulator/json.ts'
import type { Effect, Task } from '../../simulator/task.ts'
import { perform } from '../../simulator/task.ts'
import type { KubeObject, Pod } from '../api/objects.ts'
import { objectKey } from '../api/objects.ts'
import type { ResourceRef } from '../api/resources.ts'
import { NODES, PODS } from '../api/resources.ts'
import { isAccessibleFromNode } from '../api/volumes/matching.ts'
import type { PersistentVolume, PersistentVolumeClaim } from '../api/volumes/objects.ts'
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  PERSISTENT_VOLUME_CLAIMS,
  PERSISTENT_VOLUMES,
  SELECTED_NODE,
} from '../api/volumes/objects.ts'
import type { ApiResult } from '../client/index.ts'
import { api, sleep } from '../client/index.ts'

export const BIND_VOLUMES = 'bindVolumes'

export interface VolumePlan {
  readonly node: string
  readonly bindings: readonly { readonly volume: PersistentVolume; readonly claim: PersistentVolumeClaim }[]
  readonly claimsToProvision: readonly PersistentVolumeClaim[]
}

/** Reads an object from the scheduler's informer cache. */
export interface CacheReadEffect extends Effect {
  readonly effect: 'cached'
  readonly ref: ResourceRef<KubeObject>
  readonly key: string
}

function getCached<T extends KubeObject>(ref: ResourceRef<T>, key: string): Task<T | undefined> {
  const effect: CacheReadEffect = { effect: 'cached', ref, key }
  return perform<T | undefined>(effect)
}

const POLL_INTERVAL_MICROS = 1_000_000
const BIND_TIMEOUT_SECONDS = 600

/** Returns null once all claims are bound, or an error message. */
export function* bindVolumes(pod: Pod, plan: VolumePlan): Task<string | null> {
  const { node, bindings, claimsToProvision } = plan
  for (const { volume, claim } of bindings) {
    if (volume.spec.claimRef?.uid === claim.metadata.uid) continue
    const result = yield* reserveVolume(volume, claim)
    if (!result.ok) return `binding volumes: ${result.status.message ?? ''}`
  }
  const annotatedClaims: PersistentVolumeClaim[] = []
  for (const { metadata } of claimsToProvision) {
    const body = { metadata: { annotations: { [SELECTED_NODE]: node } } }
    const { namespace, name } = metadata
    const result = yield* api.patch(PERSISTENT_VOLUME_CLAIMS, namespace, name, 'merge', body)
    if (!result.ok) return `binding volumes: ${result.status.message ?? ''}`
    annotatedClaims.push(result.object)
  }
  const keys = [...bindings.map(({ claim }) => claim), ...claimsToProvision].map(objectKey)
  for (let elapsedSeconds = 0; elapsedSeconds < BIND_TIMEOUT_SECONDS; elapsedSeconds++) {
    yield* sleep(POLL_INTERVAL_MICROS)
    if ((yield* getCached(PODS, objectKey(pod)))?.metadata.uid !== pod.metadata.uid)
      return `binding volumes: pod does not exist any more: pod "${pod.metadata.name}" not found`
    for (const claim of annotatedClaims)
      if (yield* wasSelectedNodeReset(claim, node))
        return `binding volumes: provisioning failed for PVC "${claim.metadata.name}"`
    let allBound = true
    for (const key of keys) {
      const claim = yield* getCached(PERSISTENT_VOLUME_CLAIMS, key)
      if (claim === undefined) return `binding volumes: failed to get PVC "${key}" from cache`
      const isBound = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined
      const volume = isBound ? yield* getCached(PERSISTENT_VOLUMES, claim.spec.volumeName ?? '') : undefined
      const nodeObject = yield* getCached(NODES, node)
      if (volume === undefined) allBound = false
      // The claim may have been bound on behalf of another Pod, on a different node.
      else if (nodeObject !== undefined && !isAccessibleFromNode(volume, nodeObject))
        return `binding volumes: pv "${volume.metadata.name}" node affinity doesn't match node "${node}": no matching NodeSelectorTerms`
    }
    if (allBound) return null
  }
  return 'binding volumes: context deadline exceeded'
}

/** A provisioner or an administrator removes the annotation to make the scheduler select a node again. */
function* wasSelectedNodeReset(annotatedClaim: PersistentVolumeClaim, node: string): Task<boolean> {
  const claim = yield* getCached(PERSISTENT_VOLUME_CLAIMS, objectKey(annotatedClaim))
  if (claim === undefined) return false
  const isCacheStale =
    Number(claim.metadata.resourceVersion) < Number(annotatedClaim.metadata.resourceVersion)
  return !isCacheStale && claim.metadata.annotations?.[SELECTED_NODE] !== node
}

function reserveVolume(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Task<ApiResult<PersistentVolume>> {
  const { namespace, name, uid, resourceVersion } = claim.metadata
  const claimRef = { apiVersion: 'v1', kind: claim.kind, namespace, name, uid, resourceVersion }
  const annotations = { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' }
  return api.update(PERSISTENT_VOLUMES, {
    ...volume,
    metadata: shallowMerge(volume.metadata, { annotations }),
    spec: shallowMerge(volume.spec, { claimRef }),
  })
}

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

/** How a Pod's unbound claims will be satisfied on a node. Models PodVolumes. */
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
  for (let elapsedSeconds = 0; elapsedSeconds < BIND_TIMEOUT_SECONDS; elapsedSeconds++) {
    yield* sleep(POLL_INTERVAL_MICROS)
    const latestPod = yield* getCached(PODS, objectKey(pod))
    if (latestPod?.metadata.uid !== pod.metadata.uid)
      return `binding volumes: pod does not exist any more: pod "${pod.metadata.name}" not found`
    for (const claim of annotatedClaims)
      if (yield* wasSelectedNodeReset(claim, node))
        return `binding volumes: provisioning failed for PVC "${claim.metadata.name}"`
    const result = yield* checkBindings(plan)
    if ('error' in result) return `binding volumes: ${result.error}`
    if (result.allBound) return null
  }
  return 'binding volumes: context deadline exceeded'
}

type BindingProgress = { readonly allBound: boolean } | { readonly error: string }

function* checkBindings({ node: nodeName, bindings, claimsToProvision }: VolumePlan): Task<BindingProgress> {
  const node = yield* getCached(NODES, nodeName)
  if (node === undefined) return { error: `failed to get node "${nodeName}": node "${nodeName}" not found` }
  let allBound = true
  for (const planned of [...bindings.map(({ claim }) => claim), ...claimsToProvision]) {
    const key = objectKey(planned)
    const claim = yield* getCached(PERSISTENT_VOLUME_CLAIMS, key)
    if (claim === undefined) {
      const subject = claimsToProvision.includes(planned) ? 'provisioning pvc' : 'binding'
      return { error: `failed to check ${subject}: persistentvolumeclaims "${key}" not found` }
    }
    const isBound = claim.metadata.annotations?.[BIND_COMPLETED] !== undefined
    const volume = isBound ? yield* getCached(PERSISTENT_VOLUMES, claim.spec.volumeName ?? '') : undefined
    if (volume === undefined) allBound = false
    else if (!isAccessibleFromNode(volume, node)) {
      // The claim may have been bound on behalf of another Pod, on a different node.
      const error = `pv "${volume.metadata.name}" node affinity doesn't match node "${nodeName}": no matching NodeSelectorTerms`
      return { error }
    }
  }
  return { allBound }
}

/** A provisioner or an administrator removes the annotation to make the scheduler select a node again. */
function* wasSelectedNodeReset(annotatedClaim: PersistentVolumeClaim, node: string): Task<boolean> {
  const claim = yield* getCached(PERSISTENT_VOLUME_CLAIMS, objectKey(annotatedClaim))
  if (claim === undefined) return false
  const isCacheStale =
    Number(claim.metadata.resourceVersion) < Number(annotatedClaim.metadata.resourceVersion)
  return !isCacheStale && claim.metadata.annotations?.[SELECTED_NODE] !== node
}

/** Sets only the volume's side of the binding. The PersistentVolume controller completes it. */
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

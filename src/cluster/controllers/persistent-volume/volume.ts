// Updates a volume's phase, and reclaims the volume when its claim is gone. Models syncVolume and reclaimVolume of
// pv_controller.go.

import type { Task } from '../../../simulator/task.ts'
import type { PersistentVolume } from '../../api/volumes/objects.ts'
import {
  BOUND_BY_CONTROLLER,
  PERSISTENT_VOLUME_CLAIMS,
  PERSISTENT_VOLUMES,
  PROVISIONED_BY,
} from '../../api/volumes/objects.ts'
import { api, failedWith, recordEvent } from '../../client/index.ts'
import type { SyncResult } from '../shared/controller.ts'
import { cache, explain } from '../shared/effects.ts'
import { recycle } from './recycle.ts'
import { setVolumePhase, toSyncResult } from './writes.ts'

export function* syncVolume(name: string): Task<SyncResult> {
  const volume = yield* cache.get(PERSISTENT_VOLUMES, name)
  if (volume === undefined) return undefined
  const { claimRef } = volume.spec
  if (claimRef === undefined || (claimRef.uid ?? '') === '') {
    if (volume.status.phase !== 'Available') yield* explain({ action: 'offer-volume', volume: name })
    return toSyncResult(yield* setVolumePhase(volume, 'Available'))
  }
  const key = `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`
  let claim = yield* cache.get(PERSISTENT_VOLUME_CLAIMS, key)
  const isReleasedOrFailed = volume.status.phase === 'Released' || volume.status.phase === 'Failed'
  if (claim?.metadata.uid !== claimRef.uid && !isReleasedOrFailed) {
    // Confirm with the apiserver, because the cache may be stale.
    const fresh = yield* api.get(PERSISTENT_VOLUME_CLAIMS, claimRef.namespace ?? '', claimRef.name ?? '')
    if (!fresh.ok && !failedWith(fresh, 'NotFound')) return toSyncResult(fresh)
    claim = fresh.ok ? fresh.object : undefined
  }
  if (claim?.metadata.uid !== claimRef.uid) return yield* reclaimVolume(volume, key)
  const { volumeName = '' } = claim?.spec ?? {}
  // `syncClaim` completes the binding.
  if (volumeName === '') return undefined
  if (volumeName === name) return toSyncResult(yield* setVolumePhase(volume, 'Bound'))
  return yield* unbind(volume, volumeName)
}

function* reclaimVolume(volume: PersistentVolume, key: string): Task<SyncResult> {
  const { name } = volume.metadata
  const { persistentVolumeReclaimPolicy: policy = 'Retain' } = volume.spec
  let released = volume
  if (volume.status.phase !== 'Released' && volume.status.phase !== 'Failed') {
    yield* explain({ action: 'release-volume', claim: key, volume: name, policy })
    const result = yield* setVolumePhase(volume, 'Released')
    if (!result.ok) return toSyncResult(result)
    released = result.object
  }
  if (policy === 'Recycle') return yield* recycle(released)
  if (policy !== 'Delete' || isDeletedExternally(volume) || volume.metadata.deletionTimestamp !== undefined)
    return undefined
  const deleteError = getDeleterError(volume)
  if (deleteError === null) {
    yield* explain({ action: 'delete-volume', volume: name })
    return toSyncResult(yield* api.delete(PERSISTENT_VOLUMES, null, name))
  }
  if (released.status.phase === 'Failed') return undefined
  const statusResult = yield* setVolumePhase(released, 'Failed', deleteError)
  if (statusResult.ok)
    yield* recordEvent({
      object: volume,
      type: 'Warning',
      reason: 'VolumeFailedDelete',
      message: deleteError,
    })
  return toSyncResult(statusResult)
}

/** True if the volume's provisioner has to delete it. */
const isDeletedExternally = ({ metadata, spec }: PersistentVolume): boolean =>
  metadata.annotations?.[PROVISIONED_BY] !== undefined || spec.csi !== undefined

/**
 * The built-in deleter supports only hostPath volumes under /tmp. Returns null for those, and an error
 * message otherwise.
 */
function getDeleterError({ metadata, spec: { hostPath } }: PersistentVolume): string | null {
  if (hostPath === undefined)
    return `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`
  return /^\/tmp\/.+/.test(hostPath.path)
    ? null
    : `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`
}

/**
 * Unbinds a volume whose claim is bound to a different volume. If a user pre-bound it, the `claimRef` is kept
 * without its UID.
 */
function* unbind(volume: PersistentVolume, otherVolumeName: string): Task<SyncResult> {
  const { name, annotations = {} } = volume.metadata
  yield* explain({ action: 'unbind-volume', volume: name, other: otherVolumeName })
  const { [BOUND_BY_CONTROLLER]: byController, ...otherAnnotations } = annotations
  const { claimRef, ...spec } = volume.spec
  const { uid: _uid, ...preBoundRef } = claimRef ?? {}
  const unboundVolume = {
    ...volume,
    metadata: { ...volume.metadata, annotations: otherAnnotations },
    spec: byController === undefined ? { ...spec, claimRef: preBoundRef } : spec,
  }
  return toSyncResult(yield* api.update(PERSISTENT_VOLUMES, unboundVolume))
}

// The updates that the claim and volume syncs share. Models bind and the update methods in pv_controller.go.
// An update fails with a conflict if the cached object is stale, so two claims can't take the same volume.

import { formatTime } from '../../../linux/encodings/time.ts'
import { deepEqual, shallowMerge } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { ClaimStatus, PersistentVolume, PersistentVolumeClaim } from '../../api/volumes/objects.ts'
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  isVolumeBoundToClaim,
  PERSISTENT_VOLUME_CLAIMS,
  PERSISTENT_VOLUMES,
} from '../../api/volumes/objects.ts'
import type { ApiResult } from '../../client/index.ts'
import { api, failedWith } from '../../client/index.ts'
import type { SyncResult } from '../shared/controller.ts'
import { wallClock } from '../shared/effects.ts'

/** Treats NotFound as success, because a deleted object needs no update. */
export const toSyncResult = (result: ApiResult<unknown>): SyncResult =>
  result.ok || failedWith(result, 'NotFound')
    ? undefined
    : { error: result.status.message ?? 'update failed' }

export function withAnnotations<T extends PersistentVolume | PersistentVolumeClaim>(
  object: T,
  annotations: Readonly<Record<string, string>>,
): T {
  const { metadata } = object
  return shallowMerge(object, {
    metadata: shallowMerge(metadata, { annotations: { ...metadata.annotations, ...annotations } }),
  } as Partial<T>)
}

export function* updateVolumePhase(
  volume: PersistentVolume,
  phase: string,
  message?: string,
): Task<ApiResult<PersistentVolume>> {
  if (volume.status.phase === phase) return { ok: true, object: volume }
  const status = {
    phase,
    lastPhaseTransitionTime: formatTime(yield* wallClock()),
    ...(message === undefined ? {} : { message }),
  }
  return yield* api.updateStatus(PERSISTENT_VOLUMES, { ...volume, status })
}

/** @param volume the volume that the claim is bound to, or null */
export function* updateClaimStatus(
  claim: PersistentVolumeClaim,
  phase: string,
  volume: PersistentVolume | null,
): Task<ApiResult<PersistentVolumeClaim>> {
  const status = computeClaimStatus(claim.status, phase, volume)
  if (status === claim.status) return { ok: true, object: claim }
  return yield* api.updateStatus(PERSISTENT_VOLUME_CLAIMS, { ...claim, status })
}

/** Returns `current` itself if it is up to date. */
function computeClaimStatus(
  current: ClaimStatus,
  phase: string,
  volume: PersistentVolume | null,
): ClaimStatus {
  if (volume === null) return current.phase === phase ? current : { phase }
  const { accessModes = [], capacity = {} } = volume.spec
  if (current.phase !== phase) return { phase, accessModes, capacity }
  // The capacity is copied only on binding, because during an expansion the volume grows before its file
  // system does.
  return deepEqual(current.accessModes, accessModes) ? current : { ...current, accessModes }
}

/**
 * Binds a volume and a claim to each other. The API has no transactions, so this takes four updates, and each
 * is skipped if an interrupted sync already made it. The volume comes first, because its `claimRef` excludes
 * other claims and leads the next sync back to the same volume.
 */
export function* bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Task<SyncResult> {
  const volumeResult = yield* bindVolumeToClaim(volume, claim)
  if (!volumeResult.ok) return toSyncResult(volumeResult)
  const phaseResult = yield* updateVolumePhase(volumeResult.object, 'Bound')
  if (!phaseResult.ok) return toSyncResult(phaseResult)
  const claimResult = yield* bindClaimToVolume(claim, volume.metadata.name)
  if (!claimResult.ok) return toSyncResult(claimResult)
  return toSyncResult(yield* updateClaimStatus(claimResult.object, 'Bound', volume))
}

function* bindClaimToVolume(
  claim: PersistentVolumeClaim,
  volumeName: string,
): Task<ApiResult<PersistentVolumeClaim>> {
  const namesVolume = claim.spec.volumeName === volumeName
  if (namesVolume && claim.metadata.annotations?.[BIND_COMPLETED] !== undefined)
    return { ok: true, object: claim }
  const controllerAnnotation = namesVolume ? {} : { [BOUND_BY_CONTROLLER]: 'yes' }
  const claimWithVolume = shallowMerge(claim, { spec: shallowMerge(claim.spec, { volumeName }) })
  return yield* api.update(
    PERSISTENT_VOLUME_CLAIMS,
    withAnnotations(claimWithVolume, { ...controllerAnnotation, [BIND_COMPLETED]: 'yes' }),
  )
}

function* bindVolumeToClaim(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): Task<ApiResult<PersistentVolume>> {
  const { namespace, name, uid, resourceVersion } = claim.metadata
  const { claimRef } = volume.spec
  if (claimRef?.uid === uid) return { ok: true, object: volume }
  const reference = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace, name, uid, resourceVersion }
  const volumeWithClaim = shallowMerge(volume, { spec: shallowMerge(volume.spec, { claimRef: reference }) })
  // Don't annotate a volume that the user pre-bound, so that unbinding preserves the reservation.
  const updatedVolume = isVolumeBoundToClaim(volume, claim)
    ? volumeWithClaim
    : withAnnotations(volumeWithClaim, { [BOUND_BY_CONTROLLER]: 'yes' })
  return yield* api.update(PERSISTENT_VOLUMES, updatedVolume)
}

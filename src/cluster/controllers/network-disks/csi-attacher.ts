// Attaches the disk of each VolumeAttachment, and detaches it before the object is deleted. Models
// kubernetes-csi/external-attacher, with one generic cloud driver standing in for all CSI drivers. The cloud
// provider needs no cooperation from the node, and refuses to attach a single-node disk to a second node.
// Omits the PersistentVolume finalizer and per-node attach limits.

import type { Task } from '../../../simulator/task.ts'
import type { VolumeAttachment } from '../../api/volumes/disks.ts'
import { isMultiAttachAllowed, VOLUME_ATTACHMENTS } from '../../api/volumes/disks.ts'
import { PERSISTENT_VOLUMES } from '../../api/volumes/objects.ts'
import type { ApiResult } from '../../client/index.ts'
import { api, failedWith, sleep } from '../../client/index.ts'
import type { Controller, SyncResult } from '../shared/controller.ts'
import { cache, explain } from '../shared/effects.ts'

/** The time that the cloud takes to attach or detach a disk. */
const OPERATION_MICROS = 3_000_000

const NOTHING_TO_UPDATE: ApiResult<null> = Object.freeze({ ok: true, object: null })

const volumeOf = ({ spec }: VolumeAttachment): string => spec.source.persistentVolumeName ?? ''
const finalizerOf = ({ spec }: VolumeAttachment): string =>
  `external-attacher/${spec.attacher.replace(/[^a-zA-Z0-9-]/g, '-')}`
const hasAttacherFinalizer = (attachment: VolumeAttachment): boolean =>
  attachment.metadata.finalizers?.includes(finalizerOf(attachment)) === true
const isBeingDeleted = ({ metadata }: VolumeAttachment): boolean => metadata.deletionTimestamp !== undefined
const isAttached = ({ status }: VolumeAttachment): boolean => status?.attached === true

/** The queue key is the volume name, so that one worker handles all attachments of a disk. */
export const csiAttacher: Pick<Controller, 'onChange' | 'sync'> = {
  onChange({ object }, tools) {
    const volume = volumeOf(object as VolumeAttachment)
    if (volume !== '') tools.enqueue(volume)
  },
  *sync(volume) {
    const attachments = (yield* cache.list(VOLUME_ATTACHMENTS)).filter(
      (candidate) => volumeOf(candidate) === volume,
    )
    let outcome: SyncResult
    for (const attachment of attachments) {
      const isDone = isBeingDeleted(attachment) ? !hasAttacherFinalizer(attachment) : isAttached(attachment)
      if (isDone) continue
      const result = isBeingDeleted(attachment) ? yield* detach(attachment) : yield* attach(attachment)
      if (!result.ok && !failedWith(result, 'NotFound'))
        outcome = { error: result.status.message ?? 'failed' }
    }
    return outcome
  },
}

function* attach(attachment: VolumeAttachment): Task<ApiResult<unknown>> {
  const { metadata, spec } = attachment
  yield* explain({ action: 'attach-disk', volume: volumeOf(attachment), node: spec.nodeName })
  // Add the finalizer first, so that the object can't disappear while the disk is attached. The update
  // triggers the next sync.
  if (!hasAttacherFinalizer(attachment))
    return yield* setFinalizers(attachment, [...(metadata.finalizers ?? []), finalizerOf(attachment)])
  yield* sleep(OPERATION_MICROS)
  // Bypass the cache, because a real cloud always knows the current attachments.
  const listResult = yield* api.list(VOLUME_ATTACHMENTS, null)
  if (!listResult.ok) return listResult
  const current = listResult.object.items.find((candidate) => candidate.metadata.uid === metadata.uid)
  if (current === undefined || isBeingDeleted(current) || isAttached(current)) return NOTHING_TO_UPDATE
  const message = yield* getAttachError(current, listResult.object.items)
  if (message === current.status?.attachError?.message) return NOTHING_TO_UPDATE
  const status = message === null ? { attached: true } : { attached: false, attachError: { message } }
  return yield* api.updateStatus(VOLUME_ATTACHMENTS, { ...current, status })
}

function* getAttachError(
  current: VolumeAttachment,
  attachments: readonly VolumeAttachment[],
): Task<string | null> {
  const name = volumeOf(current)
  const volume = yield* cache.get(PERSISTENT_VOLUMES, name)
  if (volume === undefined) return `persistentvolume "${name}" not found`
  const conflicting = attachments.find(
    (other) => volumeOf(other) === name && other.spec.nodeName !== current.spec.nodeName && isAttached(other),
  )
  return conflicting === undefined || isMultiAttachAllowed(volume)
    ? null
    : `rpc error: code = FailedPrecondition desc = the disk is attached to ${conflicting.spec.nodeName}`
}

function* detach(attachment: VolumeAttachment): Task<ApiResult<unknown>> {
  yield* explain({ action: 'detach-disk', volume: volumeOf(attachment), node: attachment.spec.nodeName })
  yield* sleep(OPERATION_MICROS)
  const remainingFinalizers =
    attachment.metadata.finalizers?.filter((finalizer) => finalizer !== finalizerOf(attachment)) ?? []
  return yield* setFinalizers(attachment, remainingFinalizers)
}

const setFinalizers = (
  attachment: VolumeAttachment,
  finalizers: readonly string[],
): Task<ApiResult<unknown>> =>
  api.update(VOLUME_ATTACHMENTS, { ...attachment, metadata: { ...attachment.metadata, finalizers } })

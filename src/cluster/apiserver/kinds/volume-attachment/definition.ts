// VolumeAttachment. Models kubernetes/pkg/registry/storage/volumeattachment and its printer.

import { shallowMerge } from '../../../../simulator/json.ts'
import { resourceRef } from '../../../api/resources.ts'
import type { VolumeAttachment } from '../../../api/volumes/disks.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, orNone, textColumn } from '../shared/columns.ts'

const VOLUME_ATTACHMENTS = resourceRef<VolumeAttachment>(
  'storage.k8s.io',
  'volumeattachments',
  'VolumeAttachment',
  false,
)

export const volumeAttachmentKind = defineKind(VOLUME_ATTACHMENTS, {
  subresources: ['status'],
  hasLazyValidation: true,
  columns: [
    NAME_COLUMN,
    textColumn('Attacher'),
    textColumn('PV'),
    textColumn('Node'),
    textColumn('Attached'),
    AGE_COLUMN,
  ],
  prepareForCreate: (object) => shallowMerge(object, { status: { attached: false } }),
  prepareForUpdate: (object, old) =>
    old.status === undefined ? object : shallowMerge(object, { status: old.status }),
  prepareForStatusUpdate: (object, old) =>
    object.status === undefined ? old : shallowMerge(old, { status: object.status }),
  row: (object, now) => [
    object.metadata.name,
    object.spec.attacher,
    orNone(object.spec.source.persistentVolumeName),
    object.spec.nodeName,
    String(object.status?.attached ?? false),
    ageOf(object, now),
  ],
})

// Validates VolumeAttachments. Models kubernetes/pkg/apis/storage/validation.

import { isDNS1123Subdomain } from '../../../api/formats/name-formats.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import { FieldPath, required } from '../../../api/schema/field-errors.ts'
import type { VolumeAttachment } from '../../../api/volumes/disks.ts'
import { validateDriverName } from '../../pod-spec/storage-sources.ts'
import { validateFormat, validateFormatIfSet } from '../../strategy/field-validators.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { SPEC } from '../../strategy/kind-definition.ts'
import { validateImmutableFields } from '../../strategy/object-meta.ts'

function validateVolumeAttachment(object: VolumeAttachment, old?: VolumeAttachment): readonly FieldError[] {
  const {
    attacher,
    nodeName,
    source: { persistentVolumeName: name, inlineVolumeSpec: inline } = {},
  } = object.spec ?? {}
  const hasBothOrNeither = (name === undefined) === (inline === undefined)
  const sourcePath = SPEC.child('source')
  return [
    ...validateDriverName(attacher, SPEC.child('attacher')),
    ...(hasBothOrNeither
      ? [required(sourcePath, 'must specify exactly one of inlineVolumeSpec and persistentVolumeName')]
      : []),
    ...validateFormatIfSet(name, isDNS1123Subdomain, sourcePath.child('persistentVolumeName')),
    ...validateFormat(nodeName, isDNS1123Subdomain, SPEC.child('nodeName')),
    ...validateImmutableFields(object, old, ['spec'], FieldPath.EMPTY),
  ]
}

export const volumeAttachmentValidation: Partial<KindValidation<VolumeAttachment>> = {
  validate: validateVolumeAttachment,
  validateUpdate: validateVolumeAttachment,
}

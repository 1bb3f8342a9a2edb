// StorageClass names the provisioner that creates volumes for claims, and holds its parameters. Models
// kubernetes/pkg/registry/storage/storageclass and its printer.

import { isDefaultClass, STORAGE_CLASSES } from '../../../api/volumes/objects.ts'
import { fillDefaults } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import { storageClassValidation } from './validation.ts'

export const storageClassKind = defineKind(STORAGE_CLASSES, {
  shortNames: ['sc'],
  columns: [
    NAME_COLUMN,
    textColumn('Provisioner'),
    textColumn('ReclaimPolicy'),
    textColumn('VolumeBindingMode'),
    textColumn('AllowVolumeExpansion'),
    AGE_COLUMN,
  ],
  applyDefaults: (storageClass) =>
    fillDefaults(storageClass, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  ...storageClassValidation,
  row: (storageClass, now) => [
    `${storageClass.metadata.name}${isDefaultClass(storageClass) ? ' (default)' : ''}`,
    storageClass.provisioner,
    storageClass.reclaimPolicy ?? '',
    storageClass.volumeBindingMode ?? '',
    String(storageClass.allowVolumeExpansion ?? false),
    ageOf(storageClass, now),
  ],
})

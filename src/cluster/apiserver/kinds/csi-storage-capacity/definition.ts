// CSIStorageCapacity. Models kubernetes/pkg/registry/storage/csistoragecapacity and its printer.

import type * as storageV1 from 'kubernetes-types/storage/v1'
import type { NamespacedMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { NAME_COLUMN, textColumn } from '../shared/columns.ts'
import type { ContentFields } from '../shared/content-fields.ts'

export interface CSIStorageCapacity
  extends StoredObject<'storage.k8s.io/v1', 'CSIStorageCapacity', NamespacedMeta>,
    ContentFields<storageV1.CSIStorageCapacity> {}

const CSI_STORAGE_CAPACITIES = resourceRef<CSIStorageCapacity>(
  'storage.k8s.io',
  'csistoragecapacities',
  'CSIStorageCapacity',
)

export const csiStorageCapacityKind = defineKind(CSI_STORAGE_CAPACITIES, {
  hasLazyValidation: true,
  columns: [NAME_COLUMN, textColumn('StorageClass'), textColumn('Capacity')],
  row: ({ metadata, storageClassName, capacity }) => [
    metadata.name,
    storageClassName,
    capacity === undefined ? '<unset>' : String(capacity),
  ],
})

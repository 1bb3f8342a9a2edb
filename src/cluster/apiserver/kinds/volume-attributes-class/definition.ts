// VolumeAttributesClass. Models kubernetes/pkg/registry/storage/volumeattributesclass and its printer.

import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface VolumeAttributesClass
  extends StoredObject<'storage.k8s.io/v1', 'VolumeAttributesClass', ObjectMeta> {
  readonly driverName: string
  readonly parameters?: Readonly<Record<string, string>>
}

const VOLUME_ATTRIBUTES_CLASSES = resourceRef<VolumeAttributesClass>(
  'storage.k8s.io',
  'volumeattributesclasses',
  'VolumeAttributesClass',
  false,
)

export const volumeAttributesClassKind = defineKind(VOLUME_ATTRIBUTES_CLASSES, {
  shortNames: ['vac'],
  hasLazyValidation: true,
  columns: [NAME_COLUMN, textColumn('DriverName'), AGE_COLUMN],
  row: (object, now) => [object.metadata.name, object.driverName, ageOf(object, now)],
})

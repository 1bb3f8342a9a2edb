// CSINode. Models kubernetes/pkg/registry/storage/csinode and its printer.

import type * as storageV1 from 'kubernetes-types/storage/v1'
import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, integerColumn, NAME_COLUMN } from '../shared/columns.ts'
import type { ContentFields } from '../shared/content-fields.ts'

export interface CSINode
  extends StoredObject<'storage.k8s.io/v1', 'CSINode', ObjectMeta>,
    ContentFields<storageV1.CSINode> {}

const CSI_NODES = resourceRef<CSINode>('storage.k8s.io', 'csinodes', 'CSINode', false)

export const csiNodeKind = defineKind(CSI_NODES, {
  hasLazyValidation: true,
  columns: [NAME_COLUMN, integerColumn('Drivers'), AGE_COLUMN],
  applyDefaults: (object) =>
    withField(object, 'spec', fillDefaults(object.spec ?? { drivers: [] }, { drivers: [] })),
  row: (object, now) => [object.metadata.name, object.spec.drivers.length, ageOf(object, now)],
})

// RuntimeClass. Models kubernetes/pkg/registry/node/runtimeclass and its printer.

import type * as nodeV1 from 'kubernetes-types/node/v1'
import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { AGE_COLUMN, ageOf, NAME_COLUMN, textColumn } from '../shared/columns.ts'
import type { ContentFields } from '../shared/content-fields.ts'

export interface RuntimeClass
  extends StoredObject<'node.k8s.io/v1', 'RuntimeClass', ObjectMeta>,
    ContentFields<nodeV1.RuntimeClass> {}

const RUNTIME_CLASSES = resourceRef<RuntimeClass>('node.k8s.io', 'runtimeclasses', 'RuntimeClass', false)

export const runtimeClassKind = defineKind(RUNTIME_CLASSES, {
  hasLazyValidation: true,
  columns: [NAME_COLUMN, textColumn('Handler'), AGE_COLUMN],
  row: (object, now) => [object.metadata.name, object.handler, ageOf(object, now)],
})

// ComponentStatus, which `kubectl get cs` reads. These objects are not stored: the apiserver checks the
// components on each request.
import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { NAME_COLUMN, textColumn } from '../shared/columns.ts'

export interface ComponentStatus extends StoredObject<'v1', 'ComponentStatus', ObjectMeta> {
  readonly conditions: readonly {
    readonly type: 'Healthy'
    readonly status: 'True' | 'False'
    readonly message?: string
    readonly error?: string
  }[]
}

export const componentStatusKind = defineKind(
  resourceRef<ComponentStatus>('', 'componentstatuses', 'ComponentStatus', false),
  {
    deprecationWarning: 'v1 ComponentStatus is deprecated in v1.19+',
    shortNames: ['cs'],
    columns: [NAME_COLUMN, textColumn('Status'), textColumn('Message'), textColumn('Error')],
    row: ({ metadata, conditions: [condition] }) => [
      metadata.name,
      condition?.status === 'True' ? 'Healthy' : 'Unhealthy',
      condition?.message ?? '',
      condition?.error ?? '',
    ],
  },
)

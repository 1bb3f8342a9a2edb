// The type of PriorityClasses.

import type { ObjectMeta, StoredObject } from '../../../api/objects.ts'

export interface PriorityClass extends StoredObject<'scheduling.k8s.io/v1', 'PriorityClass', ObjectMeta> {
  readonly value: number
  readonly globalDefault?: boolean
  readonly description?: string
  readonly preemptionPolicy?: string
}

// The type of IngressClasses.

import type * as networkingV1 from 'kubernetes-types/networking/v1'
import type { Immutable, ObjectMeta, StoredObject } from '../../../api/objects.ts'

export interface IngressClass extends StoredObject<'networking.k8s.io/v1', 'IngressClass', ObjectMeta> {
  readonly spec: Immutable<networkingV1.IngressClassSpec>
}

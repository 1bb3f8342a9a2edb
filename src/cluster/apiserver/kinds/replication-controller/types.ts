// The type of ReplicationControllers.

import type * as coreV1 from 'kubernetes-types/core/v1'
import type { Immutable, PodTemplateSpec, StoredObject } from '../../../api/objects.ts'

interface ReplicationControllerSpec extends Omit<Immutable<coreV1.ReplicationControllerSpec>, 'template'> {
  readonly template: PodTemplateSpec
}

export interface ReplicationController extends StoredObject<'v1', 'ReplicationController'> {
  readonly spec: ReplicationControllerSpec
  readonly status: Immutable<coreV1.ReplicationControllerStatus>
}

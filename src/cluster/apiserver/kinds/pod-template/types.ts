// The type of PodTemplates.

import type { NamespacedMeta, PodTemplateSpec, StoredObject } from '../../../api/objects.ts'

export interface PodTemplate extends StoredObject<'v1', 'PodTemplate', NamespacedMeta> {
  readonly template: PodTemplateSpec
}

// The interface of workloads for this folder: an object that selects its own objects by their labels.

import type { KubeObject } from '../../api/objects.ts'
import type { Selecting } from '../../api/selectors/label-selector.ts'

export interface Workload extends KubeObject, Selecting {
  readonly spec: Selecting['spec'] & { readonly minReadySeconds?: number }
}

// PodMetrics and NodeMetrics, which `kubectl top` reads. These objects are not stored: the apiserver queries
// the kubelets on each request. Models metrics.k8s.io/v1beta1.
import type { StoredObject } from '../../../api/objects.ts'
import { resourceRef } from '../../../api/resources.ts'
import { defineKind } from '../../strategy/kind-definition.ts'
import { NAME_COLUMN, textColumn } from '../shared/columns.ts'

interface ResourceUsage {
  readonly cpu: string
  readonly memory: string
}

interface Measurement {
  readonly timestamp: string
  /** The duration over which the usage was measured. */
  readonly window: string
}

export interface NodeMetrics extends StoredObject<'metrics.k8s.io/v1beta1', 'NodeMetrics'>, Measurement {
  readonly usage: ResourceUsage
}

export interface PodMetrics extends StoredObject<'metrics.k8s.io/v1beta1', 'PodMetrics'>, Measurement {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[]
}

const GROUP = 'metrics.k8s.io'
const COLUMNS = [NAME_COLUMN, textColumn('CPU'), textColumn('Memory'), textColumn('Window')]

export const nodeMetricsKind = defineKind(
  resourceRef<NodeMetrics>(GROUP, 'nodes', 'NodeMetrics', false, 'v1beta1'),
  {
    singular: '',
    typeName: '',
    columns: COLUMNS,
    row: ({ metadata, usage, window }) => [metadata.name, usage.cpu, usage.memory, window],
  },
)

export const podMetricsKind = defineKind(
  resourceRef<PodMetrics>(GROUP, 'pods', 'PodMetrics', true, 'v1beta1'),
  {
    singular: '',
    typeName: '',
    columns: COLUMNS,
    row: ({ metadata, containers, window }) => [
      metadata.name,
      containers.map(({ usage }) => usage.cpu).join(','),
      containers.map(({ usage }) => usage.memory).join(','),
      window,
    ],
  },
)

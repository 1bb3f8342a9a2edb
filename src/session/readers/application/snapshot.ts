// What the parts of the application's view read: the cluster now, and as it was a moment ago.

import type { Pod } from '../../../cluster/api/objects.ts'
import { registryKeyOf } from '../../projections/facts.ts'
import type { PodView } from '../../projections/stage-view.ts'
import type { Cluster } from '../diagnosis/cluster.ts'
import type { ClusterView } from '../diagnosis/cluster-view.ts'
import type { Owner, Template } from './owners.ts'

export interface Snapshot {
  readonly cluster: Cluster
  /** What differs from this is recent. */
  readonly before: Pick<ClusterView, 'stage'>
  /** The objects that the cluster was installed with, or that a lesson has prepared. */
  readonly installed: ClusterView['objects']
}

/** A workload with its Pods. */
export interface Members {
  readonly owner: Owner
  /** Undefined: it is deleted, and so are its Pods. */
  readonly template: Template | undefined
  /** Those on the stage, and those that have gone recently. */
  readonly pods: readonly PodView[]
  /** The objects of those that are recorded. */
  readonly recorded: readonly Pod[]
}

const exists = (objects: ClusterView['objects'], key: string): boolean =>
  objects.get(registryKeyOf(key))?.op === 'put'

/** False for the cluster's own workloads and Services. What the reader puts into kube-system is drawn. */
export const isReaders = ({ installed }: Snapshot, key: string): boolean =>
  key !== 'services/default/kubernetes' && !(key.split('/')[1]?.startsWith('kube-') && exists(installed, key))

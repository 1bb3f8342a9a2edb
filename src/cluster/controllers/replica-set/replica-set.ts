// Maintains the desired number of Pods for each ReplicaSet. Models pkg/controller/replicaset/replica_set.go
// and pkg/controller/replication, which wraps it. Omits the informer consistency checks, which are still
// alpha.

import type { ReplicaSetLike } from '../../api/groups/apps.ts'
import { REPLICATION_CONTROLLERS } from '../../api/groups/apps.ts'
import type { Pod } from '../../api/objects.ts'
import type { ResourceRef } from '../../api/resources.ts'
import { PODS, REPLICA_SETS } from '../../api/resources.ts'
import type { Controller } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { onPodChange, onWorkloadChange, splitPodReplacement, workloadInformer } from '../workload/owners.ts'
import { syncReplicaSet } from './sync-replica-set.ts'
import { tallyPod } from './tally.ts'

const createReplicaController = (
  ref: ResourceRef<ReplicaSetLike>,
  names: Pick<Controller, 'name' | 'serviceAccount' | 'component'>,
): Controller => ({
  ...names,
  workers: 5,
  informers: [workloadInformer(ref), podInformer],
  onChange(change, tools) {
    if (change.ref !== PODS) return onWorkloadChange(change, tools)
    if (change.previous !== undefined) tallyPod(tools.memory, ref.kind, change.previous as Pod, -1)
    if (change.type !== 'delete') tallyPod(tools.memory, ref.kind, change.object as Pod, 1)
    for (const podChange of splitPodReplacement(change)) onPodChange(ref, podChange, tools)
  },
  sync: (key) => syncReplicaSet(ref, key),
})

export const replicaSetController = createReplicaController(REPLICA_SETS, {
  name: 'replicaset-controller',
  serviceAccount: 'replicaset-controller',
  component: 'replicaset-controller',
})

export const replicationController = createReplicaController(REPLICATION_CONTROLLERS, {
  name: 'replicationcontroller-controller',
  serviceAccount: 'replication-controller',
  component: 'replication-controller',
})

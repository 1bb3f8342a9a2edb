// The StatefulSet controller, which manages ordered Pods with stable names. Models
// pkg/controller/statefulset.

import { STATEFUL_SETS } from '../../api/groups/apps.ts'
import { objectKey } from '../../api/objects.ts'
import { PODS } from '../../api/resources.ts'
import { PERSISTENT_VOLUME_CLAIMS } from '../../api/volumes/objects.ts'
import type { Controller } from '../shared/controller.ts'
import { podInformer } from '../shared/informers.ts'
import { lazySync } from '../shared/lazy.ts'
import { onPodChange, onWorkloadChange, splitPodReplacement, workloadInformer } from '../workload/owners.ts'
import { revisionInformer } from '../workload/revisions.ts'
import { isClaimOf } from './claims.ts'

export const statefulSetController: Controller = {
  name: 'statefulset-controller',
  serviceAccount: 'statefulset-controller',
  component: 'statefulset-controller',
  workers: 5,
  informers: [
    workloadInformer(STATEFUL_SETS),
    revisionInformer,
    podInformer,
    { ref: PERSISTENT_VOLUME_CLAIMS },
  ],
  // ControllerRevisions are omitted because only this controller writes them.
  subscribesTo: [STATEFUL_SETS, PODS, PERSISTENT_VOLUME_CLAIMS],
  onChange(change, tools) {
    if (change.ref === STATEFUL_SETS) onWorkloadChange(change, tools)
    else if (change.ref === PODS)
      for (const podChange of splitPodReplacement(change)) onPodChange(STATEFUL_SETS, podChange, tools)
    // Upstream notices a deleted claim slightly later, when the scheduler reports it in the Pod's status.
    else if (change.type === 'delete')
      for (const set of tools.list(STATEFUL_SETS))
        if (isClaimOf(set, change.object)) tools.enqueue(objectKey(set))
  },
  sync: lazySync('syncStatefulSet'),
}

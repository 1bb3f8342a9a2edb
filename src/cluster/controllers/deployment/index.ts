// Rolls out Deployments through ReplicaSets. Models pkg/controller/deployment/deployment_controller.go. Omits
// Pod replacement policies and the deprecated rollback annotation (kubectl rolls back by restoring the old
// template).
import type { Pod } from '../../api/objects.ts'
import { buildObjectKey, objectKey } from '../../api/objects.ts'
import { getControllerOf } from '../../api/owner-references.ts'
import { DEPLOYMENTS, REPLICA_SETS } from '../../api/resources.ts'
import type { Change, ChangeTools, Controller } from '../shared/controller.ts'
import { deploymentInformer, podInformer, replicaSetInformer } from '../shared/informers.ts'
import { labelsOrControllerChanged } from '../workload/claim.ts'
import { enqueueAdopters, resolveControllerRef } from '../workload/owners.ts'
import { isRecreate } from './replica-counts.ts'
import { syncDeployment } from './sync-deployment.ts'

export const deploymentController: Controller = {
  name: 'deployment-controller',
  serviceAccount: 'deployment-controller',
  component: 'deployment-controller',
  workers: 5,
  // As upstream. The delay doubles from 5 ms, so the last retry waits 82 s.
  maxRetries: 15,
  informers: [deploymentInformer, replicaSetInformer, podInformer],
  onChange(change, tools) {
    if (change.ref === DEPLOYMENTS) tools.enqueue(objectKey(change.object))
    else if (change.ref === REPLICA_SETS) onReplicaSetChange(change, tools)
    else if (change.type === 'delete') onPodDelete(change.object as Pod, tools)
  },
  sync: (key) => syncDeployment(key),
}

function onReplicaSetChange({ type, object, previous }: Change, tools: ChangeTools): void {
  const owner = resolveControllerRef(DEPLOYMENTS, object, tools)
  const ownerMayHaveChanged = labelsOrControllerChanged(previous, object)
  if (ownerMayHaveChanged && previous !== undefined) {
    const oldOwner = resolveControllerRef(DEPLOYMENTS, previous, tools)
    if (oldOwner !== undefined && oldOwner !== owner) tools.enqueue(objectKey(oldOwner))
  }
  if (owner !== undefined) tools.enqueue(objectKey(owner))
  if (getControllerOf(object) === undefined && type !== 'delete' && ownerMayHaveChanged)
    enqueueAdopters(DEPLOYMENTS, object, tools)
}

/**
 * The Recreate strategy waits for the last old Pod to be deleted, so the deletion itself must trigger a sync.
 */
function onPodDelete(pod: Pod, tools: ChangeTools): void {
  const reference = getControllerOf(pod)
  if (reference?.kind !== 'ReplicaSet') return
  const replicaSet = tools.get(REPLICA_SETS, buildObjectKey(pod.metadata.namespace, reference.name))
  const deployment =
    replicaSet === undefined ? undefined : resolveControllerRef(DEPLOYMENTS, replicaSet, tools)
  if (deployment !== undefined && isRecreate(deployment)) tools.enqueue(objectKey(deployment))
}

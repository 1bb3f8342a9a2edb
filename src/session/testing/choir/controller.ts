// The controller for Choir, a test-only workload kind that resembles a ReplicaSet (see `kind.ts`). It follows
// the conventions of src/cluster/controllers/.
import { PODS } from '../../../cluster/api/resources.ts'
import type { Controller, SyncResult } from '../../../cluster/controllers/shared/controller.ts'
import { cache, expectations, explain } from '../../../cluster/controllers/shared/effects.ts'
import { podInformer } from '../../../cluster/controllers/shared/informers.ts'
import { isActive, isReady } from '../../../cluster/controllers/shared/pod-state.ts'
import { claimPods } from '../../../cluster/controllers/workload/claim.ts'
import {
  onPodChange,
  onWorkloadChange,
  splitPodReplacement,
  workloadInformer,
} from '../../../cluster/controllers/workload/owners.ts'
import { createPods, deletePods, podFromTemplate } from '../../../cluster/controllers/workload/pods.ts'
import { writeStatus } from '../../../cluster/controllers/workload/status.ts'
import type { Task } from '../../../simulator/task.ts'
import { CHOIRS } from './kind.ts'

export const choirController: Controller = {
  name: 'choir-controller',
  serviceAccount: 'choir-controller',
  component: 'choir-controller',
  workers: 1,
  informers: [workloadInformer(CHOIRS), podInformer],
  onChange(change, tools) {
    if (change.ref !== PODS) return onWorkloadChange(change, tools)
    for (const podChange of splitPodReplacement(change)) onPodChange(CHOIRS, podChange, tools)
  },
  sync: syncChoir,
}

function* syncChoir(key: string): Task<SyncResult> {
  const choir = yield* cache.get(CHOIRS, key)
  if (choir === undefined) return undefined
  const satisfied = yield* expectations.satisfied(key)
  const { claimed, error } = yield* claimPods(CHOIRS, choir)
  if (error !== null) return { error }
  const pods = claimed.filter(isActive)
  const counts = { current: pods.length, desired: choir.spec.replicas ?? 0 }
  const replicaDelta = counts.desired - counts.current
  if (satisfied && choir.metadata.deletionTimestamp === undefined && replicaDelta !== 0) {
    yield* explain(
      replicaDelta > 0
        ? { action: 'create-pods', ...counts, toCreate: replicaDelta }
        : { action: 'delete-pods', ...counts, toDelete: -replicaDelta },
    )
    const pod = podFromTemplate(choir, choir.spec.template)
    const failure =
      replicaDelta > 0
        ? yield* createPods(choir, new Array(replicaDelta).fill(pod))
        : yield* deletePods(choir, pods.slice(replicaDelta))
    if (failure !== null) return { error: failure.message }
  }
  const status = { replicas: pods.length, readyReplicas: pods.filter(isReady).length }
  const { replicas, readyReplicas } = choir.status
  if (replicas === status.replicas && readyReplicas === status.readyReplicas) return undefined
  const statusError = yield* writeStatus(CHOIRS, choir, status)
  return statusError === null ? undefined : { error: statusError }
}

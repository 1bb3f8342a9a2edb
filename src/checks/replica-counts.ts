// Checks that, in a settled cluster, each ReplicaSet has exactly the desired number of Pods and reports that
// number in its status. ReplicaSets that are terminating or report a ReplicaFailure are exempt.
import type { Pod, ReplicaSet } from '../cluster/api/objects.ts'
import type { Check, ViolationMessages } from './check.ts'
import { hasCondition } from './conditions.ts'
import { isPodTerminal } from './pod-requests.ts'
import type { RecordedStore } from './recorded-store.ts'

/**
 * Returns true if the ReplicaSet reports that the apiserver rejects its Pods, for example because of a quota.
 */
export const hasReplicaFailure = (replicaSet: ReplicaSet): boolean =>
  hasCondition(replicaSet, 'ReplicaFailure')

function checkReplicaCounts(recorded: RecordedStore): ViolationMessages {
  const podCountByOwner = new Map<string, number>()
  for (const { object } of recorded.getByResource('pods').values()) {
    const { metadata } = object
    if (metadata.deletionTimestamp !== undefined || isPodTerminal(object as Pod)) continue
    const owner = metadata.ownerReferences?.find(({ controller }) => controller === true)
    if (owner?.kind === 'ReplicaSet')
      podCountByOwner.set(owner.uid, (podCountByOwner.get(owner.uid) ?? 0) + 1)
  }
  const violations: string[] = []
  for (const { object } of recorded.getByResource('replicasets').values()) {
    const { metadata, spec, status } = object as ReplicaSet
    if (metadata.deletionTimestamp !== undefined || hasReplicaFailure(object as ReplicaSet)) continue
    const desiredReplicas = spec.replicas ?? 1
    const actualReplicas = podCountByOwner.get(metadata.uid) ?? 0
    const statusReplicas = status?.replicas ?? 0
    const name = `ReplicaSet ${metadata.namespace}/${metadata.name}`
    if (actualReplicas !== desiredReplicas)
      violations.push(`${name} wants ${desiredReplicas} Pods and has ${actualReplicas}`)
    else if (statusReplicas !== actualReplicas)
      violations.push(`${name} has ${actualReplicas} Pods but reports ${statusReplicas}`)
  }
  return violations
}

export const replicaCounts: Check = {
  name: 'replica-counts',
  title: { en: 'ReplicaSets have the desired replicas', 'zh-CN': 'ReplicaSet 的副本数正确' },
  description: {
    en: 'Once the cluster has settled, each ReplicaSet has the desired number of Pods and an accurate status, unless it reports that Pod creation failed.',
    'zh-CN': '集群稳定后，每个 ReplicaSet 的 Pod 数等于期望值且状态准确，已报告 Pod 创建失败的除外。',
  },
  requiresSettledCluster: true,
  start: (recorded) => ({ onSettled: () => checkReplicaCounts(recorded) }),
}

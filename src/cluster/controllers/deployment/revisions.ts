// Identifies the ReplicaSet of the current template, and maintains revisions and annotations. Models
// pkg/controller/deployment/util/deployment_util.go.
import type { Deployment, Draft, KubeObject, Labels, ReplicaSet } from '../../api/objects.ts'
import { newControllerRef } from '../../api/owner-references.ts'
import { equalIgnoringHash, HASH_LABEL, templateHash } from '../workload/template-hash.ts'
import {
  DESIRED_REPLICAS,
  getIntFromAnnotation,
  MAX_REPLICAS,
  maxSurge,
  replicasOf,
} from './replica-counts.ts'

export const REVISION = 'deployment.kubernetes.io/revision'
const REVISION_HISTORY = 'deployment.kubernetes.io/revision-history'
const HISTORY_LIMIT_CHARACTERS = 2000
const MAX_NAME_LENGTH = 253

/** Annotations that a ReplicaSet doesn't copy from its Deployment. */
const ANNOTATIONS_TO_SKIP: ReadonlySet<string> = new Set([
  'kubectl.kubernetes.io/last-applied-configuration',
  REVISION,
  REVISION_HISTORY,
  DESIRED_REPLICAS,
  MAX_REPLICAS,
  'deprecated.deployment.rollback.to',
])

const compareStrings = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

export function byCreation(a: ReplicaSet, b: ReplicaSet): number {
  return (
    compareStrings(a.metadata.creationTimestamp, b.metadata.creationTimestamp) ||
    compareStrings(a.metadata.name, b.metadata.name)
  )
}

/**
 * Finds the ReplicaSet that matches the current template. If several match, returns the oldest, so that
 * every sync picks the same one.
 */
export function findNewReplicaSet(
  deployment: Deployment,
  replicaSets: readonly ReplicaSet[],
): ReplicaSet | undefined {
  const { template } = deployment.spec
  return [...replicaSets]
    .sort(byCreation)
    .find((replicaSet) => equalIgnoringHash(replicaSet.spec.template, template))
}

/** Returns 0 if the revision annotation is missing or invalid. */
export function revisionOf(object: KubeObject): number {
  return getIntFromAnnotation(object, REVISION) ?? 0
}

export function maxRevision(replicaSets: readonly ReplicaSet[]): number {
  return replicaSets.reduce((max, replicaSet) => Math.max(max, revisionOf(replicaSet)), 0)
}

export function buildReplicasAnnotations(deployment: Deployment): Labels {
  const desired = replicasOf(deployment)
  return { [DESIRED_REPLICAS]: String(desired), [MAX_REPLICAS]: String(desired + maxSurge(deployment)) }
}

/**
 * Adds the revision and the Deployment's annotations to the new ReplicaSet's `current` ones. This is how
 * `kubectl rollout history` finds a change cause for each revision. Models SetNewReplicaSetAnnotations.
 */
export function buildNewReplicaSetAnnotations(
  deployment: Deployment,
  current: Labels,
  revision: number,
): Labels {
  const next: Record<string, string> = { ...current }
  for (const [name, value] of Object.entries(deployment.metadata.annotations ?? {})) {
    if (!ANNOTATIONS_TO_SKIP.has(name)) next[name] = value
  }
  const oldRevision = current[REVISION]
  // Never lower the revision. `revision` derives from the old ReplicaSets, which may have been deleted.
  if (Number(oldRevision ?? '0') < revision) {
    next[REVISION] = String(revision)
    if (oldRevision !== undefined)
      next[REVISION_HISTORY] = appendRevisionHistory(current[REVISION_HISTORY], oldRevision)
  }
  return next
}

/**
 * Records the former revision of a reused ReplicaSet, dropping the oldest entries to stay within the length
 * limit.
 */
function appendRevisionHistory(existingHistory: string | undefined, revision: string): string {
  const revisions = existingHistory === undefined || existingHistory === '' ? [] : existingHistory.split(',')
  revisions.push(revision)
  while (revisions.join(',').length > HISTORY_LIMIT_CHARACTERS && revisions.length > 1) revisions.shift()
  return revisions.join(',')
}

/**
 * Builds the ReplicaSet for the current template. The hash in its name keeps a sync with a stale cache from
 * creating it twice, and the hash in its selector keeps it from matching the Pods of other revisions.
 */
export function buildNewReplicaSet(
  deployment: Deployment,
  revision: number,
  replicas: number,
): Draft<ReplicaSet> & WithNamespacedName {
  const { template, selector, minReadySeconds } = deployment.spec
  const hash = templateHash(template, deployment.status.collisionCount)
  const labels = { ...template.metadata?.labels, [HASH_LABEL]: hash }
  const { namespace, name } = deployment.metadata
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${name.slice(0, MAX_NAME_LENGTH - hash.length - 1)}-${hash}`,
      namespace,
      labels,
      annotations: {
        ...buildNewReplicaSetAnnotations(deployment, {}, revision),
        ...buildReplicasAnnotations(deployment),
      },
      ownerReferences: [newControllerRef(deployment)],
    },
    spec: {
      replicas,
      ...(minReadySeconds === undefined ? {} : { minReadySeconds }),
      selector: { ...selector, matchLabels: { ...selector.matchLabels, [HASH_LABEL]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  }
}

interface WithNamespacedName {
  readonly metadata: { readonly name: string; readonly namespace: string }
}

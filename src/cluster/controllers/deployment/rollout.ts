// Holds the state of one Deployment sync and the writes that all strategies share. Models getNewReplicaSet,
// scaleReplicaSet and cleanupDeployment in pkg/controller/deployment/sync.go.

import { deepEqual } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { Deployment, DeploymentStatus, ReplicaSet } from '../../api/objects.ts'
import { buildObjectKey } from '../../api/objects.ts'
import { getControllerOf } from '../../api/owner-references.ts'
import { DEPLOYMENTS, REPLICA_SETS } from '../../api/resources.ts'
import type { FailureStatus } from '../../client/index.ts'
import { api, failedWith, isNamespaceTerminating, recordEvent } from '../../client/index.ts'
import { cache, explain } from '../shared/effects.ts'
import { equalIgnoringHash } from '../workload/template-hash.ts'
import { getProgressingCondition, hasProgressDeadline, newCondition, withCondition } from './conditions.ts'
import { computeNewReplicas, replicasOf } from './replica-counts.ts'
import {
  buildNewReplicaSet,
  buildNewReplicaSetAnnotations,
  buildReplicasAnnotations,
  byCreation,
  findNewReplicaSet,
  maxRevision,
  REVISION,
  revisionOf,
} from './revisions.ts'

/**
 * The working state of a sync. As upstream, `deployment` is a local copy that accumulates changes but keeps
 * the resource version it was read with.
 */
export interface Rollout {
  deployment: Deployment
  newReplicaSet: ReplicaSet | undefined
  oldReplicaSets: ReplicaSet[]
  readonly now: number
}

/** An API error that aborts the sync. It is returned, not thrown. */
export class SyncError {
  readonly message: string

  constructor(message: string) {
    this.message = message
  }
}

export const getAllReplicaSets = ({ oldReplicaSets, newReplicaSet }: Rollout): ReplicaSet[] =>
  newReplicaSet === undefined ? oldReplicaSets : [...oldReplicaSets, newReplicaSet]

export const isActive = (replicaSet: ReplicaSet): boolean => replicasOf(replicaSet) > 0

export function beginRollout(
  deployment: Deployment,
  replicaSets: readonly ReplicaSet[],
  now: number,
): Rollout {
  const newReplicaSet = findNewReplicaSet(deployment, replicaSets)
  const oldReplicaSets = replicaSets.filter((replicaSet) => replicaSet !== newReplicaSet).sort(byCreation)
  return { deployment, newReplicaSet, oldReplicaSets, now }
}

/**
 * Updates the revision annotations. If the new ReplicaSet doesn't exist and `createIfMissing` is set, creates
 * it.
 */
export function* syncRevision(rollout: Rollout, createIfMissing: boolean): Task<SyncError | null> {
  const revision = maxRevision(rollout.oldReplicaSets) + 1
  if (rollout.newReplicaSet !== undefined)
    return yield* updateNewReplicaSet(rollout, rollout.newReplicaSet, revision)
  return createIfMissing ? yield* createNewReplicaSet(rollout, revision) : null
}

function* updateNewReplicaSet(
  rollout: Rollout,
  existing: ReplicaSet,
  revision: number,
): Task<SyncError | null> {
  const { deployment, now } = rollout
  const annotations = buildNewReplicaSetAnnotations(deployment, existing, revision, true)
  const minReadySeconds = deployment.spec.minReadySeconds ?? 0
  const currentAnnotations = existing.metadata.annotations ?? {}
  const annotationsChanged = annotations !== currentAnnotations && !deepEqual(annotations, currentAnnotations)
  if (annotationsChanged || (existing.spec.minReadySeconds ?? 0) !== minReadySeconds) {
    yield* explain({
      action: 'renumber-replica-set',
      replicaSet: existing.metadata.name,
      revision: annotations[REVISION] ?? String(revision),
    })
    const updated = yield* api.update(REPLICA_SETS, {
      ...existing,
      metadata: { ...existing.metadata, annotations },
      spec: { ...existing.spec, minReadySeconds },
    })
    if (!updated.ok) return new SyncError(updated.status.message ?? 'update failed')
    rollout.newReplicaSet = updated.object
    return null
  }
  const original = rollout.deployment
  setRevision(rollout, revisionOf(existing))
  if (hasProgressDeadline(deployment) && getProgressingCondition(deployment.status) === undefined) {
    const message = `Found new replica set "${existing.metadata.name}"`
    setStatus(
      rollout,
      withCondition(
        deployment.status,
        newCondition('Progressing', 'True', 'FoundNewReplicaSet', message, now),
      ),
    )
  }
  return rollout.deployment === original ? null : yield* writeStatus(rollout)
}

function* createNewReplicaSet(rollout: Rollout, revision: number): Task<SyncError | null> {
  const { deployment, oldReplicaSets, now } = rollout
  const draft = buildNewReplicaSet(deployment, revision)
  const replicas = computeNewReplicas(deployment, oldReplicaSets, {
    ...draft,
    status: { replicas: 0 },
  } as ReplicaSet)
  const { name } = draft.metadata
  yield* explain({
    action: 'create-replica-set',
    replicaSet: name,
    replicas,
    desired: replicasOf(deployment),
  })
  const created = yield* api.create(REPLICA_SETS, { ...draft, spec: { ...draft.spec, replicas } })
  if (created.ok) {
    rollout.newReplicaSet = created.object
    if (replicas > 0)
      yield* recordScalingEvent(deployment, 'Normal', `Scaled up replica set ${name} from 0 to ${replicas}`)
  } else if (failedWith(created, 'AlreadyExists')) {
    const existing = yield* resolveNameConflict(rollout, name)
    if (existing instanceof SyncError) return existing
    rollout.newReplicaSet = existing
  } else {
    return yield* handleCreateError(rollout, name, created.status)
  }
  setRevision(rollout, revision)
  if (created.ok && hasProgressDeadline(deployment)) {
    const message = `Created new replica set "${name}"`
    const condition = newCondition('Progressing', 'True', 'NewReplicaSetCreated', message, now)
    setStatus(rollout, withCondition(rollout.deployment.status, condition))
  }
  return rollout.deployment === deployment ? null : yield* writeStatus(rollout)
}

/**
 * Handles AlreadyExists. Either an earlier sync created the ReplicaSet, which is then reused, or another
 * template has the same hash, which increments `collisionCount`.
 */
function* resolveNameConflict(rollout: Rollout, name: string): Task<ReplicaSet | SyncError> {
  const { deployment } = rollout
  const existing = yield* cache.get(REPLICA_SETS, buildObjectKey(deployment.metadata.namespace, name))
  if (existing === undefined) return new SyncError(`replicaset.apps "${name}" not found`)
  const isOwned = getControllerOf(existing)?.uid === deployment.metadata.uid
  if (isOwned && equalIgnoringHash(existing.spec.template, deployment.spec.template)) return existing
  setStatus(rollout, { ...deployment.status, collisionCount: (deployment.status.collisionCount ?? 0) + 1 })
  yield* writeStatus(rollout)
  return new SyncError(`replicasets.apps "${name}" already exists`)
}

function* handleCreateError(rollout: Rollout, name: string, failure: FailureStatus): Task<SyncError> {
  const error = failure.message ?? 'unknown error'
  // The Deployment is about to be deleted with its namespace, so this is not a failed rollout.
  if (isNamespaceTerminating(failure)) return new SyncError(error)
  const message = `Failed to create new replica set "${name}": ${error}`
  const reason = 'ReplicaSetCreateError'
  if (hasProgressDeadline(rollout.deployment)) {
    const condition = newCondition('Progressing', 'False', reason, message, rollout.now)
    setStatus(rollout, withCondition(rollout.deployment.status, condition))
    yield* writeStatus(rollout)
  }
  yield* recordEvent({ object: rollout.deployment, type: 'Warning', reason, message })
  return new SyncError(error)
}

function setRevision(rollout: Rollout, revision: number): void {
  const { deployment } = rollout
  const { annotations } = deployment.metadata
  if (annotations?.[REVISION] === String(revision)) return
  const metadata = { ...deployment.metadata, annotations: { ...annotations, [REVISION]: String(revision) } }
  rollout.deployment = { ...deployment, metadata }
}

function setStatus(rollout: Rollout, status: DeploymentStatus): void {
  if (status !== rollout.deployment.status) rollout.deployment = { ...rollout.deployment, status }
}

/**
 * Writes the Deployment's status. Like upstream, it ignores the resource version in the response, so a second
 * status write in the same sync conflicts and is left to the next sync.
 */
export function* writeStatus({ deployment }: Rollout): Task<SyncError | null> {
  const result = yield* api.updateStatus(DEPLOYMENTS, deployment)
  return result.ok ? null : new SyncError(result.status.message ?? 'status update failed')
}

/** Returns the updated ReplicaSet and whether its replica count changed. */
export function* scaleReplicaSet(
  { deployment }: Rollout,
  replicaSet: ReplicaSet,
  replicas: number,
): Task<{ readonly replicaSet: ReplicaSet; readonly scaled: boolean } | SyncError> {
  const desiredAnnotations = buildReplicasAnnotations(deployment)
  const { annotations } = replicaSet.metadata
  const oldReplicas = replicasOf(replicaSet)
  const annotationsUpToDate = Object.entries(desiredAnnotations).every(
    ([name, value]) => annotations?.[name] === value,
  )
  if (oldReplicas === replicas && annotationsUpToDate) return { replicaSet, scaled: false }
  const { name } = replicaSet.metadata
  const direction = oldReplicas < replicas ? 'up' : 'down'
  yield* explain(
    oldReplicas === replicas
      ? { action: 'annotate-replica-set', replicaSet: name, desired: replicasOf(deployment) }
      : { action: 'scale-replica-set', replicaSet: name, current: oldReplicas, desired: replicas },
  )
  const updated = yield* api.update(REPLICA_SETS, {
    ...replicaSet,
    metadata: { ...replicaSet.metadata, annotations: { ...annotations, ...desiredAnnotations } },
    spec: { ...replicaSet.spec, replicas },
  })
  if (!updated.ok) return new SyncError(updated.status.message ?? 'update failed')
  if (oldReplicas !== replicas) {
    yield* recordScalingEvent(
      deployment,
      'Normal',
      `Scaled ${direction} replica set ${name} from ${oldReplicas} to ${replicas}`,
    )
  }
  return { replicaSet: updated.object, scaled: oldReplicas !== replicas }
}

/**
 * Scales a ReplicaSet and stores the result in `rollout`. Returns false without a request if the replica
 * count is unchanged.
 */
export function* scaleInRollout(
  rollout: Rollout,
  replicaSet: ReplicaSet,
  replicas: number,
): Task<boolean | SyncError> {
  if (replicasOf(replicaSet) === replicas) return false
  const result = yield* scaleReplicaSet(rollout, replicaSet, replicas)
  if (result instanceof SyncError) return result
  if (rollout.newReplicaSet === replicaSet) rollout.newReplicaSet = result.replicaSet
  else
    rollout.oldReplicaSets = rollout.oldReplicaSets.map((candidate) =>
      candidate === replicaSet ? result.replicaSet : candidate,
    )
  return result.scaled
}

function* recordScalingEvent(
  deployment: Deployment,
  type: 'Normal' | 'Warning',
  message: string,
): Task<void> {
  yield* recordEvent({ object: deployment, type, reason: 'ScalingReplicaSet', message })
}

/** Deletes old ReplicaSets beyond `revisionHistoryLimit`, the oldest revisions first. */
export function* cleanupDeployment({ deployment, oldReplicaSets }: Rollout): Task<SyncError | null> {
  const limit = deployment.spec.revisionHistoryLimit
  const unlimitedHistory = 2_147_483_647 // math.MaxInt32
  if (limit === undefined || limit === unlimitedHistory) return null
  const cleanable = oldReplicaSets.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  const surplus = [...cleanable]
    .sort((a, b) => revisionOf(a) - revisionOf(b))
    .slice(0, Math.max(0, cleanable.length - limit))
  for (const replicaSet of surplus) {
    const { metadata, status } = replicaSet
    const isObserved = (metadata.generation ?? 0) <= (status.observedGeneration ?? 0)
    if (status.replicas !== 0 || isActive(replicaSet) || !isObserved) continue
    yield* explain({
      action: 'delete-replica-set',
      replicaSet: metadata.name,
      revision: revisionOf(replicaSet),
      limit,
    })
    const deleted = yield* api.delete(REPLICA_SETS, metadata.namespace, metadata.name)
    if (!deleted.ok && !failedWith(deleted, 'NotFound'))
      return new SyncError(deleted.status.message ?? 'delete failed')
  }
  return null
}

// Syncs a Deployment's ReplicaSets, rollout and status. Models syncDeployment in deployment_controller.go.

import { deepEqual } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { Deployment, DeploymentStatus } from '../../api/objects.ts'
import { objectKey } from '../../api/objects.ts'
import { DEPLOYMENTS, PODS, REPLICA_SETS } from '../../api/resources.ts'
import { selectorFromObject } from '../../api/selectors/label-selector.ts'
import { recordEvent } from '../../client/index.ts'
import type { SyncResult } from '../shared/controller.ts'
import { cache, enqueueAtDeadline, explain, wallClock } from '../shared/effects.ts'
import { BY_CONTROLLER, ORPHANS } from '../shared/informers.ts'
import { isTerminal } from '../shared/pod-state.ts'
import { claimObjects } from '../workload/claim.ts'
import {
  calculateRolloutStatus,
  calculateStatus,
  getProgressDeadline,
  getProgressingCondition,
  hasProgressDeadline,
  isComplete,
  newCondition,
  TIMED_OUT_REASON,
  withCondition,
} from './conditions.ts'
import { getDesiredReplicasAnnotation, isRecreate, replicasOf } from './replica-counts.ts'
import type { Rollout } from './rollout.ts'
import {
  beginRollout,
  cleanupDeployment,
  getAllReplicaSets,
  isActive,
  SyncError,
  syncRevision,
  writeStatus,
} from './rollout.ts'
import {
  reconcileNewReplicaSet,
  reconcileOldReplicaSets,
  scaleDeployment,
  scaleOldReplicaSetsToZero,
} from './strategies.ts'

export function* syncDeployment(key: string): Task<SyncResult> {
  const deployment = yield* cache.get(DEPLOYMENTS, key)
  if (deployment === undefined) return undefined
  const selector = selectorFromObject(deployment.spec.selector)
  if (selector.requirements.length === 0) return yield* rejectEmptySelector(deployment)
  const { namespace, uid } = deployment.metadata
  const owned = yield* cache.byIndex(REPLICA_SETS, BY_CONTROLLER, uid)
  const orphans = yield* cache.byIndex(REPLICA_SETS, ORPHANS, namespace)
  const claimant = { ref: DEPLOYMENTS, object: deployment, selector }
  const { claimed, error } = yield* claimObjects(claimant, REPLICA_SETS, [...owned, ...orphans])
  if (error !== null) return { error }
  const rollout = beginRollout(deployment, claimed, yield* wallClock())
  const outcome = yield* advanceRollout(rollout)
  if (outcome === null) return undefined
  return outcome instanceof SyncError ? { error: outcome.message } : outcome
}

function* rejectEmptySelector(deployment: Deployment): Task<SyncResult> {
  const message = 'This deployment is selecting all pods. A non-empty selector is required.'
  yield* recordEvent({ object: deployment, type: 'Warning', reason: 'SelectingAll', message })
  const { generation = 0 } = deployment.metadata
  if ((deployment.status.observedGeneration ?? 0) >= generation) return undefined
  const status = { ...deployment.status, observedGeneration: generation }
  const error = yield* writeStatus(beginRollout({ ...deployment, status }, [], 0))
  return error === null ? undefined : { error: error.message }
}

type RolloutResult = SyncError | Exclude<SyncResult, undefined> | null

function* advanceRollout(rollout: Rollout): Task<RolloutResult> {
  const { deployment } = rollout
  if (deployment.metadata.deletionTimestamp !== undefined) {
    const revisionError = yield* syncRevision(rollout, false)
    return revisionError ?? (yield* syncStatus(rollout, false))
  }
  const pauseError = yield* checkPausedConditions(rollout)
  if (pauseError !== null) return pauseError
  if (deployment.spec.paused === true || isScalingEvent(rollout)) return yield* syncScale(rollout)
  return isRecreate(deployment) ? yield* rolloutRecreate(rollout) : yield* rolloutRolling(rollout)
}

/** Returns true if `spec.replicas` differs from the desired-replicas annotation of any active ReplicaSet. */
function isScalingEvent(rollout: Rollout): boolean {
  const desired = replicasOf(rollout.deployment)
  return getAllReplicaSets(rollout)
    .filter(isActive)
    .some((replicaSet) => (getDesiredReplicasAnnotation(replicaSet) ?? desired) !== desired)
}

function* syncScale(rollout: Rollout): Task<RolloutResult> {
  const error = (yield* syncRevision(rollout, false)) ?? (yield* scaleDeployment(rollout))
  if (error !== null) return error
  if (rollout.deployment.spec.paused === true) {
    const cleanupError = yield* cleanupDeployment(rollout)
    if (cleanupError !== null) return cleanupError
  }
  return yield* syncStatus(rollout, false)
}

function* rolloutRolling(rollout: Rollout): Task<RolloutResult> {
  const revisionError = yield* syncRevision(rollout, true)
  if (revisionError !== null) return revisionError
  const scaledUp = yield* reconcileNewReplicaSet(rollout)
  if (scaledUp instanceof SyncError) return scaledUp
  const scaledDown = scaledUp ? false : yield* reconcileOldReplicaSets(rollout)
  if (scaledDown instanceof SyncError) return scaledDown
  return yield* finishSync(rollout, scaledUp || scaledDown)
}

function* rolloutRecreate(rollout: Rollout): Task<RolloutResult> {
  const revisionError = yield* syncRevision(rollout, false)
  if (revisionError !== null) return revisionError
  const scaledDown = yield* scaleOldReplicaSetsToZero(rollout)
  if (scaledDown instanceof SyncError) return scaledDown
  if (scaledDown || (yield* oldPodsRunning(rollout))) return yield* syncStatus(rollout, true)
  if (rollout.newReplicaSet === undefined) {
    const createError = yield* syncRevision(rollout, true)
    if (createError !== null) return createError
  }
  const scaledUp = yield* reconcileNewReplicaSet(rollout)
  if (scaledUp instanceof SyncError) return scaledUp
  return yield* finishSync(rollout, scaledUp)
}

function* oldPodsRunning({ oldReplicaSets }: Rollout): Task<boolean> {
  for (const { metadata, status } of oldReplicaSets) {
    if (status.replicas > 0) return true
    const pods = yield* cache.byIndex(PODS, BY_CONTROLLER, metadata.uid)
    if (pods.some((pod) => !isTerminal(pod))) return true
  }
  return false
}

function* finishSync(rollout: Rollout, didScale: boolean): Task<RolloutResult> {
  if (!didScale && isComplete(rollout.deployment, rollout.deployment.status)) {
    const cleanupError = yield* cleanupDeployment(rollout)
    if (cleanupError !== null) return cleanupError
  }
  return yield* syncStatus(rollout, true)
}

/**
 * Records pausing and resuming in the Progressing condition, so that paused time doesn't count toward the
 * progress deadline.
 */
function* checkPausedConditions(rollout: Rollout): Task<SyncError | null> {
  const { deployment, now } = rollout
  const condition = getProgressingCondition(deployment.status)
  if (!hasProgressDeadline(deployment) || condition?.reason === TIMED_OUT_REASON) return null
  const hasPausedCondition = condition?.reason === 'DeploymentPaused'
  const paused = deployment.spec.paused === true
  if (paused === hasPausedCondition) return null
  const next = paused
    ? newCondition('Progressing', 'Unknown', 'DeploymentPaused', 'Deployment is paused', now)
    : newCondition('Progressing', 'Unknown', 'DeploymentResumed', 'Deployment is resumed', now)
  yield* explain({ action: paused ? 'pause-rollout' : 'resume-rollout' })
  rollout.deployment = { ...deployment, status: withCondition(deployment.status, next) }
  return yield* writeStatus(rollout)
}

function* syncStatus(rollout: Rollout, rollingOut: boolean): Task<RolloutResult> {
  const { deployment, newReplicaSet, now } = rollout
  const compute = rollingOut ? calculateRolloutStatus : calculateStatus
  const status = compute(deployment, getAllReplicaSets(rollout), newReplicaSet, now)
  if (deepEqual(status, deployment.status))
    return rollingOut ? yield* requeueStuckDeployment(deployment, status, now) : null
  const { updatedReplicas: updated = 0, availableReplicas: available = 0 } = status
  yield* explain({ action: 'report-rollout', updated, desired: replicasOf(deployment), available })
  rollout.deployment = { ...deployment, status }
  return yield* writeStatus(rollout)
}

/** A stuck rollout produces no events, so schedule a sync for one second after its progress deadline. */
function* requeueStuckDeployment(deployment: Deployment, status: DeploymentStatus, now: number): Task<null> {
  const deadline = getProgressDeadline(deployment, status)
  if (
    deadline === null ||
    getProgressingCondition(status)?.reason === TIMED_OUT_REASON ||
    isComplete(deployment, status)
  )
    return null
  yield* enqueueAtDeadline(objectKey(deployment), Math.max(0, deadline - now) + 1_000_000)
  return null
}

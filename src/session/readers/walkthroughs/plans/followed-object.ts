// Chooses the object whose creation to follow when the user hasn't selected a Pod: the first Pod of the latest
// change, or its workload until that Pod exists.

import type { Context } from '../plan.ts'
import type { Origin } from '../trace/object-index.ts'
import type { TrackedObject } from '../trace/tracked-object.ts'
import { findEviction, getCreateStatus, isClientError } from '../trace/tracked-object.ts'

/**
 * Origins (events that can start a Pod's creation) that follow each other within this time belong to one
 * change, such as the three Pods of a Deployment.
 */
const SAME_CHANGE_MICROS = 1_000_000

export interface FollowTarget {
  readonly object: TrackedObject
  /** For a workload, controller activity before this time is ignored. */
  readonly since: number
}

/**
 * Returns the first origin of the latest change.
 * @param start The session's start time. Changes made earlier, while setting up the cluster, are ignored.
 */
export function findLatestChange(start: number, context: Context): Origin | undefined {
  const { now } = context
  const { origins } = context.index.objects
  let first: Origin | undefined
  for (let index = origins.length - 1; index >= 0; index--) {
    const origin = origins[index]
    if (origin === undefined || origin.at < start) break
    if (origin.at > now) continue
    if (first !== undefined && first.at - origin.at > SAME_CHANGE_MICROS) break
    const isIgnored = origin.isByUser
      ? isClientError(getCreateStatus(origin.object, now))
      : isRecovery(origin, context)
    if (isIgnored) continue
    first = origin
    if (origin.isByUser) break
  }
  return first
}

/**
 * True if a controller is creating a Pod after a power failure. It then either continues an earlier creation,
 * or replaces an evicted Pod, which the node's walkthrough shows.
 */
function isRecovery({ at, object }: Origin, { index, powerChanges }: Context): boolean {
  const powerChange = powerChanges.findLast((change) => change.at <= at)
  if (powerChange === undefined) return false
  const userWriteAt = index.objects.userWrites.findLast((time) => time <= at) ?? 0
  const pods = (object.kind === 'Pod' ? object.owner : object)?.children ?? []
  return (
    powerChange.at > userWriteAt ||
    index.leaseChanges.some((change) => change.at > userWriteAt && change.at <= at) ||
    pods.some((pod) => (findEviction(pod, at)?.at ?? 0) > userWriteAt)
  )
}

/** Descends from a workload toward a Pod, choosing the first child that its controller wrote after `since`. */
export function descend(target: FollowTarget, now: number): FollowTarget {
  const isWithin = (at: number): boolean => at >= target.since && at <= now
  let pendingChild: FollowTarget | undefined
  for (const object of target.object.children) {
    const isChanged =
      object.kind !== 'Pod' && object.versions.some(({ at }, index) => index > 0 && isWithin(at))
    if (!isWithin(object.createdAt) && !isChanged) continue
    const child = { object, since: Math.max(target.since, object.createdAt) }
    if (isWithin(object.versions[0]?.at ?? -1) || isChanged) return descend(child, now)
    // Several create requests can be pending at once. Keep the first unless it has failed or is long overdue.
    if (
      pendingChild === undefined ||
      getCreateStatus(pendingChild.object, now) >= 400 ||
      child.since - pendingChild.since > SAME_CHANGE_MICROS
    )
      pendingChild = child
  }
  return pendingChild ?? target
}

// Decides whether a delete request removes the object immediately or only marks it for deletion. Models
// apiserver/pkg/registry/rest/delete.go (BeforeDelete), registry/generic/registry (garbage collection
// finalizers) and the Pod's CheckGracefulDelete.

import { formatTime, parseTime } from '../../../linux/encodings/time.ts'
import type { Micros } from '../../../simulator/micros.ts'
import type { KubeObject, ObjectMeta, Pod } from '../../api/objects.ts'
import { isCoreObject } from '../../api/objects.ts'
import type { AttemptResult } from './guaranteed-update.ts'

export interface DeleteOptions {
  readonly gracePeriodSeconds?: number
  readonly propagationPolicy?: 'Foreground' | 'Background' | 'Orphan'
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string }
}

const DEFAULT_GRACE_SECONDS = 30
const ORPHAN_FINALIZER = 'orphan'
const FOREGROUND_FINALIZER = 'foregroundDeletion'

export function planDeletion(current: KubeObject, options: DeleteOptions, now: Micros): AttemptResult {
  const { metadata } = current
  if (metadata.deletionTimestamp !== undefined) return planRepeatedDeletion(current, options, now)
  const graceSeconds = resolveGracePeriod(current, options)
  const finalizers = withGCFinalizers(metadata.finalizers, options)
  // A Pod without a grace period is still marked first, so that watchers see the grace period of 0.
  if (graceSeconds === 0 && finalizers.length === 0 && !isCoreObject(current, 'Pod'))
    return { next: 'delete' }
  const { generation } = metadata
  const deletionMeta = {
    deletionTimestamp: formatTime(now + graceSeconds * 1_000_000),
    deletionGracePeriodSeconds: graceSeconds,
  }
  const metaUpdates =
    generation === undefined ? deletionMeta : { ...deletionMeta, generation: generation + 1 }
  return { next: 'put', object: markForDeletion(current, finalizers, metaUpdates) }
}

/**
 * Deleting a terminating object can shorten its grace period. The propagation policy changes only if the
 * grace period is shortened or is already 0.
 */
function planRepeatedDeletion(current: KubeObject, options: DeleteOptions, now: Micros): AttemptResult {
  const {
    deletionGracePeriodSeconds: currentGraceSeconds = 0,
    deletionTimestamp = '',
    finalizers: oldFinalizers,
  } = current.metadata
  const finalizers = withGCFinalizers(oldFinalizers, options)
  if (currentGraceSeconds === 0) {
    if (finalizers.length === 0) return { next: 'delete' }
    return {
      next: 'put',
      object: finalizers === oldFinalizers ? current : markForDeletion(current, finalizers, {}),
    }
  }
  const requestedGraceSeconds = normalizeGracePeriod(options.gracePeriodSeconds ?? currentGraceSeconds)
  if (requestedGraceSeconds >= currentGraceSeconds) return { next: 'put', object: current }
  const deadline =
    (parseTime(deletionTimestamp) ?? 0) - (currentGraceSeconds - requestedGraceSeconds) * 1_000_000
  // If the new deadline has already passed, allow one second so that the kubelet can still terminate the Pod.
  const graceSeconds = deadline < now && requestedGraceSeconds !== 0 ? 1 : requestedGraceSeconds
  const deletionMeta = {
    deletionTimestamp: formatTime(Math.max(deadline, now)),
    deletionGracePeriodSeconds: graceSeconds,
  }
  return { next: 'put', object: markForDeletion(current, finalizers, deletionMeta) }
}

function resolveGracePeriod(object: KubeObject, options: DeleteOptions): number {
  if (!isCoreObject(object, 'Pod')) return 0
  const { spec, status } = object as Pod
  if ((spec.nodeName ?? '') === '' || status.phase === 'Failed' || status.phase === 'Succeeded') return 0
  return normalizeGracePeriod(
    options.gracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? DEFAULT_GRACE_SECONDS,
  )
}

/** A negative grace period is treated as one second. */
const normalizeGracePeriod = (seconds: number): number => (seconds < 0 ? 1 : seconds)

/** Returns the object with its finalizers replaced and `deletionMeta` merged into its metadata. */
export function markForDeletion<T extends KubeObject>(
  object: T,
  finalizers: readonly string[],
  deletionMeta: Partial<ObjectMeta>,
): T {
  const { finalizers: _before, ...meta } = object.metadata
  const metadata = { ...meta, ...(finalizers.length === 0 ? {} : { finalizers }), ...deletionMeta }
  return { ...object, metadata }
}

/**
 * Sets the garbage collector finalizer that matches the propagation policy. Returns the same array if nothing
 * changes.
 */
export function withGCFinalizers(
  existing: readonly string[] = [],
  { propagationPolicy }: DeleteOptions,
): readonly string[] {
  if (propagationPolicy === undefined) return existing
  const others = existing.filter(
    (finalizer) => finalizer !== ORPHAN_FINALIZER && finalizer !== FOREGROUND_FINALIZER,
  )
  let policyFinalizer: string | undefined
  if (propagationPolicy === 'Orphan') policyFinalizer = ORPHAN_FINALIZER
  else if (propagationPolicy === 'Foreground') policyFinalizer = FOREGROUND_FINALIZER
  const finalizers = policyFinalizer === undefined ? others : [...others, policyFinalizer]
  const isSame =
    finalizers.length === existing.length && existing.every((finalizer) => finalizers.includes(finalizer))
  return isSame ? existing : finalizers
}

// Waits for the objects of a release in virtual time. Models pkg/kube/ready.go and wait.go.

import { asApiObject } from '../../../cluster/api/objects.ts'
import { KINDS } from '../../../cluster/apiserver/kinds/index.ts'
import { api } from '../../../cluster/client/index.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import type { RetryPolicy } from '../../kubectl/wait-for.ts'
import {
  computeDeadline,
  deletedCondition,
  isTransientFailure,
  neverRetry,
  retryWithBackoff,
  waitFor,
} from '../../kubectl/wait-for.ts'
import { asJsonObject, getArray, getString } from '../../shared/fields.ts'
import { HelmError } from '../errors.ts'
import type { Resource } from './objects.ts'
import { createMultiError } from './objects.ts'

const DEFAULT_TIMEOUT = '5m0s'
const POLL_MICROS = 2_000_000
const MAX_RETRIES = 30

/** The readiness poll tolerates a minute of consecutive errors. */
const retryForOneMinute: RetryPolicy = (status, failures) => {
  if (!isTransientFailure(status) || failures >= MAX_RETRIES) throw new HelmError(status.message ?? '')
  return POLL_MICROS
}

const hasCondition = (object: JsonObject, type: string): boolean =>
  getArray(object, 'status', 'conditions').some(
    (condition) => getString(condition, 'type') === type && getString(condition, 'status') === 'True',
  )

/** Applies the readiness check for the object's kind. Kinds without a check are always ready. */
function isReady({ type }: Resource, object: JsonObject, waitForJobs: boolean): boolean {
  const rollout = KINDS.byKind(type.group, type.version, type.kind)?.rollout
  if (rollout !== undefined) {
    const { done, failureReason } = rollout.status(asApiObject(object))
    return done && failureReason === undefined
  }
  switch (type.kind) {
    case 'Pod':
      return hasCondition(object, 'Ready')
    case 'Job':
      return !waitForJobs || hasCondition(object, 'Complete')
    case 'PersistentVolumeClaim':
      return getString(object, 'status', 'phase') === 'Bound'
    case 'Service':
      return (
        getString(object, 'spec', 'type') !== 'LoadBalancer' ||
        getArray(object, 'spec', 'externalIPs').length > 0 ||
        getArray(object, 'status', 'loadBalancer', 'ingress').length > 0
      )
    case 'CustomResourceDefinition':
      return hasCondition(object, 'Established')
    default:
      return true
  }
}

export interface WaitOptions {
  /** A Go duration such as `5m0s`. */
  readonly timeout: string
  readonly waitForJobs: boolean
}

/** @throws {HelmError} if the timeout expires first */
export function* waitUntilReady(
  resources: readonly Resource[],
  { timeout, waitForJobs }: WaitOptions,
): Task<void> {
  const deadline = yield* computeDeadline(timeout, DEFAULT_TIMEOUT)
  for (const resource of resources) {
    const condition = (object: JsonObject | null): boolean =>
      object !== null && isReady(resource, object, waitForJobs)
    if (!(yield* waitFor(resource, condition, deadline, retryForOneMinute)))
      throw new HelmError('context deadline exceeded')
  }
}

/**
 * Waits until each hook's Job or Pod has succeeded or been deleted. Other kinds are skipped.
 * @throws {HelmError} if a Job or Pod fails or the timeout expires
 */
export function* waitUntilCompleted(resources: readonly Resource[], timeout: string): Task<void> {
  const deadline = yield* computeDeadline(timeout, DEFAULT_TIMEOUT)
  for (const resource of resources) {
    if (!['Job', 'Pod'].includes(resource.type.kind)) continue
    const isFinished = (object: JsonObject | null): boolean =>
      object === null || getHookOutcome(object) !== 'running'
    if (!(yield* waitFor(resource, isFinished, deadline, retryWithBackoff)))
      throw createMultiError(['timed out waiting for the condition'])
    const result = yield* api.get(resource.type, resource.namespace, resource.name)
    const problem = result.ok ? getHookOutcome(asJsonObject(result.object)) : ''
    if (problem !== '') throw createMultiError([problem])
  }
}

/** Returns `running`, an error message, or an empty string if the Job or Pod succeeded. */
function getHookOutcome(object: JsonObject): string {
  const name = getString(object, 'metadata', 'name')
  if (getString(object, 'spec', 'completions') !== '' || getString(object, 'kind') === 'Job') {
    const failed = getArray(object, 'status', 'conditions').find(
      (condition) => getString(condition, 'type') === 'Failed' && getString(condition, 'status') === 'True',
    )
    if (failed !== undefined) return `job ${name} failed: ${getString(failed, 'reason')}`
    return hasCondition(object, 'Complete') ? '' : 'running'
  }
  const phase = getString(object, 'status', 'phase')
  if (phase === 'Failed') return `pod ${name} failed`
  return phase === 'Succeeded' ? '' : 'running'
}

export function* waitUntilDeleted(resources: readonly Resource[], timeout: string): Task<void> {
  const deadline = yield* computeDeadline(timeout, DEFAULT_TIMEOUT)
  for (const resource of resources)
    if (!(yield* waitFor(resource, deletedCondition(''), deadline, neverRetry)))
      throw new HelmError('timed out waiting for the condition')
}

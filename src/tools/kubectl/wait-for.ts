// Waits until an object meets a condition, by reading it once and then watching it. Starts over if the watch
// ends. What happens while the API is unavailable depends on the command's `RetryPolicy`.

import { parseDuration } from '../../cluster/api/formats/duration.ts'
import { resourcePath } from '../../cluster/api/resources.ts'
import type { FailureStatus } from '../../cluster/client/index.ts'
import { api, sleep } from '../../cluster/client/index.ts'
import type { JsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { closeWatch, nextEvent, now, openWatch } from '../shared/effects.ts'
import { apiFailure, failure, NO_RESPONSE_CODE } from '../shared/failure.ts'
import { asJsonObject, getString } from '../shared/fields.ts'
import { klog } from '../shared/klog.ts'
import type { Invocation } from './command.ts'
import type { Target } from './objects.ts'

/** Receives the current object, or null if it does not exist. Returns true to stop waiting. */
export type Condition = (object: JsonObject | null) => boolean | Task<boolean>

/** The `--timeout` value that waits indefinitely. */
export const NO_TIMEOUT = '0'

const RETRY_MICROS = 1_000_000
const MAX_RETRY_MICROS = 30_000_000
const WEEK_MICROS = 7 * 24 * 3_600_000_000

/**
 * Converts a `--timeout` to a deadline in virtual microseconds. Returns null (no limit) for 0. A negative
 * timeout means one week.
 */
export function* computeDeadline(timeout: string, defaultTimeout: string): Task<number | null> {
  const micros = parseDuration(timeout === '' ? defaultTimeout : timeout) ?? 0
  if (micros === 0) return null
  return (yield* now()) + (micros < 0 ? WEEK_MICROS : micros)
}

/**
 * Returns the delay in microseconds before the next attempt, or throws to end the command.
 * @param failures The number of consecutive failures before this one.
 */
export type RetryPolicy = (status: FailureStatus, failures: number, verb: RequestFailure['verb']) => number

interface RequestFailure {
  readonly verb: 'get' | 'watch'
  readonly status: FailureStatus
}

/** For the commands that poll upstream, and end at the first error. */
export const neverRetry: RetryPolicy = (status) => {
  throw apiFailure(status)
}

export const isTransientFailure = ({ code = NO_RESPONSE_CODE }: FailureStatus): boolean =>
  code === NO_RESPONSE_CODE || code === 429 || code >= 500

const computeBackoff = (failures: number): number => Math.min(RETRY_MICROS * 2 ** failures, MAX_RETRY_MICROS)

/**
 * For the commands that use an informer upstream, which outlasts an outage of any length. Without permission to watch,
 * it reads the object again after each delay.
 */
export const retryWithBackoff: RetryPolicy = (status, failures, verb) => {
  const isWatchForbidden = verb === 'watch' && status.reason === 'Forbidden'
  if (!isWatchForbidden && !isTransientFailure(status)) throw apiFailure(status)
  return computeBackoff(failures)
}

const logWatchFailure = (message = ''): Task<void> =>
  klog(
    'E',
    'reflector.go:204',
    `"Failed to watch" err=${JSON.stringify(message)} reflector="k8s.io/client-go/tools/watch/informerwatcher.go:162" type="*unstructured.Unstructured"`,
  )

/**
 * Returns true once the condition is met, or false if the deadline passes first. `retry` handles a failure to read or
 * watch the object. It isn't a failure if the object doesn't exist.
 */
export function* waitFor(
  target: Target,
  condition: Condition,
  deadline: number | null,
  retry: RetryPolicy,
): Task<boolean> {
  let checkedVersion: string | null = null
  // Starting over must not report the same version twice.
  const checkNewVersion: Condition = (object) => {
    const version = getString(object ?? {}, 'metadata', 'resourceVersion')
    if (version === checkedVersion) return false
    checkedVersion = version
    return condition(object)
  }
  for (let failures = 0; ; ) {
    const outcome = yield* readAndWatch(target, checkNewVersion, deadline)
    if (outcome === 'done' || outcome === 'deadline') return outcome === 'done'
    if (outcome === 'ended') failures = 0
    const delay = outcome === 'ended' ? RETRY_MICROS : retry(outcome.status, failures++, outcome.verb)
    if (outcome !== 'ended' && outcome.status.reason === 'Forbidden')
      yield* logWatchFailure(outcome.status.message)
    if (!(yield* sleepBeforeRetry(delay, deadline))) return false
  }
}

function* readAndWatch(
  { type, namespace, name }: Target,
  condition: Condition,
  deadline: number | null,
): Task<WatchOutcome | RequestFailure> {
  const result = yield* api.get(type, namespace, name)
  if (!result.ok && result.status.reason !== 'NotFound') return { verb: 'get', status: result.status }
  const object = result.ok ? asJsonObject(result.object) : null
  if (yield* resolveCondition(condition(object))) return 'done'
  const resourceVersion = getString(object ?? {}, 'metadata', 'resourceVersion')
  const query = {
    fieldSelector: `metadata.name=${name}`,
    ...(resourceVersion === '' ? {} : { resourceVersion }),
  }
  const watchResult = yield* openWatch(resourcePath(type, namespace), query)
  if (!watchResult.ok) return { verb: 'watch', status: watchResult.status }
  const outcome = yield* watchUntil(watchResult.object, condition, deadline)
  yield* closeWatch(watchResult.object)
  return outcome
}

/** Returns false if the deadline cuts the sleep short. */
function* sleepBeforeRetry(delayMicros: number, deadline: number | null): Task<boolean> {
  const remainingMicros = (deadline ?? Number.POSITIVE_INFINITY) - (yield* now())
  yield* sleep(Math.max(0, Math.min(delayMicros, remainingMicros)))
  return remainingMicros > delayMicros
}

/**
 * Like `waitFor`, for the commands that start an informer upstream even if the condition is already met. Without
 * permission to watch, the informer logs an error and lists the object again, until the deadline.
 */
export function* waitWithInformer(
  { isAdministrator }: Invocation,
  target: Target,
  condition: Condition,
  deadline: number | null,
): Task<boolean> {
  const { type, namespace, name } = target
  const query = { fieldSelector: `metadata.name=${name}` }
  // This loop ends as soon as the user may watch.
  for (let failures = 0; ; failures++) {
    const list = yield* api.list(type, namespace, { ...query, resourceVersion: '0' })
    if (list.ok ? isAdministrator : list.status.reason !== 'Forbidden') break
    const watch = yield* openWatch(resourcePath(type, namespace), query)
    if (watch.ok) yield* closeWatch(watch.object)
    if (watch.ok || watch.status.reason !== 'Forbidden') break
    if (list.ok) {
      yield* logWatchFailure(watch.status.message)
      const [item] = list.object.items
      if (yield* resolveCondition(condition(item === undefined ? null : asJsonObject(item)))) return true
    } else yield* logWatchFailure(`failed to list *unstructured.Unstructured: ${list.status.message}`)
    if (!(yield* sleepBeforeRetry(computeBackoff(failures), deadline))) return false
  }
  return yield* waitFor(target, condition, deadline, retryWithBackoff)
}

function* resolveCondition(outcome: boolean | Task<boolean>): Task<boolean> {
  return typeof outcome === 'boolean' ? outcome : yield* outcome
}

/** `done` if the condition is met, `deadline` on timeout, or `ended` if the watch closes or fails. */
type WatchOutcome = 'done' | 'deadline' | 'ended'

function* watchUntil(watchId: number, condition: Condition, deadline: number | null): Task<WatchOutcome> {
  for (;;) {
    const event = yield* nextEvent(watchId, deadline)
    if (event.type === 'DEADLINE') return 'deadline'
    if (event.type === 'END' || event.type === 'ERROR') return 'ended'
    if (event.type === 'BOOKMARK') continue
    const object = event.type === 'DELETED' ? null : asJsonObject(event.object)
    if (yield* resolveCondition(condition(object))) return 'done'
  }
}

/**
 * Returns a condition that is met once the object with this UID is deleted, even if it was recreated with the
 * same name. With an empty UID, the condition is met only when no object has the name.
 */
export const deletedCondition =
  (uid: string): Condition =>
  (object) =>
    object === null || (uid !== '' && getString(object, 'metadata', 'uid') !== uid)

/** Waits until a deleted object is removed, and throws on timeout. */
export function* waitForDeletion(
  target: Target,
  deleteResponse: JsonObject,
  timeout: string,
  retry: RetryPolicy,
): Task<void> {
  const deadline = yield* computeDeadline(timeout, NO_TIMEOUT)
  const uid = getString(deleteResponse, 'metadata', 'uid') || getString(deleteResponse, 'details', 'uid')
  if (!(yield* waitFor(target, deletedCondition(uid), deadline, retry)))
    throw failure(`timed out waiting for the condition on ${target.type.resource}/${target.name}`)
}

// Waits until an object meets a condition, by reading it once and then watching it. Starts over if the watch
// ends.

import { parseDuration } from '../../cluster/api/formats/duration.ts'
import { resourcePath } from '../../cluster/api/resources.ts'
import { api, sleep } from '../../cluster/client/index.ts'
import type { JsonObject } from '../../simulator/json.ts'
import type { Task } from '../../simulator/task.ts'
import { closeWatch, nextEvent, now, openWatch, printError } from '../shared/effects.ts'
import { apiFailure, failure } from '../shared/failure.ts'
import { asJsonObject, getString } from '../shared/fields.ts'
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
 * Returns true once the condition is met, or false if the deadline passes first. Throws if the object can't
 * be read or watched, but not if it doesn't exist.
 */
export function* waitFor(target: Target, condition: Condition, deadline: number | null): Task<boolean> {
  const { type, namespace, name } = target
  for (;;) {
    const result = yield* api.get(type, namespace, name)
    if (!result.ok && result.status.reason !== 'NotFound') throw apiFailure(result.status)
    const object = result.ok ? asJsonObject(result.object) : null
    if (yield* resolveCondition(condition(object))) return true
    const resourceVersion = getString(object ?? {}, 'metadata', 'resourceVersion')
    const query = {
      fieldSelector: `metadata.name=${name}`,
      ...(resourceVersion === '' ? {} : { resourceVersion }),
    }
    const watchResult = yield* openWatch(resourcePath(type, namespace), query)
    if (!watchResult.ok) throw apiFailure(watchResult.status)
    const outcome = yield* watchUntil(watchResult.object, condition, deadline)
    yield* closeWatch(watchResult.object)
    if (outcome !== 'ended') return outcome === 'done'
    yield* sleep(RETRY_MICROS)
  }
}

/**
 * Like `waitFor`, for the commands that use an informer upstream. It needs permission to list or watch even if the
 * condition is already met, and without that permission it retries until the deadline.
 */
export function* waitWithInformer(
  target: Target,
  condition: Condition,
  deadline: number | null,
): Task<boolean> {
  const { type, namespace, name } = target
  const query = { fieldSelector: `metadata.name=${name}` }
  // This loop only waits for permission. `waitFor` then checks the condition.
  for (let delay = RETRY_MICROS; ; delay = Math.min(2 * delay, MAX_RETRY_MICROS)) {
    const list = yield* api.list(type, namespace, { ...query, resourceVersion: '0' })
    if (list.ok || list.status.reason !== 'Forbidden') break
    const watch = yield* openWatch(resourcePath(type, namespace), query)
    if (watch.ok) {
      yield* closeWatch(watch.object)
      break
    }
    const error = `failed to list *unstructured.Unstructured: ${list.status.message}`
    yield* printError(`"Failed to watch" err=${JSON.stringify(error)}\n`)
    const remainingMicros = (deadline ?? Number.POSITIVE_INFINITY) - (yield* now())
    yield* sleep(Math.max(0, Math.min(delay, remainingMicros)))
    if (remainingMicros <= delay) return false
  }
  return yield* waitFor(target, condition, deadline)
}

function* resolveCondition(outcome: boolean | Task<boolean>): Task<boolean> {
  return typeof outcome === 'boolean' ? outcome : yield* outcome
}

/** Returns `done` if the condition is met, `deadline` on timeout, or `ended` if the watch closes or fails. */
function* watchUntil(
  watchId: number,
  condition: Condition,
  deadline: number | null,
): Task<'done' | 'deadline' | 'ended'> {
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
export function* waitForDeletion(target: Target, deleteResponse: JsonObject, timeout: string): Task<void> {
  const deadline = yield* computeDeadline(timeout, NO_TIMEOUT)
  const uid = getString(deleteResponse, 'metadata', 'uid') || getString(deleteResponse, 'details', 'uid')
  if (!(yield* waitFor(target, deletedCondition(uid), deadline)))
    throw failure(`timed out waiting for the condition on ${target.type.resource}/${target.name}`)
}

// `kubectl wait` waits until a condition is met, a field has a value, or an object is created or deleted.
// Models kubectl/pkg/cmd/wait.

import { formatGoValue } from '../../../cluster/api/formats/go-value.ts'
import type { JsonObject } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { now } from '../../shared/effects.ts'
import { CommandFailure, failure, visitAll } from '../../shared/failure.ts'
import { getArray, getField, getNumber, getString } from '../../shared/fields.ts'
import { FILENAME_FLAGS, flag, omitFlags, SELECTOR_FLAG } from '../../shared/flags.ts'
import type { Command, Invocation } from '../command.ts'
import type { Target } from '../objects.ts'
import { findTargets, withTypeMeta } from '../objects.ts'
import { PRINT_FLAGS } from '../print/format.ts'
import { parseObjectPath } from '../print/json-path.ts'
import { createResultPrinter } from '../print/result.ts'
import { withGroup } from '../resource-types.ts'
import { computeDeadline, neverRetry, retryWithBackoff, waitFor, waitWithInformer } from '../wait-for.ts'

/** Returns whether the object is in the desired state. `object` is null if it does not exist. */
type WaitPredicate = (object: JsonObject | null) => boolean

export const wait: Command = {
  name: 'wait',
  suggestedFor: ['list', 'ps'],
  summary: 'Wait for a specific condition on one or many resources',
  usage:
    "kubectl wait ([-f FILENAME] | resource.group/resource.name | resource.group [(-l label | --all)]) [--for=create|--for=delete|--for condition=available|--for=jsonpath='{}'[=value]] [options]",
  flags: [
    flag('for'),
    flag('timeout', 'duration'),
    flag('field-selector'),
    flag('all', 'bool'),
    flag('all-namespaces', 'bool', 'A'),
    SELECTOR_FLAG,
    ...omitFlags(FILENAME_FLAGS, 'kustomize'),
    ...PRINT_FLAGS,
  ],
  run: runWait,
}

function parseWaitCondition(condition: string): WaitPredicate {
  const lower = condition.toLowerCase()
  if (lower === 'delete') return (object) => object === null
  if (lower === 'create') return (object) => object !== null
  if (condition.startsWith('condition=')) {
    const [, name = '', status = 'true'] = /^condition=([^=]*)(?:=(.*))?$/.exec(condition) ?? []
    return (object) => object !== null && hasConditionStatus(object, name.toLowerCase(), status.toLowerCase())
  }
  if (condition.startsWith('jsonpath=')) return parseJsonPathCondition(condition.slice('jsonpath='.length))
  throw failure(`unrecognized condition: ${JSON.stringify(condition)}`)
}

/** Parses `{.status.phase}=Running`. A single `=` separates the path and the value. */
function parseJsonPathCondition(expression: string): WaitPredicate {
  // Mask the `==` of filters, so that the expression isn't split there.
  const [path = '', value, extra] = expression
    .replaceAll('==', '\0')
    .split('=')
    .map((part) => part.replaceAll('\0', '=='))
  if (extra !== undefined)
    throw failure(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    )
  if (path === '' && value === undefined) throw failure('jsonpath expression cannot be empty')
  const { find } = parseObjectPath(path)
  const expected = value?.replace(/^['"]+|['"]+$/g, '')
  if (expected === '')
    throw failure(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    )
  return (object) => {
    const [first, second] = object === null ? [] : find(object)
    if (first === undefined) return false
    if (second !== undefined) throw failure('given jsonpath expression matches more than one value')
    if (expected === undefined) return true
    if (typeof first === 'object' && first !== null)
      throw failure('jsonpath leads to a nested object or list which is not supported')
    return formatGoValue(first).trim() === expected.trim()
  }
}

function hasConditionStatus(object: JsonObject, type: string, status: string): boolean {
  const condition = getArray(object, 'status', 'conditions').find(
    (candidate) => getString(candidate, 'type').toLowerCase() === type,
  )
  const observedGeneration =
    getField(condition, 'observedGeneration') ?? getField(object, 'status', 'observedGeneration')
  // Ignore a stale condition that was reported for an older generation.
  if (
    typeof observedGeneration === 'number' &&
    observedGeneration < getNumber(object, 'metadata', 'generation')
  )
    return false
  return getString(condition, 'status').toLowerCase() === status
}

function* runWait(invocation: Invocation): Task<void> {
  const { flags } = invocation
  const printResult = createResultPrinter(invocation)
  const forFlag = flags.text('for')
  const predicate = parseWaitCondition(forFlag)
  const mayBeAbsent = ['delete', 'create'].includes(forFlag.toLowerCase())
  const timeout = flags.text('timeout')
  // A timeout of zero in any unit, such as `0` or `0s`, checks the condition once.
  const checkOnce = /^[+-]?0/.test(timeout) && !/[1-9]/.test(timeout)
  const deadline = checkOnce ? yield* now() : yield* computeDeadline(timeout, '30s')
  const retry = checkOnce || forFlag.toLowerCase() === 'create' ? neverRetry : retryWithBackoff
  const targets = yield* findTargets(invocation)
  if (targets.length === 0 && forFlag.toLowerCase() !== 'delete') throw failure('no matching resources found')
  yield* visitAll(targets, function* (target) {
    let lastSeen: JsonObject | null = null
    const condition = (object: JsonObject | null): boolean => {
      if (object === null && !mayBeAbsent) throw notFoundError(target)
      lastSeen = object ?? lastSeen
      return predicate(object)
    }
    const isMet = yield* checkOnce || mayBeAbsent
      ? waitFor(target, condition, deadline, retry)
      : waitWithInformer(invocation, target, condition, deadline)
    if (!isMet) throw conditionNotMetError(target, checkOnce)
    // `--for=delete` prints nothing for an object that was already absent when the wait began.
    if (lastSeen !== null) yield* printResult(withTypeMeta(target.type, lastSeen), 'condition met')
  })
}

const notFoundError = ({ type, name }: Target): CommandFailure =>
  new CommandFailure(
    `Error from server (NotFound): ${withGroup(type.resource, type.group)} "${name}" not found\n`,
  )

const conditionNotMetError = ({ type, name }: Target, checkOnce: boolean): CommandFailure =>
  failure(
    `${checkOnce ? 'condition not met for' : 'timed out waiting for the condition on'} ${type.resource}/${name}`,
  )

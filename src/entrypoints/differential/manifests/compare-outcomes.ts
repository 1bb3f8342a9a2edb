// Compares the responses of the real apiserver and ours to one test case.
import type { Json } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { Outcome } from './case-runner.ts'
import { isAccepted } from './case-runner.ts'

/**
 * Describes how two responses differ. Each aspect is an empty string if they agree, and absent if it doesn't
 * apply to the case.
 */
export interface OutcomeDifferences {
  /** Whether the request was accepted or rejected. */
  readonly verdict: string
  readonly status: string
  /** Present if both servers reject the object as invalid. */
  readonly fields?: string
  /** `warnings` and `object` are present if both servers accept the object. */
  readonly warnings?: string
  readonly object?: string
}

/**
 * Fields that vary between runs, such as UIDs and timestamps, and `managedFields`, which names the client
 * program.
 */
const VOLATILE_PATHS =
  /^\.metadata\.(uid|resourceVersion|creationTimestamp|managedFields)\b|Transition(Time)$/
const RANDOM_PARTS = /(?<=kube-api-access-)\w{5}|[0-9a-f]{8}-[0-9a-f-]{27}/g

/**
 * Returns a `path=value` line for each leaf. Skips nulls, because Go serializes some absent fields as `null`.
 */
function flattenToLines(value: Json, path = ''): readonly string[] {
  if (value === null || VOLATILE_PATHS.test(path)) return []
  if (isJsonArray(value) && value.length > 0)
    return value.flatMap((item, i) => flattenToLines(item, `${path}[${i}]`))
  if (isJsonObject(value) && Object.keys(value).length > 0)
    return Object.entries(value).flatMap(([key, member]) => flattenToLines(member, `${path}.${key}`))
  return [`${path}=${JSON.stringify(value).replace(RANDOM_PARTS, '*')}`]
}

function formatSetDifference(real: readonly string[], ours: readonly string[]): string {
  const listOnlyIn = (side: string, list: readonly string[], others: readonly string[]): readonly string[] =>
    list.filter((item) => !others.includes(item)).map((item) => `only ${side}: ${item}`)
  return [...listOnlyIn('real', real, ours), ...listOnlyIn('ours', ours, real)].join('; ')
}

const formatOutcome = (outcome: Outcome): string =>
  isAccepted(outcome) ? 'accepted' : `${outcome.status} ${outcome.body.message}`

export function compareOutcomes(real: Outcome, ours: Outcome): OutcomeDifferences {
  const bothOutcomes = `real: ${formatOutcome(real)}\nours: ${formatOutcome(ours)}`
  const common = {
    verdict: isAccepted(real) === isAccepted(ours) ? '' : bothOutcomes,
    status: real.status === ours.status ? '' : bothOutcomes,
  }
  const areBothInvalid = real.status === 422 && ours.status === 422
  if (areBothInvalid) return { ...common, fields: formatSetDifference(real.fields, ours.fields) }
  if (!isAccepted(real) || !isAccepted(ours)) return common
  return {
    ...common,
    warnings: formatSetDifference(real.warnings, ours.warnings),
    object: formatSetDifference(flattenToLines(real.body), flattenToLines(ours.body)),
  }
}

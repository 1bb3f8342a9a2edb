// Reads fields and status conditions from objects of any kind, without assuming a schema.

import type { Json } from '../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../simulator/json.ts'

export interface ConditionView {
  readonly type: string
  readonly isTrue: boolean
  readonly reason: string
}

/** Returns all values at a path, flattening any arrays along it. */
export function valuesAt(value: Json | undefined, ...path: readonly string[]): readonly Json[] {
  if (isJsonArray(value)) return value.flatMap((item) => valuesAt(item, ...path))
  const [field, ...rest] = path
  if (field === undefined) return value === undefined ? [] : [value]
  return isJsonObject(value) ? valuesAt(value[field], ...rest) : []
}

export const textAt = (value: Json, ...path: readonly string[]): string | undefined =>
  valuesAt(value, ...path).find((item) => typeof item === 'string')

/** Lists the status conditions. A route has a separate set for each Gateway. */
export const listConditions = (object: Json): readonly ConditionView[] =>
  [...valuesAt(object, 'status', 'conditions'), ...valuesAt(object, 'status', 'parents', 'conditions')].map(
    (condition) => ({
      type: textAt(condition, 'type') ?? '',
      isTrue: textAt(condition, 'status') === 'True',
      reason: textAt(condition, 'reason') ?? '',
    }),
  )

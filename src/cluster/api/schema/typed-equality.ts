// Compares API values by their schema, so that quantities are equal if their amounts are, such as `1Gi` and
// `1073741824`. Models the Quantity rule of apimachinery's `equality.Semantic`.

import { getOwn, isJsonObject, semanticEqual } from '../../../simulator/json.ts'
import { parseQuantity } from '../formats/quantity.ts'
import type { FieldType } from './schema.ts'
import { getStructFields } from './schema.ts'

type Equality = (a: unknown, b: unknown) => boolean

/**
 * Compares two values of the Go type `typeName`, such as `PodSpec`.
 * @param isEqual compares everything except quantities
 */
export const equalAs = (
  typeName: string,
  a: unknown,
  b: unknown,
  isEqual: Equality = semanticEqual,
): boolean => compare({ form: 'struct', name: typeName }, a, b, isEqual)

/** True if an update leaves the spec of a built-in kind as it was. */
export const hasSameSpec = <T extends { readonly kind: string; readonly spec?: unknown }>(
  object: T,
  old: T,
): boolean => equalAs(`${old.kind}Spec`, object.spec, old.spec)

function compare(type: FieldType | undefined, a: unknown, b: unknown, isEqual: Equality): boolean {
  if (a === b) return true
  if (type === undefined) return isEqual(a, b)
  if (type.form === 'scalar') return type.scalar === 'quantity' ? isSameAmount(a, b) : isEqual(a, b)
  if (type.form === 'list') {
    if (!Array.isArray(a) || !Array.isArray(b)) return isEqual(a, b)
    return a.length === b.length && a.every((item, index) => compare(type.item, item, b[index], isEqual))
  }
  if (!isJsonObject(a) || !isJsonObject(b)) return isEqual(a, b)
  const fields = type.form === 'struct' ? getStructFields(type.name) : undefined
  for (const key of Object.keys(a)) {
    const memberType = type.form === 'map' ? type.item : fields?.get(key)
    if (!compare(memberType, a[key], getOwn(b, key), isEqual)) return false
  }
  return Object.keys(b).every((key) => Object.hasOwn(a, key) || isEqual(undefined, b[key]))
}

/** True if both values are the same quantity, or both are missing. */
export function isSameAmount(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'string' || typeof b !== 'string') return false
  const left = parseQuantity(a)
  const right = parseQuantity(b)
  return 'nano' in left && 'nano' in right && left.nano === right.nano
}

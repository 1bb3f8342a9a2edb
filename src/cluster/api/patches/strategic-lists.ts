// List helpers for strategic merge patch: matching elements, ordering them, and formatting them as in
// upstream's error messages.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { hasOwn, isJsonArray, isJsonObject, setOwnProperty } from '../../../simulator/json.ts'

export const PATCH_DIRECTIVE = '$patch'

/**
 * Thrown for a malformed patch. `code` is the HTTP status: upstream maps only a few of these errors to 4xx,
 * and reports the rest as internal errors (500).
 */
export class PatchFormatError extends Error {
  readonly code: 400 | 422 | 500

  constructor(message: string, code: 400 | 422 | 500 = 500) {
    super(message)
    this.code = code
  }
}

export function noMergeKeyError(item: JsonObject, key: string): PatchFormatError {
  return new PatchFormatError(`map: ${formatGoValue(item)} does not contain declared merge key: ${key}`)
}

/**
 * Returns the kind of element that the two lists contain, or undefined if both are empty. Throws if the types
 * are mixed or an element is itself a list.
 */
export function getElementKind(
  original: readonly Json[],
  patch: readonly Json[],
): 'object' | 'scalar' | undefined {
  let firstType: string | undefined
  for (const list of [original, patch]) {
    for (const element of list) {
      const type = isJsonObject(element) ? 'object' : typeof element
      if (isJsonArray(element)) throw new PatchFormatError('lists of lists are not supported', 422)
      firstType ??= type
      if (type !== firstType)
        throw new PatchFormatError(
          `list element types are not identical: ${formatGoValue([original, patch])}`,
        )
    }
  }
  if (firstType === undefined) return undefined
  return firstType === 'object' ? 'object' : 'scalar'
}

/**
 * Sorts the elements that appear in `order` into that order. An element that is not in `order` (a server-only
 * element) stays ahead of the elements that it preceded in `original`, as far as the two orders allow.
 */
export function normalizeElementOrder(
  list: readonly Json[],
  order: readonly Json[],
  original: readonly Json[],
  key: string | undefined,
): readonly Json[] {
  // Comparing an element without a merge key must throw, so the shortcuts below apply only if every element
  // has one.
  const isKeyed =
    key === undefined || original.every((element) => isJsonObject(element) && hasOwn(element, key))
  if (isKeyed && isInOrder(list, order, key)) return list
  const ranks = list.map((element) => indexOfElement(order, element, key))
  const rankAt = (index: number): number => ranks[index] ?? -1
  const indices = list.map((_element, index) => index)
  const orderedIndices = indices.filter((index) => rankAt(index) >= 0).sort((a, b) => rankAt(a) - rankAt(b))
  const serverOnlyIndices = indices.filter((index) => rankAt(index) < 0)
  const merged: Json[] = []
  let nextServerOnly = 0
  for (const index of orderedIndices) {
    const element = list[index] ?? null
    // Once all server-only elements are placed, the original position no longer matters.
    const originalIndex =
      isKeyed && nextServerOnly >= serverOnlyIndices.length ? -1 : indexOfElement(original, element, key)
    while (originalIndex >= 0) {
      const serverOnlyIndex = serverOnlyIndices[nextServerOnly]
      if (serverOnlyIndex === undefined) break
      const serverOnlyElement = list[serverOnlyIndex] ?? null
      const serverOnlyOriginalIndex = indexOfElement(original, serverOnlyElement, key)
      if (serverOnlyOriginalIndex < 0 || serverOnlyOriginalIndex >= originalIndex) break
      merged.push(serverOnlyElement)
      nextServerOnly++
    }
    merged.push(element)
  }
  for (const serverOnlyIndex of serverOnlyIndices.slice(nextServerOnly))
    merged.push(list[serverOnlyIndex] ?? null)
  // Copy the array to release the spare capacity that it reserved while growing.
  return [...merged]
}

/** True if `order` contains all elements of `list` in their current order. */
function isInOrder(list: readonly Json[], order: readonly Json[], key: string | undefined): boolean {
  let index = 0
  for (const element of list) {
    while (index < order.length && !isSameElement(order[index] ?? null, element, key)) index++
    // If an element appears twice in `order`, its first position applies.
    if (index === order.length || indexOfElement(order, element, key) !== index) return false
    index++
  }
  return true
}

function indexOfElement(list: readonly Json[], element: Json, key: string | undefined): number {
  for (let index = 0; index < list.length; index++)
    if (isSameElement(list[index] ?? null, element, key)) return index
  return -1
}

/** Compares two objects by their merge key (throwing if it is missing), or two scalars by value. */
export function isSameElement(a: Json, b: Json, key: string | undefined): boolean {
  if (key === undefined) return a === b
  return getMergeKeyValue(a, key) === getMergeKeyValue(b, key)
}

function getMergeKeyValue(element: Json, key: string): Json {
  if (!isJsonObject(element)) throw new PatchFormatError('expected a map, but received a different type')
  // Merge keys such as `type` and `ip` are never inherited, so no own-property check is needed.
  const value = element[key]
  if (value === undefined) throw noMergeKeyError(element, key)
  return value
}

/**
 * Removes every object with a `$patch` directive from a newly added value. Returns undefined if the value
 * itself has one.
 */
export function withoutDirectives(value: Json): Json | undefined {
  if (isJsonArray(value)) return value.flatMap((item) => withoutDirectives(item) ?? [])
  if (!isJsonObject(value)) return value
  if (hasOwn(value, PATCH_DIRECTIVE)) return undefined
  const result: Record<string, Json> = {}
  for (const key of Object.keys(value)) {
    const cleaned = withoutDirectives(value[key] ?? null)
    if (cleaned !== undefined) setOwnProperty(result, key, cleaned)
  }
  return result
}

export const isDirectiveKey = (key: string): boolean => key.charCodeAt(0) === DOLLAR

const DOLLAR = 36

export function isDirective(item: Json): boolean {
  return isJsonObject(item) && hasOwn(item, PATCH_DIRECTIVE)
}

/** True if a patch value can be inserted as is, because it contains no nulls, directives or nested lists. */
export function isLiteralValue(value: Json): boolean {
  if (typeof value !== 'object') return true
  if (isJsonArray(value)) return isLiteralList(value)
  for (const key in value) {
    const member = value[key] ?? null
    if (member === null || isDirectiveKey(key) || !isLiteralValue(member)) return false
  }
  return true
}

/** Uses an indexed loop because V8's array methods are slow on frozen arrays. */
function isLiteralList(list: readonly Json[]): boolean {
  for (let index = 0; index < list.length; index++) {
    const item = list[index] ?? null
    if (item === null || isJsonArray(item) || !isLiteralValue(item)) return false
  }
  return true
}

/** Removes null members from a newly added value, where they have nothing to delete. */
export function withoutNulls(value: Json): Json {
  if (isJsonArray(value)) return value.map(withoutNulls)
  if (!isJsonObject(value)) return value
  const result: Record<string, Json> = {}
  for (const key of Object.keys(value)) {
    const member = value[key] ?? null
    if (member !== null) setOwnProperty(result, key, withoutNulls(member))
  }
  return result
}

/** Formats a value as Go's `%v` does. */
export function formatGoValue(value: Json): string {
  if (value === null) return '<nil>'
  if (isJsonArray(value)) return `[${value.map(formatGoValue).join(' ')}]`
  if (!isJsonObject(value)) return String(value)
  const keys = Object.keys(value).sort()
  return `map[${keys.map((key) => `${key}:${formatGoValue(value[key] ?? null)}`).join(' ')}]`
}

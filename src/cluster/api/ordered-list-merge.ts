// A fast path for merging a list whose order is set by a strategic merge patch (`$setElementOrder`). Nearly
// every status update from a kubelet contains such lists.
import type { Json, JsonObject } from '../../simulator/json.ts'
import { isJsonObject } from '../../simulator/json.ts'
import { isDirective, isLiteralValue } from './patches/strategic-lists.ts'

/** Applies a patch to one list element. */
type MergeElement = (existing: JsonObject, patch: JsonObject, typeName: string | undefined) => JsonObject

/** Matched elements are tracked in a 32-bit mask, so longer lists take the general path. */
const MAX_FAST_PATH_LENGTH = 31

/**
 * Merges a list in the common case: `order` names each element exactly once, each element is in the original
 * or the patch, and the patch follows that order and has no directives. Returns undefined if the general
 * merge is needed, which includes originals longer than `MAX_FAST_PATH_LENGTH`.
 */
export function tryMergeOrderedList(
  original: readonly Json[] | undefined,
  patch: readonly Json[] | undefined,
  order: readonly Json[],
  mergeKey: string,
  typeName: string | undefined,
  merge: MergeElement,
): readonly Json[] | undefined {
  const originalItems = original ?? EMPTY_LIST
  const patchItems = patch ?? EMPTY_LIST
  if (order.length === 0 || originalItems.length > MAX_FAST_PATH_LENGTH) return undefined
  // Allocate the final length up front, because a growing array reserves spare capacity.
  const list = order.slice()
  let patchIndex = 0
  let matchedCount = 0
  let matchedMask = 0
  for (let i = 0; i < order.length; i++) {
    const keyValue = getMergeKeyValue(order[i], mergeKey)
    const originalIndex =
      getMergeKeyValue(originalItems[i], mergeKey) === keyValue
        ? i
        : indexOfKey(keyValue, originalItems, mergeKey)
    const isAlreadyMatched = originalIndex >= 0 && (matchedMask & (1 << originalIndex)) !== 0
    if (keyValue === undefined || isAlreadyMatched) return undefined
    if (originalIndex >= 0) {
      matchedMask |= 1 << originalIndex
      matchedCount++
    }
    const patchItem = patchItems[patchIndex]
    const isPatched = patchItem !== undefined && getMergeKeyValue(patchItem, mergeKey) === keyValue
    if (isPatched) patchIndex++
    else if (originalIndex < 0) return undefined
    if (isPatched && (isDirective(patchItem) || (original === undefined && !isLiteralValue(patchItem))))
      return undefined
    const isRepeatedInOrder = indexOfKey(keyValue, order, mergeKey) < i
    if (isRepeatedInOrder) return undefined
    list[i] = (isPatched ? patchItem : originalItems[originalIndex]) ?? null
  }
  if (matchedCount !== originalItems.length || patchIndex !== patchItems.length) return undefined
  if (patchIndex === 0 && isSameList(list, originalItems)) return originalItems
  mergePatchedItems(list, originalItems, patchItems, mergeKey, typeName, merge)
  return list
}

/**
 * Replaces each patch item in `list` with the result of merging it into the matching original item, if there
 * is one.
 */
function mergePatchedItems(
  list: Json[],
  originalItems: readonly Json[],
  patchItems: readonly Json[],
  mergeKey: string,
  typeName: string | undefined,
  merge: MergeElement,
): void {
  let patchIndex = 0
  for (let i = 0; i < list.length && patchIndex < patchItems.length; i++) {
    const item = list[i]
    if (item !== patchItems[patchIndex] || !isJsonObject(item)) continue
    patchIndex++
    const existing = originalItems[indexOfKey(getMergeKeyValue(item, mergeKey), originalItems, mergeKey)]
    if (isJsonObject(existing)) list[i] = merge(existing, item, typeName)
  }
}

const EMPTY_LIST: readonly Json[] = []

/**
 * Returns the value of an element's merge key, or undefined if it is not a string. No `hasOwn` check is
 * needed, because no merge key is named like a property of `Object.prototype`.
 */
function getMergeKeyValue(item: Json | undefined, mergeKey: string): string | undefined {
  if (!isJsonObject(item)) return undefined
  const keyValue = item[mergeKey]
  return typeof keyValue === 'string' ? keyValue : undefined
}

function indexOfKey(keyValue: string | undefined, list: readonly Json[], mergeKey: string): number {
  for (let index = 0; keyValue !== undefined && index < list.length; index++)
    if (getMergeKeyValue(list[index], mergeKey) === keyValue) return index
  return -1
}

function isSameList(list: readonly Json[], other: readonly Json[]): boolean {
  for (let index = 0; index < list.length; index++) if (list[index] !== other[index]) return false
  return true
}

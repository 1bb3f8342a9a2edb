// Implements `--sort-by`, which sorts objects by the value at a JSONPath. Models
// kubectl/pkg/cmd/get/sorter.go. Quantities are compared numerically, and other strings in natural order.
// Objects without a value come first.

import { compareQuantities, parseQuantity } from '../../../cluster/api/formats/quantity.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { failure } from '../../shared/failure.ts'
import { parseObjectPath } from './json-path.ts'

export function sortByJsonPath<T>(
  list: readonly T[],
  path: string,
  objectOf: (item: T) => JsonObject,
): readonly T[] {
  if (path === '' || list.length === 0) return list
  const { template, find } = parseObjectPath(path)
  const entries = list.map((item) => ({ item, key: find(objectOf(item))[0] }))
  if (entries.every(({ key }) => key === undefined))
    throw failure(`couldn't find any field with path "${template}" in the list of objects`)
  return entries.sort((a, b) => compare(a.key, b.key)).map(({ item }) => item)
}

function compare(a: Json | undefined, b: Json | undefined): number {
  if (a === undefined || a === null || b === undefined || b === null)
    return Number(a != null) - Number(b != null)
  if (typeof a === 'number' && typeof b === 'number') return a - b
  if (typeof a !== 'string' || typeof b !== 'string') return 0
  const [quantityA, quantityB] = [parseQuantity(a), parseQuantity(b)]
  if (!('error' in quantityA) && !('error' in quantityB)) return compareQuantities(quantityA, quantityB)
  const [left, right] = [naturalKey(a), naturalKey(b)]
  return left < right ? -1 : left > right ? 1 : 0
}

/**
 * Returns a sort key that orders `node-2` before `node-10`, and digits before other characters. Models
 * sortorder.NaturalLess.
 */
const naturalKey = (text: string): string =>
  text.replace(/\d+/g, (number) => {
    const digits = number.replace(/^0+/, '')
    // Numbers compare by their count of significant digits, then by those digits, then by leading zeros.
    return `\0${String.fromCharCode(digits.length)}${digits}${String.fromCharCode(number.length)}`
  })

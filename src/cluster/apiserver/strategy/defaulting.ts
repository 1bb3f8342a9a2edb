// Copy-on-write helpers for defaulting. Unchanged subtrees are shared, so a Pod created from a defaulted
// template shares its containers with that template and with the other replicas.

import { shallowCopy, shallowMerge } from '../../../simulator/json.ts'

/**
 * Sets undefined fields to their defaults. Returns the same object if none is missing. Decoding has already
 * dropped empty values that count as unset.
 */
export function fillDefaults<T extends object>(value: T, defaults: Partial<T>): T {
  let missing: Partial<T> | undefined
  for (const key in defaults) {
    if (value[key] !== undefined || defaults[key] === undefined) continue
    missing ??= {}
    missing[key] = defaults[key]
  }
  return missing === undefined ? value : shallowMerge(value, missing)
}

/** Returns a copy with one field set, or the same object if `fieldValue` is undefined or unchanged. */
export function withField<T extends object, K extends keyof T>(
  value: T,
  key: K,
  fieldValue: T[K] | undefined,
): T {
  if (fieldValue === undefined || value[key] === fieldValue) return value
  const copy = shallowCopy(value)
  copy[key] = fieldValue
  return copy
}

/** Like `Array.map`, but returns the same array if no item changes. */
export function mapCopyOnWrite<T>(list: readonly T[], map: (item: T) => T): readonly T[] {
  let copy: T[] | undefined
  list.forEach((item, index) => {
    const mapped = map(item)
    if (mapped === item) return
    copy ??= [...list]
    copy[index] = mapped
  })
  return copy ?? list
}

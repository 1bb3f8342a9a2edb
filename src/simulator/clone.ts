// Deep copies of plain data. Frozen values are shared instead of copied. A snapshot also shares its unchanged
// parts with the previous snapshot, so many checkpoints of a large, mostly idle cluster take little more
// memory than one.
import type { CowMap } from './collections/cow-map.ts'
import { isCowMap } from './collections/cow-map.ts'
import { IdMap } from './collections/id-map.ts'

/** The descriptor of an ordinary data property, used to define a key named `__proto__`. */
const DATA_PROPERTY = { enumerable: true, configurable: true, writable: true } as const

/** Returns a deep copy that shares no mutable data with the original. */
export function clonePlain<T>(value: T): T {
  return copyValue(value, undefined, true)
}

/**
 * Returns a deep copy that shares its unchanged parts with the previous snapshot and therefore must not be
 * mutated.
 * @param previousCopy the previous snapshot of the same value, if any
 */
export function snapshot<T>(value: T, previousCopy: unknown): T {
  return copyValue(value, previousCopy, false)
}

/** Sentinel for an array that has no previous copy. */
const NO_PREVIOUS_ARRAY: readonly never[] = []

/** @param isMutable whether the caller may mutate the copy */
function copyValue<T>(value: T, previousCopy: unknown, isMutable: boolean): T {
  // A value that is identical to its previous copy must be frozen, so the slower `isFrozen` check can be
  // skipped.
  if (typeof value !== 'object' || value === null || value === previousCopy || Object.isFrozen(value))
    return value
  const previous =
    typeof previousCopy === 'object' && previousCopy !== null && !Object.isFrozen(previousCopy)
      ? previousCopy
      : undefined
  if (Array.isArray(value))
    return copyArray(value, Array.isArray(previous) ? previous : NO_PREVIOUS_ARRAY, isMutable) as T
  if (isCowMap(value)) return copyCowMap(value, previous, isMutable) as T
  if (value instanceof IdMap)
    return copyKeyedMap(value, previous instanceof IdMap ? previous : undefined, isMutable) as T
  if (value instanceof Map)
    return copyMap(value, previous instanceof Map ? previous : undefined, isMutable) as T
  return copyRecord(value as Record<string, unknown>, previous, isMutable) as T
}

/** Returns `previous` if nothing changed. Preserves the holes of a sparse array. */
function copyArray(
  list: readonly unknown[],
  previous: readonly unknown[],
  isMutable: boolean,
): readonly unknown[] {
  const mayBeUnchanged = previous !== NO_PREVIOUS_ARRAY && previous.length === list.length
  let copy = mayBeUnchanged ? undefined : list.slice()
  for (let index = 0; index < list.length; index++) {
    const item = list[index]
    const previousValue = previous[index]
    const copiedValue = copyValue(item, previousValue, isMutable)
    if (copy === undefined) {
      // A hole and an explicit `undefined` have the same value, but only the latter is `in` the array.
      const differsByHole = item === undefined && index in list !== index in previous
      if (copiedValue === previousValue && !differsByHole) continue
      // This is the first difference, so the earlier items can be reused from the previous copy.
      copy = list.slice()
      for (let i = 0; i < index; i++) if (typeof list[i] === 'object') copy[i] = previous[i]
    }
    if (typeof item === 'object') copy[index] = copiedValue
  }
  return copy ?? previous
}

/**
 * Returns the previous copy if the record is unchanged, which is the common case. Key order is significant.
 */
function copyRecord(
  value: Record<string, unknown>,
  previousCopy: object | undefined,
  isMutable: boolean,
): object {
  const keys = Object.keys(value)
  const previous =
    previousCopy !== undefined && Object.getPrototypeOf(previousCopy) === Object.prototype
      ? previousCopy
      : undefined
  if (previous === undefined || !areKeysEqual(keys, Object.keys(previous)))
    return copyToNewRecord(keys, value, previous ?? {}, isMutable)
  let copy: Record<string, unknown> | undefined
  for (const key of keys) {
    const previousValue = (previous as Record<string, unknown>)[key]
    const copiedValue = copyValue(value[key], previousValue, isMutable)
    if (copiedValue === previousValue) continue
    copy ??= { ...previous }
    setOwnProperty(copy, key, copiedValue)
  }
  return copy ?? previous
}

/** Copies only enumerable string keys, so the copy of a running task doesn't include its generator. */
function copyToNewRecord(
  keys: readonly string[],
  value: Readonly<Record<string, unknown>>,
  previous: object,
  isMutable: boolean,
): object {
  const copy: Record<string, unknown> = {}
  for (const key of keys) {
    const previousValue = Object.hasOwn(previous, key)
      ? (previous as Record<string, unknown>)[key]
      : undefined
    setOwnProperty(copy, key, copyValue(value[key], previousValue, isMutable))
  }
  return copy
}

function areKeysEqual(keys: readonly string[], otherKeys: readonly string[]): boolean {
  let index = keys.length
  if (otherKeys.length !== index) return false
  while (index > 0 && keys[index - 1] === otherKeys[index - 1]) index--
  return index === 0
}

function setOwnProperty(record: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__') Object.defineProperty(record, key, { value, ...DATA_PROPERTY })
  else record[key] = value
}

/** Returns `previous` if the entries and their order are unchanged. Assumes that the keys are primitives. */
function copyMap(
  map: ReadonlyMap<unknown, unknown>,
  previous: ReadonlyMap<unknown, unknown> | undefined,
  isMutable: boolean,
): ReadonlyMap<unknown, unknown> {
  const previousKeys = previous?.keys()
  let copy = previous?.size === map.size ? undefined : new Map(map)
  for (const [key, value] of map) {
    const previousValue = previous?.get(key)
    const copiedValue = copyValue(value, previousValue, isMutable)
    if (copy === undefined) {
      if (copiedValue === previousValue && previousKeys?.next().value === key) continue
      // This is the first difference, so the earlier values can be reused from the previous copy.
      copy = new Map(map)
      for (const [earlierKey, earlierValue] of map) {
        if (earlierKey === key) break
        if (typeof earlierValue === 'object') copy.set(earlierKey, previous?.get(earlierKey))
      }
    }
    if (typeof value === 'object') copy.set(key, copiedValue)
  }
  return copy ?? previous ?? new Map()
}

/** The interface that `IdMap` and `CowMap` share. */
interface KeyedMap<K> {
  readonly size: number
  get(key: K): unknown
  has(key: K): boolean
  mapValues(map: (value: unknown, key: K) => unknown): KeyedMap<K>
}

function copyKeyedMap<K>(
  map: KeyedMap<K>,
  previousCopy: KeyedMap<K> | undefined,
  isMutable: boolean,
): KeyedMap<K> {
  let isUnchanged = previousCopy?.size === map.size
  if (isUnchanged && map.size === 0 && previousCopy !== undefined) return previousCopy
  const copy = map.mapValues((value, key) => {
    const previousValue = previousCopy?.get(key)
    const copiedValue = copyValue(value, previousValue, isMutable)
    isUnchanged = isUnchanged && copiedValue === previousValue && previousCopy?.has(key) === true
    return copiedValue
  })
  return isUnchanged && previousCopy !== undefined ? previousCopy : copy
}

/**
 * The values of a `CowMap` (copy-on-write map) are either all immutable or, rarely, all mutable records, so
 * checking one value is enough.
 */
function copyCowMap(
  map: CowMap<unknown>,
  previous: object | undefined,
  isMutable: boolean,
): KeyedMap<string> {
  const sampleValue = map.anyValue()
  if (typeof sampleValue === 'object' && sampleValue !== null && !Object.isFrozen(sampleValue))
    return copyKeyedMap(map, previous !== undefined && isCowMap(previous) ? previous : undefined, isMutable)
  return isMutable ? map.clone() : map.snapshot()
}

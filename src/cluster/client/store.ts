// An informer's cache, which holds the last known state of each object and its indexes. Objects are frozen
// and shared by reference. Models client-go's thread-safe store. Each index is a copy-on-write map, which
// makes checkpoints cheap.

import type { CowMap } from '../../simulator/collections/cow-map.ts'
import { cowMap, orderedCowMap } from '../../simulator/collections/cow-map.ts'
import type { KubeObject, ObjectKey, Pod } from '../api/objects.ts'
import { objectKey } from '../api/objects.ts'

/**
 * An index function may only depend on labels, owner references, the spec and the Pod IP, because an object
 * is reindexed only when one of them changes.
 */
export type IndexFunction = (object: KubeObject) => readonly string[]
export type Indexes = Readonly<Record<string, IndexFunction>>

export interface Store {
  readonly objects: CowMap<KubeObject>
  /**
   * Each index maps `value NUL key` to the object key. Indexes are built on first use, and this field is null
   * until one is built.
   */
  indexes: Record<string, CowMap<ObjectKey>> | null
}

const SEPARATOR = '\u0000'
/** The next character, which makes `value + AFTER_SEPARATOR` the exclusive end of a value's entries. */
const AFTER_SEPARATOR = '\u0001'
const NO_INDEXES: Indexes = Object.freeze({})
const NO_OBJECTS: readonly KubeObject[] = Object.freeze([])

export function createStore(): Store {
  return { objects: cowMap<KubeObject>(), indexes: null }
}

/** Stores an object. Returns the previous one. */
export function putInStore(
  store: Store,
  key: ObjectKey,
  object: KubeObject,
  indexes: Indexes = NO_INDEXES,
): KubeObject | undefined {
  const previous = store.objects.get(key)
  store.objects.set(key, object)
  if (store.indexes === null) return previous
  if (previous !== undefined && hasSameIndexInputs(previous, object)) return previous
  for (const name in store.indexes) {
    const map = store.indexes[name]
    const indexFunc = indexes[name]
    if (map === undefined || indexFunc === undefined) continue
    const newValues = indexFunc(object)
    if (previous !== undefined) {
      const oldValues = indexFunc(previous)
      if (arraysEqual(oldValues, newValues)) continue
      for (const value of oldValues) if (!newValues.includes(value)) map.delete(value + SEPARATOR + key)
    }
    for (const value of newValues) map.set(value + SEPARATOR + key, key)
  }
  return previous
}

/**
 * Returns true if the fields that index functions read are unchanged, as they are after most status updates.
 */
function hasSameIndexInputs(previous: KubeObject, object: KubeObject): boolean {
  const oldMetadata = previous.metadata
  const newMetadata = object.metadata
  return (
    oldMetadata.labels === newMetadata.labels &&
    oldMetadata.ownerReferences === newMetadata.ownerReferences &&
    specOf(previous) === specOf(object) &&
    podIPOf(previous) === podIPOf(object)
  )
}

const specOf = (object: KubeObject): unknown => ('spec' in object ? object.spec : undefined)
const podIPOf = (object: KubeObject): unknown => (object as Partial<Pod>).status?.podIP

function arraysEqual(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}

/** Removes an object and returns it, or undefined if the key is not in the store. */
export function removeFromStore(
  store: Store,
  key: string,
  indexes: Indexes = NO_INDEXES,
): KubeObject | undefined {
  const previous = store.objects.get(key)
  if (previous === undefined) return undefined
  store.objects.delete(key)
  if (store.indexes === null) return previous
  for (const name in store.indexes) {
    const map = store.indexes[name]
    for (const value of indexes[name]?.(previous) ?? []) map?.delete(value + SEPARATOR + key)
  }
  return previous
}

/** Returns the objects that have `value` in the named index, in key order. */
export function listByIndex(
  store: Store,
  indexes: Indexes = NO_INDEXES,
  name: string,
  value: string,
): readonly KubeObject[] {
  const map = getOrBuildIndex(store, indexes, name)
  if (map === undefined || map.size === 0) return NO_OBJECTS
  const objects: KubeObject[] = []
  map.forRange(value + SEPARATOR, value + AFTER_SEPARATOR, false, (_indexKey, key) => {
    const object = store.objects.get(key)
    if (object !== undefined) objects.push(object)
  })
  return objects
}

export function countByIndex(
  store: Store,
  indexes: Indexes = NO_INDEXES,
  name: string,
  value: string,
): number {
  return (
    getOrBuildIndex(store, indexes, name)?.forRange(value + SEPARATOR, value + AFTER_SEPARATOR, false) ?? 0
  )
}

/**
 * Returns the index, building it on first use. Returns undefined for an unknown index, or for one that isn't
 * built yet while the store is empty.
 */
function getOrBuildIndex(store: Store, indexes: Indexes, name: string): CowMap<ObjectKey> | undefined {
  const existing = store.indexes?.[name]
  const indexFunc = indexes[name]
  if (existing !== undefined || indexFunc === undefined || store.objects.size === 0) return existing
  const entries: [string, ObjectKey][] = []
  for (const object of store.objects.valuesArray()) {
    const key = objectKey(object)
    for (const value of indexFunc(object)) entries.push([value + SEPARATOR + key, key])
  }
  const index = orderedCowMap<ObjectKey>(entries)
  if (store.indexes === null) store.indexes = { [name]: index }
  else store.indexes[name] = index
  return index
}

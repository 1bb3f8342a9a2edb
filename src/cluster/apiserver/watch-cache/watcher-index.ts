// The open watches of one kind, indexed by the exact value that they select, so that an event for one Pod is
// not matched against 5,000 kubelets. Models the allWatchers and valueWatchers of cacher.go.
import type { CowMap } from '../../../simulator/collections/cow-map.ts'
import { cowMap } from '../../../simulator/collections/cow-map.ts'
import type { Selection } from '../http/selection.ts'
import { singleKey, triggerValue } from '../http/selection.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import type { Watcher } from './watcher.ts'

export interface IndexedWatchers {
  /**
   * Watchers that select neither a single object nor a value of the kind's trigger field (such as a Pod's
   * `spec.nodeName`), by watcher key.
   */
  readonly unindexed: CowMap<Watcher>
  /**
   * `unindexed` sorted by key, or null after a watcher was added or removed. It is rebuilt on demand, because
   * some kinds have one watcher per node, and those open and close far more often than they receive events.
   */
  sortedUnindexed: readonly Watcher[] | null
  /** Watchers of a single object, by the object's etcd key. Each list is sorted by watcher key. */
  readonly byObject: CowMap<readonly Watcher[]>
  /** Watchers that select on the kind's trigger field, keyed by the selected value. */
  readonly byTrigger: CowMap<readonly Watcher[]>
}

export const createIndexedWatchers = (): IndexedWatchers => ({
  unindexed: cowMap<Watcher>(),
  sortedUnindexed: null,
  byObject: cowMap<readonly Watcher[]>(),
  byTrigger: cowMap<readonly Watcher[]>(),
})

const SEPARATOR = '\u0001'
const UNINDEXED_BUCKET = '*'
const OBJECT_PREFIX = '@'
const TRIGGER_PREFIX = '='

type WatcherIdentity = Pick<Watcher, 'selection' | 'client' | 'id'>

/** The key of a watcher. It begins with the value by which the watcher is indexed. */
export function watcherKey({ selection, client, id }: WatcherIdentity, served: ServedKind): string {
  return getBucketKey(selection, served) + SEPARATOR + client + SEPARATOR + id
}

function getBucketKey(selection: Selection, served: ServedKind): string {
  const key = singleKey(selection, served)
  if (key !== undefined) return OBJECT_PREFIX + key
  const value = triggerValue(selection, served)
  return value === undefined ? UNINDEXED_BUCKET : TRIGGER_PREFIX + value
}

/** Returns undefined for an unindexed watcher. */
function findIndexForKey(watchers: IndexedWatchers, key: string): CowMap<readonly Watcher[]> | undefined {
  if (key.startsWith(OBJECT_PREFIX)) return watchers.byObject
  return key.startsWith(TRIGGER_PREFIX) ? watchers.byTrigger : undefined
}

/**
 * Extracts the indexed value from a watcher key. Searches from the end, because the value may contain the
 * separator, whereas a client name cannot.
 */
function parseIndexedValue(key: string): string {
  const idSeparatorIndex = key.lastIndexOf(SEPARATOR)
  const clientSeparatorIndex = key.lastIndexOf(SEPARATOR, idSeparatorIndex - 1)
  return key.slice(1, clientSeparatorIndex)
}

export function findWatcher(watchers: IndexedWatchers, key: string): Watcher | undefined {
  const map = findIndexForKey(watchers, key)
  if (map === undefined) return watchers.unindexed.get(key)
  return map.get(parseIndexedValue(key))?.find((watcher) => watcher.key === key)
}

/** Adds a watcher, or replaces the one with its key. */
export function putWatcher(watchers: IndexedWatchers, watcher: Watcher): void {
  const { key } = watcher
  const map = findIndexForKey(watchers, key)
  if (map === undefined) {
    watchers.unindexed.set(key, watcher)
    watchers.sortedUnindexed = null
    return
  }
  const value = parseIndexedValue(key)
  const list = map.get(value) ?? []
  const nextIndex = list.findIndex((existing) => existing.key >= key)
  const insertIndex = nextIndex < 0 ? list.length : nextIndex
  const replacedCount = list[insertIndex]?.key === key ? 1 : 0
  map.set(value, Object.freeze(list.toSpliced(insertIndex, replacedCount, watcher)))
}

export function dropWatcher(watchers: IndexedWatchers, key: string): void {
  const map = findIndexForKey(watchers, key)
  if (map === undefined) {
    watchers.unindexed.delete(key)
    watchers.sortedUnindexed = null
    return
  }
  const value = parseIndexedValue(key)
  const remaining = (map.get(value) ?? []).filter((watcher) => watcher.key !== key)
  if (remaining.length > 0) map.set(value, Object.freeze(remaining))
  else map.delete(value)
}

/** Returns a frozen snapshot, which is safe to iterate while watchers are added or removed. */
export function getUnindexedWatchers(watchers: IndexedWatchers): readonly Watcher[] {
  watchers.sortedUnindexed ??= Object.freeze(watchers.unindexed.valuesArray())
  return watchers.sortedUnindexed
}

export function allWatchers(watchers: IndexedWatchers): readonly Watcher[] {
  const { byObject, byTrigger } = watchers
  return [
    ...getUnindexedWatchers(watchers),
    ...byTrigger.valuesArray().flat(),
    ...byObject.valuesArray().flat(),
  ]
}

/**
 * Reports whether the selection is empty or consists only of the indexed value, in which case no further
 * matching is needed.
 */
export function isCoveredByIndex(selection: Selection, served: ServedKind): boolean {
  const { namespace, labels, fields } = selection
  if (labels.matchesNothing || labels.requirements.length > 0 || fields.length > 1) return false
  if (fields.length === 0) return namespace === ''
  if (singleKey(selection, served) !== undefined) return true
  return namespace === '' && triggerValue(selection, served) !== undefined
}

// Reads keys at the current or a past revision. etcd indexes all revisions of each key. This version instead
// undoes the later changes when reading, which adds no cost to writes and is cheap for recent revisions.
import type { KeyValue, RangeOp, RangeResult } from '../messages.ts'
import type { Result } from './errors.ts'
import { success } from './errors.ts'
import { forEachChangeFrom, newestRevision } from './history.ts'
import type { KeyRange } from './key-range.ts'
import { inRange } from './key-range.ts'
import type { Store } from './store.ts'
import { checkRevision, countLive, visitLive } from './store.ts'

type RangeQuery = Pick<RangeOp, 'key' | 'end' | 'limit' | 'revision' | 'countOnly'>

/**
 * Returns up to `limit` keys in order. `count` covers the entire range, and `more` is true if the result was
 * truncated.
 */
export function range(store: Store, query: RangeQuery): Result<RangeResult> {
  const revision = query.revision ?? 0
  if (revision <= 0) return success(rangeLive(store, query))
  const revisionCheck = checkRevision(store, revision)
  if (!revisionCheck.ok) return revisionCheck
  // Compare with the history rather than `store.revision`, because a transaction in progress may already have
  // recorded newer changes.
  if (revision >= newestRevision(store.history)) return success(rangeLive(store, query))
  return success(rangeAtRevision(store, query, revision))
}

function rangeLive(store: Store, query: RangeQuery): RangeResult {
  const kvs: KeyValue[] = []
  const maxResults = getMaxResults(query)
  if (maxResults > 0) {
    visitLive(store, query, (kv) => {
      kvs.push(kv)
      return kvs.length < maxResults
    })
  }
  const count = kvs.length < maxResults ? kvs.length : countLive(store, query)
  return buildResult(kvs, count, query)
}

/** Merges two sorted lists: the keys that are unchanged since `revision`, and the others' past values. */
function rangeAtRevision(store: Store, query: RangeQuery, revision: number): RangeResult {
  const pastValues = collectPastValues(store, query, revision)
  const changedKeys = [...pastValues.keys()].sort((a, b) => (a < b ? -1 : 1))
  const maxResults = getMaxResults(query)
  const kvs: KeyValue[] = []
  let next = 0
  /** Appends the past values of the changed keys through `key`, or of all remaining ones if it is null. */
  const takeChangedUpTo = (key: string | null): void => {
    for (; next < changedKeys.length; next++) {
      const changedKey = changedKeys[next]
      if (changedKey === undefined || (key !== null && changedKey > key)) return
      const kv = pastValues.get(changedKey)
      if (kv != null && kvs.length < maxResults) kvs.push(kv)
    }
  }
  visitLive(store, query, (kv) => {
    takeChangedUpTo(kv.key)
    if (kvs.length < maxResults && !pastValues.has(kv.key)) kvs.push(kv)
    return kvs.length < maxResults
  })
  takeChangedUpTo(null)
  let count = countLive(store, query)
  // Count each changed key as of `revision` instead of now.
  for (const [key, pastValue] of pastValues) {
    if (store.live.has(key)) count--
    if (pastValue !== null) count++
  }
  return buildResult(kvs, count, query)
}

/**
 * Returns the values at `revision` of the keys in the range that have changed since, or null for a key that
 * did not exist. The first later change of each key holds its old value.
 */
function collectPastValues(store: Store, keys: KeyRange, revision: number): Map<string, KeyValue | null> {
  const pastValues = new Map<string, KeyValue | null>()
  forEachChangeFrom(store.history, revision + 1, (kv, previous) => {
    if (inRange(kv.key, keys) && !pastValues.has(kv.key)) pastValues.set(kv.key, previous)
    return true
  })
  return pastValues
}

function getMaxResults({ countOnly, limit }: RangeQuery): number {
  if (countOnly === true) return 0
  return limit === undefined || limit <= 0 ? Number.POSITIVE_INFINITY : limit
}

function buildResult(kvs: readonly KeyValue[], count: number, { countOnly }: RangeQuery): RangeResult {
  return { op: 'range', kvs, count, more: countOnly !== true && count > kvs.length }
}

// The watchers of a member, and the events that each should get. Models mvcc's watchable store: synced
// watchers get each change as it happens, and unsynced ones first catch up from the history. Watchers aren't
// replicated. Omits filters and fragments, which Kubernetes doesn't use.
import type { EtcdEvent, KeyValue } from '../messages.ts'
import { eventsSince, forEachChangeFrom, newestEvent, onlyChangeAfter, toWatchEvent } from './history.ts'
import type { KeyRange } from './key-range.ts'
import { inRange, noUpperBound } from './key-range.ts'
import type { Store } from './store.ts'

export interface Watcher extends KeyRange {
  readonly id: string
  /** The first revision that has not been delivered to this watcher. */
  nextRevision: number
  synced: boolean
}

interface WatchedDirectory {
  readonly directory: string
  readonly ids: readonly string[]
}

/** All watchers of one member, with indexes for finding the watchers of a key. */
export interface WatchHub {
  /** Synced watchers have received all events up to this revision. */
  revision: number
  readonly watchers: Map<string, Watcher>
  /**
   * The IDs of the watchers of single keys and of prefixes that end with '/', keyed by the start of their
   * range.
   */
  readonly byStart: Map<string, readonly string[]>
  /** The number of watchers of a single key. */
  singleKeyCount: number
  /** Caches the prefix watchers for each directory (the part of a key up to its last '/'). */
  readonly byDirectory: Map<string, readonly string[]>
  /**
   * The most recently changed directories, at most `MAX_RECENT_DIRECTORIES`. Scanning them is much faster
   * than a string-keyed map lookup.
   */
  readonly recentDirectories: WatchedDirectory[]
  /** Watchers of any other range. */
  unindexed: string[]
  /** The IDs of the watchers that need to catch up, in arrival order. */
  unsynced: string[]
}

/**
 * A batch for one watcher: either the events of complete revisions, in order, or a notice that its start
 * revision was compacted, which ends the watch.
 */
export type WatchBatch =
  | {
      readonly kind: 'events'
      readonly id: string
      readonly events: readonly EtcdEvent[]
      readonly revision: number
    }
  | { readonly kind: 'compacted'; readonly id: string; readonly compactRevision: number }

/** etcd syncs lagging watchers every 100 ms, at most 512 watchers and 1000 revisions at a time. */
export const syncWatchersMicros = 100_000
const MAX_WATCHERS_PER_SYNC = 512
const MAX_REVISIONS_PER_BATCH = 1000
/**
 * The size limit of the `byDirectory` cache, which gains an entry for each combination of namespace and
 * resource.
 */
const MAX_DIRECTORIES = 4096
const MAX_RECENT_DIRECTORIES = 4

const NO_IDS: readonly string[] = Object.freeze([])
const NO_WATCHERS: readonly Watcher[] = Object.freeze([])
const NO_BATCHES: readonly WatchBatch[] = Object.freeze([])

export const newWatchHub = (revision: number): WatchHub => ({
  revision,
  watchers: new Map(),
  byStart: new Map(),
  singleKeyCount: 0,
  byDirectory: new Map(),
  recentDirectories: [],
  unindexed: [],
  unsynced: [],
})

/**
 * A `startRevision` of 0 watches from now on. With a future revision, events start once the store reaches it.
 */
export function addWatcher(hub: WatchHub, id: string, range: KeyRange, startRevision: number): void {
  const nextRevision = startRevision > 0 ? startRevision : hub.revision + 1
  const synced = nextRevision > hub.revision
  const { key, end } = range
  hub.watchers.set(id, { id, key, ...(end !== undefined && { end }), nextRevision, synced })
  if (!synced) hub.unsynced.push(id)
  if (!isIndexed(range)) {
    hub.unindexed.push(id)
    return
  }
  hub.byStart.set(key, [...(hub.byStart.get(key) ?? []), id])
  clearDirectoryCaches(hub)
  if (end === undefined) hub.singleKeyCount++
}

export function removeWatcher(hub: WatchHub, id: string): void {
  const watcher = hub.watchers.get(id)
  if (watcher === undefined) return
  hub.watchers.delete(id)
  hub.unsynced = hub.unsynced.filter((other) => other !== id)
  if (!isIndexed(watcher)) {
    hub.unindexed = hub.unindexed.filter((other) => other !== id)
    return
  }
  const remainingIds = (hub.byStart.get(watcher.key) ?? []).filter((other) => other !== id)
  if (remainingIds.length > 0) hub.byStart.set(watcher.key, remainingIds)
  else hub.byStart.delete(watcher.key)
  clearDirectoryCaches(hub)
  if (watcher.end === undefined) hub.singleKeyCount--
}

function clearDirectoryCaches({ byDirectory, recentDirectories }: WatchHub): void {
  byDirectory.clear()
  recentDirectories.length = 0
}

/** True for a single key, and for a range with exactly the keys below a directory. */
function isIndexed({ key, end }: KeyRange): boolean {
  if (end === undefined) return true
  // '0' is the character after '/'.
  return end !== noUpperBound && key.endsWith('/') && end === `${key.slice(0, -1)}0`
}

/**
 * Returns the changes since the last call, batched per synced watcher. Must be called after every change to
 * the store.
 */
export function collectNewEvents(hub: WatchHub, store: Store): readonly WatchBatch[] {
  const { revision } = store
  if (revision <= hub.revision) return NO_BATCHES
  const since = hub.revision
  hub.revision = revision
  if (hub.watchers.size === 0) return NO_BATCHES
  const onlyChange = onlyChangeAfter(store.history, since)
  if (onlyChange === null) return buildBatches(hub, eventsSince(store.history, since), revision)
  // Nearly always there is one change, and at most one watcher to notify.
  const recipients = findWatchers(hub, onlyChange)
  const first = recipients[0]
  if (first === undefined) return NO_BATCHES
  const events = [newestEvent(store.history, onlyChange)]
  if (recipients.length === 1) return [buildBatch(first, events, revision)]
  return recipients.map((watcher) => buildBatch(watcher, events, revision))
}

function buildBatches(hub: WatchHub, events: readonly EtcdEvent[], revision: number): readonly WatchBatch[] {
  const eventsByWatcher = new Map<Watcher, EtcdEvent[]>()
  for (const event of events) {
    for (const watcher of findWatchers(hub, event.kv)) {
      const watcherEvents = eventsByWatcher.get(watcher)
      if (watcherEvents === undefined) eventsByWatcher.set(watcher, [event])
      else watcherEvents.push(event)
    }
  }
  return [...eventsByWatcher].map(([watcher, watcherEvents]) => buildBatch(watcher, watcherEvents, revision))
}

function buildBatch(watcher: Watcher, events: readonly EtcdEvent[], revision: number): WatchBatch {
  watcher.nextRevision = revision + 1
  return { kind: 'events', id: watcher.id, events, revision }
}

/** Returns the synced watchers that should receive this change, without duplicates. */
function findWatchers(hub: WatchHub, kv: KeyValue): readonly Watcher[] {
  const { key } = kv
  const prefixWatcherIds = findPrefixWatchers(hub, key)
  const matches = appendMatchingWatchers(hub, prefixWatcherIds, kv, NO_WATCHERS)
  if (hub.singleKeyCount === 0 && hub.unindexed.length === 0 && !key.endsWith('/')) return matches
  const indexedMatches = appendMatchingWatchers(hub, hub.byStart.get(key) ?? NO_IDS, kv, matches)
  return appendMatchingWatchers(hub, hub.unindexed, kv, indexedMatches)
}

/** Returns `matches` plus the watchers among `ids` that should receive this change. */
function appendMatchingWatchers(
  hub: WatchHub,
  ids: readonly string[],
  { key, modRevision }: KeyValue,
  matches: readonly Watcher[],
): readonly Watcher[] {
  let recipients = matches
  for (let i = 0; i < ids.length; i++) {
    const watcher = hub.watchers.get(ids[i] ?? '')
    if (watcher === undefined || !watcher.synced || modRevision < watcher.nextRevision) continue
    if (inRange(key, watcher)) recipients = recipients.length === 0 ? [watcher] : [...recipients, watcher]
  }
  return recipients
}

/** Returns the IDs of the watchers of the key's directory and its ancestors. */
function findPrefixWatchers(hub: WatchHub, key: string): readonly string[] {
  // The key "/" has no parent directory, but `lastIndexOf` would clamp the position -1 to 0 and match the key
  // itself.
  if (key === '/') return NO_IDS
  const { recentDirectories } = hub
  // Skip the last character, so that a key that ends with '/' belongs to its parent directory.
  const directoryLength = key.lastIndexOf('/', key.length - 2) + 1
  for (let i = 0; i < recentDirectories.length; i++) {
    const cached = recentDirectories[i]
    if (cached?.directory.length === directoryLength && key.startsWith(cached.directory)) return cached.ids
  }
  const directory = key.slice(0, directoryLength)
  const ids = findDirectoryWatchers(hub, directory)
  if (recentDirectories.length === MAX_RECENT_DIRECTORIES) recentDirectories.shift()
  recentDirectories.push({ directory, ids })
  return ids
}

/**
 * Returns the IDs of the watchers whose range starts at the directory or one of its ancestors, outermost
 * first.
 */
function findDirectoryWatchers(hub: WatchHub, directory: string): readonly string[] {
  const cached = hub.byDirectory.get(directory)
  if (cached !== undefined) return cached
  const ids: string[] = []
  for (let slash = directory.indexOf('/'); slash >= 0; slash = directory.indexOf('/', slash + 1))
    ids.push(...(hub.byStart.get(directory.slice(0, slash + 1)) ?? NO_IDS))
  if (hub.byDirectory.size >= MAX_DIRECTORIES) hub.byDirectory.clear()
  hub.byDirectory.set(directory, ids)
  return ids
}

/**
 * Catches up unsynced watchers from the history. Call `collectNewEvents` first, then repeat this until all
 * watchers are synced.
 */
export function syncWatchers(hub: WatchHub, store: Store): WatchBatch[] {
  const batches: WatchBatch[] = []
  const idsToSync = hub.unsynced.splice(0, MAX_WATCHERS_PER_SYNC)
  for (const id of idsToSync) {
    const watcher = hub.watchers.get(id)
    if (watcher === undefined) continue
    if (watcher.nextRevision < store.compactRevision) {
      removeWatcher(hub, id)
      batches.push({ kind: 'compacted', id, compactRevision: store.compactRevision })
      continue
    }
    const { events, more } = readPastEvents(hub, store, watcher)
    const last = events[events.length - 1]
    watcher.synced = !more
    watcher.nextRevision = more && last !== undefined ? last.kv.modRevision + 1 : hub.revision + 1
    if (more) hub.unsynced.push(id)
    if (events.length > 0) batches.push({ kind: 'events', id, events, revision: hub.revision })
  }
  return batches
}

function readPastEvents(
  hub: WatchHub,
  store: Store,
  watcher: Watcher,
): { events: EtcdEvent[]; more: boolean } {
  const events: EtcdEvent[] = []
  let revisionCount = 0
  let lastRevision = 0
  let more = false
  forEachChangeFrom(store.history, watcher.nextRevision, (kv, previous) => {
    const revision = kv.modRevision
    if (revision > hub.revision) return false
    if (!inRange(kv.key, watcher)) return true
    if (revision !== lastRevision) {
      more = revisionCount === MAX_REVISIONS_PER_BATCH
      if (more) return false
      revisionCount++
      lastRevision = revision
    }
    events.push(toWatchEvent(kv, previous))
    return true
  })
  return { events, more }
}

/** Call this after a snapshot has replaced the store: all watchers have to catch up with its changes. */
export function restoreWatchers(hub: WatchHub, store: Store): void {
  const deliveredRevision = hub.revision
  hub.revision = store.revision
  hub.unsynced = []
  for (const [id, watcher] of hub.watchers) {
    // A synced watcher is up to date with the hub's revision, even if none of those events matched its range.
    if (watcher.synced) watcher.nextRevision = Math.max(watcher.nextRevision, deliveredRevision + 1)
    watcher.synced = watcher.nextRevision > store.revision
    if (!watcher.synced) hub.unsynced.push(id)
  }
}

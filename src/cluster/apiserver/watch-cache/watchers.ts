// Dispatches events to the open watches of a kind. Models the dispatch logic in cacher.go and
// cache_watcher.go. Slow consumers are not modeled, so every event is accepted.

import type { Micros } from '../../../simulator/micros.ts'
import { deepFreeze } from '../../../simulator/plain-data.ts'
import type { Context } from '../../../simulator/process.ts'
import type { WatchEvent } from '../../api/http.ts'
import type { WatchMessage } from '../../api/messages.ts'
import type { KubeObject } from '../../api/objects.ts'
import { apiVersionOf } from '../../api/objects.ts'
import { withResourceVersion } from '../etcd/versioned.ts'
import { matchesSelection } from '../http/selection.ts'
import { buildTable, toPartialObjectMetadata } from '../http/table.ts'
import type { ServedKind } from '../served-kinds/served-kinds.ts'
import type { CachedEvent } from './event-history.ts'
import type { WatchCache } from './watch-cache.ts'
import type { Watcher } from './watcher.ts'
import type { IndexedWatchers } from './watcher-index.ts'
import { getUnindexedWatchers, putWatcher } from './watcher-index.ts'

/**
 * Dispatches an event to the unindexed watchers, the watchers of the event's object, and the watchers that
 * select the old or new value of the object's trigger field (such as a Pod's `spec.nodeName`).
 */
export function dispatchEvent(
  cache: WatchCache,
  served: ServedKind,
  event: CachedEvent,
  context: Context,
): void {
  const { watchers } = cache
  const { byObject, byTrigger } = watchers
  const views = new EventViews(event, served, context.now)
  // The two booleans are `matches` and `matchedBefore`. Only a trigger value can change in an update.
  notifyWatchers(getUnindexedWatchers(watchers), true, true, views, watchers, context)
  if (byObject.size > 0) notifyWatchers(byObject.get(event.key), true, true, views, watchers, context)
  if (byTrigger.size === 0 || served.trigger === undefined) return
  const currentValue = served.trigger.read(event.object)
  const previousValue = event.previous === null ? currentValue : served.trigger.read(event.previous)
  notifyWatchers(byTrigger.get(currentValue), true, previousValue === currentValue, views, watchers, context)
  if (previousValue !== currentValue)
    notifyWatchers(byTrigger.get(previousValue), false, true, views, watchers, context)
}

/**
 * `matches` and `matchedBefore` indicate whether the new and the previous object have the value by which
 * `candidates` are indexed.
 */
function notifyWatchers(
  candidates: readonly Watcher[] | undefined,
  matches: boolean,
  matchedBefore: boolean,
  views: EventViews,
  watchers: IndexedWatchers,
  context: Context,
): void {
  if (candidates === undefined) return
  for (let index = 0; index < candidates.length; index++) {
    const watcher = candidates[index]
    if (watcher === undefined) continue
    const watchEvent = watcher.coveredByIndex
      ? views.eventFor(watcher, matches, matchedBefore)
      : convertToWatchEvent(watcher, views)
    if (watchEvent === undefined) continue
    sendEvent(watcher, watchEvent, context)
    const next = markColumnsSent(watcher)
    if (next !== watcher) putWatcher(watchers, next)
  }
}

/**
 * Returns the watcher's state after sending an event. A table watch receives the column definitions only with
 * its first event.
 */
export function markColumnsSent(watcher: Watcher): Watcher {
  if (watcher.form === 'object' || watcher.form === 'metadata' || watcher.hasSentColumns) return watcher
  return Object.freeze({ ...watcher, hasSentColumns: true })
}

/**
 * Converts the event for one watcher by evaluating its selectors. Returns undefined if the watcher should not
 * receive it.
 */
export function convertToWatchEvent(watcher: Watcher, views: EventViews): WatchEvent | undefined {
  const { event, served } = views
  const { selection } = watcher
  const matches = matchesSelection(selection, served, event.object)
  const matchedBefore = event.previous !== null && matchesSelection(selection, served, event.previous)
  return views.eventFor(watcher, matches, matchedBefore)
}

type ChangeType = 'ADDED' | 'MODIFIED' | 'DELETED'

/** Caches the representations of one event so that its watchers can share them. */
export class EventViews {
  readonly event: CachedEvent
  readonly served: ServedKind
  private readonly now: Micros
  /**
   * The most recently built event that contains the full object. The next watcher can almost always reuse it.
   */
  private lastFullEvent: WatchEvent | undefined = undefined
  private formattedEvents: Map<string, WatchEvent> | undefined = undefined

  constructor(event: CachedEvent, served: ServedKind, now: Micros) {
    this.event = event
    this.served = served
    this.now = now
  }

  /**
   * Returns the event for a watcher, given whether the new and the previous object match its selectors. For
   * example, an object that stops matching is reported as DELETED. Returns undefined if there is nothing to
   * report or the watcher has already seen this revision.
   */
  eventFor(watcher: Watcher, matches: boolean, matchedBefore: boolean): WatchEvent | undefined {
    const { event } = this
    if (event.revision <= watcher.startRevision) return undefined
    const wasSelected = matchedBefore && event.previous !== null
    if (matches && event.type !== 'DELETED')
      return this.getOrCreateEvent(wasSelected ? 'MODIFIED' : 'ADDED', watcher)
    return wasSelected ? this.getOrCreateEvent('DELETED', watcher) : undefined
  }

  private getOrCreateEvent(type: ChangeType, watcher: Watcher): WatchEvent {
    if (watcher.form !== 'object') return this.getOrCreateFormattedEvent(type, watcher)
    if (this.lastFullEvent?.type === type) return this.lastFullEvent
    this.lastFullEvent = Object.freeze({ type, object: this.objectFor(type) })
    return this.lastFullEvent
  }

  private getOrCreateFormattedEvent(
    type: ChangeType,
    watcher: Pick<Watcher, 'form' | 'hasSentColumns'>,
  ): WatchEvent {
    const cacheKey = `${type} ${watcher.form} ${watcher.hasSentColumns}`
    this.formattedEvents ??= new Map()
    const cached = this.formattedEvents.get(cacheKey)
    if (cached !== undefined) return cached
    const object = formatWatchObject(this.objectFor(type), watcher, this.served, this.now)
    const watchEvent = Object.freeze({ type, object })
    this.formattedEvents.set(cacheKey, watchEvent)
    return watchEvent
  }

  private objectFor(type: ChangeType): KubeObject {
    const { event } = this
    if (type !== 'DELETED' || event.type === 'DELETED' || event.previous === null) return event.object
    return withResourceVersion(event.previous, event.revision)
  }
}

/**
 * Converts an object to the format that the watcher requested: the full object, PartialObjectMetadata or a
 * one-row Table.
 */
export function formatWatchObject(
  object: KubeObject,
  { form, hasSentColumns }: Pick<Watcher, 'form' | 'hasSentColumns'>,
  { definition }: ServedKind,
  now: Micros,
): unknown {
  if (form === 'object') return object
  if (form === 'metadata') return toPartialObjectMetadata(object)
  const includeObject = form.slice('table '.length)
  const meta = { resourceVersion: object.metadata.resourceVersion }
  return deepFreeze(buildTable(definition, [object], meta, includeObject, now, !hasSentColumns))
}

export function sendEvent(watcher: Watcher, event: WatchEvent, context: Context): void {
  const message: WatchMessage = Object.freeze({ type: 'watch', id: watcher.id, event: deepFreeze(event) })
  context.send(watcher.client, message)
}

/** Sends the cache's revision to a watcher, so that the client can resume from it. */
export function sendBookmark(
  watcher: Watcher,
  served: ServedKind,
  revision: number,
  endsInitialEvents: boolean,
  context: Context,
): void {
  // The client resumed from another apiserver whose cache was further ahead. Don't move its resource version
  // backwards.
  if (revision < watcher.startRevision) return
  sendEvent(watcher, buildBookmarkEvent(served, revision, endsInitialEvents), context)
}

function buildBookmarkEvent(
  { definition }: ServedKind,
  revision: number,
  endsInitialEvents: boolean,
): WatchEvent {
  const annotations = endsInitialEvents ? { annotations: { 'k8s.io/initial-events-end': 'true' } } : {}
  const object = {
    kind: definition.kind,
    apiVersion: apiVersionOf(definition),
    metadata: { resourceVersion: String(revision), creationTimestamp: null, ...annotations },
  }
  return deepFreeze({ type: 'BOOKMARK', object })
}

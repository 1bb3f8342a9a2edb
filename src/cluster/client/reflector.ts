// Keeps a cache in sync with the apiserver: lists the objects, watches from the list's resource version, and
// restarts when the watch ends. Models client-go/tools/cache/reflector.go, without WatchList streaming or
// periodic resync.

import { micros } from '../../simulator/micros.ts'
import type { Context } from '../../simulator/process.ts'
import type { HttpResponse, WatchEvent } from '../api/http.ts'
import type { KubeList, KubeObject, ObjectKey } from '../api/objects.ts'
import { asObjectKey, objectKey } from '../api/objects.ts'
import type { ResourceRef } from '../api/resources.ts'
import { getInformerName, resourcePath } from '../api/resources.ts'
import type { Status } from '../api/status.ts'
import { isStatus } from '../api/status.ts'
import type { ReflectorWaiter } from './pending-requests.ts'
import { buildGetRequest } from './requests.ts'
import type { Indexes, Store } from './store.ts'
import { createStore, putInStore, removeFromStore } from './store.ts'
import type { TransportState } from './transport.ts'
import { sendRequest } from './transport.ts'

export interface InformerSpec {
  readonly ref: ResourceRef<KubeObject>
  readonly fieldSelector?: string
  readonly labelSelector?: string
  readonly namespace?: string
  readonly indexes?: Indexes
}

export interface ReflectorState extends Store {
  readonly resource: string
  /** `idle` until the reflector starts, and `waiting` during backoff. */
  phase: 'idle' | 'listing' | 'watching' | 'waiting'
  /** The version of the last list or watch event; empty before the first list. */
  resourceVersion: string
  /**
   * True if the server cannot serve `resourceVersion`. The next list then requests the latest state from
   * etcd.
   */
  versionUnavailable: boolean
  synced: boolean
  /** The items received so far from a paginated list. */
  pagedItems: KubeObject[]
  failures: number
  lastFailureAt: number
  /** The request ID of the current watch. */
  watchId: number
  watchStartedAt: number
  watchEventCount: number
}

export interface RetryMessage {
  readonly type: 'client-retry'
  readonly resource: string
  readonly next: 'list' | 'watch'
}

export type ChangeType = 'add' | 'update' | 'delete'

export interface InformerChange {
  readonly ref: ResourceRef<KubeObject>
  readonly type: ChangeType
  /** The object's key in the cache. */
  readonly key: ObjectKey
  readonly object: KubeObject
  readonly previous: KubeObject | undefined
  /** The `seq` of the watch event or list response that delivered the change. */
  readonly cause: number
}

type OnChange = (change: InformerChange) => void

/**
 * Returns the previous object if the change replaced it with a new object of the same name, and undefined
 * otherwise. As in client-go, this appears as an update when the informer missed the deletion because of a
 * broken watch or lost events.
 */
export const getReplacedObject = <T extends KubeObject>(change: {
  readonly object: T
  readonly previous: T | undefined
}): T | undefined =>
  change.previous?.metadata.uid === change.object.metadata.uid ? undefined : change.previous

const INITIAL_BACKOFF_MICROS = 800_000
const MAX_BACKOFF_MICROS = 30_000_000
const BACKOFF_RESET_MICROS = 120_000_000
const MIN_WATCH_SECONDS = 300
const SHORT_WATCH_MICROS = 1_000_000
const PAGE_SIZE = 500

export function createReflectorState(resource: string): ReflectorState {
  const { objects, indexes } = createStore()
  return {
    objects,
    indexes,
    // The fields that every watch event reads are adjacent for memory locality. In a large cluster, a
    // reflector's state is usually not in the CPU cache.
    resource,
    phase: 'idle',
    watchId: 0,
    resourceVersion: '',
    watchEventCount: 0,
    failures: 0,
    versionUnavailable: false,
    synced: false,
    pagedItems: [],
    lastFailureAt: 0,
    watchStartedAt: 0,
  }
}

export function startList(
  state: ReflectorState,
  spec: InformerSpec,
  transport: TransportState,
  context: Context,
): void {
  state.pagedItems = []
  listPage(state, spec, transport, context, null)
}

function listPage(
  state: ReflectorState,
  spec: InformerSpec,
  transport: TransportState,
  context: Context,
  continueToken: string | null,
): void {
  state.phase = 'listing'
  // Resource version 0 accepts any state in the watch cache. Such a list is not paginated and does not reach
  // etcd.
  const version = state.resourceVersion === '' ? '0' : state.resourceVersion
  const query = buildSelectorQuery(spec)
  if (state.versionUnavailable) query.limit = String(PAGE_SIZE)
  if (continueToken !== null) query.continue = continueToken
  if (!state.versionUnavailable) query.resourceVersion = version
  const waiter: ReflectorWaiter = { verb: 'list', resource: getInformerName(spec.ref) }
  sendRequest(
    transport,
    waiter,
    buildGetRequest(resourcePath(spec.ref, spec.namespace ?? null), query),
    context,
  )
}

export function startWatch(
  state: ReflectorState,
  spec: InformerSpec,
  transport: TransportState,
  context: Context,
): void {
  state.phase = 'watching'
  state.watchStartedAt = context.now
  state.watchEventCount = 0
  const timeoutSeconds = Math.floor(MIN_WATCH_SECONDS * (1 + context.random()))
  const query = buildSelectorQuery(spec)
  query.watch = 'true'
  query.allowWatchBookmarks = 'true'
  query.resourceVersion = state.resourceVersion
  query.timeoutSeconds = String(timeoutSeconds)
  const waiter: ReflectorWaiter = { verb: 'watch', resource: getInformerName(spec.ref) }
  const request = buildGetRequest(resourcePath(spec.ref, spec.namespace ?? null), query)
  state.watchId = sendRequest(transport, waiter, request, context)
}

/** Returns undefined if the watch has been abandoned. */
export function findReflectorByWatchId(
  reflectors: Readonly<Record<string, ReflectorState>>,
  watchId: number,
): ReflectorState | undefined {
  for (const resource in reflectors) {
    const reflector = reflectors[resource]
    if (reflector?.watchId === watchId && reflector.phase === 'watching') return reflector
  }
  return undefined
}

function buildSelectorQuery({ fieldSelector, labelSelector }: InformerSpec): Record<string, string> {
  const query: Record<string, string> = {}
  if (labelSelector !== undefined) query.labelSelector = labelSelector
  if (fieldSelector !== undefined) query.fieldSelector = fieldSelector
  return query
}

/** Returns true if the cache now holds a complete list. `response` is null after a transport error. */
export function handleListResponse(
  state: ReflectorState,
  spec: InformerSpec,
  transport: TransportState,
  response: HttpResponse | null,
  context: Context,
  onChange: OnChange,
): boolean {
  const list = response === null ? null : listOf(response)
  if (list === null) {
    handleListError(state, spec, response, context)
    return false
  }
  const items = state.pagedItems.length === 0 ? list.items : [...state.pagedItems, ...list.items]
  if (list.metadata.continue !== undefined && list.metadata.continue !== '') {
    state.pagedItems = [...items]
    listPage(state, spec, transport, context, list.metadata.continue)
    return false
  }
  state.pagedItems = []
  state.resourceVersion = list.metadata.resourceVersion
  state.versionUnavailable = false
  state.failures = 0
  replace(state, items, spec, context.cause, onChange)
  startWatch(state, spec, transport, context)
  return true
}

function listOf(response: HttpResponse): KubeList | null {
  return response.status === 200 ? (response.body as KubeList) : null
}

function handleListError(
  state: ReflectorState,
  spec: InformerSpec,
  response: HttpResponse | null,
  context: Context,
): void {
  const status = statusOf(response)
  if (isExpired(status) || isResourceVersionTooLarge(status)) {
    // Relist immediately at the latest version. Otherwise the reflector would request the unavailable version
    // forever.
    state.versionUnavailable = true
    state.phase = 'waiting'
    context.timer(micros(0), buildRetryMessage(spec, 'list'), { continues: true })
    return
  }
  backOff(state, spec, 'list', context)
}

/** Backs off after the server rejects a watch request. */
export function handleWatchRejected(
  state: ReflectorState,
  spec: InformerSpec,
  response: HttpResponse,
  context: Context,
): void {
  const isThrottled = response.status === 429
  backOff(state, spec, isThrottled ? 'watch' : 'list', context)
}

/**
 * Why a watch ended: the server finished the stream normally (`in-order`), closed the connection (`closed`),
 * or stopped responding to pings (`silent`).
 */
export type WatchEndReason = 'in-order' | 'closed' | 'silent'

/**
 * Handles the end of a watch stream. client-go relists after a ping timeout, because its decoder reports that
 * as a malformed event.
 */
export function handleWatchEnded(
  state: ReflectorState,
  spec: InformerSpec,
  transport: TransportState,
  reason: WatchEndReason,
  context: Context,
): void {
  const isVeryShortWatch =
    state.watchEventCount === 0 && context.now - state.watchStartedAt < SHORT_WATCH_MICROS
  if (reason === 'silent') backOff(state, spec, 'list', context)
  else if (reason === 'closed' || isVeryShortWatch) backOff(state, spec, 'watch', context)
  else startWatch(state, spec, transport, context)
}

/** Relists after an ERROR event, which usually means that the resource version has expired. */
export function handleWatchError(state: ReflectorState, spec: InformerSpec, context: Context): void {
  state.watchEventCount++
  backOff(state, spec, 'list', context)
}

/**
 * Records a watch event's resource version, counts the event and resets the backoff. A bookmark needs no
 * other handling.
 */
export function recordResourceVersion(state: ReflectorState, { metadata }: KubeObject): void {
  state.watchEventCount++
  state.resourceVersion = metadata.resourceVersion
  state.failures = 0
}

/**
 * Applies a watch event to the cache and returns the change, or null for the deletion of an uncached object.
 */
export function applyWatchEvent(
  state: ReflectorState,
  { ref, indexes }: InformerSpec,
  event: WatchEvent,
  cause: number,
): InformerChange | null {
  const object = event.object as KubeObject
  recordResourceVersion(state, object)
  const key = objectKey(object)
  if (event.type === 'DELETED') {
    const previous = removeFromStore(state, key, indexes)
    return previous === undefined ? null : { ref, type: 'delete', key, object, previous, cause }
  }
  const previous = putInStore(state, key, object, indexes)
  return { ref, type: previous === undefined ? 'add' : 'update', key, object, previous, cause }
}

/** Replaces the cache's contents with `items` and reports every difference, including missed deletions. */
function replace(
  store: Store,
  items: readonly KubeObject[],
  { ref, indexes }: InformerSpec,
  cause: number,
  onChange: OnChange,
): void {
  // An empty cache has no deletions to detect. Skipping the check also keeps the map from maintaining a
  // sorted key order, which most caches never need.
  if (store.objects.size > 0) {
    const listedKeys = new Set<string>(items.map(objectKey))
    const deletedKeys = store.objects.keysArray().filter((key) => !listedKeys.has(key))
    for (const key of deletedKeys) {
      const previous = removeFromStore(store, key, indexes)
      if (previous !== undefined)
        onChange({ ref, type: 'delete', key: asObjectKey(key), object: previous, previous, cause })
    }
  }
  for (const object of items) {
    const key = objectKey(object)
    const previous = putInStore(store, key, object, indexes)
    if (previous === undefined) onChange({ ref, type: 'add', key, object, previous, cause })
    else if (previous.metadata.resourceVersion !== object.metadata.resourceVersion)
      onChange({ ref, type: 'update', key, object, previous, cause })
  }
}

function backOff(state: ReflectorState, spec: InformerSpec, next: 'list' | 'watch', context: Context): void {
  if (context.now - state.lastFailureAt > BACKOFF_RESET_MICROS) state.failures = 0
  let delay = INITIAL_BACKOFF_MICROS
  for (let i = 0; i < state.failures && delay < MAX_BACKOFF_MICROS; i++) delay *= 2
  delay = Math.min(delay, MAX_BACKOFF_MICROS)
  state.failures++
  state.lastFailureAt = context.now
  state.phase = 'waiting'
  context.timer(micros(delay * (1 + context.random())), buildRetryMessage(spec, next), { continues: true })
}

const buildRetryMessage = (spec: InformerSpec, next: 'list' | 'watch'): RetryMessage => ({
  type: 'client-retry',
  resource: getInformerName(spec.ref),
  next,
})

function statusOf(response: HttpResponse | null): Status | null {
  const body = response?.body
  return isStatus(body) ? body : null
}

function isExpired(status: Status | null): boolean {
  return status !== null && (status.code === 410 || status.reason === 'Expired' || status.reason === 'Gone')
}

function isResourceVersionTooLarge(status: Status | null): boolean {
  const causes = status?.details?.causes ?? []
  return causes.some((cause) => cause.message === 'Too large resource version')
}

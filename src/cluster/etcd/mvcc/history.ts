// All changes since the last compaction, in revision order. Changes are appended to the `open` chunk, which
// is frozen (`sealed`) when it is full. Cloning is cheap, because a clone shares all sealed chunks.
import type { EtcdEvent, KeyValue } from '../messages.ts'
import { haveSameItems } from './same-items.ts'

export interface History {
  sealed: readonly Chunk[]
  open: Changes
}

/**
 * Parallel arrays of new and previous values (null for a new key). Event objects are created on demand,
 * because most changes are never sent to a watcher and the objects would waste memory.
 */
interface Changes {
  readonly kvs: KeyValue[]
  readonly previous: (KeyValue | null)[]
}

interface Chunk {
  readonly lastRevision: number
  readonly kvs: readonly KeyValue[]
  readonly previous: readonly (KeyValue | null)[]
}

const CHUNK_LENGTH = 512

const emptyChanges = (): Changes => ({ kvs: [], previous: [] })

export const newHistory = (): History => ({ sealed: Object.freeze([]), open: emptyChanges() })

/**
 * Clones share the list of sealed chunks, which is safe because sealing or dropping a chunk creates a new
 * list.
 */
export const cloneHistory = ({ sealed, open: { kvs, previous } }: History): History => ({
  sealed,
  open: { kvs: [...kvs], previous: [...previous] },
})

export function recordChange(history: History, kv: KeyValue, previous: KeyValue | null): void {
  const { open } = history
  open.kvs.push(kv)
  open.previous.push(previous)
  if (open.kvs.length < CHUNK_LENGTH) return
  history.sealed = Object.freeze([...history.sealed, sealChunk(open, kv.modRevision)])
  history.open = emptyChanges()
}

const MAX_RECENT_CHUNKS = 8
// cache: recently sealed chunks, at most MAX_RECENT_CHUNKS, newest first.
const recentChunks: Chunk[] = []

/** Releases the chunks of a previous cluster. */
export const clearChunkCache = (): void => {
  recentChunks.length = 0
}

/**
 * Freezes a full chunk. All members produce equal chunks, so this reuses another member's chunk if possible.
 */
function sealChunk({ kvs, previous }: Changes, lastRevision: number): Chunk {
  for (const chunk of recentChunks)
    if (haveSameItems(chunk.kvs, kvs) && haveSameItems(chunk.previous, previous)) return chunk
  const chunk: Chunk = Object.freeze({
    lastRevision,
    kvs: Object.freeze(kvs.slice()),
    previous: Object.freeze(previous.slice()),
  })
  recentChunks.unshift(chunk)
  if (recentChunks.length > MAX_RECENT_CHUNKS) recentChunks.pop()
  return chunk
}

/** Converts a change to a watch event. Version 0 marks a deletion. */
export const toWatchEvent = (kv: KeyValue, previous: KeyValue | null): EtcdEvent =>
  Object.freeze({ type: kv.version === 0 ? 'delete' : 'put', kv, previous })

/** The revision of the last change; 0 when there is none. */
export function newestRevision({ sealed, open: { kvs } }: History): number {
  return kvs[kvs.length - 1]?.modRevision ?? sealed[sealed.length - 1]?.lastRevision ?? 0
}

/**
 * Fast path for the common case of exactly one change after `revision`. Returns null if the caller must scan
 * the history instead.
 */
export function onlyChangeAfter({ open: { kvs } }: History, revision: number): KeyValue | null {
  const { length } = kvs
  if (length < 2) return null
  const last = kvs[length - 1]
  const beforeLast = kvs[length - 2]
  if (last === undefined || last.modRevision <= revision) return null
  return beforeLast !== undefined && beforeLast.modRevision <= revision ? last : null
}

/** Returns the event for the latest change, whose new value must be `kv`. */
export const newestEvent = ({ open: { previous } }: History, kv: KeyValue): EtcdEvent =>
  toWatchEvent(kv, previous[previous.length - 1] ?? null)

/** The events after `revision`, in order. */
export function eventsSince(history: History, revision: number): readonly EtcdEvent[] {
  const events: EtcdEvent[] = []
  forEachChangeFrom(history, revision + 1, (kv, previous) => {
    events.push(toWatchEvent(kv, previous))
    return true
  })
  return events
}

type ChangeVisitor = (kv: KeyValue, previous: KeyValue | null) => boolean

/** Calls `visit` for each change at or after revision `from`, in order, until it returns false. */
export function forEachChangeFrom(history: History, from: number, visit: ChangeVisitor): void {
  const { sealed, open } = history
  const newest = sealed[sealed.length - 1]
  const startsInOpenChunk = newest === undefined || newest.lastRevision < from
  const first = startsInOpenChunk ? sealed.length : findFirstChunk(sealed, from)
  // The index `sealed.length` selects the open chunk.
  for (let i = first; i <= sealed.length; i++) if (!visitChunk(sealed[i] ?? open, from, visit)) return
}

function visitChunk(
  { kvs, previous }: Pick<Chunk, 'kvs' | 'previous'>,
  from: number,
  visit: ChangeVisitor,
): boolean {
  for (let i = findFirstChange(kvs, from); i < kvs.length; i++) {
    const kv = kvs[i]
    if (kv !== undefined && !visit(kv, previous[i] ?? null)) return false
  }
  return true
}

/**
 * Discards the chunks that end before `revision`. Older changes remain if they share a chunk with newer ones.
 */
export function discardChangesBefore(history: History, revision: number): void {
  const firstRetainedIndex = findFirstChunk(history.sealed, revision)
  if (firstRetainedIndex > 0) history.sealed = Object.freeze(history.sealed.slice(firstRetainedIndex))
}

function findFirstChunk(chunks: readonly Chunk[], from: number): number {
  return lowerBound(chunks.length, (i) => (chunks[i]?.lastRevision ?? 0) < from)
}

function findFirstChange(kvs: readonly KeyValue[], from: number): number {
  const { length } = kvs
  const isBefore = (i: number): boolean => (kvs[i]?.modRevision ?? 0) < from
  // Fast path: callers usually need only the last change.
  if (length > 1 && isBefore(length - 2)) return isBefore(length - 1) ? length : length - 1
  return lowerBound(length, isBefore)
}

/** The first index for which `isBefore` does not hold. */
function lowerBound(length: number, isBefore: (index: number) => boolean): number {
  let low = 0
  let high = length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (isBefore(middle)) low = middle + 1
    else high = middle
  }
  return low
}

// A map for processes that hold equal contents, such as the members of a database cluster. Maps that apply
// the same changes in the same order share all their storage, as do copies. The newest version has a hash
// table that is mutated in place. An older version stores only its difference from the next one, and
// materializes a table when it is copied.
import type BTree from 'sorted-btree'
import { assert } from '../assert.ts'
import { buildKeyTree, CowMap } from './cow-map.ts'
import type { HashTable, Keyed } from './hash-table.ts'
import {
  areTablesEqual,
  createHashTable,
  findAnyValue,
  findInTable,
  forEachDifferingKey,
  forEachInTable,
  Owner,
  withoutKey,
  withValue,
} from './hash-table.ts'
import { RecentCache } from './recent-cache.ts'

/**
 * The contents of a map at one point in time. The contents are immutable, but their representation can
 * change.
 */
class Version<V extends Keyed> {
  readonly size: number
  /** The number of changes since the empty map. */
  readonly serial: number
  /** The contents. If undefined, they are those of `next`, with `changedKey` set to `valueBefore`. */
  table: HashTable<V> | undefined
  /**
   * The token for mutating the table in place to create the next version. Undefined once the table has been
   * shared.
   */
  owner: Owner | undefined
  /** The next version. Set only if this version has no table. */
  next: Version<V> | undefined = undefined
  changedKey = ''
  valueBefore: V | undefined = undefined
  /** The number of maps that are at this version. */
  refCount = 0

  constructor(table: HashTable<V>, owner: Owner | undefined, size: number, serial: number) {
    this.table = table
    this.owner = owner
    this.size = size
    this.serial = serial
  }
}

const EMPTY_VERSION = new Version<never>(createHashTable<never>(1, new Owner()), undefined, 0, 0)

/** True if the version has neither a table nor a next version, so its contents can no longer be read. */
const isEvicted = ({ table, next }: Version<Keyed>): boolean => table === undefined && next === undefined

const MAX_LINKED_VERSIONS = 4096
// cache: a ring buffer of at most MAX_LINKED_VERSIONS recent versions that link to their next version.
const linkedVersions = { count: 0, versions: new Array<Version<Keyed> | undefined>(MAX_LINKED_VERSIONS) }

/** Adds a linked version to the ring buffer and unlinks the oldest one. */
function link(version: Version<Keyed>): void {
  const index = linkedVersions.count++ % MAX_LINKED_VERSIONS
  unlink(linkedVersions.versions[index])
  linkedVersions.versions[index] = version
}

/**
 * Drops a version's link to the next version. Versions must be unlinked oldest first, because an old version
 * that has not been garbage collected yet keeps all later ones alive. If a map is still at this version, its
 * table is materialized first.
 */
function unlink(version: Version<Keyed> | undefined): void {
  if (version?.next === undefined) return
  if (version.refCount > 0) materializeTable(version)
  version.next = undefined
  version.valueBefore = undefined
}

function lookUpValue<V extends Keyed>(version: Version<V>, key: string): V | undefined {
  let current = version
  while (current.table === undefined && current.next !== undefined) {
    if (current.changedKey === key) return current.valueBefore
    current = current.next
  }
  assert(current.table !== undefined, 'the version chain must end in a table')
  return findInTable(current.table, key)
}

/** Returns a version's table, rebuilding it if necessary. The table is never mutated afterwards. */
function materializeTable<V extends Keyed>(version: Version<V>): HashTable<V> {
  const versionsToUndo: Version<V>[] = []
  let current = version
  while (current.table === undefined && current.next !== undefined) {
    versionsToUndo.push(current)
    current = current.next
  }
  assert(current.table !== undefined, 'the newest version must have a table')
  current.owner = undefined
  let { table } = current
  if (versionsToUndo.length === 0) return table
  // Undo the later changes, newest first. The table has held these values before and need not grow, so
  // `withValue` is given a size of 0.
  const owner = new Owner()
  for (let i = versionsToUndo.length - 1; i >= 0; i--) {
    const { changedKey, valueBefore } = versionsToUndo[i] ?? version
    table =
      valueBefore === undefined
        ? withoutKey(table, changedKey, owner)
        : withValue(table, valueBefore, 0, owner)
  }
  version.table = table
  version.next = undefined
  version.valueBefore = undefined
  return table
}

/**
 * Creates the version that results from one change.
 * @param value the new value, or undefined to delete the key (which must exist)
 * @param previousValue the key's current value
 */
function createNextVersion<V extends Keyed>(
  version: Version<V>,
  key: string,
  value: V | undefined,
  previousValue: V | undefined,
): Version<V> {
  const { owner } = version
  const table = version.table ?? materializeTable(version)
  const nextOwner = owner ?? new Owner()
  const nextTable =
    value === undefined ? withoutKey(table, key, nextOwner) : withValue(table, value, version.size, nextOwner)
  const sizeDelta = (value === undefined ? 0 : 1) - (previousValue === undefined ? 0 : 1)
  const after = new Version(nextTable, nextOwner, version.size + sizeDelta, version.serial + 1)
  if (owner === undefined) return after
  // The table was mutated in place and now belongs to the next version.
  version.table = undefined
  version.owner = undefined
  version.next = after
  version.changedKey = key
  version.valueBefore = previousValue
  link(version)
  return after
}

/**
 * A change that a map applied to a version. Other maps that apply the same change reuse the resulting
 * version.
 */
interface Change {
  readonly before: object
  readonly key: string
  /** The new value, or undefined for a deletion. */
  readonly value: unknown
  readonly after: object
}

// cache: recent changes, at most as many as `RecentCache` holds, keyed by the serial of the version they were
// applied to.
const recentChanges = new RecentCache<Change>()

/**
 * Releases the cached references to a cluster's maps before another cluster replaces it. The maps remain
 * usable, because the old cluster keeps running if the replacement fails.
 */
export function clearSharedMapCaches(): void {
  recentChanges.clear()
  const { count, versions } = linkedVersions
  for (let i = 0; i < MAX_LINKED_VERSIONS; i++) unlink(versions[(count + i) % MAX_LINKED_VERSIONS])
  versions.fill(undefined)
}

/**
 * `sortedKeys` is discarded when the number of unsorted changes exceeds half the map's size plus this
 * allowance.
 */
const STALE_CHANGE_ALLOWANCE = 64

/**
 * Limits the number of hash table chunks that `adoptIfEqual` compares. Versions that have just diverged
 * differ in a few chunks, but a lagging etcd member's version differs in hundreds. Each larger budget
 * therefore applies only once every `interval` changes.
 */
const COMPARISON_BUDGETS: readonly { readonly interval: number; readonly maxChunks: number }[] = [
  { interval: 1024, maxChunks: Number.MAX_SAFE_INTEGER },
  { interval: 32, maxChunks: 512 },
  { interval: 1, maxChunks: 4 },
]

class SharedMap<V extends Keyed> extends CowMap<V> {
  private current: Version<V>
  /** The keys of `table` in order. `getSortedTree` brings both up to date on demand. */
  private sortedKeys: { table: HashTable<V>; readonly keys: BTree<string, undefined> } | undefined = undefined
  /** The number of changes since `sortedKeys` was last updated. */
  private unsortedChanges = 0
  private lastSnapshot: SharedMap<V> | undefined = undefined

  constructor(version: Version<V>) {
    super()
    this.current = version
    version.refCount++
  }

  get size(): number {
    return this.current.size
  }

  /**
   * An opaque version token. Maps with the same version have equal contents, but the converse does not hold.
   */
  get version(): object {
    return this.current
  }

  get(key: string): V | undefined {
    return lookUpValue(this.current, key)
  }

  has(key: string): boolean {
    return this.get(key) !== undefined
  }

  set(key: string, value: V): boolean {
    const { size } = this.current
    this.applyChange(key, value)
    return this.current.size > size
  }

  /** Like `set`, for a caller that already knows the key's current value. */
  put(value: V, previousValue: V | undefined): void {
    // A cached change keeps all later versions alive, so each put evicts the oldest change in its cache set.
    recentChanges.add(this.current.serial, undefined)
    this.advanceTo(createNextVersion(this.current, value.key, value, previousValue))
  }

  /**
   * Adopts the version that another map reached by applying the same change to equal contents. Returns false
   * if that version has been evicted.
   */
  adoptVersion(version: object): boolean {
    if (!(version instanceof Version)) throw new Error('expected a version of a shared map')
    if (isEvicted(version)) return false
    this.advanceTo(version)
    return true
  }

  delete(key: string): boolean {
    if (!this.has(key)) return false
    this.applyChange(key, undefined)
    return true
  }

  clear(): void {
    this.setVersion(EMPTY_VERSION)
    this.sortedKeys = undefined
  }

  /**
   * Adopts another map's version if the contents are equal, so that the maps share storage again. Returns
   * false if the contents differ, the version has been evicted or the comparison exceeds its budget.
   * `isEqual` compares two values with the same key.
   */
  adoptIfEqual(version: object, isEqual: (a: V, b: V) => boolean): boolean {
    const { current } = this
    if (version === current) return true
    if (!(version instanceof Version) || version.size !== current.size || isEvicted(version)) return false
    const maxChunks =
      COMPARISON_BUDGETS.find(({ interval }) => current.serial % interval === 0)?.maxChunks ?? 0
    if (!areTablesEqual(materializeTable(current), materializeTable<V>(version), isEqual, maxChunks))
      return false
    this.setVersion(version)
    return true
  }

  private applyChange(key: string, value: V | undefined): void {
    const before = this.current
    const cached = recentChanges.find(
      before.serial,
      (change) => change.before === before && change.value === value && change.key === key,
    )
    if (cached?.after instanceof Version && !isEvicted(cached.after)) return this.advanceTo(cached.after)
    const after = createNextVersion(before, key, value, lookUpValue(before, key))
    recentChanges.add(before.serial, { before, key, value, after })
    this.advanceTo(after)
  }

  /** Advances to a version that is one change ahead. */
  private advanceTo(version: Version<V>): void {
    this.setVersion(version)
    if (this.sortedKeys === undefined) return
    this.unsortedChanges++
    if (this.unsortedChanges > version.size / 2 + STALE_CHANGE_ALLOWANCE) this.sortedKeys = undefined
  }

  private setVersion(version: Version<V>): void {
    this.current.refCount--
    this.current = version
    version.refCount++
  }

  // ── ordered access ──

  forRange(
    low: string,
    high: string,
    includeHigh: boolean,
    visit?: (key: string, value: V) => unknown,
  ): number {
    if (visit === undefined) return this.getSortedTree().forRange(low, high, includeHigh)
    const table = materializeTable(this.current)
    return this.getSortedTree().forRange(low, high, includeHigh, (key) => visitEntry(table, key, visit))
  }

  forEachPair(visit: (key: string, value: V) => void): void {
    const table = materializeTable(this.current)
    this.getSortedTree().forEachPair((key) => {
      visitEntry(table, key, visit)
    })
  }

  protected getSortedTree(): BTree<string, undefined> {
    const { sortedKeys } = this
    const table = materializeTable(this.current)
    this.unsortedChanges = 0
    if (sortedKeys === undefined) {
      const allKeys: string[] = []
      forEachInTable(table, ({ key }) => allKeys.push(key))
      const keys = buildKeyTree(allKeys.sort())
      this.sortedKeys = { table, keys }
      return keys
    }
    forEachDifferingKey(sortedKeys.table, table, (key) => {
      if (findInTable(table, key) === undefined) sortedKeys.keys.delete(key)
      else sortedKeys.keys.set(key, undefined)
    })
    sortedKeys.table = table
    return sortedKeys.keys
  }

  // ── copies ────────────────────────────────────────────────────────────────────────────────────────────────────

  clone(): SharedMap<V> {
    // Clones are often long-lived, so materialize the table to avoid keeping all later versions alive.
    materializeTable(this.current)
    return new SharedMap(this.current)
  }

  snapshot(): SharedMap<V> {
    if (this.lastSnapshot?.current !== this.current) this.lastSnapshot = this.clone()
    return this.lastSnapshot
  }

  mapValues<R>(): CowMap<R> {
    throw new Error('a shared map does not support mapValues because its values are frozen')
  }

  anyValue(): V | undefined {
    return findAnyValue(materializeTable(this.current))
  }
}

function visitEntry<V extends Keyed>(
  table: HashTable<V>,
  key: string,
  visit: (key: string, value: V) => unknown,
): unknown {
  const value = findInTable(table, key)
  return value === undefined ? undefined : visit(key, value)
}

export type { SharedMap }

/** Creates an empty map that shares storage with other maps of equal contents. Its values must be frozen. */
export const sharedMap = <V extends Keyed>(): SharedMap<V> => new SharedMap<V>(EMPTY_VERSION)

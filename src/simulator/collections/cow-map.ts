// Sorted copy-on-write maps. Copies share their nodes until one of them is modified, which keeps large
// collections cheap in checkpoints, Raft snapshots and forks. The order is maintained by a B+ tree library.
// Maps that are mostly accessed by key use a hash table, and build the tree only for ordered access or for a
// copy.
import type BTree from 'sorted-btree'
import * as library from 'sorted-btree'

// The package is CommonJS, so depending on the runtime its default export is either the class or the module
// object.
const defaultExport = library.default as typeof BTree & { readonly default?: typeof BTree }
const Tree: typeof BTree = defaultExport.default ?? defaultExport

const compareKeys = (a: string, b: string): number => (a < b ? -1 : a === b ? 0 : 1)

/**
 * Keys are sorted by UTF-16 code unit, which is independent of engine and locale. Values must not be
 * undefined.
 */
export abstract class CowMap<V> {
  abstract readonly size: number
  abstract get(key: string): V | undefined
  abstract has(key: string): boolean
  /** Returns whether the key is new. */
  abstract set(key: string, value: V): boolean
  /** Returns whether the key existed. */
  abstract delete(key: string): boolean
  abstract clear(): void

  /** Returns an up-to-date tree of all keys. */
  protected abstract getSortedTree(): BTree<string, unknown>

  minKey(): string | undefined {
    return this.getSortedTree().minKey()
  }

  maxKey(): string | undefined {
    return this.getSortedTree().maxKey()
  }

  keysArray(): string[] {
    return this.getSortedTree().keysArray()
  }

  /**
   * Visits the entries from `low` to `high` in order. `high` is excluded unless `includeHigh` is set.
   * @param visit can stop the iteration by returning `{ break: n }`, as in sorted-btree
   * @returns the number of entries visited, or `n` if `visit` stopped the iteration
   */
  abstract forRange(
    low: string,
    high: string,
    includeHigh: boolean,
    visit?: (key: string, value: V) => unknown,
  ): number
  abstract forEachPair(visit: (key: string, value: V) => void): void

  abstract clone(): CowMap<V>
  /** A read-only copy. Returns the previous snapshot if nothing has changed since. */
  abstract snapshot(): CowMap<V>
  abstract mapValues<R>(transform: (value: V, key: string) => R): CowMap<R>
  /** Returns an arbitrary value, or undefined if the map is empty. */
  abstract anyValue(): V | undefined

  valuesArray(): V[] {
    const values: V[] = []
    this.forEachPair((_key, value) => void values.push(value))
    return values
  }

  toArray(): [string, V][] {
    const entries: [string, V][] = []
    this.forEachPair((key, value) => void entries.push([key, value]))
    return entries
  }
}

/** A map whose sorted tree stores the values as well as the keys. */
abstract class TreeBackedMap<V> extends CowMap<V> {
  /** The last snapshot. Cleared when the map changes. */
  protected cachedSnapshot: CowMap<V> | undefined = undefined

  protected abstract override getSortedTree(): BTree<string, V>

  snapshot(): CowMap<V> {
    this.cachedSnapshot ??= this.clone()
    return this.cachedSnapshot
  }

  forRange(
    low: string,
    high: string,
    includeHigh: boolean,
    visit?: (key: string, value: V) => unknown,
  ): number {
    return this.getSortedTree().forRange(low, high, includeHigh, visit)
  }

  forEachPair(visit: (key: string, value: V) => void): void {
    this.getSortedTree().forEachPair((key, value) => visit(key, value))
  }
}

// ── hash tables ───────────────────────────────────────────────────────────────────────────────────────────────────────

/** Below this size, copying is as fast as sharing, and a tree lookup is as fast as a hash lookup. */
const SMALL_MAP_SIZE = 24

/** The tree is discarded when the number of dirty keys exceeds half its size plus this allowance. */
const DIRTY_KEY_ALLOWANCE = 64

/**
 * A map backed by a hash index, a tree or both (an empty map may have neither). The tree is built or updated
 * on demand for ordered access and for copies, which share it. A copy starts without an index and builds one
 * only after enough lookups to amortize the cost, because most copies sit in checkpoints and are never read.
 */
class IndexedMap<V> extends TreeBackedMap<V> {
  private index: Map<string, V> | undefined
  private tree: BTree<string, V> | undefined
  /** The keys that have changed in the index but not yet in the tree. */
  private dirtyKeys: Set<string> | undefined = undefined
  private unindexedLookups = 0

  constructor(index: Map<string, V> | undefined, tree: BTree<string, V> | undefined) {
    super()
    this.index = index
    this.tree = tree
  }

  get size(): number {
    return this.index?.size ?? this.tree?.size ?? 0
  }

  get(key: string): V | undefined {
    const index = this.index ?? this.maybeBuildIndex()
    return index === undefined ? this.tree?.get(key) : index.get(key)
  }

  has(key: string): boolean {
    const index = this.index ?? this.maybeBuildIndex()
    return index === undefined ? this.tree?.has(key) === true : index.has(key)
  }

  set(key: string, value: V): boolean {
    this.cachedSnapshot = undefined
    const index = this.index ?? this.maybeBuildIndex()
    if (index === undefined) return this.getSortedTree().set(key, value)
    const sizeBefore = index.size
    index.set(key, value)
    if (this.tree !== undefined) this.markDirty(key)
    return index.size > sizeBefore
  }

  delete(key: string): boolean {
    this.cachedSnapshot = undefined
    const index = this.index ?? this.maybeBuildIndex()
    if (index === undefined) return this.tree?.delete(key) === true
    const existed = index.delete(key)
    if (existed && this.tree !== undefined) this.markDirty(key)
    return existed
  }

  clear(): void {
    this.cachedSnapshot = undefined
    this.index = new Map()
    this.tree = undefined
    this.dirtyKeys = undefined
  }

  // ── copies ────────────────────────────────────────────────────────────────────────────────────────────────────

  clone(): CowMap<V> {
    const { index, tree } = this
    if (index !== undefined && tree === undefined && index.size < SMALL_MAP_SIZE)
      return new IndexedMap(new Map(index), undefined)
    return new IndexedMap<V>(undefined, this.getSortedTree().clone())
  }

  mapValues<R>(transform: (value: V, key: string) => R): CowMap<R> {
    return new IndexedMap<R>(undefined, this.getSortedTree().mapValues(transform))
  }

  anyValue(): V | undefined {
    const { index, tree } = this
    if (index === undefined) return firstValue(tree)
    for (const value of index.values()) return value
    return undefined
  }

  private markDirty(key: string): void {
    if (this.dirtyKeys === undefined) this.dirtyKeys = new Set()
    this.dirtyKeys.add(key)
    // Keep `dirtyKeys` from growing without bound if the map is never read in order.
    if (this.dirtyKeys.size <= (this.tree?.size ?? 0) / 2 + DIRTY_KEY_ALLOWANCE) return
    this.tree = undefined
    this.dirtyKeys = undefined
  }

  protected getSortedTree(): BTree<string, V> {
    const { index, dirtyKeys } = this
    if (this.tree === undefined) {
      this.tree = new Tree<string, V>(undefined, compareKeys)
      if (index !== undefined) syncTree(this.tree, [...index.keys()].sort(), index)
    } else if (dirtyKeys !== undefined && index !== undefined) {
      this.dirtyKeys = undefined
      syncTree(this.tree, dirtyKeys, index)
    }
    return this.tree
  }

  /** Builds the index once there have been enough lookups to amortize its cost. */
  private maybeBuildIndex(): Map<string, V> | undefined {
    const { tree } = this
    if (tree === undefined) this.index = new Map()
    else if (tree.size >= SMALL_MAP_SIZE && ++this.unindexedLookups >= tree.size) {
      const index = new Map<string, V>()
      tree.forEachPair((key, value) => {
        index.set(key, value)
      })
      this.index = index
    }
    return this.index
  }
}

/** Updates the tree for keys that have changed in the index. */
function syncTree<V>(tree: BTree<string, V>, keys: Iterable<string>, index: ReadonlyMap<string, V>): void {
  for (const key of keys) {
    const value = index.get(key)
    if (value !== undefined) tree.set(key, value)
    else tree.delete(key)
  }
}

function firstValue<V>(tree: BTree<string, V> | undefined): V | undefined {
  const firstKey = tree?.minKey()
  return firstKey === undefined ? undefined : tree?.get(firstKey)
}

// ── trees ─────────────────────────────────────────────────────────────────────────────────────────────────────────────

class TreeMap<V> extends TreeBackedMap<V> {
  private readonly tree: BTree<string, V>

  constructor(tree: BTree<string, V>) {
    super()
    this.tree = tree
  }

  get size(): number {
    return this.tree.size
  }

  get(key: string): V | undefined {
    return this.tree.get(key)
  }

  has(key: string): boolean {
    return this.tree.has(key)
  }

  set(key: string, value: V): boolean {
    this.cachedSnapshot = undefined
    return this.tree.set(key, value)
  }

  delete(key: string): boolean {
    this.cachedSnapshot = undefined
    return this.tree.delete(key)
  }

  clear(): void {
    this.cachedSnapshot = undefined
    this.tree.clear()
  }

  protected getSortedTree(): BTree<string, V> {
    return this.tree
  }

  clone(): CowMap<V> {
    return new TreeMap(this.tree.clone())
  }

  mapValues<R>(transform: (value: V, key: string) => R): CowMap<R> {
    return new TreeMap(this.tree.mapValues(transform))
  }

  anyValue(): V | undefined {
    return firstValue(this.tree)
  }
}

/** Creates a map optimized for access by key. Its sort order is computed on demand. */
export function cowMap<V>(entries?: [string, V][]): CowMap<V> {
  return new IndexedMap<V>(entries === undefined ? undefined : new Map(entries), undefined)
}

/** Creates a map optimized for being read in order after nearly every change. */
export function orderedCowMap<V>(entries?: [string, V][]): CowMap<V> {
  return new TreeMap(new Tree<string, V>(entries, compareKeys))
}

export const isCowMap = (value: object): value is CowMap<unknown> => value instanceof CowMap

/** Builds a tree that holds only keys. */
export function buildKeyTree(sortedKeys: readonly string[]): BTree<string, undefined> {
  const tree = new Tree<string, undefined>(undefined, compareKeys)
  for (const key of sortedKeys) tree.set(key, undefined)
  return tree
}

/**
 * Returns the smallest string that is greater than every string with this prefix, or undefined if there is
 * none.
 */
export function prefixEnd(prefix: string): string | undefined {
  for (let i = prefix.length - 1; i >= 0; i--) {
    const unit = prefix.charCodeAt(i)
    if (unit < 0xffff) return prefix.slice(0, i) + String.fromCharCode(unit + 1)
  }
  return undefined
}

// A persistent, insertion-ordered map. An update copies only a few dozen entries and shares the rest, and
// diffing two tables skips the shared parts. Keeping an old version therefore needs no copy, and the cost of
// a diff depends only on what changed.
import type { CowMap } from '../../simulator/collections/cow-map.ts'
import { orderedCowMap } from '../../simulator/collections/cow-map.ts'

interface Row<T> {
  readonly key: string
  readonly value: T
}

/**
 * A 32-way trie keyed by insertion index. Leaves hold rows and inner nodes hold children. Empty nodes are
 * pruned.
 */
interface Tree<T> {
  readonly rows: readonly (Row<T> | undefined)[]
  readonly children: readonly (Tree<T> | undefined)[]
}

const BITS_PER_LEVEL = 5
const MASK = (1 << BITS_PER_LEVEL) - 1
const EMPTY: readonly undefined[] = []

const slotAt = (index: number, level: number): number => (index >>> (level * BITS_PER_LEVEL)) & MASK

export interface TableChanges<T> {
  /** New or changed values, by key. */
  readonly set: readonly (readonly [key: string, value: T])[]
  readonly removedKeys: readonly string[]
}

export class Table<T> {
  private readonly indexByKey: CowMap<number>
  private readonly tree: Tree<T> | undefined
  /** The number of levels above the leaves. */
  private readonly depth: number
  private readonly nextIndex: number

  private constructor(
    indexByKey: CowMap<number>,
    tree: Tree<T> | undefined,
    depth: number,
    nextIndex: number,
  ) {
    this.indexByKey = indexByKey
    this.tree = tree
    this.depth = depth
    this.nextIndex = nextIndex
  }

  static of<T>(entries: Iterable<readonly [string, T]> = []): Table<T> {
    let table = new Table<T>(orderedCowMap<number>(), undefined, 0, 0)
    for (const [key, value] of entries) table = table.put(key, value)
    return table
  }

  get size(): number {
    return this.indexByKey.size
  }

  has(key: string): boolean {
    return this.indexByKey.has(key)
  }

  get(key: string): T | undefined {
    const index = this.indexByKey.get(key)
    if (index === undefined) return undefined
    let tree = this.tree
    for (let level = this.depth; level > 0; level--) tree = tree?.children[slotAt(index, level)]
    return tree?.rows[index & MASK]?.value
  }

  put(key: string, value: T): Table<T> {
    const existingIndex = this.indexByKey.get(key)
    if (existingIndex !== undefined)
      return new Table(
        this.indexByKey,
        withRow(this.tree, this.depth, existingIndex, { key, value }),
        this.depth,
        this.nextIndex,
      )
    const indexByKey = this.indexByKey.clone()
    indexByKey.set(key, this.nextIndex)
    let { tree, depth } = this
    while (this.nextIndex >>> ((depth + 1) * BITS_PER_LEVEL) > 0) {
      tree = tree === undefined ? undefined : { rows: EMPTY, children: [tree] }
      depth++
    }
    return new Table(
      indexByKey,
      withRow(tree, depth, this.nextIndex, { key, value }),
      depth,
      this.nextIndex + 1,
    )
  }

  /** Returns the same table if the key is not there. */
  remove(key: string): Table<T> {
    const index = this.indexByKey.get(key)
    if (index === undefined) return this
    if (this.indexByKey.size === 1) return Table.of<T>()
    const indexByKey = this.indexByKey.clone()
    indexByKey.delete(key)
    return new Table(indexByKey, withRow(this.tree, this.depth, index, undefined), this.depth, this.nextIndex)
  }

  /** Returns the first `count` keys in insertion order. */
  firstKeys(count: number): string[] {
    const keys: string[] = []
    walk(this.tree, (row) => keys.push(row.key) < count)
    return keys.slice(0, count)
  }

  keys(): string[] {
    const keys: string[] = []
    walk(this.tree, (row) => keys.push(row.key))
    return keys
  }

  values(): T[] {
    const values: T[] = []
    walk(this.tree, (row) => values.push(row.value))
    return values
  }

  entries(): [string, T][] {
    const entries: [string, T][] = []
    walk(this.tree, (row) => entries.push([row.key, row.value]))
    return entries
  }

  /** The changes that turn `before`, or an empty table, into this one. */
  changesSince(before: Table<T> | undefined): TableChanges<T> {
    const set: (readonly [string, T])[] = []
    const removedKeys: string[] = []
    if (before === this) return { set, removedKeys }
    diffTrees(before?.tree, before?.depth ?? this.depth, this.tree, this.depth, (oldRow, newRow) => {
      if (newRow !== undefined) set.push([newRow.key, newRow.value])
      else if (oldRow !== undefined && !this.indexByKey.has(oldRow.key)) removedKeys.push(oldRow.key)
    })
    return { set, removedKeys }
  }
}

function withRow<T>(
  tree: Tree<T> | undefined,
  depth: number,
  index: number,
  row: Row<T> | undefined,
): Tree<T> | undefined {
  const slot = slotAt(index, depth)
  if (depth === 0) {
    const rows = tree === undefined ? [] : tree.rows.slice()
    rows[slot] = row
    return row === undefined && rows.every((entry) => entry === undefined)
      ? undefined
      : { rows, children: EMPTY }
  }
  const children = tree === undefined ? [] : tree.children.slice()
  children[slot] = withRow(children[slot], depth - 1, index, row)
  return row === undefined && children.every((entry) => entry === undefined)
    ? undefined
    : { rows: EMPTY, children }
}

/** Visits rows in order until `visit` returns false. */
function walk<T>(tree: Tree<T> | undefined, visit: (row: Row<T>) => unknown): boolean {
  if (tree === undefined) return true
  for (const row of tree.rows) if (row !== undefined && visit(row) === false) return false
  return tree.children.every((child) => walk(child, visit))
}

function diffTrees<T>(
  before: Tree<T> | undefined,
  beforeDepth: number,
  after: Tree<T> | undefined,
  afterDepth: number,
  onDifference: (before: Row<T> | undefined, after: Row<T> | undefined) => void,
): void {
  if (before === after) return
  if (beforeDepth !== afterDepth) {
    // Grow the shallower tree to the same depth by nesting it as the first child.
    const depth = Math.max(beforeDepth, afterDepth)
    return diffTrees(
      growTree(before, depth - beforeDepth),
      depth,
      growTree(after, depth - afterDepth),
      depth,
      onDifference,
    )
  }
  if (afterDepth === 0) {
    for (let slot = 0; slot <= MASK; slot++) {
      const [oldRow, newRow] = [before?.rows[slot], after?.rows[slot]]
      if (oldRow === newRow) continue
      // An index can hold different keys in the two tables, for example if the table was emptied in between.
      if (oldRow !== undefined && newRow !== undefined && oldRow.key !== newRow.key)
        onDifference(oldRow, undefined)
      if (
        oldRow === undefined ||
        newRow === undefined ||
        oldRow.key !== newRow.key ||
        oldRow.value !== newRow.value
      )
        onDifference(oldRow, newRow)
    }
    return
  }
  for (let slot = 0; slot <= MASK; slot++)
    diffTrees(before?.children[slot], afterDepth - 1, after?.children[slot], afterDepth - 1, onDifference)
}

function growTree<T>(tree: Tree<T> | undefined, levels: number): Tree<T> | undefined {
  let root = tree
  for (let level = 0; level < levels && root !== undefined; level++) root = { rows: EMPTY, children: [root] }
  return root
}

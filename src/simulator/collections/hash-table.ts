// A hash table of values that contain their keys. Its buckets are grouped into copy-on-write chunks. A lookup
// makes as few memory accesses as possible, because in a large cluster nearly every one is a CPU cache miss.
import { assert } from '../assert.ts'
import { hashString } from '../random.ts'

/** A value that contains its key. */
export interface Keyed {
  readonly key: string
}

/**
 * An ownership token. Only the owner of a table or chunk may mutate it in place, so a map needs a new token
 * after sharing its table.
 */
export class Owner {}

/** A linked list of colliding values. Most buckets hold at most one value and need no chain. */
class Chain<V> {
  readonly value: V
  readonly next: V | Chain<V>

  constructor(value: V, next: V | Chain<V>) {
    this.value = value
    this.next = next
  }
}

type Bucket<V> = V | Chain<V> | undefined

/** A chunk has 128 buckets. The first write to a shared chunk copies all of them. */
const CHUNK_BITS = 7
const CHUNK_SIZE = 1 << CHUNK_BITS
/**
 * A table has at least one bucket per value. The growth factor is large because every resize rehashes all
 * keys.
 */
const GROWTH_FACTOR = 4

export class HashTable<V> {
  /** The number of chunks is a power of two. */
  readonly chunks: Bucket<V>[][]
  /** The owner of each chunk. */
  readonly owners: Owner[]
  readonly owner: Owner

  constructor(chunks: Bucket<V>[][], owners: Owner[], owner: Owner) {
    this.chunks = chunks
    this.owners = owners
    this.owner = owner
  }
}

export function createHashTable<V>(chunkCount: number, owner: Owner): HashTable<V> {
  const chunks = Array.from({ length: chunkCount }, () => new Array<Bucket<V>>(CHUNK_SIZE).fill(undefined))
  return new HashTable(chunks, new Array<Owner>(chunkCount).fill(owner), owner)
}

function getBucket<V>({ chunks }: HashTable<V>, hash: number): Bucket<V> {
  return chunks[(hash >>> CHUNK_BITS) & (chunks.length - 1)]?.[hash & (CHUNK_SIZE - 1)]
}

export const findInTable = <V extends Keyed>(table: HashTable<V>, key: string): V | undefined =>
  findInBucket(getBucket(table, hashString(key)), key)

function findInBucket<V extends Keyed>(bucket: Bucket<V>, key: string): V | undefined {
  let node = bucket
  while (node instanceof Chain) {
    if (node.value.key === key) return node.value
    node = node.next
  }
  return node?.key === key ? node : undefined
}

/**
 * Returns a table in which `value` is inserted or replaced. Mutates the parts that belong to `owner` in
 * place.
 * @param size the current number of values
 */
export function withValue<V extends Keyed>(
  table: HashTable<V>,
  value: V,
  size: number,
  owner: Owner,
): HashTable<V> {
  const bucketCount = table.chunks.length * CHUNK_SIZE
  const next = size < bucketCount ? mutableTable(table, owner) : growTable(table, owner)
  const hash = hashString(value.key)
  const chunk = mutableChunk(next, hash, owner)
  const offset = hash & (CHUNK_SIZE - 1)
  chunk[offset] = bucketWith(chunk[offset], value)
  return next
}

export function withoutKey<V extends Keyed>(table: HashTable<V>, key: string, owner: Owner): HashTable<V> {
  const next = mutableTable(table, owner)
  const hash = hashString(key)
  const chunk = mutableChunk(next, hash, owner)
  const offset = hash & (CHUNK_SIZE - 1)
  chunk[offset] = bucketWithout(chunk[offset], key)
  return next
}

const mutableTable = <V>(table: HashTable<V>, owner: Owner): HashTable<V> =>
  table.owner === owner ? table : new HashTable(table.chunks.slice(), table.owners.slice(), owner)

function mutableChunk<V>({ chunks, owners }: HashTable<V>, hash: number, owner: Owner): Bucket<V>[] {
  const index = (hash >>> CHUNK_BITS) & (chunks.length - 1)
  const chunk = chunks[index]
  assert(chunk !== undefined, 'no chunk for this hash')
  if (owners[index] === owner) return chunk
  const copy = chunk.slice()
  chunks[index] = copy
  owners[index] = owner
  return copy
}

function growTable<V extends Keyed>(table: HashTable<V>, owner: Owner): HashTable<V> {
  const next = createHashTable<V>(table.chunks.length * GROWTH_FACTOR, owner)
  forEachInTable(table, (value) => {
    const hash = hashString(value.key)
    const chunk = mutableChunk(next, hash, owner)
    const offset = hash & (CHUNK_SIZE - 1)
    const bucket = chunk[offset]
    chunk[offset] = bucket === undefined ? value : new Chain(value, bucket)
  })
  return next
}

function bucketWith<V extends Keyed>(bucket: Bucket<V>, value: V): V | Chain<V> {
  if (bucket === undefined) return value
  if (!(bucket instanceof Chain)) return bucket.key === value.key ? value : new Chain(value, bucket)
  if (bucket.value.key === value.key) return new Chain(value, bucket.next)
  return new Chain(bucket.value, bucketWith(bucket.next, value))
}

function bucketWithout<V extends Keyed>(bucket: Bucket<V>, key: string): Bucket<V> {
  if (!(bucket instanceof Chain)) return bucket?.key === key ? undefined : bucket
  if (bucket.value.key === key) return bucket.next
  const next = bucketWithout(bucket.next, key)
  return next === undefined ? bucket.value : new Chain(bucket.value, next)
}

// ── iteration and comparison ──

export function forEachInTable<V>({ chunks }: HashTable<V>, visit: (value: V) => void): void {
  for (const chunk of chunks) for (const bucket of chunk) forEachInBucket(bucket, visit)
}

/** Returns an arbitrary value, or undefined if the table is empty. */
export function findAnyValue<V>({ chunks }: HashTable<V>): V | undefined {
  for (const chunk of chunks)
    for (const bucket of chunk)
      if (bucket !== undefined) return bucket instanceof Chain ? bucket.value : bucket
  return undefined
}

function forEachInBucket<V>(bucket: Bucket<V>, visit: (value: V) => void): void {
  let node = bucket
  while (node instanceof Chain) {
    visit(node.value)
    node = node.next
  }
  if (node !== undefined) visit(node)
}

/**
 * Visits every key that is in only one of the tables, and possibly other keys too. Skips the chunks that the
 * tables share.
 */
export function forEachDifferingKey<V extends Keyed>(
  a: HashTable<V>,
  b: HashTable<V>,
  visit: (key: string) => void,
): void {
  const visitKey = ({ key }: V): void => visit(key)
  if (a.chunks.length !== b.chunks.length) {
    forEachInTable(a, visitKey)
    forEachInTable(b, visitKey)
    return
  }
  for (let index = 0; index < a.chunks.length; index++) {
    const chunkA = a.chunks[index]
    const chunkB = b.chunks[index]
    if (chunkA === chunkB || chunkA === undefined || chunkB === undefined) continue
    for (let offset = 0; offset < CHUNK_SIZE; offset++) {
      if (chunkA[offset] === chunkB[offset]) continue
      forEachInBucket(chunkA[offset], visitKey)
      forEachInBucket(chunkB[offset], visitKey)
    }
  }
}

/**
 * Checks whether two tables with the same number of values hold equal values. Also returns false if their
 * chunk counts differ, or if more than `maxChunks` unshared chunks would have to be compared.
 */
export function areTablesEqual<V extends Keyed>(
  a: HashTable<V>,
  b: HashTable<V>,
  isEqual: (a: V, b: V) => boolean,
  maxChunks: number,
): boolean {
  if (a.chunks.length !== b.chunks.length) return false
  let remainingChunks = maxChunks
  for (let index = 0; index < a.chunks.length; index++) {
    const chunkA = a.chunks[index]
    const chunkB = b.chunks[index]
    if (chunkA === chunkB || chunkA === undefined || chunkB === undefined) continue
    if (remainingChunks-- === 0) return false
    for (let offset = 0; offset < CHUNK_SIZE; offset++)
      if (chunkA[offset] !== chunkB[offset] && !isBucketSubset(chunkA[offset], chunkB[offset], isEqual))
        return false
  }
  return true
}

/** True if bucket `b` contains every value of bucket `a`. */
function isBucketSubset<V extends Keyed>(
  a: Bucket<V>,
  b: Bucket<V>,
  isEqual: (a: V, b: V) => boolean,
): boolean {
  let isSubset = true
  forEachInBucket(a, (value) => {
    const match = findInBucket(b, value.key)
    isSubset = isSubset && match !== undefined && isEqual(value, match)
  })
  return isSubset
}

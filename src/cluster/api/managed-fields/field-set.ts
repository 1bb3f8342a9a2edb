// Field sets in the format of metav1.FieldsV1. `f:name` is a field, `k:{…}` a list item identified by its
// keys, and `v:…` a list item identified by its value. `.` means that a node with children is itself in the
// set. Models structured-merge-diff/fieldpath.
import { getOwn, hasOwn, setOwnProperty } from '../../../simulator/json.ts'

export interface FieldSet {
  readonly [key: string]: FieldSet
}

/** At the root, this is the empty set. As a child, it is a leaf that represents the field or item itself. */
export const NO_FIELDS: FieldSet = Object.freeze({})

export function isEmpty(set: FieldSet): boolean {
  for (const _key in set) return false
  return true
}

const INTERN_TABLE_SIZE = 8192
// Thousands of objects have equal sets, which can share one instance.
// cache: at most `INTERN_TABLE_SIZE` recent field sets, indexed by hash.
const internTable: (FieldSet | undefined)[] = new Array(INTERN_TABLE_SIZE).fill(undefined)

/**
 * Returns a cached set that equals `set`, or freezes and caches `set` itself. Children are interned
 * recursively. A set that is already frozen is returned unchanged.
 */
export const internFieldSet = (set: FieldSet): FieldSet =>
  Object.isFrozen(set) ? set : (internTable[internAndHash(set) % INTERN_TABLE_SIZE] ?? set)

/** Ensures that the intern table holds this set or an equal one, and returns its hash. */
function internAndHash(set: Record<string, FieldSet>): number {
  let hash = 0
  for (const key in set) {
    const child = set[key] ?? NO_FIELDS
    // Hash only the key's length and the two characters before its last two. Keys usually differ there,
    // because they end in a UID or an IP address followed by `"}`.
    hash =
      hash * 31 +
      key.length +
      key.charCodeAt(Math.max(0, key.length - 3)) * 7 +
      key.charCodeAt(Math.max(0, key.length - 4)) * 131
    if (child !== NO_FIELDS && !Object.isFrozen(child)) {
      const childHash = internAndHash(child)
      set[key] = internTable[childHash % INTERN_TABLE_SIZE] ?? child
      hash += childHash
    }
    hash &= 0xffffff
  }
  const cached = internTable[hash % INTERN_TABLE_SIZE]
  if (cached === undefined || !hasSameChildren(cached, set))
    internTable[hash % INTERN_TABLE_SIZE] = Object.freeze(set)
  return hash
}

/**
 * Key order is significant, so that the order in API responses does not depend on which set was cached first.
 */
function hasSameChildren(set: FieldSet, other: FieldSet): boolean {
  const keys = Object.keys(set)
  let index = 0
  for (const key in other) if (keys[index++] !== key || set[key] !== other[key]) return false
  return index === keys.length
}

const includesSelf = (set: FieldSet): boolean => isEmpty(set) || hasOwn(set, '.')

/** Returns the union of two sets, or `set` itself if `other` adds nothing. */
export function union(set: FieldSet, other: FieldSet): FieldSet {
  if (isEmpty(set)) return other
  return isEmpty(other) ? set : unionNodes(set, other)
}

function unionNodes(set: FieldSet, other: FieldSet): FieldSet {
  if (set === other) return set
  if (isEmpty(other)) return includesSelf(set) ? set : { '.': NO_FIELDS, ...set }
  if (isEmpty(set)) return includesSelf(other) ? other : { '.': NO_FIELDS, ...other }
  let result: Record<string, FieldSet> | null = null
  for (const key in other) {
    const [setChild, otherChild] = [getOwn(set, key), getOwn(other, key) ?? NO_FIELDS]
    const merged = setChild === undefined ? otherChild : unionNodes(setChild, otherChild)
    if (merged === setChild) continue
    result ??= { ...set }
    setOwnProperty(result, key, merged)
  }
  return result ?? set
}

/** Returns the fields of `set` that are not in `other`, or `set` itself if they are disjoint. */
export const difference = (set: FieldSet, other: FieldSet): FieldSet =>
  isEmpty(set) || isEmpty(other) ? set : (subtractNodes(set, other) ?? NO_FIELDS)

/** Returns undefined if nothing remains. */
function subtractNodes(set: FieldSet, other: FieldSet): FieldSet | undefined {
  let changedChildren: Map<string, FieldSet | undefined> | null = null
  for (const key in other) {
    const setChild = key === '.' ? undefined : getOwn(set, key)
    if (setChild === undefined) continue
    const rest = subtractNodes(setChild, getOwn(other, key) ?? NO_FIELDS)
    if (rest !== setChild) changedChildren = (changedChildren ?? new Map()).set(key, rest)
  }
  const removesSelf = includesSelf(set) && includesSelf(other)
  if (changedChildren === null && !removesSelf) return set
  const result: Record<string, FieldSet> = {}
  for (const key in set) {
    const child = changedChildren?.has(key) === true ? changedChildren.get(key) : getOwn(set, key)
    if (child !== undefined && (key !== '.' || !removesSelf)) setOwnProperty(result, key, child)
  }
  // A node that has only `.` left becomes a leaf again.
  if (getOwn(result, '.') !== undefined && Object.keys(result).length === 1) return NO_FIELDS
  return isEmpty(result) ? undefined : result
}

export const intersection = (set: FieldSet, other: FieldSet): FieldSet =>
  isEmpty(set) || isEmpty(other) ? NO_FIELDS : (intersectNodes(set, other) ?? NO_FIELDS)

/** Returns undefined if the nodes are disjoint. */
function intersectNodes(set: FieldSet, other: FieldSet): FieldSet | undefined {
  const result: Record<string, FieldSet> = {}
  for (const key in other) {
    const setChild = key === '.' ? undefined : getOwn(set, key)
    const child =
      setChild === undefined ? undefined : intersectNodes(setChild, getOwn(other, key) ?? NO_FIELDS)
    if (child !== undefined) setOwnProperty(result, key, child)
  }
  if (!includesSelf(set) || !includesSelf(other)) return isEmpty(result) ? undefined : result
  return isEmpty(result) ? NO_FIELDS : { '.': NO_FIELDS, ...result }
}

/** Lists the fields as they appear in error messages, such as `.spec.containers[name="web"].image`. */
export function formatFieldPaths(set: FieldSet, path = ''): readonly string[] {
  return Object.keys(set)
    .sort()
    .flatMap((key) => {
      if (key === '.') return path
      const child = getOwn(set, key) ?? NO_FIELDS
      const childPath = path + formatPathElement(key)
      return isEmpty(child) ? childPath : formatFieldPaths(child, childPath)
    })
}

function formatPathElement(key: string): string {
  const content = key.slice(2)
  if (key.startsWith('f:')) return `.${content}`
  if (!key.startsWith('k:')) return `[=${content}]`
  const keys = JSON.parse(content) as Readonly<Record<string, unknown>>
  return `[${Object.entries(keys)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(',')}]`
}

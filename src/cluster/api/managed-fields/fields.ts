// Computes the field set (metav1.FieldsV1) of a value, and the fields that differ between two values. A
// `Shape` is the schema that says how a value merges. Models tofieldset.go and compare.go in
// structured-merge-diff/typed.
import { memoize } from '../../../simulator/collections/memoize.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import {
  deepEqual,
  getOwn,
  hasOwn,
  isJsonArray,
  isJsonObject,
  setOwnProperty,
} from '../../../simulator/json.ts'
import type { FieldSet } from './field-set.ts'
import { difference, internFieldSet, isEmpty, NO_FIELDS } from './field-set.ts'
import type { ListKey, Shape } from './shape.ts'

type MutableFieldSet = Record<string, FieldSet>

// cache: field set keys, at most 4096 in each of these three caches. A newly concatenated string is slow to use as a property key.
const fieldKey = memoize(4096, (name: string): string => `f:${name}`)
const namedItemKey = memoize(4096, (name: string): string => `k:${JSON.stringify({ name })}`)
const typedItemKey = memoize(4096, (type: string): string => `k:${JSON.stringify({ type })}`)

/** Returns the key that identifies a list item in a field set. */
export function itemKey(item: Json, keys: readonly ListKey[]): string {
  if (keys.length === 0) return `v:${JSON.stringify(item)}`
  if (keys.length === 1 && keys[0]?.name === 'name' && isJsonObject(item) && typeof item.name === 'string')
    return namedItemKey(item.name)
  if (keys.length === 1 && keys[0]?.name === 'type' && isJsonObject(item) && typeof item.type === 'string')
    return typedItemKey(item.type)
  const values: Record<string, Json> = {}
  for (const { name, defaultValue } of keys)
    values[name] = (isJsonObject(item) ? getOwn(item, name) : null) ?? defaultValue
  return `k:${JSON.stringify(values)}`
}

/** Returns the set of fields that an applied configuration specifies. */
export function toFieldSet(value: JsonObject, shape: Shape): FieldSet {
  if (shape.form !== 'map') return NO_FIELDS
  const set: MutableFieldSet = {}
  for (const name in value) {
    const fields = valueToFieldSet(value[name] ?? null, shape.shapeOf(name))
    if (fields !== undefined) setOwnProperty(set, fieldKey(name), fields)
  }
  return set
}

/** Returns undefined for an empty associative list, which has no owner. */
function valueToFieldSet(value: Json, shape: Shape): FieldSet | undefined {
  if (shape.form === 'map' && isJsonObject(value)) return toFieldSet(value, shape)
  if (shape.form !== 'list' || !isJsonArray(value)) return NO_FIELDS
  const set: MutableFieldSet = {}
  for (const item of value) {
    const itemFields = valueToFieldSet(item, shape.item) ?? NO_FIELDS
    set[itemKey(item, shape.keys)] = isEmpty(itemFields) ? itemFields : { '.': NO_FIELDS, ...itemFields }
  }
  return isEmpty(set) ? undefined : set
}

/** The difference between two values. */
export interface FieldChanges {
  /** Fields that were added or modified. */
  readonly changed: FieldSet
  readonly removed: FieldSet
}

/**
 * Compares two objects of the same kind, skipping subtrees that they share by reference.
 * @param withStatus whether to compare `status` as well
 */
export function compareFields(
  before: JsonObject,
  after: JsonObject,
  shape: Shape,
  withStatus = true,
): FieldChanges {
  const changes = { changed: {}, removed: {} }
  if (shape.form === 'map')
    compareObjects(before, after, shape, changes, withStatus ? TYPE_META_FIELDS : TYPE_META_AND_STATUS_FIELDS)
  return changes
}

/**
 * `apiVersion`, `kind` and the metadata fields below have no manager, because they identify the object or are
 * written only by the server.
 */
const TYPE_META_FIELDS: ReadonlySet<string> = new Set(['apiVersion', 'kind'])
const TYPE_META_AND_STATUS_FIELDS: ReadonlySet<string> = new Set([...TYPE_META_FIELDS, 'status'])
const UNMANAGED_METADATA_FIELDS: ReadonlySet<string> = new Set(
  'name namespace uid resourceVersion generation creationTimestamp selfLink managedFields'.split(' '),
)

/** The type and metadata fields that have no manager, as a field set. */
const UNMANAGED_FIELDS: FieldSet = {
  ...namesToFieldSet(TYPE_META_FIELDS),
  'f:metadata': { '.': NO_FIELDS, ...namesToFieldSet(UNMANAGED_METADATA_FIELDS) },
}

function namesToFieldSet(names: ReadonlySet<string>): FieldSet {
  return Object.fromEntries([...names].map((name) => [`f:${name}`, NO_FIELDS]))
}

export const stripUnmanagedFields = (set: FieldSet): FieldSet => difference(set, UNMANAGED_FIELDS)

interface MutableChanges {
  readonly changed: MutableFieldSet
  readonly removed: MutableFieldSet
}

const EMPTY_OBJECT: JsonObject = Object.freeze({})
const EMPTY_LIST: readonly Json[] = Object.freeze([])

function compareObjects(
  before: JsonObject,
  after: JsonObject,
  shape: Shape & { readonly form: 'map' },
  changes: MutableChanges,
  ignored?: ReadonlySet<string>,
): void {
  for (const name in after) {
    const from = getOwn(before, name)
    const to = after[name]
    if (from !== to && ignored?.has(name) !== true)
      compareField(from ?? undefined, to ?? undefined, shape, name, changes, ignored)
  }
  for (const name in before)
    if (!hasOwn(after, name) && ignored?.has(name) !== true)
      compareField(before[name] ?? undefined, undefined, shape, name, changes, ignored)
}

function compareField(
  before: Json | undefined,
  after: Json | undefined,
  shape: Shape & { readonly form: 'map' },
  name: string,
  changes: MutableChanges,
  ignored: ReadonlySet<string> | undefined,
): void {
  const fieldShape = shape.shapeOf(name)
  const zeroValue = fieldShape.form === 'list' ? EMPTY_LIST : EMPTY_OBJECT
  const defaultValue = shape.alwaysPresent.has(name) ? zeroValue : undefined
  const from = before ?? defaultValue
  const to = after ?? defaultValue
  // Nested metadata, such as a Pod template's, is compared without `ignored`, so all its fields are managed.
  const isRootMetadata = name === 'metadata' && ignored !== undefined
  if (isRootMetadata && fieldShape.form === 'map' && isJsonObject(from) && isJsonObject(to))
    compareNested('f:metadata', changes, (inner) =>
      compareObjects(from, to, fieldShape, inner, UNMANAGED_METADATA_FIELDS),
    )
  else compare(from, to, fieldShape, fieldKey(name), changes)
}

function compare(
  before: Json | undefined,
  after: Json | undefined,
  shape: Shape,
  key: string,
  changes: MutableChanges,
): void {
  if (before === after) return
  if (before === undefined) setOwnProperty(changes.changed, key, collectAllFields(after ?? null, shape))
  else if (after === undefined) setOwnProperty(changes.removed, key, collectAllFields(before, shape))
  else if (before === EMPTY_OBJECT && shape.form === 'map' && isJsonObject(after) && Object.isFrozen(after)) {
    const fields = getInitialFields(after, shape)
    if (!isEmpty(fields)) setOwnProperty(changes.changed, key, fields)
  } else if (shape.form === 'map' && isJsonObject(before) && isJsonObject(after))
    compareNested(key, changes, (inner) => compareObjects(before, after, shape, inner))
  else if (shape.form === 'list' && isJsonArray(before) && isJsonArray(after))
    compareNested(key, changes, (inner) => compareItems(before, after, shape, inner))
  else if (!deepEqual(before, after)) setOwnProperty(changes.changed, key, NO_FIELDS)
}

// Pods created from one template share their spec.
// cache: the fields that a new object sets in an always-present struct, such as `spec`.
const initialFieldsCache = new WeakMap<JsonObject, { readonly shape: Shape; readonly fields: FieldSet }>()

function getInitialFields(value: JsonObject, shape: Shape & { readonly form: 'map' }): FieldSet {
  const cached = initialFieldsCache.get(value)
  if (cached?.shape === shape) return cached.fields
  const changes = { changed: {}, removed: {} }
  compareObjects(EMPTY_OBJECT, value, shape, changes)
  const fields = internFieldSet(changes.changed)
  if (Object.isFrozen(value)) initialFieldsCache.set(value, { shape, fields })
  return fields
}

/** Runs `compareChildren` and records its differences under `key`. */
function compareNested(
  key: string,
  { changed, removed }: MutableChanges,
  compareChildren: (inner: MutableChanges) => void,
): void {
  const inner: MutableChanges = { changed: {}, removed: {} }
  compareChildren(inner)
  if (!isEmpty(inner.changed)) setOwnProperty(changed, key, inner.changed)
  if (!isEmpty(inner.removed)) setOwnProperty(removed, key, inner.removed)
}

function compareItems(
  before: readonly Json[],
  after: readonly Json[],
  { keys, item: itemShape }: Shape & { readonly form: 'list' },
  changes: MutableChanges,
): void {
  const hasSameKeyOrder =
    before.length === after.length &&
    after.every((element, i) => isSameItem(element, before[i] ?? null, keys))
  if (hasSameKeyOrder) {
    for (const [i, element] of after.entries())
      if (element !== before[i]) compare(before[i], element, itemShape, itemKey(element, keys), changes)
    return
  }
  const unmatchedItems = new Map(before.map((element) => [itemKey(element, keys), element]))
  for (const element of after) {
    const key = itemKey(element, keys)
    compare(unmatchedItems.get(key), element, itemShape, key, changes)
    unmatchedItems.delete(key)
  }
  for (const [key, element] of unmatchedItems) compare(element, undefined, itemShape, key, changes)
}

/** True if `a` and `b` identify the same list item. */
const isSameItem = (a: Json, b: Json, keys: readonly ListKey[]): boolean =>
  a === b ||
  (keys.length > 0 && isJsonObject(a) && isJsonObject(b) && keys.every(({ name }) => a[name] === b[name]))

/** Returns all fields of an added or removed value, including the value itself. */
function collectAllFields(value: Json, shape: Shape): FieldSet {
  if (shape.form === 'atomic' || typeof value !== 'object') return NO_FIELDS
  const set: MutableFieldSet = { '.': NO_FIELDS }
  let hasChildren = false
  if (shape.form === 'map' && isJsonObject(value)) {
    for (const name in value) {
      setOwnProperty(set, fieldKey(name), collectAllFields(value[name] ?? null, shape.shapeOf(name)))
      hasChildren = true
    }
  } else if (shape.form === 'list' && isJsonArray(value)) {
    for (const element of value) {
      set[itemKey(element, shape.keys)] = collectAllFields(element, shape.item)
      hasChildren = true
    }
  }
  return hasChildren ? set : NO_FIELDS
}

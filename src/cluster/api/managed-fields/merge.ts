// Merges an applied configuration into a live object, and prunes fields that are no longer applied. Models
// merge.go and remove.go in structured-merge-diff/typed.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { getOwn, hasOwn, isJsonArray, isJsonObject, setOwnProperty } from '../../../simulator/json.ts'
import type { FieldSet } from './field-set.ts'
import { isEmpty } from './field-set.ts'
import { itemKey } from './fields.ts'
import type { Shape } from './shape.ts'

/** Returns `live` with every field in `config` merged into it. */
export function mergeAppliedConfig(live: Json | undefined, config: Json, shape: Shape): Json {
  if (shape.form === 'map' && isJsonObject(config)) {
    const result: Record<string, Json> = isJsonObject(live ?? null) ? { ...(live as JsonObject) } : {}
    for (const [name, value] of Object.entries(config))
      setOwnProperty(result, name, mergeAppliedConfig(getOwn(result, name), value, shape.shapeOf(name)))
    return result
  }
  return shape.form === 'list' && isJsonArray(config) ? mergeList(live, config, shape) : config
}

/**
 * Applied items keep their order from `config`. A live item that is not in `config` stays somewhere after the
 * item that preceded it.
 */
function mergeList(
  live: Json | undefined,
  config: readonly Json[],
  { keys, item: itemShape }: Shape & { readonly form: 'list' },
): Json {
  const liveItems = isJsonArray(live ?? null) ? (live as readonly Json[]) : []
  const liveByKey = new Map(liveItems.map((element) => [itemKey(element, keys), element]))
  const configByKey = new Map(config.map((element) => [itemKey(element, keys), element]))
  const pendingItems = [...configByKey]
  const result: Json[] = []
  const mergedKeys = new Set<string>()
  const mergeNextItem = (): void => {
    const [key = '', element = null] = pendingItems.shift() ?? []
    result.push(mergeAppliedConfig(liveByKey.get(key), element, itemShape))
    mergedKeys.add(key)
  }
  for (const element of liveItems) {
    const key = itemKey(element, keys)
    if (!configByKey.has(key)) {
      result.push(element)
      continue
    }
    // Emit the applied items up to and including this one, to preserve their order.
    while (!mergedKeys.has(key)) mergeNextItem()
  }
  while (pendingItems.length > 0) mergeNextItem()
  return result
}

/**
 * Returns `value` without `fieldsToRemove`.
 * @param retained fields to keep, along with their ancestors
 */
export function removeFields(value: Json, fieldsToRemove: FieldSet, retained: FieldSet, shape: Shape): Json {
  if (shape.form === 'map' && isJsonObject(value)) {
    const result: Record<string, Json> = {}
    for (const [name, child] of Object.entries(value)) {
      const pruned = pruneChild(child, `f:${name}`, fieldsToRemove, retained, shape.shapeOf(name))
      if (pruned !== undefined) setOwnProperty(result, name, pruned)
    }
    return result
  }
  if (shape.form !== 'list' || !isJsonArray(value)) return value
  return value.flatMap((element) => {
    const pruned = pruneChild(element, itemKey(element, shape.keys), fieldsToRemove, retained, shape.item)
    if (pruned === undefined) return []
    if (!isJsonObject(element) || !isJsonObject(pruned)) return [pruned]
    // Restore the key fields, which are the item's identity.
    const keyEntries = shape.keys
      .filter(({ name }) => hasOwn(element, name))
      .map(({ name }) => [name, element[name]])
    return [{ ...pruned, ...Object.fromEntries(keyEntries) } as Json]
  })
}

function pruneChild(
  value: Json,
  key: string,
  fieldsToRemove: FieldSet,
  retained: FieldSet,
  shape: Shape,
): Json | undefined {
  const removedChild = getOwn(fieldsToRemove, key)
  if (removedChild === undefined) return value
  const retainedChild = getOwn(retained, key)
  if (retainedChild === undefined) return undefined
  // An empty child set is a leaf: it stands for the field itself (see `NO_FIELDS`), which is retained here.
  const isLeaf = isEmpty(removedChild) || isEmpty(retainedChild)
  return isLeaf ? value : removeFields(value, removedChild, retainedChild, shape)
}

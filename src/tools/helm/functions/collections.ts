// Helm's template functions for lists and dictionaries. Models sprig's list.go, dict.go and defaults.go.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import { getOwn, setOwnProperty } from '../../../simulator/json.ts'
import { formatGoValue } from '../../go-template/fmt.ts'
import type { GoFunction } from '../../go-template/function.ts'
import { defineFunction, defineVariadic } from '../../go-template/function.ts'
import type { GoList, GoMap, GoValue } from '../../go-template/value.ts'
import {
  chargeTraversal,
  GoInt,
  GoObject,
  isGoList,
  isGoMap,
  isTrue,
  typeName,
} from '../../go-template/value.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { createOutputBudget } from '../../shared/print/output-budget.ts'
import { toInt64 } from './numbers.ts'

/** `reflect.DeepEqual`: numbers of different types are never equal. */
function isDeepEqual(a: GoValue, b: GoValue, budget: OutputBudget, depth = 0): boolean {
  chargeTraversal(budget, depth)
  const [x, y] = [a ?? null, b ?? null]
  if (x === y) return true
  if (x instanceof GoInt || y instanceof GoInt)
    return x instanceof GoInt && y instanceof GoInt && x.value === y.value
  if (isGoList(x) && isGoList(y))
    return x.length === y.length && x.every((item, i) => isDeepEqual(item, y[i], budget, depth + 1))
  if (!isGoMap(x) || !isGoMap(y)) return false
  const keys = Object.keys(x)
  return (
    keys.length === Object.keys(y).length &&
    keys.every((key) => Object.hasOwn(y, key) && isDeepEqual(x[key], y[key], budget, depth + 1))
  )
}

const isStruct = (value: GoValue): boolean => value instanceof GoObject && !(value instanceof GoInt)

/** Returns true for zero values and empty collections. Structs are never empty. */
const isEmpty = (value: GoValue): boolean => !isStruct(value) && !isTrue(value)

const kindName = (value: GoValue): string => {
  if (value === undefined || value === null) return 'invalid'
  if (isGoList(value)) return 'slice'
  if (isGoMap(value)) return 'map'
  return isStruct(value) ? 'struct' : typeName(value)
}

const NIL_POINTER_MESSAGE = 'runtime error: invalid memory address or nil pointer dereference'

/** @param operation the phrase for the error message, such as `find first on` */
function requireList(value: GoValue, operation: string): GoList {
  if (isGoList(value)) return value
  throw new TemplateError(
    value === undefined || value === null
      ? NIL_POINTER_MESSAGE
      : `Cannot ${operation} type ${kindName(value)}`,
  )
}

/** Defines a template function that takes a single list and throws for any other argument type. */
const defineListFunction = (
  operation: string,
  transform: (list: GoList, budget: OutputBudget) => GoValue,
): GoFunction =>
  defineFunction(['any'], ([value], { budget }) => transform(requireList(value, operation), budget))
const unique = (list: GoList, budget: OutputBudget): GoList =>
  list.filter((item, i) => list.findIndex((other) => isDeepEqual(other, item, budget)) === i)

function chunks(size: number, list: GoList): GoList {
  if (size <= 0) throw new TemplateError('runtime error: integer divide by zero')
  return Array.from({ length: Math.ceil(list.length / size) }, (_, i) => list.slice(i * size, (i + 1) * size))
}

function slice(value: GoValue, indices: GoList): GoValue {
  const list = isGoList(value) ? value : undefined
  if (list === undefined)
    throw new TemplateError(`list should be type of slice or array but ${kindName(value)}`)
  if (list.length === 0) return null
  const [start = 0, end = list.length] = indices.map((index) => Number(toInt64(index)))
  if (start < 0 || end > list.length || start > end)
    throw new TemplateError('reflect.Value.Slice: slice index out of bounds')
  return list.slice(start, end)
}

const LIST_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  first: defineListFunction('find first on', (list) => list[0] ?? null),
  last: defineListFunction('find last on', (list) => list.at(-1) ?? null),
  rest: defineListFunction('find rest on', (list) => (list.length === 0 ? null : list.slice(1))),
  initial: defineListFunction('find initial on', (list) => (list.length === 0 ? null : list.slice(0, -1))),
  reverse: defineListFunction('find reverse on', (list) => list.toReversed()),
  compact: defineListFunction('compact on', (list) => list.filter((item) => !isEmpty(item))),
  uniq: defineListFunction('find uniq on', unique),
  append: defineFunction(['any', 'any'], ([list, item]) => [...requireList(list, 'push on'), item]),
  push: defineFunction(['any', 'any'], ([list, item]) => [...requireList(list, 'push on'), item]),
  prepend: defineFunction(['any', 'any'], ([list, item]) => [item, ...requireList(list, 'prepend on')]),
  without: defineVariadic(['any'], 'any', ([list, ...omitted], { budget }) =>
    requireList(list, 'find without on').filter(
      (item) => !omitted.some((candidate) => isDeepEqual(candidate, item, budget)),
    ),
  ),
  has: defineFunction(['any', 'any'], ([item, list], { budget }) =>
    list === null
      ? false
      : requireList(list, 'find has on').some((candidate) => isDeepEqual(candidate, item, budget)),
  ),
  slice: defineVariadic(['any'], 'any', ([list, ...indices]) => slice(list, indices)),
  chunk: defineFunction(['int', 'any'], ([size, list]) => chunks(size, requireList(list, 'chunk'))),
}

export function deepCopyValue(value: GoValue, budget = createOutputBudget(), depth = 0): GoValue {
  chargeTraversal(budget, depth)
  if (isGoList(value)) return value.map((item) => deepCopyValue(item, budget, depth + 1))
  if (!isGoMap(value)) return value
  const copy: GoMap = {}
  for (const [key, member] of Object.entries(value))
    setOwnProperty(copy, key, deepCopyValue(member, budget, depth + 1))
  return copy
}

/** Builds `merge` or `mergeOverwrite`, which mutate their first argument. */
function defineMerge(overwrite: boolean): GoFunction {
  const mergeInto = (target: GoMap, source: GoMap, budget: OutputBudget, depth: number): void => {
    chargeTraversal(budget, depth)
    for (const [key, value] of Object.entries(source)) {
      chargeTraversal(budget, depth)
      const existing = getOwn(target, key)
      if (isGoMap(existing) && isGoMap(value)) mergeInto(existing, value, budget, depth + 1)
      else if (overwrite ? !isEmpty(value) || existing === undefined : isEmpty(existing))
        setOwnProperty(target, key, value)
    }
  }
  return defineVariadic(['map'], 'map', ([target, ...sources], { budget }) => {
    for (const source of sources) mergeInto(target, source, budget, 0)
    return target
  })
}

/** Implements `dig KEY… DEFAULT MAP`, which follows the keys through nested maps. */
function dig(args: GoList): GoValue {
  if (args.length < 3) throw new TemplateError('dig needs at least three arguments')
  const [defaultValue, map] = args.slice(-2)
  let current: GoValue = map
  for (const key of args.slice(0, -2)) {
    if (!isGoMap(current))
      throw new TemplateError(
        `interface conversion: interface {} is ${current === null || current === undefined ? 'nil' : typeName(current)}, not map[string]interface {}`,
      )
    if (typeof key !== 'string')
      throw new TemplateError(`interface conversion: interface {} is ${typeName(key)}, not string`)
    if (!Object.hasOwn(current, key)) return defaultValue
    current = current[key]
  }
  return current
}

function filterKeys(map: GoMap, predicate: (key: string) => boolean): GoMap {
  const result: GoMap = {}
  for (const [key, value] of Object.entries(map)) if (predicate(key)) setOwnProperty(result, key, value)
  return result
}

const MAP_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  merge: defineMerge(false),
  mergeOverwrite: defineMerge(true),
  deepCopy: defineFunction(['any'], ([value], { budget }) => deepCopyValue(value, budget)),
}

/**
 * Sprig's variants with the `must` prefix, such as `mustFirst`. They are aliases here, because the plain
 * functions already throw on errors.
 */
const MUST_FUNCTIONS = Object.fromEntries(
  Object.entries({ ...LIST_FUNCTIONS, ...MAP_FUNCTIONS }).map(([name, action]) => [
    `must${name.charAt(0).toUpperCase()}${name.slice(1)}`,
    action,
  ]),
)

export const COLLECTION_FUNCTIONS: Readonly<Record<string, GoFunction>> = {
  ...LIST_FUNCTIONS,
  ...MAP_FUNCTIONS,
  ...MUST_FUNCTIONS,
  list: defineVariadic([], 'any', (items) => items),
  tuple: defineVariadic([], 'any', (items) => items),
  concat: defineVariadic([], 'any', (lists: GoList) =>
    lists.flatMap((list) => requireList(list, 'concat') as GoValue[]),
  ),
  dict: defineVariadic([], 'any', (items: GoList, { budget }) => {
    const map: GoMap = {}
    for (let i = 0; i < items.length; i += 2)
      setOwnProperty(map, formatGoValue(items[i], budget), i + 1 < items.length ? items[i + 1] : '')
    return map
  }),
  get: defineFunction(['map', 'string'], ([map, key]) => (Object.hasOwn(map, key) ? map[key] : '')),
  set: defineFunction(['map', 'string', 'any'], ([map, key, value]) => {
    setOwnProperty(map, key, value)
    return map
  }),
  unset: defineFunction(['map', 'string'], ([map, key]) => {
    delete map[key]
    return map
  }),
  hasKey: defineFunction(['map', 'string'], ([map, key]) => Object.hasOwn(map, key)),
  // Go returns keys in random order. They are sorted here to stay deterministic.
  keys: defineVariadic([], 'map', (maps: readonly GoMap[]) => maps.flatMap((map) => Object.keys(map).sort())),
  values: defineFunction(['map'], ([map]) =>
    Object.keys(map)
      .sort()
      .map((key) => map[key]),
  ),
  pluck: defineVariadic(['string'], 'map', ([key, ...maps]) =>
    maps.filter((map) => Object.hasOwn(map, key)).map((map) => map[key]),
  ),
  pick: defineVariadic(['map'], 'string', ([map, ...keys]) => filterKeys(map, (key) => keys.includes(key))),
  omit: defineVariadic(['map'], 'string', ([map, ...keys]) => filterKeys(map, (key) => !keys.includes(key))),
  dig: defineVariadic([], 'any', dig),
  default: defineVariadic(['any'], 'any', ([defaultValue, value]) => (isEmpty(value) ? defaultValue : value)),
  empty: defineFunction(['any'], ([value]) => isEmpty(value)),
  coalesce: defineVariadic([], 'any', (values: GoList) => values.find((value) => !isEmpty(value)) ?? null),
  all: defineVariadic([], 'any', (values: GoList) => !values.some(isEmpty)),
  any: defineVariadic([], 'any', (values: GoList) => values.some((value) => !isEmpty(value))),
  ternary: defineFunction(['any', 'any', 'bool'], ([ifTrue, ifFalse, isTrue]) => (isTrue ? ifTrue : ifFalse)),
  deepEqual: defineFunction(['any', 'any'], ([a, b], { budget }) => isDeepEqual(a, b, budget)),
  typeOf: defineFunction(['any'], ([value]) => typeName(value)),
  typeIs: defineFunction(['string', 'any'], ([type, value]) => typeName(value) === type),
  typeIsLike: defineFunction(['string', 'any'], ([type, value]) =>
    [type, `*${type}`].includes(typeName(value)),
  ),
  kindOf: defineFunction(['any'], ([value]) => kindName(value)),
  kindIs: defineFunction(['string', 'any'], ([kind, value]) => kindName(value) === kind),
}

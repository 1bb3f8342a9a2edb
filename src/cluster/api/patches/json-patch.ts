// JSON Patch (RFC 6902) with the behavior and error messages of evanphx/json-patch, which the apiserver uses.
// It differs from the RFC: a negative index counts from the end, `test` and `copy` treat a missing member as
// null, and `replace` adds a missing member.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { deepEqual, hasOwn, isJsonArray, isJsonObject, setOwnProperty } from '../../../simulator/json.ts'
import type { Pointer } from './json-pointer.ts'
import { getAt, parsePointer } from './json-pointer.ts'

/** On failure, `code` is the HTTP status of the apiserver's response. */
export type PatchResult =
  | { readonly value: Json }
  | { readonly error: string; readonly code: 400 | 413 | 422 | 500 }

export const MAX_JSON_PATCH_OPERATIONS = 10_000

/**
 * No API object is nested this deeply. The limit bounds the work, because an edit copies every JSON container
 * (object or array) along its path.
 */
const MAX_PATH_DEPTH = 256

/**
 * Thrown when an operation cannot be applied. The message ends with the root cause, like a wrapped Go error.
 */
class PatchApplyError extends Error {
  readonly code: 422 | 413

  constructor(message: string, code: 422 | 413 = 422) {
    super(message)
    this.code = code
  }
}

/** Limits the total size of a patch's `copy` operations, each of which can double the size of the object. */
const MAX_COPY_BYTES = 3 * 1024 * 1024

/** The state of a patch while it is applied. */
interface PatchState {
  /** The size of all copies so far, in bytes. */
  copiedBytes: number
  /**
   * Containers that this patch created and may mutate in place, so that a large map is not copied again for
   * every operation.
   */
  mutableContainers: WeakSet<object>
}

const MISSING = 'missing value'

/** Applies a patch atomically, without mutating `document`. */
export function applyJsonPatch(document: Json, patch: Json): PatchResult {
  if (!isJsonArray(patch)) return unmarshalError(patch, 'jsonpatch.Patch')
  const operations: JsonObject[] = []
  for (const operation of patch) {
    if (!isJsonObject(operation)) return unmarshalError(operation, 'jsonpatch.Operation')
    operations.push(operation)
  }
  const state: PatchState = { copiedBytes: 0, mutableContainers: new WeakSet() }
  try {
    return {
      value: operations.reduce((value, operation) => applyOperation(value, operation, state), document),
    }
  } catch (error) {
    if (error instanceof PatchApplyError) return { error: error.message, code: error.code }
    throw error
  }
}

function unmarshalError(value: Json, type: string): PatchResult {
  const typeName = typeof value === 'boolean' ? 'bool' : typeof value
  const jsonType = isJsonArray(value) ? 'array' : typeName
  return { error: `json: cannot unmarshal ${jsonType} into Go value of type ${type}`, code: 400 }
}

function applyOperation(document: Json, operation: JsonObject, state: PatchState): Json {
  const { op } = operation
  switch (op) {
    case 'add': {
      const path = requireString(operation, 'path', `add operation failed to decode path: ${MISSING}`)
      const missingParentError = `add operation does not apply: doc is missing path: "${path}": ${MISSING}`
      return add(
        document,
        path,
        operation.value ?? null,
        missingParentError,
        `error in add for path: '${path}'`,
        state,
      )
    }
    case 'remove': {
      const path = requireString(operation, 'path', `remove operation failed to decode path: ${MISSING}`)
      const missingParentError = `remove operation does not apply: doc is missing path: "${path}": ${MISSING}`
      return remove(document, path, missingParentError, `error in remove for path: '${path}'`, state)
    }
    case 'replace':
      return replace(document, operation, state)
    case 'test':
      return test(document, operation)
    case 'move':
      return move(document, operation, state)
    case 'copy':
      return copy(document, operation, state)
    default:
      return fail(`Unexpected kind: ${typeof op === 'string' ? op : 'unknown'}`)
  }
}

function requireString(operation: JsonObject, field: 'path' | 'from', error: string): string {
  const value = hasOwn(operation, field) ? operation[field] : undefined
  return typeof value === 'string' ? value : fail(error)
}

function requirePath(operation: JsonObject, opName: string): string {
  return requireString(
    operation,
    'path',
    `${opName} operation failed to decode path: operation missing path field: ${MISSING}`,
  )
}

function requireFrom(operation: JsonObject, opName: string): string {
  return requireString(
    operation,
    'from',
    `${opName} operation failed to decode from: operation, missing from field: ${MISSING}`,
  )
}

function replace(document: Json, operation: JsonObject, state: PatchState): Json {
  const path = requirePath(operation, 'replace')
  const value = operation.value ?? null
  if (path === '') return isJsonArray(value) || isJsonObject(value) ? value : document
  const { parent, key, pointer } = locate(
    document,
    path,
    `replace operation does not apply: doc is missing path: ${path}: ${MISSING}`,
  )
  if (isJsonObject(parent)) return setValue(document, pointer, value, state)
  const index = resolveIndex(parent, key)
  if (typeof index === 'string')
    return fail(`replace operation does not apply: doc is missing key: ${path}: ${MISSING}`)
  return setValue(document, [...pointer.slice(0, -1), String(index)], value, state)
}

function test(document: Json, operation: JsonObject): Json {
  const path = requirePath(operation, 'test')
  const expected = operation.value ?? null
  const failureMessage = `testing value ${path} failed: test failed`
  if (path === '') return deepEqual(document, expected) ? document : fail(failureMessage)
  const location = locate(
    document,
    path,
    `test operation does not apply: is missing path: ${path}: ${MISSING}`,
  )
  const actual = readValue(location, `error in test for path: '${path}'`)
  return deepEqual(actual, expected) ? document : fail(failureMessage)
}

function move(document: Json, operation: JsonObject, state: PatchState): Json {
  const from = requireFrom(operation, 'move')
  const missingSourceError = `move operation does not apply: doc is missing from path: ${from}: ${MISSING}`
  const source = locate(document, from, missingSourceError)
  const errorPrefix = `error in move for path: '${source.key}'`
  const value = readValue(source, errorPrefix)
  const afterRemoval = remove(document, from, missingSourceError, errorPrefix, state)
  const path = requirePath(operation, 'move')
  const missingParentError = `move operation does not apply: doc is missing destination path: ${path}: ${MISSING}`
  return add(afterRemoval, path, value, missingParentError, `error in move for path: '${path}'`, state)
}

function copy(document: Json, operation: JsonObject, state: PatchState): Json {
  const from = requireFrom(operation, 'copy')
  const missingSourceError = `copy operation does not apply: doc is missing from path: ${from}: ${MISSING}`
  const value = readValue(locate(document, from, missingSourceError), `error in copy for from: '${from}'`)
  const path = requireString(operation, 'path', `copy operation failed to decode path: ${MISSING}`)
  const missingParentError = `copy operation does not apply: doc is missing destination path: ${path}: ${MISSING}`
  state.copiedBytes += estimateSize(value, MAX_COPY_BYTES + 1 - state.copiedBytes)
  // The value is now referenced from two locations, so it can no longer be mutated in place.
  state.mutableContainers = new WeakSet()
  if (state.copiedBytes > MAX_COPY_BYTES) {
    const sizeMessage = `the accumulated size increase of copy operations is ${state.copiedBytes}`
    throw new PatchApplyError(
      `Unable to complete the copy, ${sizeMessage}, exceeding the limit ${MAX_COPY_BYTES}`,
      413,
    )
  }
  return add(document, path, value, missingParentError, 'error while adding value during copy', state)
}

/**
 * Estimates the JSON size of a value in bytes. Stops counting at `limit`, because repeated copies can make a
 * value arbitrarily large.
 */
function estimateSize(value: Json, limit: number): number {
  if (typeof value === 'string') return value.length + '""'.length
  if (typeof value !== 'object' || value === null) return 'null'.length
  let size = '{}'.length
  for (const [key, member] of Object.entries(value)) {
    if (size >= limit) break
    size += key.length + '"":'.length + estimateSize(member, limit - size)
  }
  return Math.min(size, limit)
}

function add(
  document: Json,
  path: string,
  value: Json,
  missingParentError: string,
  errorPrefix: string,
  state: PatchState,
): Json {
  const { parent, key, pointer } = locate(document, path, missingParentError)
  if (isJsonObject(parent)) return setValue(document, pointer, value, state)
  // The placeholder element makes the position just past the end a valid index.
  const index = key === '-' ? parent.length : resolveIndex([...parent, null], key)
  if (typeof index === 'string') {
    const message = index.startsWith('strconv')
      ? `value was not a proper array index: '${key}': ${index}`
      : index
    return fail(`${errorPrefix}: ${message}`)
  }
  return mutateParent(document, pointer, state, (list) => {
    if (Array.isArray(list)) list.splice(index, 0, value)
  })
}

function remove(
  document: Json,
  path: string,
  missingParentError: string,
  errorPrefix: string,
  state: PatchState,
): Json {
  const { parent, key, pointer } = locate(document, path, missingParentError)
  if (isJsonObject(parent)) {
    if (!hasOwn(parent, key))
      return fail(`${errorPrefix}: Unable to remove nonexistent key: ${key}: ${MISSING}`)
    return mutateParent(document, pointer, state, (object) => {
      if (!Array.isArray(object)) delete object[key]
    })
  }
  const index = resolveIndex(parent, key)
  if (typeof index === 'string') return fail(`${errorPrefix}: ${index}`)
  return mutateParent(document, pointer, state, (list) => {
    if (Array.isArray(list)) list.splice(index, 1)
  })
}

interface PatchLocation {
  readonly parent: JsonObject | readonly Json[]
  readonly key: string
  readonly pointer: Pointer
}

/**
 * Resolves a path to its parent container and final key, or throws if the parent does not exist. Array
 * indexes along the path go through `resolveIndex`.
 */
function locate(document: Json, path: string, missingParentError: string): PatchLocation {
  // The text before the first slash is ignored.
  const slash = path.indexOf('/')
  const segments = slash < 0 ? undefined : parsePointer(path.slice(slash))
  const key = segments?.[segments.length - 1]
  if (segments === undefined || key === undefined) return fail(missingParentError)
  if (segments.length > MAX_PATH_DEPTH) return fail('exceeded max depth')
  const pointer: string[] = []
  let parent: Json = document
  for (const segment of segments.slice(0, -1)) {
    const index = isJsonArray(parent) ? resolveIndex(parent, segment) : segment
    pointer.push(String(index))
    parent = getAt(parent, [String(index)]) ?? null
  }
  if (!isJsonArray(parent) && !isJsonObject(parent)) return fail(missingParentError)
  return { parent, key, pointer: [...pointer, key] }
}

/** A missing object member reads as null, but a missing array element is an error. */
function readValue({ parent, key }: PatchLocation, errorPrefix: string): Json {
  if (isJsonObject(parent)) return hasOwn(parent, key) ? (parent[key] ?? null) : null
  const index = resolveIndex(parent, key)
  return typeof index === 'string' ? fail(`${errorPrefix}: ${index}`) : (parent[index] ?? null)
}

/** Converts a path segment to an array index, or returns an error message if it is invalid. */
function resolveIndex(list: readonly Json[], segment: string): number | string {
  if (!/^[+-]?[0-9]+$/.test(segment))
    return `strconv.Atoi: parsing ${JSON.stringify(segment)}: invalid syntax`
  const rawIndex = Number(segment)
  const index = rawIndex < 0 ? rawIndex + list.length : rawIndex
  return index >= 0 && index < list.length
    ? index
    : `Unable to access invalid index: ${rawIndex}: invalid index referenced`
}

function setValue(document: Json, pointer: Pointer, value: Json, state: PatchState): Json {
  return mutateParent(document, pointer, state, (parent, key) => setChild(parent, key, value))
}

type JsonContainer = Record<string, Json> | Json[]

/**
 * Calls `change` on the parent of `pointer`, which must exist. Copies the containers along the path, so the
 * original document is not mutated.
 */
function mutateParent(
  document: Json,
  pointer: Pointer,
  state: PatchState,
  change: (parent: JsonContainer, key: string) => void,
): Json {
  const root = ensureMutable(document, state)
  let parent = root
  for (const segment of pointer.slice(0, -1)) {
    const child = ensureMutable(getAt(parent, [segment]) ?? null, state)
    setChild(parent, segment, child)
    parent = child
  }
  change(parent, pointer[pointer.length - 1] ?? '')
  return root
}

/** Returns the container itself if this patch created it, and a shallow copy otherwise. */
function ensureMutable(value: Json, { mutableContainers }: PatchState): JsonContainer {
  if (typeof value === 'object' && value !== null && mutableContainers.has(value))
    return value as JsonContainer
  const container: JsonContainer = isJsonArray(value) ? [...value] : isJsonObject(value) ? { ...value } : {}
  mutableContainers.add(container)
  return container
}

function setChild(container: JsonContainer, segment: string, value: Json): void {
  if (Array.isArray(container)) container[Number(segment)] = value
  else setOwnProperty(container, segment, value)
}

function fail(message: string): never {
  throw new PatchApplyError(message)
}

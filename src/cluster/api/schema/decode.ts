// Decodes JSON against the schema of its kind when it enters the apiserver. Models sigs.k8s.io/json and the
// serializer. The first type mismatch fails with Go's error message. Unknown fields are dropped and reported,
// nulls are treated as absent, quantities and times are canonicalized, and `omitempty` is applied. A value
// that needs no changes is returned as is.

import { formatMicroTime, formatTime, parseTime } from '../../../linux/encodings/time.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { hasOwn, isJsonArray, isJsonObject, omitProperty, setOwnProperty } from '../../../simulator/json.ts'
import { normalizeQuantity } from '../formats/quantity.ts'
import type { FieldType, ScalarType } from './schema.ts'
import { getStructFields, goTypeName, isEmptyValue } from './schema.ts'
import { isWellFormed } from './well-formed.ts'

export interface DecodedObject {
  readonly object: JsonObject
  /** Messages such as `unknown field "spec.foo"`, in document order. */
  readonly strictErrors: readonly string[]
}

export type DecodeResult = DecodedObject | { readonly error: string }

/** Aborts the recursion at the first error. `decode` always catches it. */
class UnmarshalError extends Error {}

/**
 * `path` is the current position in the document, with strings for fields, numbers for list indexes and
 * `MapKey`s for map keys. It is kept as a stack, so that it is only formatted when there is an error. Go's
 * type errors omit the indexes and map keys.
 */
interface DecodeState {
  readonly path: (string | number | MapKey)[]
  readonly strictErrors: string[]
}

interface MapKey {
  readonly key: string
}

const NO_ERRORS: readonly string[] = Object.freeze([])

/**
 * Decodes a value as the Go type `typeName`, such as `Pod`.
 * @param previouslyDecoded a value that was already decoded as this type, such as the object before a patch.
 * Subtrees shared with it need not be checked again.
 */
export function decode(typeName: string, value: Json, previouslyDecoded?: object): DecodeResult {
  if (isJsonObject(value) && isWellFormed(typeName, value, previouslyDecoded))
    return { object: value, strictErrors: NO_ERRORS }
  const strictErrors: string[] = []
  try {
    if (!isJsonObject(value)) {
      throw new UnmarshalError(
        `json: cannot unmarshal ${describeJsonType(value)} into Go value of type v1.${typeName}`,
      )
    }
    return { object: decodeStruct(value, typeName, { path: [], strictErrors }), strictErrors }
  } catch (error) {
    if (error instanceof UnmarshalError) return { error: error.message }
    throw error
  }
}

/** Formats a message such as `strict decoding error: unknown field "spec.foo", unknown field "x"`. */
export function strictDecodingError(strictErrors: readonly string[]): string {
  return `strict decoding error: ${strictErrors.join(', ')}`
}

/** The apiserver's message (with status 400) for a body that it can't decode. */
export function formatDecodeError(kind: string, version: string, cause: string): string {
  return `${kind} in version "${version}" cannot be handled as a ${kind}: ${cause}`
}

function decodeStruct(value: JsonObject, name: string, state: DecodeState): JsonObject {
  const fields = getStructFields(name)
  if (fields === undefined) return value
  let copy: Record<string, Json> | undefined
  for (const key of Object.keys(value)) {
    const member = value[key] ?? null
    const type = fields.get(key)
    if (type === undefined || member === null) {
      if (type === undefined) state.strictErrors.push(`unknown field "${formatFieldPath(state, key)}"`)
      copy ??= { ...value }
      copy = omitProperty(copy, key)
      continue
    }
    state.path.push(key)
    const decoded = decodeValue(member, type, name, state)
    state.path.pop()
    if (type.omitsEmpty && isEmptyValue(decoded)) copy = omitProperty(copy ?? value, key)
    else if (decoded !== member) {
      copy ??= { ...value }
      setOwnProperty(copy, key, decoded)
    }
  }
  return copy ?? value
}

/** `struct` is the Go type that contains the field. It appears in type errors. */
function decodeValue(value: Json, type: FieldType, struct: string, state: DecodeState): Json {
  switch (type.form) {
    case 'struct':
      if (type.name.startsWith(`${JSON_SCHEMA_TYPE}Or`)) return decodeSchemaUnion(value, type.name, state)
      return isJsonObject(value)
        ? decodeStruct(value, type.name, state)
        : throwTypeError(value, type, struct, state)
    case 'list':
      return decodeList(value, type, struct, state)
    case 'map':
      return decodeMap(value, type, struct, state)
    case 'scalar':
      return decodeScalar(value, type.scalar, struct, state)
  }
}

const JSON_SCHEMA_TYPE = 'JSONSchemaProps'

/**
 * Decodes a union such as `JSONSchemaPropsOrBool`. These types have custom unmarshalers upstream, so their
 * unknown fields are dropped silently.
 */
function decodeSchemaUnion(value: Json, name: string, { path }: DecodeState): Json {
  if (isJsonObject(value)) return decodeStruct(value, JSON_SCHEMA_TYPE, { path, strictErrors: [] })
  // Validation rejects a list of schemas regardless of its contents.
  if (name.endsWith('Array')) return []
  if (typeof value === 'boolean') return value
  throw new UnmarshalError('boolean or JSON schema expected')
}

function decodeList(
  value: Json,
  type: FieldType & { form: 'list' },
  struct: string,
  state: DecodeState,
): Json {
  if (!isJsonArray(value)) return throwTypeError(value, type, struct, state)
  let copy: Json[] | undefined
  for (let i = 0; i < value.length; i++) {
    const item = value[i] ?? null
    state.path.push(i)
    const decoded = item === null ? zeroValue(type.item) : decodeValue(item, type.item, struct, state)
    state.path.pop()
    if (decoded === item) continue
    copy ??= [...value]
    copy[i] = decoded
  }
  return copy ?? value
}

function decodeMap(value: Json, type: FieldType & { form: 'map' }, struct: string, state: DecodeState): Json {
  if (!isJsonObject(value)) return throwTypeError(value, type, struct, state)
  let copy: Record<string, Json> | undefined
  for (const key of Object.keys(value)) {
    const member = hasOwn(value, key) ? (value[key] ?? null) : null
    // Errors never mention the key of a scalar value, so the key is tracked only for nested values.
    if (type.item.form !== 'scalar') state.path.push({ key })
    const decoded = member === null ? zeroValue(type.item) : decodeMapValue(member, type.item, struct, state)
    if (type.item.form !== 'scalar') state.path.pop()
    if (decoded === member) continue
    copy ??= { ...value }
    setOwnProperty(copy, key, decoded)
  }
  return copy ?? value
}

function decodeMapValue(value: Json, type: FieldType, struct: string, state: DecodeState): Json {
  const isQuantity = type.form === 'scalar' && type.scalar === 'quantity'
  return isQuantity ? decodeQuantity(value, true) : decodeValue(value, type, struct, state)
}

/** The value that Go decodes from a null inside a list or a map. */
function zeroValue(type: FieldType): Json {
  if (type.form === 'list') return []
  if (type.form !== 'scalar') return {}
  switch (type.scalar) {
    case 'bool':
      return false
    case 'int32':
    case 'int64':
    case 'float64':
    case 'intOrString':
      return 0
    case 'quantity':
      return '0'
    case 'any':
      return null
    case 'string':
    case 'time':
    case 'microTime':
    case 'bytes':
      return ''
  }
}

function decodeScalar(value: Json, scalar: ScalarType, struct: string, state: DecodeState): Json {
  switch (scalar) {
    case 'any':
      return value
    case 'string':
      return typeof value === 'string'
        ? value
        : throwTypeError(value, { form: 'scalar', scalar }, struct, state)
    case 'bool':
      return typeof value === 'boolean'
        ? value
        : throwTypeError(value, { form: 'scalar', scalar }, struct, state)
    case 'float64':
      return typeof value === 'number'
        ? value
        : throwTypeError(value, { form: 'scalar', scalar }, struct, state)
    case 'int32':
    case 'int64':
      return decodeInteger(value, scalar, struct, state)
    case 'intOrString':
      return typeof value === 'string' ? value : decodeBareInteger(value)
    case 'quantity':
      return decodeQuantity(value, false)
    case 'bytes':
      return decodeBytes(value, struct, state)
    case 'time':
    case 'microTime':
      return decodeTime(value, scalar)
  }
}

function decodeInteger(value: Json, scalar: 'int32' | 'int64', struct: string, state: DecodeState): Json {
  const isValid =
    typeof value === 'number' && Number.isInteger(value) && (scalar === 'int64' || (value | 0) === value)
  if (isValid) return value
  const description = typeof value === 'number' ? `number ${value}` : describeJsonType(value)
  throw new UnmarshalError(
    `json: cannot unmarshal ${description} into Go struct field ${formatStructField(struct, state)} of type ${scalar}`,
  )
}

/** `IntOrString` has a custom unmarshaler, so its error does not name the field. */
function decodeBareInteger(value: Json): Json {
  if (typeof value === 'number' && (value | 0) === value) return value
  const description = typeof value === 'number' ? `number ${value}` : describeJsonType(value)
  throw new UnmarshalError(`json: cannot unmarshal ${description} into Go value of type int32`)
}

/** A map of quantities is a ResourceList, where defaulting rounds up to milli-units. */
function decodeQuantity(value: Json, inResourceList: boolean): Json {
  const stored = normalizeQuantity(typeof value === 'string' ? value : JSON.stringify(value), inResourceList)
  if ('error' in stored) throw new UnmarshalError(stored.error)
  return stored.text === value ? value : stored.text
}

function decodeTime(value: Json, scalar: 'time' | 'microTime'): Json {
  const layout = scalar === 'time' ? '2006-01-02T15:04:05Z07:00' : '2006-01-02T15:04:05.000000Z07:00'
  if (typeof value !== 'string') {
    throw new UnmarshalError(`json: cannot unmarshal ${describeJsonType(value)} into Go value of type string`)
  }
  // Go requires an uppercase T and Z, and exactly six decimals for a MicroTime.
  const syntax = scalar === 'time' ? /^[^tz]*$/ : /^[^tz]*\.\d{6}[Z+-][\d:]*$/
  const micros = syntax.test(value) ? parseTime(value) : undefined
  if (micros === undefined) {
    throw new UnmarshalError(
      `parsing time ${JSON.stringify(value)} as "${layout}": cannot parse ${JSON.stringify(value)} as "2006"`,
    )
  }
  const canonical = scalar === 'time' ? formatTime(micros) : formatMicroTime(micros)
  return canonical === value ? value : canonical
}

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/

function decodeBytes(value: Json, struct: string, state: DecodeState): Json {
  if (typeof value !== 'string')
    return throwTypeError(value, { form: 'scalar', scalar: 'bytes' }, struct, state)
  const compact = value.replace(/[\r\n]/g, '')
  if (BASE64.test(compact)) return compact === value ? value : compact
  throw new UnmarshalError(`illegal base64 data at input byte ${findInvalidByte(compact)}`)
}

function findInvalidByte(text: string): number {
  const invalidIndex = text.search(/[^A-Za-z0-9+/=]/)
  if (invalidIndex >= 0) return invalidIndex
  const padding = text.indexOf('=')
  // Base64 has groups of four characters, of which only the last two may be padding.
  const isPaddingMisplaced = padding >= 0 && padding % 4 < 2
  return isPaddingMisplaced ? padding : text.length - (text.length % 4)
}

function throwTypeError(value: Json, type: FieldType, struct: string, state: DecodeState): never {
  const expected = goTypeName(type)
  throw new UnmarshalError(
    `json: cannot unmarshal ${describeJsonType(value)} into Go struct field ${formatStructField(struct, state)} of type ${expected}`,
  )
}

function formatStructField(struct: string, state: DecodeState): string {
  const fields = state.path.filter((part) => typeof part === 'string')
  return [struct, ...fields].join('.')
}

/** Formats a field's path for a strict decoding error, such as `spec.containers[0].imgae`. */
function formatFieldPath(state: DecodeState, member: string): string {
  let path = ''
  for (const part of [...state.path, member]) {
    if (typeof part === 'number') path += `[${part}]`
    else path += `${path === '' ? '' : '.'}${typeof part === 'string' ? part : part.key}`
  }
  return path
}

/** Returns the name that Go's JSON decoder uses for the value's type in error messages. */
export function describeJsonType(value: Json): string {
  if (value === null) return 'null'
  if (isJsonArray(value)) return 'array'
  switch (typeof value) {
    case 'boolean':
      return 'bool'
    case 'object':
      return 'object'
    default:
      return typeof value
  }
}

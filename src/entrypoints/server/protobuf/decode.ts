// Decodes the Kubernetes protobuf format, which typed Go clients send, into JSON. Responses use JSON, which
// those clients also accept.
import type { Json } from '../../../simulator/json.ts'
import { setOwnProperty } from '../../../simulator/json.ts'
import { WIRE_TYPES } from './wire-types.generated.ts'

export const CONTENT_PROTOBUF = 'application/vnd.kubernetes.protobuf'

/** The first bytes of a Kubernetes protobuf body. */
const MAGIC = 'k8s\0'
const MAX_DEPTH = 64
const WIRE_VARINT = 0
const WIRE_FIXED64 = 1
const WIRE_LENGTH_DELIMITED = 2
const WIRE_FIXED32 = 5

/** Thrown if the bytes are not a valid encoding of the expected type. */
export class ProtobufError extends Error {}

interface Field {
  /** The JSON field name, or an empty string for an embedded struct whose fields are inlined. */
  readonly name: string
  readonly type: string
  /** True if an empty value is different from a missing one. */
  readonly keepsEmpty: boolean
}

type Fields = ReadonlyMap<number, Field>

const TYPES: ReadonlyMap<string, Fields> = new Map(
  WIRE_TYPES.trim()
    .split('\n')
    .map((line) => {
      const [name = '', ...fields] = line.split(' ')
      return [name, new Map(fields.map((definition) => parseField(definition, name.split('.')[0] ?? '')))]
    }),
)

function parseField(definition: string, packageName: string): [number, Field] {
  const [name = '', number = '', type = ''] = definition.split(':')
  // A type without a package is from the same package.
  const qualifiedType = type.replace(
    /^([[{<]*)([A-Z]\w+)/,
    (_match, brackets: string, typeName: string) => `${brackets}${packageName}.${typeName}`,
  )
  return [
    Number(number),
    { name: name.replace('!', ''), type: qualifiedType, keepsEmpty: name.endsWith('!') },
  ]
}

/** A field as encoded on the wire: a varint or raw bytes. */
interface WireField {
  readonly number: number
  readonly value: bigint | Buffer
}

function* readWireFields(bytes: Buffer): Generator<WireField, void> {
  let offset = 0
  const readBytes = (length: number): Buffer => {
    if (offset + length > bytes.length) throw new ProtobufError('unexpected EOF')
    offset += length
    return bytes.subarray(offset - length, offset)
  }
  const readVarint = (): bigint => {
    let value = 0n
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const [byte = 0] = readBytes(1)
      value |= BigInt(byte & 127) << shift
      if (byte < 128) return BigInt.asIntN(64, value)
    }
    throw new ProtobufError('integer overflow')
  }
  while (offset < bytes.length) {
    const key = Number(readVarint())
    const number = key >> 3
    if (number <= 0) throw new ProtobufError(`illegal tag ${number}`)
    const wireType = key & 7
    switch (wireType) {
      case WIRE_VARINT:
        yield { number, value: readVarint() }
        break
      case WIRE_FIXED64:
        yield { number, value: readBytes(8) }
        break
      case WIRE_LENGTH_DELIMITED: {
        const length = Number(readVarint())
        if (length < 0) throw new ProtobufError('negative length')
        yield { number, value: readBytes(length) }
        break
      }
      case WIRE_FIXED32:
        yield { number, value: readBytes(4) }
        break
      default:
        throw new ProtobufError(`illegal wireType ${wireType}`)
    }
  }
}

/** Returns the last value of a field, or undefined if it is absent. */
const findLastValue = (bytes: Buffer, number: number): WireField['value'] | undefined =>
  [...readWireFields(bytes)].findLast((entry) => entry.number === number)?.value

const readStringField = (bytes: Buffer, number: number): string => String(findLastValue(bytes, number) ?? '')
const readNumberField = (bytes: Buffer, number: number): number => Number(findLastValue(bytes, number) ?? 0n)

/** Decodes a request body to JSON text. Throws `ProtobufError` if it is invalid. */
export function decodeProtobuf(body: Buffer): string {
  if (body.toString('latin1', 0, MAGIC.length) !== MAGIC)
    throw new ProtobufError(
      'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]',
    )
  // The envelope is a `runtime.Unknown`: field 1 is the TypeMeta, and field 2 is the object.
  const envelope = body.subarray(MAGIC.length)
  const typeMeta = expectBytes(findLastValue(envelope, 1))
  const [apiVersion, kind] = [readStringField(typeMeta, 1), readStringField(typeMeta, 2)]
  const [group = '', version] = apiVersion.includes('/') ? apiVersion.split('/') : ['core', apiVersion]
  // Go packages are named after the first label of their group, such as `rbac/v1`.
  const packageName = `${group.split('.')[0]}/${version}`
  const fields = TYPES.get(`${packageName}.${kind}`) ?? TYPES.get(`meta/v1.${kind}`)
  if (fields === undefined)
    throw new ProtobufError(`no kind "${kind}" is registered for version "${apiVersion}"`)
  const object: Record<string, Json> = { kind, apiVersion }
  readInto(object, fields, expectBytes(findLastValue(envelope, 2)), 0)
  return JSON.stringify(object)
}

function expectBytes(value: WireField['value'] | undefined): Buffer {
  if (value === undefined) return Buffer.alloc(0)
  if (typeof value === 'bigint') throw new ProtobufError('wrong wireType = 0')
  return value
}

function readInto(object: Record<string, Json>, fields: Fields, bytes: Buffer, depth: number): void {
  if (depth > MAX_DEPTH) throw new ProtobufError('exceeded max depth')
  for (const { number, value } of readWireFields(bytes)) {
    const field = fields.get(number)
    // Skip unknown fields, because newer clients send some.
    if (field === undefined) continue
    const { name, type, keepsEmpty } = field
    if (name === '') readInto(object, getMessageFields(type), expectBytes(value), depth + 1)
    else if (type.startsWith('[')) {
      const list = Object.hasOwn(object, name) ? (object[name] as Json[]) : []
      list.push(readValue(type.slice(1, -1), value, depth) ?? null)
      object[name] = list
    } else if (type.startsWith('{')) {
      const map = Object.hasOwn(object, name) ? (object[name] as Record<string, Json>) : {}
      // Each map entry is a message with the key in field 1 and the value in field 2.
      const entry = expectBytes(value)
      const entryValue = findLastValue(entry, 2) ?? Buffer.alloc(0)
      setOwnProperty(map, readStringField(entry, 1), readValue(type.slice(1, -1), entryValue, depth) ?? '')
      object[name] = map
    } else {
      const decodedValue = readValue(type, value, depth)
      if (decodedValue !== undefined && (keepsEmpty || !isEmpty(decodedValue))) object[name] = decodedValue
    }
  }
}

const isEmpty = (value: Json): boolean => value === '' || value === 0 || value === false

function getMessageFields(name: string): Fields {
  const fields = TYPES.get(name)
  if (fields === undefined) throw new Error(`${name} is missing from the table of wire types`)
  return fields
}

/**
 * Decodes a value by its type code in `WIRE_TYPES`: `s` string, `b` boolean, `i` integer, `f` double, `y`
 * bytes, `t` Time, `T` MicroTime, `q` Quantity, `I` IntOrString, `a` embedded JSON, `<[…]>` a wrapped list,
 * or a message name. Returns undefined for a zero time or empty embedded JSON, which the output omits.
 */
function readValue(type: string, value: WireField['value'], depth: number): Json | undefined {
  switch (type) {
    case 's':
      return expectBytes(value).toString('utf8')
    case 'b':
      return value !== 0n
    case 'i':
      return Number(value)
    case 'f':
      return expectBytes(value).readDoubleLE()
    case 'y':
      return expectBytes(value).toString('base64')
    case 't':
    case 'T':
      return decodeTime(expectBytes(value), type === 'T')
    case 'q':
      return readStringField(expectBytes(value), 1)
    case 'I': {
      const intOrString = expectBytes(value)
      // The fields are 1 `type`, 2 `intVal` and 3 `strVal`.
      const isString = readNumberField(intOrString, 1) === 1
      return isString ? readStringField(intOrString, 3) : readNumberField(intOrString, 2)
    }
    case 'a':
      return parseEmbeddedJson(readStringField(expectBytes(value), 1))
  }
  if (type.startsWith('<')) {
    const itemType = type.slice(2, -2)
    return [...readWireFields(expectBytes(value))].map(
      (entry) => readValue(itemType, entry.value, depth) ?? null,
    )
  }
  const object: Record<string, Json> = {}
  readInto(object, getMessageFields(type), expectBytes(value), depth + 1)
  return object
}

function decodeTime(bytes: Buffer, isMicro: boolean): string | undefined {
  const [seconds, nanos] = [readNumberField(bytes, 1), readNumberField(bytes, 2)]
  const time = new Date(seconds * 1_000)
  // Go's zero time is in the year 1. An empty message means the same: no time.
  if (seconds === 0 || Number.isNaN(time.getTime()) || time.getUTCFullYear() < 2) return undefined
  const micros = String(Math.floor(nanos / 1_000)).padStart(6, '0')
  return time.toISOString().replace(/\.\d+Z$/, isMicro ? `.${micros}Z` : 'Z')
}

function parseEmbeddedJson(text: string): Json | undefined {
  if (text === '') return undefined
  try {
    return JSON.parse(text) as Json
  } catch {
    throw new ProtobufError('an embedded object is not valid JSON')
  }
}

// Encodes OpenAPI 2 as protobuf, the only format that Go clients request for it. They use the document to
// learn which kinds exist and that the server supports field validation. Schemas are omitted, because those
// clients read them from OpenAPI 3.
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'

export const CONTENT_OPENAPI_2 = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf'

/**
 * The response's content type. Clients request a type that contains `@`, which is not valid in a Content-Type
 * header.
 */
export const OPENAPI_2_RESPONSE_TYPE = CONTENT_OPENAPI_2.replace('@', '.')

const LENGTH_DELIMITED = 2

/** Encodes a length-delimited field containing a string or a nested message. */
function field(number: number, value: string | readonly Buffer[]): Buffer {
  const bytes = typeof value === 'string' ? Buffer.from(value) : Buffer.concat(value)
  return Buffer.concat([encodeVarint(number * 8 + LENGTH_DELIMITED), encodeVarint(bytes.length), bytes])
}

function encodeVarint(value: number): Buffer {
  const bytes: number[] = []
  let remaining = value
  for (; remaining > 127; remaining = Math.floor(remaining / 128)) bytes.push((remaining % 128) + 128)
  return Buffer.from([...bytes, remaining])
}

const asObject = (value: Json | undefined): JsonObject =>
  isJsonObject(value ?? null) ? (value as JsonObject) : {}
const asString = (value: Json | undefined): string => (typeof value === 'string' ? value : '')

/** The field number of each operation in a PathItem. */
const OPERATION_FIELD_NUMBERS: Readonly<Record<string, number>> = {
  get: 2,
  put: 3,
  post: 4,
  delete: 5,
  patch: 8,
}
const GVK_EXTENSION = 'x-kubernetes-group-version-kind'

/** Encodes a JSON OpenAPI document. The field numbers come from gnostic's `OpenAPIv2.proto`. */
export function encodeOpenapi2(document: JsonObject): Buffer {
  const info = asObject(document.info)
  const paths = Object.entries(asObject(document.paths)).map(([path, item]) =>
    field(2, [field(1, path), field(2, encodeOperations(asObject(item)))]),
  )
  return Buffer.concat([
    field(1, asString(document.swagger)),
    field(2, [field(1, asString(info.title)), field(2, asString(info.version))]),
    field(8, paths),
  ])
}

const encodeOperations = (item: JsonObject): readonly Buffer[] =>
  Object.entries(OPERATION_FIELD_NUMBERS).flatMap(([method, number]) => {
    const operation = item[method]
    return isJsonObject(operation ?? null) ? [field(number, encodeOperation(operation as JsonObject))] : []
  })

function encodeOperation(operation: JsonObject): readonly Buffer[] {
  const { parameters = [], [GVK_EXTENSION]: kind = {} } = operation
  const parameterNames = isJsonArray(parameters)
    ? parameters.map((parameter) => asString(asObject(parameter).name))
    : []
  return [
    // The nested messages are ParametersItem, Parameter, NonBodyParameter and QueryParameterSubSchema.
    ...parameterNames.map((name) =>
      field(8, [field(1, [field(2, [field(3, [field(2, 'query'), field(4, name)])])])]),
    ),
    // A vendor extension is a NamedAny, whose value holds YAML text. JSON is valid YAML.
    field(13, [field(1, GVK_EXTENSION), field(2, [field(2, JSON.stringify(kind))])]),
  ]
}

// The schemas of a Gateway's and an HTTPRoute's `spec`, so that kube-apiserver rejects a misspelled field or
// value. They follow Gateway API's standard channel, but omit its defaults, limits and CEL rules.

import type { JsonObject } from '../../../simulator/json.ts'

const STRING: JsonObject = { type: 'string' }
const INTEGER: JsonObject = { type: 'integer' }
/** An object whose fields are not validated. */
const ANY_OBJECT: JsonObject = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }

const oneOf = (...values: readonly string[]): JsonObject => ({ ...STRING, enum: values })
const list = (items: JsonObject): JsonObject => ({ type: 'array', items })
const object = (properties: JsonObject, ...required: readonly string[]): JsonObject => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
})

const REFERENCE_FIELDS = { group: STRING, kind: STRING, namespace: STRING, name: STRING, port: INTEGER }

const ALLOWED_ROUTES = object({
  kinds: list(ANY_OBJECT),
  namespaces: object({ from: oneOf('All', 'Selector', 'Same'), selector: ANY_OBJECT }),
})

const LISTENER = object(
  {
    name: STRING,
    hostname: STRING,
    port: INTEGER,
    protocol: STRING,
    tls: ANY_OBJECT,
    allowedRoutes: ALLOWED_ROUTES,
  },
  'name',
  'port',
  'protocol',
)

const MATCH = object({
  path: object({ type: oneOf('Exact', 'PathPrefix', 'RegularExpression'), value: STRING }),
  headers: list(ANY_OBJECT),
  queryParams: list(ANY_OBJECT),
  method: STRING,
})

const RULE = object({
  name: STRING,
  matches: list(MATCH),
  filters: list(ANY_OBJECT),
  timeouts: ANY_OBJECT,
  backendRefs: list(
    object({ ...REFERENCE_FIELDS, weight: { ...INTEGER, minimum: 0 }, filters: list(ANY_OBJECT) }, 'name'),
  ),
})

/** By plural resource name. */
export const GATEWAY_SPEC_FIELDS: Readonly<Record<string, JsonObject>> = {
  gateways: { gatewayClassName: STRING, listeners: list(LISTENER) },
  httproutes: {
    parentRefs: list(object({ ...REFERENCE_FIELDS, sectionName: STRING }, 'name')),
    hostnames: list(STRING),
    rules: list(RULE),
  },
}

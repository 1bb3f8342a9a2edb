// The schemas of the simulated Gateway API kinds, so that kube-apiserver rejects a misspelled field or
// value. They follow Gateway API's standard channel, but omit its defaults, limits and CEL rules.

import type { JsonObject } from '../../../simulator/json.ts'
import { ANY_OBJECT } from './objects.ts'

const STRING: JsonObject = { type: 'string' }
const INTEGER: JsonObject = { type: 'integer' }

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

const TLS = object({
  mode: oneOf('Terminate', 'Passthrough'),
  certificateRefs: list(object(REFERENCE_FIELDS, 'name')),
  options: ANY_OBJECT,
})

const LISTENER = object(
  {
    name: STRING,
    hostname: STRING,
    port: INTEGER,
    protocol: STRING,
    tls: TLS,
    allowedRoutes: ALLOWED_ROUTES,
  },
  'name',
  'port',
  'protocol',
)

const NAME_AND_VALUE = { name: STRING, value: STRING }
const VALUE_MATCHES = list(
  object({ type: oneOf('Exact', 'RegularExpression'), ...NAME_AND_VALUE }, 'name', 'value'),
)
const HEADERS = list(object(NAME_AND_VALUE, 'name', 'value'))
const HEADER_MODIFIER = object({ set: HEADERS, add: HEADERS, remove: list(STRING) })
const PATH_MODIFIER = object(
  {
    type: oneOf('ReplaceFullPath', 'ReplacePrefixMatch'),
    replaceFullPath: STRING,
    replacePrefixMatch: STRING,
  },
  'type',
)

const FILTER = object(
  {
    type: oneOf(
      'RequestHeaderModifier',
      'ResponseHeaderModifier',
      'RequestMirror',
      'RequestRedirect',
      'URLRewrite',
      'ExtensionRef',
    ),
    requestHeaderModifier: HEADER_MODIFIER,
    responseHeaderModifier: HEADER_MODIFIER,
    requestMirror: ANY_OBJECT,
    requestRedirect: object({
      scheme: oneOf('http', 'https'),
      hostname: STRING,
      path: PATH_MODIFIER,
      port: INTEGER,
      statusCode: { ...INTEGER, enum: [301, 302] },
    }),
    urlRewrite: object({ hostname: STRING, path: PATH_MODIFIER }),
    extensionRef: ANY_OBJECT,
  },
  'type',
)

const MATCH = object({
  path: object({ type: oneOf('Exact', 'PathPrefix', 'RegularExpression'), value: STRING }),
  headers: VALUE_MATCHES,
  queryParams: VALUE_MATCHES,
  method: STRING,
})

const RULE = object({
  name: STRING,
  matches: list(MATCH),
  filters: list(FILTER),
  timeouts: ANY_OBJECT,
  backendRefs: list(
    object({ ...REFERENCE_FIELDS, weight: { ...INTEGER, minimum: 0 }, filters: list(ANY_OBJECT) }, 'name'),
  ),
})

/** The schemas of `spec`, by plural resource name. */
export const GATEWAY_SPEC_SCHEMAS: Readonly<Record<string, JsonObject>> = {
  gatewayclasses: object(
    { controllerName: STRING, description: STRING, parametersRef: ANY_OBJECT },
    'controllerName',
  ),
  gateways: object({
    gatewayClassName: STRING,
    listeners: list(LISTENER),
    addresses: list(ANY_OBJECT),
    infrastructure: ANY_OBJECT,
  }),
  httproutes: object({
    parentRefs: list(object({ ...REFERENCE_FIELDS, sectionName: STRING }, 'name')),
    hostnames: list(STRING),
    rules: list(RULE),
  }),
  referencegrants: object(
    {
      from: list(object({ group: STRING, kind: STRING, namespace: STRING }, 'group', 'kind', 'namespace')),
      to: list(object({ group: STRING, kind: STRING, name: STRING }, 'group', 'kind')),
    },
    'from',
    'to',
  ),
}

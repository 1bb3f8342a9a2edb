// Builds one OpenAPI 3 document per group version, and a combined OpenAPI 2 document. kubectl uses them for
// `explain`, for list merge strategies in `apply`, and to detect server-side field validation. List kinds and
// most descriptions are omitted.
import { getPatchStrategy } from '../../api/patches/patch-strategies.ts'
import type { FieldType, ScalarType } from '../../api/schema/schema.ts'
import { getStructFields } from '../../api/schema/schema.ts'
import type { KindDefinition } from '../strategy/kind-definition.ts'

type Document = Readonly<Record<string, unknown>>

/** Returns the description of a type or of one of its fields. */
type Describe = (type: string, field?: string) => string | undefined

/** Collects schemas while a document is being built. */
interface SchemaBuilder {
  readonly schemas: Record<string, unknown>
  readonly describe: Describe
}

const V3_PATH = '/openapi/v3'
const V2_PATH = '/openapi/v2'
const COMPONENTS = '#/components/schemas/'

const SCALARS: Readonly<Record<ScalarType, Document>> = {
  string: { type: 'string' },
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  float64: { type: 'number', format: 'double' },
  time: { type: 'string', format: 'date-time' },
  microTime: { type: 'string', format: 'date-time' },
  intOrString: { $ref: `${COMPONENTS}IntOrString` },
  quantity: { $ref: `${COMPONENTS}Quantity` },
  bytes: { type: 'string', format: 'byte' },
  any: { type: 'object' },
}

const SHARED_SCHEMAS: Document = {
  IntOrString: { oneOf: [{ type: 'integer' }, { type: 'string' }], format: 'int-or-string' },
  Quantity: { oneOf: [{ type: 'string' }, { type: 'number' }] },
}

const pathOf = ({ group, version }: KindDefinition): string =>
  group === '' ? `api/${version}` : `apis/${group}/${version}`

/** Returns undefined if there is no document at `path`. */
export function buildOpenapiDocument(
  path: string,
  kinds: readonly KindDefinition[],
  describe: Describe,
): Document | undefined {
  if (path === V3_PATH) {
    const entries = kinds.map((kind) => [pathOf(kind), { serverRelativeURL: `${V3_PATH}/${pathOf(kind)}` }])
    return { paths: Object.fromEntries(entries) }
  }
  const includedKinds =
    path === V2_PATH ? kinds : kinds.filter((kind) => path === `${V3_PATH}/${pathOf(kind)}`)
  if (includedKinds.length === 0) return undefined
  const schemas: Record<string, unknown> = { ...SHARED_SCHEMAS }
  for (const kind of includedKinds) addKind({ schemas, describe }, kind)
  const info = { title: 'Kubernetes', version: 'unversioned' }
  const paths = Object.fromEntries(includedKinds.flatMap(buildOperations))
  return path === V2_PATH
    ? { swagger: '2.0', info, paths, definitions: toV2Definitions(schemas) }
    : { openapi: '3.0.0', info, paths, components: { schemas } }
}

const SINGLE_REF_ALL_OF = /"allOf":\[\{("\$ref":"[^"]+")\}\]/g

/**
 * Converts schemas to OpenAPI 2 definitions, in which `$ref` needs no `allOf` wrapper next to a description.
 */
const toV2Definitions = (schemas: object): unknown =>
  JSON.parse(
    JSON.stringify(schemas).replaceAll(COMPONENTS, '#/definitions/').replaceAll(SINGLE_REF_ALL_OF, '$1'),
  )

const groupVersionKindOf = ({ group, version, kind }: KindDefinition): Document => ({ group, version, kind })

/** Builds only the parts of each operation that clients read: its kind and its query parameters. */
function buildOperations(kind: KindDefinition): readonly (readonly [string, Document])[] {
  const operation = { 'x-kubernetes-group-version-kind': groupVersionKindOf(kind), responses: {} }
  const parameters = ['dryRun', 'fieldManager', 'fieldValidation'].map((name) => ({
    name,
    in: 'query',
    schema: { type: 'string' },
  }))
  const namespacePrefix = kind.namespaced ? 'namespaces/{namespace}/' : ''
  const path = `/${pathOf(kind)}/${namespacePrefix}${kind.resource}`
  const write = { ...operation, parameters }
  return [
    [path, { get: operation, post: write }],
    [`${path}/{name}`, { get: operation, put: write, patch: write, delete: operation }],
  ]
}

function addKind(builder: SchemaBuilder, kind: KindDefinition): void {
  const { schema, typeName = kind.kind } = kind
  const extensions = { 'x-kubernetes-group-version-kind': [groupVersionKindOf(kind)] }
  if (schema === undefined) {
    addStruct(builder, typeName, extensions)
    return
  }
  addStruct(builder, 'ObjectMeta')
  const { properties } = schema as { readonly properties?: Document }
  const common = { apiVersion: SCALARS.string, kind: SCALARS.string, metadata: reference('ObjectMeta') }
  builder.schemas[kind.kind] = {
    type: 'object',
    ...schema,
    properties: { ...properties, ...common },
    ...extensions,
  }
}

const reference = (name: string): Document => ({ $ref: COMPONENTS + name })

function addStruct(builder: SchemaBuilder, name: string, extensions: Document = {}): void {
  const { schemas, describe } = builder
  if (Object.hasOwn(schemas, name)) return
  // Register a placeholder first, because types can be recursive.
  schemas[name] = {}
  const properties: Record<string, unknown> = {}
  for (const [field, type] of getStructFields(name) ?? [])
    properties[field] = withDescription(
      { ...buildFieldSchema(builder, type), ...buildPatchExtensions(name, field) },
      describe(name, field),
    )
  schemas[name] = withDescription({ type: 'object', properties, ...extensions }, describe(name))
}

/**
 * OpenAPI 3 ignores the siblings of `$ref`, so a reference with a description is wrapped in `allOf`, as in
 * upstream.
 */
function withDescription(schema: Document, description: string | undefined): Document {
  if (description === undefined) return schema
  const { $ref, ...rest } = schema
  return $ref === undefined ? { description, ...schema } : { description, allOf: [{ $ref }], ...rest }
}

function buildFieldSchema(builder: SchemaBuilder, type: FieldType): Document {
  switch (type.form) {
    case 'scalar':
      return SCALARS[type.scalar]
    case 'list':
      return { type: 'array', items: buildFieldSchema(builder, type.item) }
    case 'map':
      return { type: 'object', additionalProperties: buildFieldSchema(builder, type.item) }
    case 'struct':
      addStruct(builder, type.name)
      return reference(type.name)
  }
}

function buildPatchExtensions(type: string, field: string): Document {
  const { merge, retainKeys } = getPatchStrategy(type, field)
  const strategies = [
    ...(merge === undefined ? [] : ['merge']),
    ...(retainKeys === true ? ['retainKeys'] : []),
  ]
  return {
    ...(strategies.length === 0 ? {} : { 'x-kubernetes-patch-strategy': strategies.join(',') }),
    ...(merge?.key === undefined ? {} : { 'x-kubernetes-patch-merge-key': merge.key }),
  }
}

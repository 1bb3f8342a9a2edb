// Computes the maximum sizes that a schema's values can have within one request, for estimating the cost of
// CEL rules. Models SchemaDeclType of apiserver/pkg/cel/common/schemas.go.
import type { SchemaBounds } from '../cel/cost-estimator.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'
import { escapeFieldName, RESOURCE_META_PROPERTIES } from './schema-types.ts'

export interface SchemaSizeBounds extends SchemaBounds {
  /** The minimum size of a value in JSON, in bytes. */
  readonly minSerializedSize: number
}

export const MAX_REQUEST_BYTES = 3 * 1024 * 1024
/** Excludes the enclosing quotes or brackets. */
const MAX_CONTENT_BYTES = MAX_REQUEST_BYTES - 2
const MAX_BYTES_PER_CHARACTER = 4

const FORMAT_BOUNDS: Readonly<Record<string, SchemaSizeBounds>> = {
  duration: { max: 32, minSerializedSize: 3 },
  date: { max: 12, minSerializedSize: 12 },
  'date-time': { max: 32, minSerializedSize: 21 },
}

/**
 * Returns undefined if the schema's values aren't accessible from CEL. In the result, `max` is the maximum
 * number of bytes, items or map entries, and 0 for other types.
 */
export function computeSchemaBounds(schema: Schema, isResource: boolean): SchemaSizeBounds | undefined {
  const { maxLength } = schema
  if (schema['x-kubernetes-int-or-string'] === true)
    return {
      max: maxLength === undefined ? MAX_CONTENT_BYTES : maxLength * MAX_BYTES_PER_CHARACTER,
      minSerializedSize: 1,
    }
  switch (schema.type) {
    case 'array': {
      const item =
        schema.items &&
        computeSchemaBounds(schema.items, schema.items['x-kubernetes-embedded-resource'] === true)
      if (item === undefined) return undefined
      return {
        max: schema.maxItems ?? Math.floor(MAX_CONTENT_BYTES / (item.minSerializedSize + ','.length)),
        minSerializedSize: 2,
        item,
      }
    }
    case 'object':
      return computeObjectBounds(schema, isResource)
    case 'string':
      return FORMAT_BOUNDS[schema.format ?? ''] ?? { max: maxStringSize(schema), minSerializedSize: 2 }
    case 'boolean':
      return { max: 0, minSerializedSize: 'true'.length }
    case 'number':
    case 'integer':
      return { max: 0, minSerializedSize: 1 }
    default:
      return undefined
  }
}

function maxStringSize({ maxLength, format, enum: choices = [] }: Schema): number {
  if (maxLength !== undefined) return format === 'byte' ? maxLength : maxLength * MAX_BYTES_PER_CHARACTER
  if (choices.length === 0 || format === 'byte') return MAX_CONTENT_BYTES
  return Math.max(...choices.map((choice) => (typeof choice === 'string' ? choice.length : 0)))
}

function computeObjectBounds(schema: Schema, isResource: boolean): SchemaSizeBounds | undefined {
  const { additionalProperties, properties = {}, required = [], maxProperties } = schema
  if (isSchema(additionalProperties)) {
    const item = computeSchemaBounds(
      additionalProperties,
      additionalProperties['x-kubernetes-embedded-resource'] === true,
    )
    if (item === undefined) return undefined
    // Upstream assumes 6 bytes per entry for the key and its punctuation.
    const max = maxProperties ?? Math.floor(MAX_CONTENT_BYTES / (item.minSerializedSize + 6))
    return { max, minSerializedSize: 2, key: { max: 0 }, item }
  }
  const fields = new Map<string, SchemaBounds>()
  let minSerializedSize = 2
  for (const [propertyName, property] of Object.entries({
    ...properties,
    ...(isResource ? RESOURCE_META_PROPERTIES : {}),
  })) {
    const bounds = computeSchemaBounds(property, property['x-kubernetes-embedded-resource'] === true)
    if (bounds === undefined) continue
    const celName = escapeFieldName(propertyName)
    if (celName !== undefined) fields.set(celName, bounds)
    // A required property adds its name, its value, two quotes, a colon and a comma.
    if (required.includes(propertyName) && property.default === undefined)
      minSerializedSize += propertyName.length + bounds.minSerializedSize + 4
  }
  return { max: 0, minSerializedSize, fields }
}

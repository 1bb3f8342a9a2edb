// Implements `kubectl explain` for custom resources, using the server's OpenAPI document, which every user may read.

import { api } from '../../../cluster/client/index.ts'
import type { Json } from '../../../simulator/json.ts'
import { getOwn } from '../../../simulator/json.ts'
import type { Task } from '../../../simulator/task.ts'
import { apiFailure, failure } from '../../shared/failure.ts'
import { asJsonObject, getArray, getField, getMap, getString } from '../../shared/fields.ts'
import type { ResourceType } from '../resource-types.ts'

/** @param fields The path from the resource to the field to explain. */
export function* explainCustom(
  { group, version, kind }: ResourceType,
  fields: readonly string[],
  isRecursive: boolean,
): Task<string> {
  const path = `/openapi/v3/apis/${group}/${version}`
  const response = yield* api.raw({ method: 'GET', path, query: {}, headers: { accept: 'application/json' } })
  if (!response.ok) throw apiFailure(response.status)
  const schemas = getMap(asJsonObject(response.object), 'components', 'schemas')
  let schema = getOwn(schemas, kind)
  for (const name of fields) {
    schema = getOwn(getMap(resolveObject(schemas, schema), 'properties'), name)
    if (schema === undefined) throw failure(`field "${name}" does not exist`)
  }
  const fieldName = fields.at(-1)
  return formatExplanation(
    { group, version, kind },
    fieldName === undefined ? '' : `${fieldName} <${formatSchemaType(schema)}>`,
    getString(schema, 'description'),
    formatFields(schemas, schema, isRecursive, '  '),
  )
}

/** @param fieldTitle the field's name and type, or an empty string for the resource itself */
export const formatExplanation = (
  { group, version, kind }: Pick<ResourceType, 'group' | 'version' | 'kind'>,
  fieldTitle: string,
  description: string,
  fieldList: string,
): string =>
  [
    group === '' ? '' : `GROUP:      ${group}\n`,
    `KIND:       ${kind}\nVERSION:    ${version}\n\n`,
    fieldTitle === '' ? '' : `FIELD: ${fieldTitle}\n\n\n`,
    `DESCRIPTION:\n${wrapDescription(description === '' ? '<empty>' : `${description}\n`)}`,
    fieldList === '' ? '' : `FIELDS:\n${fieldList}`,
    '\n',
  ].join('')

export const formatFieldDescription = (description = ''): string =>
  `${wrapDescription(description || '<no description>')}\n`

const WRAP_WIDTH = 76

/** Wraps each line of a description to fit a terminal. */
function wrapDescription(description: string): string {
  const lines = description.split('\n').flatMap((paragraph) => {
    const wrappedLines = ['']
    for (const word of paragraph.split(' ')) {
      const lastLine = wrappedLines.at(-1) ?? ''
      if (lastLine === '') wrappedLines[wrappedLines.length - 1] = word
      else if (lastLine.length + word.length < WRAP_WIDTH)
        wrappedLines[wrappedLines.length - 1] = `${lastLine} ${word}`
      else wrappedLines.push(word)
    }
    return wrappedLines
  })
  return lines.map((line) => `    ${line}\n`).join('')
}

/** The named schemas of an OpenAPI document. */
type Schemas = Readonly<Record<string, Json>>

/** Returns the name of the schema that this one refers to, or an empty string. */
function findReference(schema: Json | undefined): string {
  const [wrapped = schema] = getArray(schema, 'allOf')
  return getString(wrapped, '$ref').split('/').at(-1) ?? ''
}

/** Follows references, lists and maps to the schema that has the fields. */
function resolveObject(schemas: Schemas, schema: Json | undefined): Json | undefined {
  const inner =
    getOwn(schemas, findReference(schema)) ??
    getField(schema, 'items') ??
    getField(schema, 'additionalProperties')
  return typeof inner === 'object' ? resolveObject(schemas, inner) : schema
}

function formatSchemaType(schema: Json | undefined): string {
  const itemSchema = getField(schema, 'items')
  if (itemSchema !== undefined) return `[]${formatSchemaType(itemSchema)}`
  const valueSchema = getField(schema, 'additionalProperties')
  if (typeof valueSchema === 'object') return `map[string]${formatSchemaType(valueSchema)}`
  const type = findReference(schema) || getString(schema, 'type')
  return type === 'object' || type === '' ? 'Object' : type
}

function formatFields(
  schemas: Schemas,
  schema: Json | undefined,
  isRecursive: boolean,
  indent: string,
): string {
  const object = resolveObject(schemas, schema)
  return Object.entries(getMap(object, 'properties'))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, fieldSchema]) => {
      const requiredSuffix = getArray(object, 'required').includes(name) ? ' -required-' : ''
      const line = `${indent}${name}\t<${formatSchemaType(fieldSchema)}>${requiredSuffix}\n`
      if (isRecursive) return line + formatFields(schemas, fieldSchema, true, `${indent}  `)
      return line + formatFieldDescription(getString(fieldSchema, 'description'))
    })
    .join('')
}

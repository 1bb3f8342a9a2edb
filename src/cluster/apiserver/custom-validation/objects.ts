// Validates a custom object as a whole. Models apiextensions-apiserver's registry/customresource/strategy.go.

import type { Json } from '../../../simulator/json.ts'
import { asJson, getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { isDNS1035Label, isValidPathSegment } from '../../api/formats/name-formats.ts'
import type { KubeObject, ObjectMeta } from '../../api/objects.ts'
import { decode } from '../../api/schema/decode.ts'
import type { FieldError, FieldErrorType } from '../../api/schema/field-errors.ts'
import { addErrors, FieldPath, invalid } from '../../api/schema/field-errors.ts'
import { validateLabels } from '../../api/selectors/label-selector.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'
import { validateEach, validateFormatOrBlank, validateRequiredFields } from '../strategy/field-validators.ts'
import { validateAnnotations } from '../strategy/object-meta.ts'
import { validateListSetsAndMaps } from './list-types.ts'
import { RuleValidator } from './rules.ts'
import { ValueValidator } from './values.ts'

/** CEL rules are skipped if the object has an error of one of these types. */
const BLOCKING_ERROR_TYPES: readonly FieldErrorType[] = [
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]
const NOT_CHECKED =
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation'

const STATUS = FieldPath.root('status')

/** @param subresource the subresource that the request writes, or `''` for the main resource */
export function validateCustomObject(
  object: KubeObject,
  schema: Schema,
  old: KubeObject | undefined,
  subresource: '' | 'status',
): readonly FieldError[] {
  const oldJson: Json | undefined = old && asJson(old)
  const json = asJson(object)
  const statusSchema = getOwn(schema.properties ?? {}, 'status')
  let valueErrors: readonly FieldError[] = []
  if (subresource !== 'status') {
    valueErrors = new ValueValidator().validate(json, schema, FieldPath.EMPTY, oldJson)
  } else if (statusSchema !== undefined && getOwn(json, 'status') !== undefined) {
    const oldStatus = old && getOwn(asJson(old), 'status')
    valueErrors = new ValueValidator(STATUS).validate(json.status ?? null, statusSchema, STATUS, oldStatus)
  }
  const errors = [
    ...valueErrors,
    ...validateListSetsAndMaps(json, schema),
    ...validateEmbeddedResources(json, schema, FieldPath.EMPTY),
  ]
  if (!hasRules(schema)) return errors
  if (errors.some(({ type }) => BLOCKING_ERROR_TYPES.includes(type)))
    return [...errors, invalid(FieldPath.EMPTY, undefined, NOT_CHECKED)]
  return [...errors, ...new RuleValidator().validateRules(json, schema, FieldPath.EMPTY, oldJson)]
}

// cache: whether a schema contains CEL rules, keyed weakly. Schemas belong to their kinds and don't change.
const hasRulesCache = new WeakMap<Schema, boolean>()

function hasRules(schema: Schema): boolean {
  let result = hasRulesCache.get(schema)
  if (result === undefined) {
    const { items, properties = {}, additionalProperties } = schema
    const children = [items, additionalProperties, ...Object.values(properties)]
    result =
      (schema['x-kubernetes-validations'] ?? []).length > 0 ||
      children.some((child) => typeof child === 'object' && hasRules(child))
    hasRulesCache.set(schema, result)
  }
  return result
}

/** Validates the `apiVersion`, `kind` and metadata of embedded resources. */
function validateEmbeddedResources(
  value: Json,
  schema: Schema | boolean | undefined,
  path: FieldPath,
): readonly FieldError[] {
  if (!isSchema(schema)) return []
  if (isJsonArray(value))
    return validateEach(value, path, (item, itemPath) =>
      validateEmbeddedResources(item, schema.items, itemPath),
    )
  if (!isJsonObject(value)) return []
  const errors = Object.entries(value).flatMap(([name, member]) =>
    validateEmbeddedResources(
      member,
      getOwn(schema.properties ?? {}, name) ?? schema.additionalProperties,
      path.child(name),
    ),
  )
  if (schema['x-kubernetes-embedded-resource'] !== true) return errors
  const { kind, apiVersion, metadata = null } = value
  addErrors(errors, validateRequiredFields(value, ['apiVersion', 'kind'], path))
  for (const [field, text] of Object.entries({ apiVersion, kind }))
    if (text !== undefined && typeof text !== 'string')
      errors.push(invalid(path.child(field), text, 'must be a string'))
  if (typeof kind === 'string')
    addErrors(errors, validateFormatOrBlank(kind.toLowerCase(), isDNS1035Label, path.child('kind')))
  const metadataPath = path.child('metadata')
  const decoded = decode('ObjectMeta', metadata ?? {})
  if ('error' in decoded) return [...errors, invalid(metadataPath, metadata, decoded.error)]
  const { name, labels, annotations } = decoded.object as Partial<ObjectMeta>
  return [
    ...errors,
    ...validateFormatOrBlank(name, isValidPathSegment, metadataPath.child('name')),
    ...validateLabels(labels, metadataPath.child('labels')),
    ...validateAnnotations(annotations, metadataPath.child('annotations')),
  ]
}

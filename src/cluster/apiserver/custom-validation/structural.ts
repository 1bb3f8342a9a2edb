// Validates that a schema is structural: each field has its type in one place, and schemas below `anyOf` and similar keywords
// only restrict values. Models apiextensions-apiserver's schema/validation.go and complete.go.

import { deepEqual, getOwn } from '../../../simulator/json.ts'
import { compileGoRegexp } from '../../api/formats/go-regexp.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, formatFieldError, invalid, required } from '../../api/schema/field-errors.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'

type Level = 'root' | 'item' | 'field'

const MISSING_TYPE_MESSAGES: Readonly<Record<Level, string>> = {
  root: 'must not be empty at the root',
  item: 'must not be empty for specified array items',
  field: 'must not be empty for specified object fields',
}
const INT_OR_STRING = [{ type: 'integer' }, { type: 'string' }]

/** Returns the errors sorted by message, as upstream does. */
export function validateStructural(schema: Schema, path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  const validator = new StructuralValidator(errors)
  validator.validateSchema(schema, 'root', path)
  validator.validateJunctors(schema, schema, path, path)
  return errors.sort((a, b) => (formatFieldError(a) < formatFieldError(b) ? -1 : 1))
}

class StructuralValidator {
  private readonly errors: FieldError[]

  constructor(errors: FieldError[]) {
    this.errors = errors
  }

  private add(...newErrors: readonly FieldError[]): void {
    addErrors(this.errors, newErrors)
  }

  validateSchema(schema: Schema, level: Level, path: FieldPath): void {
    const { type = '', items, properties = {}, additionalProperties } = schema
    const isResource = schema['x-kubernetes-embedded-resource'] === true
    const preservesUnknownFields = schema['x-kubernetes-preserve-unknown-fields'] === true
    const isIntOrString = schema['x-kubernetes-int-or-string'] === true
    if (type === 'array' && items === undefined) this.add(required(path.child('items'), 'must be specified'))
    if (items !== undefined) this.validateSchema(items, 'item', path.child('items'))
    for (const [name, property] of Object.entries(properties))
      this.validateSchema(property, 'field', path.child('properties').key(name))
    if (additionalProperties !== undefined && level === 'root')
      this.add(forbidden(path.child('additionalProperties'), 'must not be used at the root'))
    if (isSchema(additionalProperties))
      this.validateSchema(additionalProperties, 'field', path.child('additionalProperties'))
    this.validateValueValidation(schema, path, true)
    if (isIntOrString && (preservesUnknownFields || isResource))
      this.add(
        invalid(
          path.child(
            `x-kubernetes-${preservesUnknownFields ? 'preserve-unknown-fields' : 'embedded-resource'}`,
          ),
          true,
          'must be false if x-kubernetes-int-or-string is true',
        ),
      )
    if (isResource && type !== 'object') {
      const detail = 'must be object if x-kubernetes-embedded-resource is true'
      this.add(type === '' ? required(path.child('type'), detail) : invalid(path.child('type'), type, detail))
    } else if (type === '' && !isIntOrString && !preservesUnknownFields)
      this.add(required(path.child('type'), MISSING_TYPE_MESSAGES[level]))
    if (level === 'root' && type !== '' && type !== 'object')
      this.add(invalid(path.child('type'), type, 'must be object at the root'))
    if (level === 'root' || isResource) this.validateTypeMeta(properties, path)
    const { metadata } = properties
    if (metadata !== undefined && level === 'root') this.validateMetadata(metadata, path)
    if (isResource && !preservesUnknownFields && Object.keys(properties).length === 0)
      this.add(
        required(
          path.child('properties'),
          'must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields',
        ),
      )
  }

  private validateTypeMeta(properties: Readonly<Record<string, Schema>>, path: FieldPath): void {
    for (const name of ['kind', 'apiVersion']) {
      const type = getOwn(properties, name)?.type
      if (getOwn(properties, name) !== undefined && type !== 'string')
        this.add(invalid(path.child('properties').key(name).child('type'), type ?? '', 'must be string'))
    }
  }

  private validateMetadata({ type, properties = {}, ...others }: Schema, path: FieldPath): void {
    const metadataPath = path.child('properties').key('metadata')
    if (type !== 'object') this.add(invalid(metadataPath.child('type'), type ?? '', 'must be object'))
    const names = Object.keys(properties)
    const { description: _d, title: _t, ...extraKeywords } = others
    if (
      names.some((name) => name !== 'name' && name !== 'generateName') ||
      Object.keys(extraKeywords).length > 0
    )
      this.add(
        forbidden(
          metadataPath,
          'must not specify anything other than name and generateName, but metadata is implicitly specified',
        ),
      )
  }

  /**
   * Checks the keywords that restrict values, which upstream calls `ValueValidation`.
   * @param allowIntOrString allows the integer and string types in `anyOf`, or in the `anyOf` of the first
   * `allOf` entry
   */
  private validateValueValidation(schema: Schema, path: FieldPath, allowIntOrString: boolean): void {
    const { anyOf = [], allOf = [], oneOf = [], not, pattern = '' } = schema
    const isAllowedIntOrString = allowIntOrString && deepEqual(anyOf, INT_OR_STRING)
    if (!isAllowedIntOrString)
      for (const [i, subschema] of anyOf.entries())
        this.validateNested(subschema, path.child('anyOf').index(i), false)
    for (const [i, subschema] of allOf.entries())
      this.validateNested(subschema, path.child('allOf').index(i), allowIntOrString && i === 0)
    for (const [i, subschema] of oneOf.entries())
      this.validateNested(subschema, path.child('oneOf').index(i), false)
    if (not !== undefined) this.validateNested(not, path.child('not'), false)
    const compiledPattern = pattern === '' ? null : compileGoRegexp(pattern)
    if (typeof compiledPattern === 'string')
      this.add(
        invalid(
          path.child('pattern'),
          pattern,
          `must be a valid regular expression, but isn't: ${compiledPattern}`,
        ),
      )
  }

  private validateNested(schema: Schema, path: FieldPath, allowIntOrString: boolean): void {
    this.validateValueValidation(schema, path, allowIntOrString)
    const { items, properties = {}, additionalProperties } = schema
    if (items !== undefined) this.validateNested(items, path.child('items'), false)
    for (const [name, property] of Object.entries(properties))
      this.validateNested(property, path.child('properties').key(name), false)
    const forbid = (name: keyof Schema, expected: string): void =>
      this.add(forbidden(path.child(name), `must be ${expected} to be structural`))
    if ((schema.type ?? '') !== '') forbid('type', 'empty')
    if (additionalProperties !== undefined) forbid('additionalProperties', 'undefined')
    if (schema.default !== undefined) forbid('default', 'undefined')
    if ((schema.title ?? '') !== '') forbid('title', 'empty')
    if ((schema.description ?? '') !== '') forbid('description', 'empty')
    if (schema.nullable === true) forbid('nullable', 'false')
    for (const name of ['preserve-unknown-fields', 'embedded-resource', 'int-or-string'] as const)
      if (schema[`x-kubernetes-${name}`] === true) forbid(`x-kubernetes-${name}`, 'false')
    if ((schema['x-kubernetes-list-map-keys'] ?? []).length > 0) forbid('x-kubernetes-list-map-keys', 'empty')
    for (const name of ['list-type', 'map-type'] as const)
      if (schema[`x-kubernetes-${name}`] !== undefined) forbid(`x-kubernetes-${name}`, 'undefined')
    if ((schema['x-kubernetes-validations'] ?? []).length > 0) forbid('x-kubernetes-validations', 'empty')
    if (getOwn(properties, 'metadata') !== undefined)
      this.add(
        forbidden(path.child('properties').key('metadata'), 'must not be specified in a nested context'),
      )
  }

  /**
   * Every field specified inside a junctor (`anyOf`, `allOf`, `oneOf` or `not`) must also be declared outside
   * it.
   */
  validateJunctors(valueValidation: Schema, schema: Schema, path: FieldPath, junctorPath: FieldPath): void {
    const { anyOf = [], allOf = [], oneOf = [], not } = valueValidation
    for (const [i, subschema] of anyOf.entries())
      this.validateCompleteness(subschema, schema, path, junctorPath.child('anyOf').index(i))
    for (const [i, subschema] of allOf.entries())
      this.validateCompleteness(subschema, schema, path, junctorPath.child('allOf').index(i))
    for (const [i, subschema] of oneOf.entries())
      this.validateCompleteness(subschema, schema, path, junctorPath.child('oneOf').index(i))
    if (not !== undefined) this.validateCompleteness(not, schema, path, junctorPath.child('not'))
  }

  private validateCompleteness(
    valueValidation: Schema,
    schema: Schema | undefined,
    path: FieldPath,
    junctorPath: FieldPath,
  ): void {
    if (schema === undefined) return this.add(required(path, `because it is defined in ${junctorPath}`))
    this.validateJunctors(valueValidation, schema, path, junctorPath)
    const { items, properties = {} } = valueValidation
    if (items !== undefined)
      this.validateCompleteness(items, schema.items, path.child('items'), junctorPath.child('items'))
    for (const [name, property] of Object.entries(properties)) {
      const declared = getOwn(schema.properties ?? {}, name)
      this.validateCompleteness(
        property,
        declared,
        path.child('properties').key(name),
        junctorPath.child('properties').key(name),
      )
    }
  }
}

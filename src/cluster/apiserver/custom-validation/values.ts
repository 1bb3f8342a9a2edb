// Validates the values of a custom object against the schema of its kind. Models kube-openapi's validation
// and its messages, and the ratcheting of apiextensions-apiserver: errors in values that an update leaves
// unchanged are ignored.

import type { Json, JsonObject } from '../../../simulator/json.ts'
import { deepEqual, getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { matchesGoRegexp } from '../../api/formats/go-regexp.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  FieldPath,
  invalid,
  notSupported,
  required,
  tooMany,
  typeInvalid,
} from '../../api/schema/field-errors.ts'
import type { Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'
import { hasFormat } from './formats.ts'
import { createOldItemFinder } from './list-types.ts'

const jsonTypeOf = (value: Json): string => {
  if (value === null) return 'null'
  if (isJsonArray(value)) return 'array'
  return Number.isInteger(value) ? 'integer' : typeof value
}

const allowedTypes = (schema: Schema): readonly string[] => {
  if (schema['x-kubernetes-int-or-string'] === true) return ['integer', 'string']
  return schema.type === undefined ? [] : [schema.type]
}

/** The result of validating against one subschema of `anyOf`, `oneOf` or `allOf`. */
interface SubschemaResult {
  readonly errors: readonly FieldError[]
  /** The number of values that were validated. */
  readonly valueCount: number
}

export class ValueValidator {
  private readonly prefix: string
  private visitedCount = 0

  /**
   * @param basePath the prefix to remove from field paths in error messages. For example, with `status`, a
   * message refers to `status.replicas` as `replicas`.
   */
  constructor(basePath: FieldPath = FieldPath.EMPTY) {
    this.prefix = basePath === FieldPath.EMPTY ? '' : `${basePath}.`
  }

  /** @param oldValue the corresponding value in the stored object, if any */
  validate(value: Json, schema: Schema, path: FieldPath, oldValue?: Json): readonly FieldError[] {
    this.visitedCount++
    const errors: FieldError[] = []
    const actualType = jsonTypeOf(value)
    const types = allowedTypes(schema)
    const typeMatches =
      types.length === 0 || types.includes(actualType) || (actualType === 'integer' && types[0] === 'number')
    const isAllowedNull = value === null && schema.nullable === true
    if (!typeMatches && !isAllowedNull)
      errors.push(
        typeInvalid(
          path,
          actualType,
          `${this.relativeName(path)} in body must be of type ${types.join()}: "${actualType}"`,
        ),
      )
    if (value !== null) {
      addErrors(errors, this.validateCompositions(value, schema, path))
      if (typeof value === 'string') addErrors(errors, this.validateString(value, schema, path))
      if (typeof value === 'number') addErrors(errors, this.validateNumber(value, schema, path))
      if (isJsonArray(value)) addErrors(errors, this.validateList(value, schema, path, oldValue))
    }
    const { enum: allowed = [] } = schema
    if (allowed.length > 0 && !allowed.some((option) => deepEqual(option, value))) {
      const texts = allowed.map((option) => (typeof option === 'string' ? option : JSON.stringify(option)))
      errors.push(notSupported(path, value, texts))
    }
    if (isJsonObject(value)) addErrors(errors, this.validateObject(value, schema, path, oldValue))
    const isRatcheted = errors.length > 0 && oldValue !== undefined && deepEqual(value, oldValue)
    return isRatcheted ? [] : errors
  }

  private relativeName(path: FieldPath): string {
    if (path === FieldPath.EMPTY) return ''
    const text = String(path)
    return text.startsWith(this.prefix) ? text.slice(this.prefix.length) : ''
  }

  private constraintError(path: FieldPath, value: unknown, rule: string): FieldError {
    return invalid(path, value, `${this.relativeName(path)} in body should ${rule}`)
  }

  private validateCompositions(value: Json, schema: Schema, path: FieldPath): readonly FieldError[] {
    const { anyOf = [], oneOf = [], allOf = [], not } = schema
    if (anyOf.length + oneOf.length + allOf.length === 0 && not === undefined) return []
    const errors: FieldError[] = []
    const addError = (rule: string): void => {
      errors.push(invalid(FieldPath.EMPTY, '', `"${this.relativeName(path)}" must ${rule}`))
    }
    const validateEach = (schemas: readonly Schema[]): readonly SubschemaResult[] =>
      schemas.map((subschema) => {
        const countBefore = this.visitedCount
        return { errors: this.validate(value, subschema, path), valueCount: this.visitedCount - countBefore }
      })
    const anyOfResults = validateEach(anyOf)
    if (anyOfResults.length > 0 && anyOfResults.every(hasErrors)) {
      addError('validate at least one schema (anyOf)')
      addErrors(errors, bestMatchErrors(anyOfResults))
    }
    const oneOfResults = validateEach(oneOf)
    const validCount = oneOfResults.filter((result) => !hasErrors(result)).length
    if (oneOfResults.length > 0 && validCount !== 1) {
      const detail = validCount === 0 ? 'Found none valid' : `Found ${validCount} valid alternatives`
      addError(`validate one and only one schema (oneOf). ${detail}`)
      if (validCount === 0) addErrors(errors, bestMatchErrors(oneOfResults))
    }
    const allOfResults = validateEach(allOf)
    for (const result of allOfResults) addErrors(errors, result.errors)
    if (allOfResults.some(hasErrors))
      addError(`validate all the schemas (allOf)${allOfResults.every(hasErrors) ? '. None validated' : ''}`)
    if (not !== undefined && this.validate(value, not, path).length === 0)
      addError('not validate the schema (not)')
    return errors
  }

  private validateString(text: string, schema: Schema, path: FieldPath): readonly FieldError[] {
    const { minLength = 0, maxLength, pattern, format = '' } = schema
    const errors: FieldError[] = []
    const { length } = [...text]
    if (maxLength !== undefined && length > maxLength)
      errors.push({
        type: 'FieldValueTooLong',
        field: String(path),
        body: `Too long: may not be more than ${maxLength} bytes`,
      })
    else if (length < minLength)
      errors.push(this.constraintError(path, text, `be at least ${minLength} chars long`))
    else if (pattern !== undefined && pattern !== '' && !matchesGoRegexp(pattern, text))
      errors.push(this.constraintError(path, text, `match '${pattern}'`))
    if (format !== '' && !hasFormat(text, format))
      errors.push(
        typeInvalid(path, text, `${this.relativeName(path)} in body must be of type ${format}: "${text}"`),
      )
    return errors
  }

  private validateNumber(value: number, schema: Schema, path: FieldPath): readonly FieldError[] {
    const { multipleOf, minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema
    const errors: FieldError[] = []
    const addError = (rule: string): void => {
      errors.push(this.constraintError(path, value, rule))
    }
    // Upstream truncates `multipleOf` if the value is an integer, so a fraction below 1 becomes 0 and is
    // rejected.
    if (multipleOf !== undefined && multipleOf < 1 && Number.isInteger(value))
      errors.push(
        invalid(
          path,
          Math.trunc(multipleOf),
          `factor MultipleOf declared for ${this.relativeName(path)} must be positive: ${Math.trunc(multipleOf)}`,
        ),
      )
    else if (multipleOf !== undefined && !isMultiple(value, multipleOf))
      addError(`be a multiple of ${multipleOf}`)
    if (minimum !== undefined) {
      if (exclusiveMinimum === true && value <= minimum) addError(`be greater than ${minimum}`)
      else if (value < minimum) addError(`be greater than or equal to ${minimum}`)
    }
    if (maximum !== undefined) {
      if (exclusiveMaximum === true && value >= maximum) addError(`be less than ${maximum}`)
      else if (value > maximum) addError(`be less than or equal to ${maximum}`)
    }
    return errors
  }

  private validateList(
    list: readonly Json[],
    schema: Schema,
    path: FieldPath,
    oldValue?: Json,
  ): readonly FieldError[] {
    const { items, minItems = 0, maxItems } = schema
    const errors: FieldError[] = []
    if (items !== undefined) {
      const findOldItem = createOldItemFinder(schema, oldValue)
      for (const [i, item] of list.entries())
        addErrors(errors, this.validate(item, items, path.index(i), findOldItem(item)))
    }
    if (list.length < minItems)
      errors.push(this.constraintError(path, list.length, `have at least ${minItems} items`))
    if (maxItems !== undefined && list.length > maxItems) errors.push(tooMany(path, list.length, maxItems))
    return errors
  }

  private validateObject(
    value: JsonObject,
    schema: Schema,
    path: FieldPath,
    oldValue?: Json,
  ): readonly FieldError[] {
    const { minProperties = 0, maxProperties, properties = {}, additionalProperties } = schema
    const errors: FieldError[] = []
    const names = Object.keys(value)
    if (names.length < minProperties)
      errors.push(this.constraintError(path, names.length, `have at least ${minProperties} properties`))
    if (maxProperties !== undefined && names.length > maxProperties)
      errors.push(tooMany(path, names.length, maxProperties))
    const old = isJsonObject(oldValue) && schema['x-kubernetes-map-type'] !== 'atomic' ? oldValue : {}
    for (const name of names.sort()) {
      const fieldSchema = getOwn(properties, name) ?? additionalProperties
      // Every kind has metadata, which is validated elsewhere.
      if (!isSchema(fieldSchema) || (path === FieldPath.EMPTY && name === 'metadata')) continue
      addErrors(errors, this.validate(value[name] ?? null, fieldSchema, path.child(name), getOwn(old, name)))
    }
    for (const name of schema.required ?? [])
      if (getOwn(value, name) === undefined) errors.push(required(path.child(name)))
    return errors
  }
}

const hasErrors = ({ errors }: SubschemaResult): boolean => errors.length > 0

/** Like upstream, reports the errors of the subschema that validated the most values. */
const bestMatchErrors = (results: readonly SubschemaResult[]): readonly FieldError[] =>
  results.reduce((best, result) => (result.valueCount > best.valueCount ? result : best)).errors

const isMultiple = (value: number, factor: number): boolean => {
  const quotient = factor < 1 ? (1 / factor) * value : value / factor
  return Math.abs(quotient - Math.round(quotient)) < 1e-9
}

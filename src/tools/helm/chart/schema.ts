// Validates values against the chart's `values.schema.json`. Supports the common JSON Schema keywords and
// uses the error messages of gojsonschema.

import { TemplateError } from '../../../cluster/api/json-path/template-error.ts'
import type { Pattern } from '../../../linux/shell/pattern.ts'
import { compileRegex, PatternError } from '../../../linux/shell/pattern.ts'
import type { Json, JsonObject } from '../../../simulator/json.ts'
import { deepEqual, getOwn, isJsonArray, isJsonObject, parseJson } from '../../../simulator/json.ts'
import type { GoMap } from '../../go-template/value.ts'
import { goValueToJson, isGoMap } from '../../go-template/value.ts'
import { CommandFailure } from '../../shared/failure.ts'
import { getArray, getField, getMap } from '../../shared/fields.ts'
import type { OutputBudget } from '../../shared/print/output-budget.ts'
import { consumeBudget, createOutputBudget, STEP_COST } from '../../shared/print/output-budget.ts'
import { HelmError } from '../errors.ts'
import type { Chart } from './chart.ts'

/** @throws {HelmError} if the values of a chart or a subchart don't match its schema */
export function validateAgainstSchema(chart: Chart, values: GoMap, budget = createOutputBudget()): void {
  let errors: string
  try {
    errors = collectSchemaErrors(chart, values, budget)
  } catch (error) {
    if (!(error instanceof CommandFailure || error instanceof TemplateError)) throw error
    throw new HelmError('the values or values.schema.json are too complex to validate')
  }
  if (errors !== '')
    throw new HelmError(
      `values don't meet the specifications of the schema(s) in the following chart(s):\n${errors}`,
    )
}

function collectSchemaErrors(chart: Chart, values: GoMap, budget: OutputBudget): string {
  const schema = chart.schema === null ? {} : parseJson(chart.schema)
  if (schema === undefined) throw new HelmError('values.schema.json is not valid JSON')
  const validator = new SchemaValidator(schema, budget)
  validator.visit(goValueToJson(values, budget), schema, '(root)')
  const chartErrors =
    validator.errors.length === 0
      ? ''
      : `${chart.name}:\n${validator.errors.map((message) => `- ${message}\n`).join('')}`
  const subchartErrors = chart.dependencies.map((subchart) => {
    const subchartValues = getOwn(values, subchart.name)
    return collectSchemaErrors(subchart, isGoMap(subchartValues) ? subchartValues : {}, budget)
  })
  return chartErrors + subchartErrors.join('')
}

function typeOf(value: Json): string {
  if (value === null) return 'null'
  if (isJsonArray(value)) return 'array'
  if (typeof value === 'number') return Number.isInteger(value) ? 'integer' : 'number'
  return typeof value
}

const MAX_SCHEMA_DEPTH = 64
/**
 * The budget cost of checking one value against one subschema. It allows about 500,000 visits, which stops a
 * schema that refers to itself twice and would need 2^32 visits.
 */
const VISIT_COST = 8 * STEP_COST

class SchemaValidator {
  readonly errors: string[] = []
  private readonly root: Json
  private readonly budget: OutputBudget
  private depth = 0

  constructor(root: Json, budget: OutputBudget) {
    this.budget = budget
    this.root = root
  }

  visit(value: Json, schema: Json, path: string): void {
    consumeBudget(this.budget, VISIT_COST)
    if (!isJsonObject(schema) || this.depth > MAX_SCHEMA_DEPTH) return
    this.depth++
    this.visitKeywords(value, schema, path)
    this.depth--
  }

  private fail(path: string, message: string): void {
    consumeBudget(this.budget, path.length + message.length)
    this.errors.push(`${path}: ${message}`)
  }

  private matches(value: Json, schema: Json): boolean {
    const validator = new SchemaValidator(this.root, this.budget)
    validator.depth = this.depth
    validator.visit(value, schema, '')
    return validator.errors.length === 0
  }

  private visitKeywords(value: Json, schema: JsonObject, path: string): void {
    const { $ref, type, enum: choices } = schema
    if (typeof $ref === 'string')
      this.visit(value, getField(this.root, ...$ref.split('/').slice(1)) ?? {}, path)
    const types = typeof type === 'string' ? [type] : getArray(schema, 'type').map(String)
    const actualType = typeOf(value)
    const hasAllowedType =
      types.includes(actualType) || (actualType === 'integer' && types.includes('number'))
    if (types.length > 0 && !hasAllowedType) {
      this.fail(
        path,
        `Invalid type. Expected: ${types.length > 1 ? `[${types.join(',')}]` : types[0]}, given: ${actualType}`,
      )
      return
    }
    if (choices !== undefined && !getArray(schema, 'enum').some((choice) => deepEqual(choice, value)))
      this.fail(
        path,
        `${path} must be one of the following: ${getArray(schema, 'enum')
          .map((choice) => JSON.stringify(choice))
          .join(', ')}`,
      )
    if (schema.const !== undefined && !deepEqual(schema.const, value))
      this.fail(path, `${path} does not match: ${JSON.stringify(schema.const)}`)
    this.visitAlternatives(value, schema, path)
    if (typeof value === 'number') this.visitNumber(value, schema, path)
    else if (typeof value === 'string') this.visitString(value, schema, path)
    else if (isJsonArray(value)) this.visitArray(value, schema, path)
    else if (isJsonObject(value)) this.visitObject(value, schema, path)
  }

  private visitAlternatives(value: Json, schema: JsonObject, path: string): void {
    for (const subschema of getArray(schema, 'allOf')) this.visit(value, subschema, path)
    const anyOf = getArray(schema, 'anyOf')
    if (anyOf.length > 0 && !anyOf.some((subschema) => this.matches(value, subschema)))
      this.fail(path, 'Must validate at least one schema (anyOf)')
    const oneOf = getArray(schema, 'oneOf')
    if (oneOf.length > 0 && oneOf.filter((choice) => this.matches(value, choice)).length !== 1)
      this.fail(path, 'Must validate one and only one schema (oneOf)')
    if (schema.not !== undefined && this.matches(value, schema.not))
      this.fail(path, 'Must not validate the schema (not)')
  }

  private visitNumber(value: number, schema: JsonObject, path: string): void {
    const { minimum, maximum, exclusiveMinimum, exclusiveMaximum } = schema
    if (typeof minimum === 'number' && value < minimum)
      this.fail(path, `Must be greater than or equal to ${minimum}`)
    if (typeof maximum === 'number' && value > maximum)
      this.fail(path, `Must be less than or equal to ${maximum}`)
    if (typeof exclusiveMinimum === 'number' && value <= exclusiveMinimum)
      this.fail(path, `Must be greater than ${exclusiveMinimum}`)
    if (typeof exclusiveMaximum === 'number' && value >= exclusiveMaximum)
      this.fail(path, `Must be less than ${exclusiveMaximum}`)
    if (typeof schema.multipleOf === 'number' && value % schema.multipleOf !== 0)
      this.fail(path, `${path} must be a multiple of ${schema.multipleOf}`)
  }

  private visitString(value: string, schema: JsonObject, path: string): void {
    const { minLength, maxLength, pattern } = schema
    if (typeof minLength === 'number' && value.length < minLength)
      this.fail(path, `String length must be greater than or equal to ${minLength}`)
    if (typeof maxLength === 'number' && value.length > maxLength)
      this.fail(path, `String length must be less than or equal to ${maxLength}`)
    if (typeof pattern === 'string' && !matchesPattern(pattern, value, this.budget))
      this.fail(path, `Does not match pattern '${pattern}'`)
  }

  private visitArray(value: readonly Json[], schema: JsonObject, path: string): void {
    const { minItems, maxItems, items: itemSchema } = schema
    if (typeof minItems === 'number' && value.length < minItems)
      this.fail(path, `Array must have at least ${minItems} items`)
    if (typeof maxItems === 'number' && value.length > maxItems)
      this.fail(path, `Array must have at most ${maxItems} items`)
    if (
      schema.uniqueItems === true &&
      value.some((element, i) => value.slice(0, i).some((other) => deepEqual(element, other)))
    )
      this.fail(path, 'array items must be unique')
    if (itemSchema !== undefined)
      for (const [i, element] of value.entries()) this.visit(element, itemSchema, childPath(path, String(i)))
  }

  private visitObject(value: JsonObject, schema: JsonObject, path: string): void {
    for (const name of getArray(schema, 'required').map(String))
      if (!Object.hasOwn(value, name)) this.fail(path, `${name} is required`)
    const properties = getMap(schema, 'properties')
    const { additionalProperties = {} } = schema
    const additionalNames = Object.keys(value).filter((name) => !Object.hasOwn(properties, name))
    if (additionalProperties === false)
      for (const name of additionalNames) this.fail(path, `Additional property ${name} is not allowed`)
    const schemas = [
      ...Object.entries(properties),
      ...additionalNames.map((name) => [name, additionalProperties] as const),
    ]
    for (const [name, propertySchema] of schemas) {
      const member = getOwn(value, name)
      if (member !== undefined) this.visit(member, propertySchema, childPath(path, name))
    }
  }
}

const childPath = (path: string, name: string): string => (path === '(root)' ? name : `${path}.${name}`)

/** An invalid pattern matches every value. */
function matchesPattern(regex: string, value: string, budget: OutputBudget): boolean {
  let pattern: Pattern | undefined
  try {
    pattern = compileRegex(regex, { dialect: 'perl' })
    return pattern.find(value) !== null
  } catch (error) {
    if (error instanceof PatternError) return true
    throw error
  } finally {
    consumeBudget(budget, regex.length + (pattern?.budget.steps ?? 0))
  }
}

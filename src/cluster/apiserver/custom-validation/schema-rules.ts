// Validates the keywords and extensions of a CRD schema, and compiles its CEL rules. Models
// ValidateCustomResourceDefinitionOpenAPISchema.

import { getOwn } from '../../../simulator/json.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, forbidden, invalid, notSupported, required } from '../../api/schema/field-errors.ts'
import { CompilationError } from '../cel/errors.ts'
import type { Program } from '../cel/program.ts'
import type { Rule, Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'
import { toGoStruct } from './go-struct.ts'
import { childCardinality, RuleCostTracker } from './rule-costs.ts'
import { compileRuleExpression } from './rules.ts'
import { computeSchemaBounds, MAX_REQUEST_BYTES } from './schema-bounds.ts'
import { schemaToCelType } from './schema-types.ts'

const TYPES = ['array', 'boolean', 'integer', 'number', 'object', 'string']
const REASONS = ['FieldValueDuplicate', 'FieldValueForbidden', 'FieldValueInvalid', 'FieldValueRequired']
const UNSUPPORTED_KEYWORDS = [
  '$ref',
  '$schema',
  'id',
  'additionalItems',
  'patternProperties',
  'definitions',
  'dependencies',
]
const RULES_KEYWORD = 'x-kubernetes-validations'

interface SchemaContext {
  readonly path: FieldPath
  /** Whether this is the root schema of the custom resource. */
  readonly isResource: boolean
  /** The outermost enclosing schema, if any, whose values can't be correlated with their old values. */
  readonly uncorrelatablePath?: FieldPath | undefined
  readonly noDefaultsReason?: string
  /** How many times a value of this schema can occur in one object, or undefined if that is unbounded. */
  readonly maxCardinality: number | undefined
  readonly costs: RuleCostTracker
}

/**
 * @param compileRules if false, CEL rules aren't compiled. Use this for a schema that is already known to be
 * invalid.
 */
export function validateOpenApiSchema(
  schema: Schema,
  { compileRules, ...root }: Pick<SchemaContext, 'path' | 'isResource'> & { readonly compileRules: boolean },
): readonly FieldError[] {
  const costs = new RuleCostTracker()
  const { errors, deferredChecks } = checkSchemaNode(schema, { ...root, maxCardinality: 1, costs })
  return compileRules
    ? [...errors, ...deferredChecks.flatMap((check) => check()), ...costs.validateTotal(root.path)]
    : errors
}

interface SchemaCheckResult {
  readonly errors: readonly FieldError[]
  /** Checks that compile the CEL rules. They run only if `compileRules` is set. */
  readonly deferredChecks: readonly (() => readonly FieldError[])[]
}

function checkSchemaNode(schema: Schema, context: SchemaContext): SchemaCheckResult {
  const errors: FieldError[] = []
  const deferredChecks: (() => readonly FieldError[])[] = []
  const visitChild = (
    child: Schema,
    overrides: Partial<SchemaContext> & { readonly path: FieldPath },
  ): void => {
    const result = checkSchemaNode(child, { ...context, maxCardinality, isResource: false, ...overrides })
    addErrors(errors, result.errors)
    deferredChecks.push(...result.deferredChecks)
  }
  const { path } = context
  const { type = '', items, properties = {}, additionalProperties } = schema
  const maxCardinality = childCardinality(schema, context.maxCardinality)
  if (type !== '' && !TYPES.includes(type)) errors.push(notSupported(path.child('type'), type, TYPES))
  if (schema.default !== undefined && context.noDefaultsReason !== undefined)
    errors.push(forbidden(path.child('default'), `must not be set ${context.noDefaultsReason}`))
  for (const keyword of UNSUPPORTED_KEYWORDS)
    if (keyword in schema) errors.push(forbidden(path.child(keyword), `${keyword} is not supported`))
  if (Array.isArray(items))
    errors.push(forbidden(path.child('items'), 'items must be a schema object and not an array'))
  if (schema.uniqueItems === true)
    errors.push(
      forbidden(
        path.child('uniqueItems'),
        'uniqueItems cannot be set to true since the runtime complexity becomes quadratic',
      ),
    )
  if (
    additionalProperties !== undefined &&
    Object.keys(properties).length > 0 &&
    additionalProperties !== true
  )
    errors.push(
      forbidden(
        path.child('additionalProperties'),
        'additionalProperties and properties are mutual exclusive',
      ),
    )
  if (isSchema(additionalProperties))
    visitChild(additionalProperties, { path: path.child('additionalProperties') })
  const isAtomic = schema['x-kubernetes-map-type'] === 'atomic'
  for (const [name, property] of Object.entries(properties)) {
    const uncorrelatablePath = context.uncorrelatablePath ?? (isAtomic ? path : undefined)
    const isMeta = context.isResource && ['metadata', 'kind', 'apiVersion'].includes(name)
    visitChild(property, {
      path: path.child('properties').key(name),
      uncorrelatablePath,
      ...(isMeta ? { noDefaultsReason: `in top-level ${name}` } : {}),
    })
  }
  if (items !== undefined) {
    const isMap = schema['x-kubernetes-list-type'] === 'map'
    visitChild(items, {
      path: path.child('items'),
      uncorrelatablePath: context.uncorrelatablePath ?? (isMap ? undefined : path),
    })
  }
  if (schema['x-kubernetes-preserve-unknown-fields'] === false)
    errors.push(
      invalid(path.child('x-kubernetes-preserve-unknown-fields'), false, 'must be true or undefined'),
    )
  addErrors(errors, validateMergeExtensions(schema, path))
  const rules = schema[RULES_KEYWORD] ?? []
  for (const [i, rule] of rules.entries())
    addErrors(errors, validateRuleFields(schema, rule, path.child(RULES_KEYWORD).index(i)))
  if (rules.length > 0 && errors.length === 0)
    deferredChecks.push(() => validateRuleCompilation(schema, context))
  return { errors, deferredChecks }
}

/** Validates `x-kubernetes-list-type`, `-list-map-keys` and `-map-type`. */
function validateMergeExtensions(schema: Schema, path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  const { type = '', items } = schema
  const listType = schema['x-kubernetes-list-type']
  const keys = schema['x-kubernetes-list-map-keys'] ?? []
  const mapType = schema['x-kubernetes-map-type']
  const requireType = (expectedType: string, extension: string): void => {
    const detail = `must be ${expectedType} if ${extension} is specified`
    if (type !== expectedType)
      errors.push(
        type === '' ? required(path.child('type'), detail) : invalid(path.child('type'), type, detail),
      )
  }
  if (mapType !== undefined) {
    requireType('object', 'x-kubernetes-map-type')
    if (!['atomic', 'granular'].includes(mapType))
      errors.push(notSupported(path.child('x-kubernetes-map-type'), mapType, ['atomic', 'granular']))
  }
  if (listType !== undefined) {
    requireType('array', 'x-kubernetes-list-type')
    if (!['atomic', 'set', 'map'].includes(listType))
      errors.push(notSupported(path.child('x-kubernetes-list-type'), listType, ['atomic', 'set', 'map']))
  }
  if (listType === 'set' && items?.type === 'object' && items['x-kubernetes-map-type'] !== 'atomic')
    errors.push(
      invalid(
        path.child('items', 'x-kubernetes-map-type'),
        undefined,
        'must be atomic as item of a list with x-kubernetes-list-type=set',
      ),
    )
  if (keys.length > 0 && listType !== 'map') {
    const detail = 'must be map if x-kubernetes-list-map-keys is non-empty'
    const listTypePath = path.child('x-kubernetes-list-type')
    errors.push(
      listType === undefined ? required(listTypePath, detail) : invalid(listTypePath, listType, detail),
    )
  }
  if (listType === 'map') addErrors(errors, validateMapList(schema, keys, path))
  if ((listType === 'map' || listType === 'set') && items?.nullable === true)
    errors.push(
      forbidden(
        path.child('items', 'nullable'),
        `cannot be nullable when x-kubernetes-list-type is ${listType}`,
      ),
    )
  return errors
}

function validateMapList({ items }: Schema, keys: readonly string[], path: FieldPath): readonly FieldError[] {
  const errors: FieldError[] = []
  const keysPath = path.child('x-kubernetes-list-map-keys')
  if (keys.length === 0) errors.push(required(keysPath, 'must not be empty if x-kubernetes-list-type is map'))
  if (new Set(keys).size < keys.length)
    errors.push(invalid(keysPath, keys, 'must not contain duplicate entries'))
  if (items === undefined) return errors
  if (items.type !== 'object')
    errors.push(
      invalid(
        path.child('items', 'type'),
        items.type ?? '',
        "must be object if parent array's x-kubernetes-list-type is map",
      ),
    )
  for (const key of keys) {
    const property = getOwn(items.properties ?? {}, key)
    const propertyPath = path.child('items', 'properties').key(key)
    if (property === undefined) {
      errors.push(invalid(keysPath, keys, 'entries must all be names of item properties'))
      continue
    }
    if (property.type === 'array' || property.type === 'object')
      errors.push(
        invalid(
          propertyPath.child('type'),
          items.type,
          "must be a scalar type if parent array's x-kubernetes-list-type is map",
        ),
      )
    if (!(items.required ?? []).includes(key) && property.default === undefined)
      errors.push(
        required(
          propertyPath.child('default'),
          'this property is in x-kubernetes-list-map-keys, so it must have a default or be a required property',
        ),
      )
    if (property.nullable === true)
      errors.push(
        forbidden(
          propertyPath.child('nullable'),
          'this property is in x-kubernetes-list-map-keys, so it cannot be nullable',
        ),
      )
  }
  return errors
}

const hasLineBreaks = (text: string): boolean => /[\n\r]/.test(text)

/** Validates the fields of a rule without compiling it. */
function validateRuleFields(schema: Schema, validationRule: Rule, path: FieldPath): readonly FieldError[] {
  const { rule = '', message = '', messageExpression = '', reason, fieldPath = '' } = validationRule
  const errors: FieldError[] = []
  if (rule.trim() === '') errors.push(required(path.child('rule'), 'rule is not specified'))
  else if (message !== '' && message.trim() === '')
    errors.push(invalid(path.child('message'), message, 'must be non-empty if specified'))
  else if (hasLineBreaks(message.trim()))
    errors.push(invalid(path.child('message'), message, 'must not contain line breaks'))
  else if (hasLineBreaks(rule.trim()) && message.trim() === '')
    errors.push(required(path.child('message'), 'message must be specified if rule contains line breaks'))
  if (messageExpression !== '' && messageExpression.trim() === '')
    errors.push(required(path.child('messageExpression'), 'messageExpression must be non-empty if specified'))
  if (reason !== undefined && !REASONS.includes(reason))
    errors.push(notSupported(path.child('reason'), reason, REASONS))
  if (fieldPath !== '' && findSchemaAtPath(schema, fieldPath) === undefined)
    errors.push(invalid(path.child('fieldPath'), fieldPath, 'must be a valid path'))
  return errors
}

/** Returns the schema at a path such as `.spec['a.b'].c`, or undefined if there is none. */
export function findSchemaAtPath(schema: Schema, text: string): Schema | undefined {
  const steps = text.match(/\.[^.[\]']+|\['(?:[^'\\]|\\.)*'\]/g) ?? []
  if (steps.join('') !== text || steps.length === 0) return undefined
  let current = schema
  for (const step of steps) {
    const name = step.startsWith('.') ? step.slice(1) : step.slice(2, -2)
    const { properties, additionalProperties } = current
    const mapValueSchema = properties === undefined ? additionalProperties : undefined
    const next: Schema | undefined = isSchema(mapValueSchema)
      ? mapValueSchema
      : getOwn(properties ?? {}, name)
    if (next === undefined) return undefined
    current = next
  }
  return current
}

function validateRuleCompilation(
  schema: Schema,
  { path, isResource, uncorrelatablePath, maxCardinality, costs }: SchemaContext,
): readonly FieldError[] {
  const isResourceRoot = isResource || schema['x-kubernetes-embedded-resource'] === true
  const type = schemaToCelType(schema, isResourceRoot, 'selfType')
  const bounds = computeSchemaBounds(schema, isResourceRoot) ?? { max: 0, minSerializedSize: 2 }
  const errors: FieldError[] = []
  for (const [i, rule] of (schema[RULES_KEYWORD] ?? []).entries()) {
    const rulePath = path.child(RULES_KEYWORD).index(i)
    const badValue = toGoStruct('rule', rule)
    const tryCompile = (text: string): Program | string => {
      if (type === undefined) return 'failed to convert to declType for CEL validation rules'
      try {
        return compileRuleExpression(type, text, rule)
      } catch (error) {
        if (error instanceof CompilationError) return `compilation failed: ${error.message}`
        throw error
      }
    }
    const program = tryCompile(rule.rule ?? '')
    if (typeof program === 'string') {
      errors.push(invalid(rulePath.child('rule'), badValue, program))
      continue
    }
    if (program.type.kind !== 'bool') {
      errors.push(invalid(rulePath.child('rule'), badValue, 'cel expression must evaluate to a bool'))
      continue
    }
    // Without a bound, assume as many comma-separated values as fit in one request.
    const cardinality = maxCardinality ?? Math.floor(MAX_REQUEST_BYTES / (bounds.minSerializedSize + 1))
    addErrors(errors, costs.add('rule', rulePath.child('rule'), program.maxCost(bounds) * cardinality))
    if (program.uses('oldSelf')) {
      if (uncorrelatablePath !== undefined)
        errors.push(
          invalid(
            rulePath.child('rule'),
            rule.rule,
            `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelatablePath}`,
          ),
        )
    } else if (rule.optionalOldSelf !== undefined)
      errors.push(
        invalid(
          rulePath.child('optionalOldSelf'),
          rule.optionalOldSelf,
          'may not be set if oldSelf is not used in rule',
        ),
      )
    const { messageExpression = '' } = rule
    const messageProgram = messageExpression === '' ? null : tryCompile(messageExpression)
    if (typeof messageProgram === 'string')
      errors.push(
        invalid(rulePath.child('messageExpression'), badValue, `messageExpression ${messageProgram}`),
      )
    else if (messageProgram !== null && messageProgram.type.kind !== 'string')
      errors.push(
        invalid(rulePath.child('messageExpression'), badValue, 'messageExpression must evaluate to a string'),
      )
    else if (messageProgram !== null)
      addErrors(
        errors,
        costs.add('messageExpression', rulePath.child('messageExpression'), messageProgram.maxCost(bounds)),
      )
  }
  return errors
}

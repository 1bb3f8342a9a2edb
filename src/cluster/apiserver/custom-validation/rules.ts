// Evaluates the CEL validation rules of a custom object. Models apiextensions-apiserver's schema/cel.
import type { Json } from '../../../simulator/json.ts'
import { deepEqual, getOwn, isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  duplicate,
  FieldPath,
  forbidden,
  invalid,
  required,
} from '../../api/schema/field-errors.ts'
import { CostBudget, PER_CALL_COST_LIMIT, PER_OBJECT_COST_BUDGET } from '../cel/cost-budget.ts'
import { CostError, EvaluationError } from '../cel/errors.ts'
import { fromJson } from '../cel/json-values.ts'
import type { Program } from '../cel/program.ts'
import { compile } from '../cel/program.ts'
import type { Type } from '../cel/types.ts'
import { optionalOf } from '../cel/types.ts'
import type { Value } from '../cel/values.ts'
import { Optional } from '../cel/values.ts'
import type { Rule, Schema } from '../custom-schema/custom-schema.ts'
import { isSchema } from '../custom-schema/custom-schema.ts'
import { createOldItemFinder } from './list-types.ts'
import { schemaToCelType } from './schema-types.ts'

/** @throws CompilationError */
export function compileRuleExpression(type: Type, text: string, { optionalOldSelf }: Rule): Program {
  const oldSelfType = optionalOldSelf === true ? optionalOf(type) : type
  return compile(
    text,
    new Map([
      ['self', type],
      ['oldSelf', oldSelfType],
    ]),
  )
}

interface CompiledRule {
  readonly rule: Rule
  readonly program: Program
  readonly messageProgram: Program | null
}

interface CompiledNode {
  readonly type: Type
  readonly rules: readonly CompiledRule[]
}

// cache: the compiled rules of each schema, keyed weakly. Schemas belong to their kinds and don't change.
const compiledNodes = new WeakMap<
  Schema,
  { readonly isResource: boolean; readonly node: CompiledNode | null }
>()

/** Returns null if this schema node has no rules, or if its values aren't accessible from CEL. */
function getCompiledNode(schema: Schema, isResource: boolean): CompiledNode | null {
  const cached = compiledNodes.get(schema)
  if (cached?.isResource === isResource) return cached.node
  const rules = schema['x-kubernetes-validations'] ?? []
  const type = rules.length === 0 ? undefined : schemaToCelType(schema, isResource)
  const compileRule = (selfType: Type, rule: Rule): CompiledRule => {
    const messageExpression = rule.messageExpression ?? ''
    return {
      rule,
      program: compileRuleExpression(selfType, rule.rule, rule),
      messageProgram:
        messageExpression === '' ? null : compileRuleExpression(selfType, messageExpression, rule),
    }
  }
  const node = type === undefined ? null : { type, rules: rules.map((rule) => compileRule(type, rule)) }
  compiledNodes.set(schema, { isResource, node })
  return node
}

/** Stops the evaluation of further rules after a cost limit is exceeded. */
class BudgetExhaustedError extends Error {}

export class RuleValidator {
  private remainingBudget = PER_OBJECT_COST_BUDGET
  private readonly fieldErrors: FieldError[] = []

  validateRules(value: Json, schema: Schema, path = FieldPath.EMPTY, oldValue?: Json): readonly FieldError[] {
    try {
      this.visit(value, schema, path, oldValue, path === FieldPath.EMPTY)
    } catch (error) {
      if (!(error instanceof BudgetExhaustedError)) throw error
    }
    return this.fieldErrors
  }

  private visit(
    value: Json,
    schema: Schema,
    path: FieldPath,
    oldValue: Json | undefined,
    isResource: boolean,
  ): void {
    if (value === null) return
    const isResourceRoot = isResource || schema['x-kubernetes-embedded-resource'] === true
    const node = getCompiledNode(schema, isResourceRoot)
    if (node !== null) this.validateNode(node, value, schema, path, oldValue)
    if (isJsonArray(value)) {
      const { items } = schema
      if (items === undefined) return
      const findOldItem = createOldItemFinder(schema, oldValue)
      for (const [i, item] of value.entries())
        this.visit(item, items, path.index(i), findOldItem(item), false)
    } else if (isJsonObject(value)) {
      const { properties = {}, additionalProperties } = schema
      const old = isJsonObject(oldValue) && schema['x-kubernetes-map-type'] !== 'atomic' ? oldValue : {}
      for (const name of Object.keys(value).sort()) {
        const property = getOwn(properties, name)
        const member = value[name] ?? null
        if (property !== undefined) this.visit(member, property, path.child(name), getOwn(old, name), false)
        else if (isSchema(additionalProperties))
          this.visit(member, additionalProperties, path.key(name), getOwn(old, name), false)
      }
    }
  }

  private validateNode(
    { type, rules }: CompiledNode,
    value: Json,
    schema: Schema,
    path: FieldPath,
    oldValue: Json | undefined,
  ): void {
    const self = fromJson(value, type)
    const old = oldValue === undefined || oldValue === null ? undefined : fromJson(oldValue, type)
    const isUnchanged = oldValue !== undefined && deepEqual(value, oldValue)
    for (const { rule, program, messageProgram } of rules) {
      const usesOld = program.uses('oldSelf')
      const isOptional = rule.optionalOldSelf === true
      if (usesOld && old === undefined && !isOptional) continue
      const oldSelf = isOptional ? new Optional(old) : old
      const lookup = (name: string): Value | undefined => (name === 'self' ? self : oldSelf)
      const badValue = schema.type ?? ''
      const failure = this.evaluateRule(program, lookup, rule)
      if (failure === null) continue
      const isEvaluationError = failure !== ''
      if (isEvaluationError) {
        this.fieldErrors.push(invalid(path, badValue, failure))
        continue
      }
      // Validation ratcheting: an update may leave an invalid value unchanged.
      if (isUnchanged && !usesOld) continue
      const detail = this.buildMessage(rule, messageProgram, lookup)
      addErrors(this.fieldErrors, [createRuleError(rule, resolveFieldPath(path, rule), badValue, detail)])
    }
  }

  /**
   * Returns null if the rule passes, an empty string if it fails, or the message of an evaluation error.
   * Throws `BudgetExhaustedError` if it exceeds a cost limit.
   */
  private evaluateRule(
    program: Program,
    lookup: (name: string) => Value | undefined,
    rule: Rule,
  ): string | null {
    const budget = new CostBudget(Math.min(PER_CALL_COST_LIMIT, this.remainingBudget))
    try {
      return program.run(lookup, budget) === true ? null : ''
    } catch (error) {
      if (!(error instanceof EvaluationError)) throw error
      const { message } = error
      if (error instanceof CostError) {
        const detail = `'${message}': no further validation rules will be run due to call cost exceeds limit for rule: ${describeRule(rule)}`
        this.fieldErrors.push(invalid(FieldPath.EMPTY, 'object', detail))
        throw new BudgetExhaustedError()
      }
      return message.startsWith('no such overload')
        ? `'${message}': call arguments did not match a supported operator, function or macro signature for rule: ${describeRule(rule)}`
        : `${message} evaluating rule: ${describeRule(rule)}`
    } finally {
      this.remainingBudget -= budget.spent
    }
  }

  private buildMessage(
    rule: Rule,
    messageProgram: Program | null,
    lookup: (name: string) => Value | undefined,
  ): string {
    const fallback = (rule.message ?? '') === '' ? `failed rule: ${rule.rule.trim()}` : describeRule(rule)
    if (messageProgram === null) return fallback
    try {
      const text = messageProgram.run(
        lookup,
        new CostBudget(Math.max(0, Math.min(PER_CALL_COST_LIMIT, this.remainingBudget))),
      )
      return typeof text === 'string' ? (normalizeRuleMessage(text) ?? fallback) : fallback
    } catch (error) {
      if (error instanceof EvaluationError) return fallback
      throw error
    }
  }
}

const MAX_MESSAGE_LENGTH = 5 * 1024

/** Trims the result of a `messageExpression`. Returns undefined if it is empty, multiline or too long. */
export function normalizeRuleMessage(text: string): string | undefined {
  const trimmed = text.trim()
  return trimmed === '' || trimmed.includes('\n') || trimmed.length > MAX_MESSAGE_LENGTH ? undefined : trimmed
}

const describeRule = ({ rule, message = '' }: Rule): string => (message === '' ? rule : message).trim()

/** Appends the rule's `fieldPath`, such as `.spec.name` or `.labels['a.b']`, to `path`. */
function resolveFieldPath(path: FieldPath, { fieldPath = '' }: Rule): FieldPath {
  const text = fieldPath.trim()
  return text === '' ? path : path.child(text.replace(/^\./, '').replaceAll(/\['([^']*)'\]/g, '[$1]'))
}

function createRuleError({ reason }: Rule, path: FieldPath, badValue: string, detail: string): FieldError {
  switch (reason) {
    case 'FieldValueForbidden':
      return forbidden(path, detail)
    case 'FieldValueRequired':
      return required(path, detail)
    case 'FieldValueDuplicate':
      return duplicate(path, badValue)
    default:
      return invalid(path, badValue, detail)
  }
}

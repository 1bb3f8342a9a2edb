// The CEL expressions of admission policies and webhooks, which are validated on write and evaluated for each
// request. Models apiserver/pkg/admission/plugin/cel and plugin/webhook/matchconditions.

import { isQualifiedName } from '../../api/formats/name-formats.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import { addErrors, duplicate, invalid, required } from '../../api/schema/field-errors.ts'
import { CostBudget, PER_CALL_COST_LIMIT } from '../cel/cost-budget.ts'
import { CompilationError, EvaluationError } from '../cel/errors.ts'
import type { Program } from '../cel/program.ts'
import { compile } from '../cel/program.ts'
import type { Type } from '../cel/types.ts'
import { formatType } from '../cel/types.ts'
import type { Value } from '../cel/values.ts'
import type { VariableResolver } from './variables.ts'

export type CelDeclarations = ReadonlyMap<string, Type>

/** Returns the compiled program, or an error message if compilation fails. */
export function tryCompile(text: string, declarations: CelDeclarations): Program | string {
  try {
    return compile(text, declarations)
  } catch (error) {
    if (error instanceof CompilationError) return `compilation failed: ${error.message}`
    throw error
  }
}

/** @param allowedTypes the allowed kinds of result type. An empty list allows every type. */
export function validateExpression(
  text: string,
  declarations: CelDeclarations,
  path: FieldPath,
  allowedTypes: readonly string[] = [],
): readonly FieldError[] {
  if (text.trim() === '') return [required(path, 'expression is not specified')]
  const program = tryCompile(text, declarations)
  if (typeof program === 'string') return [invalid(path, text, program)]
  const { type } = program
  if (allowedTypes.length === 0 || allowedTypes.includes(type.kind)) return []
  const types = allowedTypes.map((kind) => (kind === 'null' ? 'null_type' : kind))
  const expectedTypes = types.length === 1 ? types[0] : `one of [${types.join(' ')}]`
  return [invalid(path, text, `must evaluate to ${expectedTypes} but got ${formatType(type)}`)]
}

export interface MatchCondition {
  readonly name: string
  readonly expression: string
}

export function validateMatchConditions(
  conditions: readonly MatchCondition[],
  declarations: CelDeclarations,
  path: FieldPath,
): readonly FieldError[] {
  const errors: FieldError[] = []
  const seenNames = new Set<string>()
  for (const [i, { name = '', expression = '' }] of conditions.entries()) {
    const conditionPath = path.index(i)
    addErrors(
      errors,
      validateExpression(expression, declarations, conditionPath.child('expression'), ['bool']),
    )
    if (name === '') errors.push(required(conditionPath.child('name')))
    else if (seenNames.has(name)) errors.push(duplicate(conditionPath.child('name'), name))
    else
      for (const message of isQualifiedName(name))
        errors.push(invalid(conditionPath.child('name'), name, message))
    seenNames.add(name)
  }
  return errors
}

/** Returns the value of an expression, or its compilation or evaluation error. */
export function evaluateExpression(
  program: Program | string,
  text: string,
  variables: VariableResolver,
): { readonly value: Value } | { readonly error: string } {
  if (typeof program === 'string') return { error: program }
  try {
    return { value: program.run(variables, new CostBudget(PER_CALL_COST_LIMIT)) }
  } catch (error) {
    if (!(error instanceof EvaluationError)) throw error
    return { error: `expression '${text}' resulted in error: ${error.message}` }
  }
}

/**
 * Returns false if any condition is false. Otherwise, returns the combined evaluation errors, or true if
 * there are none.
 */
export function evaluateMatchConditions(
  conditions: readonly { readonly expression: string; readonly program: Program | string }[],
  variables: VariableResolver,
): boolean | { readonly error: string } {
  const errors: string[] = []
  for (const { expression, program } of conditions) {
    const result = evaluateExpression(program, expression, variables)
    if ('error' in result) errors.push(result.error)
    else if (result.value !== true) return false
  }
  if (errors.length === 0) return true
  return { error: errors.length === 1 ? (errors[0] ?? '') : `[${errors.join(', ')}]` }
}

// Evaluates a CEL expression. As in cel-go's interpreter, an error in an operand of `&&` or `||` is ignored
// if another operand determines the result.
import { isTypeName, toQualifiedName } from './checker.ts'
import type { CostBudget } from './cost-budget.ts'
import { CostError, EvaluationError } from './errors.ts'
import type { Comprehension, Expression, ListElement } from './expression.ts'
import { overloadsOf } from './functions/index.ts'
import { sortByKeys } from './functions/lists.ts'
import { fail, getMapValue } from './functions/operators.ts'
import type { Type } from './types.ts'
import type { Value } from './values.ts'
import { List, MapValue, Optional, runtimeTypeName, TypeValue } from './values.ts'

/** Returns a variable's value, or undefined if it isn't defined. */
export type VariableLookup = (name: string) => Value | undefined

/** Matches function names such as `_+_` and `_<=_`. */
const INFIX_OPERATOR = /^_[^a-z]*_$/
const NO_OVERLOAD = 'no such overload'
const LIST_CREATE_COST = 10
const MAP_CREATE_COST = 30

export function evaluate(expression: Expression, lookup: VariableLookup, budget: CostBudget): Value {
  const run = (node: Expression): Value => evaluate(node, lookup, budget)
  switch (expression.kind) {
    case 'constant':
      return expression.value
    case 'name': {
      budget.spend(1)
      const value = lookup(expression.name)
      if (value !== undefined) return value
      if (isTypeName(expression.name)) return new TypeValue(expression.name)
      return fail(`no such attribute(s): ${expression.name}`)
    }
    case 'member': {
      const qualifiedName = toQualifiedName(expression) ?? ''
      if (isTypeName(qualifiedName)) return new TypeValue(qualifiedName)
      return selectField(run(expression.operand), expression.name, expression.optional)
    }
    case 'has': {
      const operand = run(expression.operand)
      const map = operand instanceof Optional ? operand.value : operand
      if (map === undefined) return false
      return map instanceof MapValue ? map.has(expression.name) : fail(`no such key: ${expression.name}`)
    }
    case 'call': {
      const { name, target, args } = expression
      const values = (target === null ? args : [target, ...args]).map(run)
      return callFunction(name, target !== null, values, budget)
    }
    case 'logic':
      return evaluateLogical(expression.operands, expression.operator === '||', run)
    case 'choice': {
      const condition = run(expression.condition)
      if (typeof condition !== 'boolean') return fail(NO_OVERLOAD)
      return run(condition ? expression.consequent : expression.alternate)
    }
    case 'list':
      budget.spend(LIST_CREATE_COST)
      return new List(expression.items.flatMap((item) => evaluateItem(item, run)))
    case 'map': {
      budget.spend(MAP_CREATE_COST)
      return MapValue.of(
        expression.entries.flatMap((entry) => {
          const key = run(entry.key)
          return evaluateItem(entry, run).map((value) => [key, value] as const)
        }),
      )
    }
    case 'loop':
      return evaluateComprehension(expression, lookup, budget)
    case 'with-content': {
      // `with-content` is the `optMap` macro, or `optFlatMap` if `flat` is set.
      const optional = run(expression.operand)
      if (!(optional instanceof Optional)) return fail(NO_OVERLOAD)
      const { value } = optional
      if (value === undefined) return optional
      const innerLookup: VariableLookup = (name) => (name === expression.name ? value : lookup(name))
      const result = evaluate(expression.body, innerLookup, budget)
      return expression.flat ? result : new Optional(result)
    }
  }
}

/** Returns the item's value in an array, which is empty for an empty optional. */
function evaluateItem({ value, optional }: ListElement, run: (node: Expression) => Value): readonly Value[] {
  const result = run(value)
  if (!optional) return [result]
  if (!(result instanceof Optional))
    return fail('cannot initialize optional list element from non-optional value')
  return result.value === undefined ? [] : [result.value]
}

function selectField(operand: Value, name: string, optional: boolean): Value {
  if (operand instanceof Optional)
    return operand.value === undefined ? operand : selectField(operand.value, name, true)
  if (optional) return new Optional(operand instanceof MapValue ? operand.get(name) : undefined)
  return operand instanceof MapValue ? getMapValue(operand, name) : fail(`no such key: ${name}`)
}

function callFunction(name: string, isMember: boolean, args: readonly Value[], budget: CostBudget): Value {
  budget.spend(1)
  // Dispatch on runtime types. Type parameters match any value, so equality works across types.
  for (const overload of overloadsOf(name)) {
    const { paramTypes } = overload
    if (overload.isMember !== isMember || paramTypes.length !== args.length) continue
    if (paramTypes.every((type, index) => isOfType(args[index] ?? null, type)))
      return overload.run(args, budget)
  }
  // `or` and `orValue` return a non-optional receiver unchanged.
  if (isMember && (name === 'orValue' || name === 'or')) return args[0] ?? null
  // If an operator supports the type of its first operand, the error message omits the operator's name.
  const matchesFirstOperand =
    INFIX_OPERATOR.test(name) &&
    overloadsOf(name).some(
      ({ paramTypes: [first] }) => first !== undefined && isOfType(args[0] ?? null, first),
    )
  return fail(matchesFirstOperand ? NO_OVERLOAD : `${NO_OVERLOAD}: ${name}`)
}

const RUNTIME_TYPE_NAMES: Readonly<Record<string, string>> = {
  null: 'null_type',
  optional: 'optional_type',
  timestamp: 'google.protobuf.Timestamp',
  duration: 'google.protobuf.Duration',
  object: 'map',
}

/**
 * Checks a value's runtime type, ignoring the element types of lists and maps. `dyn` and type parameters
 * (`letter`) match any value.
 */
function isOfType(value: Value, type: Type): boolean {
  if (type.kind === 'letter' || type.kind === 'dyn') return true
  const name = runtimeTypeName(value)
  return name === (type.kind === 'named' ? type.name : (RUNTIME_TYPE_NAMES[type.kind] ?? type.kind))
}

/** @param shortCircuitValue true for `||` and false for `&&` */
function evaluateLogical(
  parts: readonly Expression[],
  shortCircuitValue: boolean,
  run: (node: Expression) => Value,
): boolean {
  let failure: EvaluationError | null = null
  for (const part of parts) {
    const value = catchEvaluationError(() => run(part))
    if (value === shortCircuitValue) return shortCircuitValue
    if (value instanceof EvaluationError) failure ??= value
    else if (typeof value !== 'boolean') failure ??= new EvaluationError(NO_OVERLOAD)
  }
  if (failure !== null) throw failure
  return !shortCircuitValue
}

function catchEvaluationError(run: () => Value): Value | EvaluationError {
  try {
    return run()
  } catch (error) {
    if (error instanceof EvaluationError && !(error instanceof CostError)) return error
    throw error
  }
}

type Iteration = readonly [item: Value, run: (body: Expression) => Value]

/**
 * For each iteration, yields the value of the first loop variable and a function that evaluates expressions
 * in that iteration's scope.
 */
function* iterateRange(
  { range, variables }: Comprehension,
  lookup: VariableLookup,
  budget: CostBudget,
): Generator<Iteration> {
  const collection = evaluate(range, lookup, budget)
  const [first, second] = variables
  if (!(collection instanceof List) && !(collection instanceof MapValue))
    return fail(`unsupported comprehension range type: ${runtimeTypeName(collection)}`)
  const keys =
    collection instanceof List ? collection.items.map((_item, index) => BigInt(index)) : collection.keys
  for (const [index, key] of keys.entries()) {
    budget.spend(1)
    const item =
      collection instanceof List ? (collection.items[index] ?? null) : (collection.get(key) ?? null)
    const singleVariableValue = collection instanceof List ? item : key
    const innerLookup: VariableLookup = (name) => {
      if (name === first) return second === undefined ? singleVariableValue : key
      return name === second ? item : lookup(name)
    }
    yield [second === undefined ? singleVariableValue : key, (body) => evaluate(body, innerLookup, budget)]
  }
}

function expectBoolean(value: Value): boolean {
  return typeof value === 'boolean' ? value : fail(NO_OVERLOAD)
}

function evaluateComprehension(expression: Comprehension, lookup: VariableLookup, budget: CostBudget): Value {
  const { body, filter } = expression
  const iterations = iterateRange(expression, lookup, budget)
  switch (expression.macro) {
    case 'all':
    case 'exists': {
      const shortCircuitValue = expression.macro === 'exists'
      let failure: EvaluationError | null = null
      for (const [, run] of iterations) {
        const value = catchEvaluationError(() => expectBoolean(run(body)))
        if (value === shortCircuitValue) return shortCircuitValue
        if (value instanceof EvaluationError) failure ??= value
      }
      if (failure !== null) throw failure
      return !shortCircuitValue
    }
    case 'existsOne': {
      let count = 0
      for (const [, run] of iterations) if (expectBoolean(run(body))) count++
      return count === 1
    }
    case 'filter': {
      const matches: Value[] = []
      for (const [item, run] of iterations) if (expectBoolean(run(body))) matches.push(item)
      return new List(matches)
    }
    case 'sortBy': {
      const items: Value[] = []
      const keys: Value[] = []
      for (const [item, run] of iterations) {
        items.push(item)
        keys.push(run(body))
      }
      return sortByKeys(new List(items), keys, budget)
    }
    case 'map':
    case 'transformList': {
      const items: Value[] = []
      for (const [, run] of iterations)
        if (filter === null || expectBoolean(run(filter))) items.push(run(body))
      return new List(items)
    }
    case 'transformMap':
    case 'transformMapEntry': {
      const pairs: (readonly [Value, Value])[] = []
      for (const [key, run] of iterations) {
        if (filter !== null && !expectBoolean(run(filter))) continue
        const value = run(body)
        if (expression.macro === 'transformMap') pairs.push([key, value])
        else if (value instanceof MapValue)
          for (const name of value.keys) pairs.push([name, value.get(name) ?? null])
        else return fail(NO_OVERLOAD)
      }
      return MapValue.of(pairs)
    }
  }
}

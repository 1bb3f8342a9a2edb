// Evaluates a parsed JSONPath expression. Models client-go/util/jsonpath.

import type { Json } from '../../../simulator/json.ts'
import { isJsonArray, isJsonObject } from '../../../simulator/json.ts'
import { formatGoValue } from '../formats/go-value.ts'
import type { Step } from './parser.ts'
import { TemplateError } from './template-error.ts'

/** The cost of visiting one value. Costs are measured in characters of output. */
const VISIT_COST = 16

/** Charges work, measured in characters, against a budget. Throws when the budget is exceeded. */
export type ChargeCost = (characters: number) => void

/**
 * Returns the values that the steps select.
 * @throws `TemplateError` if a step cannot be applied
 */
export function evaluateJsonPath(
  steps: readonly Step[],
  roots: readonly Json[],
  chargeCost: ChargeCost,
): readonly Json[] {
  let values = roots
  for (const step of steps) {
    const results: Json[] = []
    // The parser emits a `fail` step for an error that is only reported during evaluation.
    if (step.step === 'fail') throw new TemplateError(step.message)
    if (step.step === 'value') results.push(step.value)
    else if (step.step === 'union')
      for (const part of step.parts) append(results, evaluateJsonPath(part, values, chargeCost))
    else for (const value of values) applyStep(step, value, results, chargeCost)
    // A path such as `..a..a..a` selects the same values repeatedly, so the results can grow exponentially.
    chargeCost(1 + VISIT_COST * results.length)
    values = results
  }
  return values
}

/** Avoids `push(...values)`, which can exceed the engine's argument limit. */
function append(results: Json[], values: readonly Json[]): void {
  for (const value of values) results.push(value)
}

function applyStep(
  step: Exclude<Step, { step: 'value' | 'union' | 'fail' }>,
  value: Json,
  results: Json[],
  chargeCost: ChargeCost,
): void {
  if (value === null) return
  switch (step.step) {
    case 'field': {
      const member = isJsonObject(value) && Object.hasOwn(value, step.name) ? value[step.name] : undefined
      if (member !== undefined) results.push(member)
      return
    }
    case 'members':
      if (typeof value === 'object') append(results, Object.values(value))
      return
    case 'descend':
      descend(value, results, chargeCost)
      return
    case 'slice':
      if (!isJsonArray(value)) throw new TemplateError(`${getGoTypeName(value)} is not array or slice`)
      append(results, applySlice(step, value))
      return
    case 'filter':
      if (!isJsonArray(value))
        throw new TemplateError(`${formatGoValue(value)} is not array or slice and cannot be filtered`)
      for (const item of value) if (matchesFilter(step, item, chargeCost)) results.push(item)
  }
}

function getGoTypeName(value: Json): string {
  if (typeof value === 'object') return 'map[string]interface {}'
  if (typeof value === 'number') return 'int64'
  return typeof value === 'boolean' ? 'bool' : 'string'
}

function applySlice(step: Extract<Step, { step: 'slice' }>, list: readonly Json[]): readonly Json[] {
  const { length } = list
  const outOfBounds = (index: number): TemplateError =>
    new TemplateError(`array index out of bounds: index ${index}, length ${length}`)
  let from = step.from ?? 0
  let to = step.isSingleIndex ? from + 1 : (step.to ?? length)
  if (from < 0) from += length
  // The single index `[-1]` has `to` 0, which then means the end of the list.
  if (to < 0 || (to === 0 && step.isSingleIndex)) to += length
  if (from === to) return []
  if (from >= length || from < 0) throw outOfBounds(from)
  if (to > length || to < 0) throw outOfBounds(to - 1)
  if (from > to) throw new TemplateError(`starting index ${from} is greater than ending index ${to}`)
  const stride = step.stride ?? 1
  if (stride <= 0) throw new TemplateError('step must be > 0')
  return list.slice(from, to).filter((_item, i) => i % stride === 0)
}

/** Recursive descent: collects every non-empty object or array in `value`, including `value` itself. */
function descend(value: Json, results: Json[], chargeCost: ChargeCost): void {
  chargeCost(VISIT_COST)
  if (value === null || typeof value !== 'object') return
  const members = Object.values(value)
  if (members.length === 0) return
  results.push(value)
  for (const member of members) descend(member, results, chargeCost)
}

function matchesFilter(
  { left, operator, right }: Extract<Step, { step: 'filter' }>,
  item: Json,
  chargeCost: ChargeCost,
): boolean {
  const leftValues = evaluateJsonPath(left, [item], chargeCost)
  if (operator === 'exists') return leftValues.length > 0
  const rightValues = evaluateJsonPath(right, [item], chargeCost)
  if (leftValues.length > 1 || rightValues.length > 1)
    throw new TemplateError('can only compare one element at a time')
  const [a, b] = [leftValues[0], rightValues[0]]
  if (a === undefined || b === undefined) return false
  if (a === null || b === null || typeof a === 'object' || typeof b === 'object')
    throw new TemplateError('invalid type for comparison')
  if (typeof a !== typeof b) throw new TemplateError('incompatible types for comparison')
  switch (operator) {
    case '==':
      return a === b
    case '!=':
      return a !== b
    case '<':
      return a < b
    case '<=':
      return a <= b
    case '>':
      return a > b
    case '>=':
      return a >= b
    default:
      throw new TemplateError(`unrecognized filter operator ${operator}`)
  }
}

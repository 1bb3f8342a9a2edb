// Validates a Job's `podFailurePolicy` and `successPolicy`. Models validatePodFailurePolicy and
// validateSuccessPolicy of kubernetes/pkg/apis/batch/validation.

import { validateRanges } from '../../api/formats/index-ranges.ts'
import { isQualifiedName } from '../../api/formats/name-formats.ts'
import type { JobSpec } from '../../api/groups/batch.ts'
import type { FieldError, FieldPath } from '../../api/schema/field-errors.ts'
import {
  addErrors,
  addInvalid,
  duplicate,
  invalid,
  notSupported,
  required,
  tooMany,
  validateNonnegativeField,
} from '../../api/schema/field-errors.ts'

type FailureRule = NonNullable<JobSpec['podFailurePolicy']>['rules'][number]
type ExitCodes = NonNullable<FailureRule['onExitCodes']>
type PodConditions = NonNullable<FailureRule['onPodConditions']>
type SuccessPolicy = NonNullable<JobSpec['successPolicy']>

const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore']
const OPERATORS = ['In', 'NotIn']
const STATUSES = ['False', 'True', 'Unknown']
const [MAX_RULES, MAX_EXIT_CODES] = [20, 255]

/** Unlike other enum checks, this also lists the valid values in the error for a missing value. */
function validateEnum(value: string | undefined, choices: readonly string[], path: FieldPath): FieldError[] {
  if (value === undefined || value === '')
    return [required(path, `valid values: [${choices.map((option) => JSON.stringify(option)).join(' ')}]`)]
  return choices.includes(value) ? [] : [notSupported(path, value, choices)]
}

export function validateFailurePolicy(spec: JobSpec, path: FieldPath): FieldError[] {
  const { rules } = spec.podFailurePolicy ?? {}
  if (rules === undefined) return []
  const errors: FieldError[] = []
  const rulesPath = path.child('rules')
  if (rules.length > MAX_RULES) errors.push(tooMany(rulesPath, rules.length, MAX_RULES))
  const { containers = [], initContainers = [] } = spec.template.spec ?? {}
  const containerNames = [...containers, ...initContainers].map(({ name }) => name)
  for (const [index, rule] of rules.entries())
    addErrors(errors, validateRule(spec, rule, containerNames, rulesPath.index(index)))
  return errors
}

function validateRule(
  { backoffLimitPerIndex }: JobSpec,
  { action, onExitCodes, onPodConditions = [] }: FailureRule,
  containerNames: readonly string[],
  path: FieldPath,
): FieldError[] {
  const errors = validateEnum(action, ACTIONS, path.child('action'))
  if (action === 'FailIndex' && backoffLimitPerIndex === undefined)
    errors.push(invalid(path.child('action'), action, 'requires the backoffLimitPerIndex to be set'))
  if (onExitCodes !== undefined)
    addErrors(errors, validateExitCodes(onExitCodes, containerNames, path.child('onExitCodes')))
  addErrors(errors, validateConditions(onPodConditions, path.child('onPodConditions')))
  const hasPodConditions = onPodConditions.length > 0
  const hasBothOrNeither = (onExitCodes !== undefined) === hasPodConditions
  if (hasBothOrNeither) {
    const detail =
      onExitCodes === undefined
        ? 'specifying one of OnExitCodes and OnPodConditions is required'
        : 'specifying both OnExitCodes and OnPodConditions is not supported'
    errors.push({ type: 'FieldValueInvalid', field: path.toString(), body: `Invalid value: ${detail}` })
  }
  return errors
}

function validateConditions(patterns: PodConditions, path: FieldPath): FieldError[] {
  const errors = patterns.length > MAX_RULES ? [tooMany(path, patterns.length, MAX_RULES)] : []
  for (const [index, { type, status }] of patterns.entries()) {
    const fieldPath = path.index(index)
    addInvalid(errors, fieldPath.child('type'), type, isQualifiedName(type ?? ''))
    addErrors(errors, validateEnum(status, STATUSES, fieldPath.child('status')))
  }
  return errors
}

function validateExitCodes(
  { operator, containerName, values = [] }: ExitCodes,
  containerNames: readonly string[],
  path: FieldPath,
): FieldError[] {
  const errors = validateEnum(operator, OPERATORS, path.child('operator'))
  if (containerName !== undefined && !containerNames.includes(containerName)) {
    const detail = 'must be one of the container or initContainer names in the pod template'
    errors.push(invalid(path.child('containerName'), containerName, detail))
  }
  const valuesPath = path.child('values')
  if (values.length === 0) errors.push(invalid(valuesPath, values, 'at least one value is required'))
  if (values.length > MAX_EXIT_CODES) errors.push(tooMany(valuesPath, values.length, MAX_EXIT_CODES))
  for (const [index, value] of values.entries()) {
    if (operator === 'In' && value === 0)
      errors.push(invalid(valuesPath.index(index), value, 'must not be 0 for the In operator'))
    if (values.indexOf(value) < index) errors.push(duplicate(valuesPath.index(index), value))
  }
  if (values.some((value, index) => index > 0 && (values[index - 1] ?? value) > value))
    errors.push(invalid(valuesPath, values, 'must be ordered'))
  return errors
}

export function validateSuccessPolicy(
  { rules = [] }: SuccessPolicy,
  completions: number,
  path: FieldPath,
): FieldError[] {
  const errors: FieldError[] = []
  const rulesPath = path.child('rules')
  if (rules.length === 0)
    errors.push(
      required(rulesPath, 'at least one rules must be specified when the successPolicy is specified'),
    )
  if (rules.length > MAX_RULES) errors.push(tooMany(rulesPath, rules.length, MAX_RULES))
  for (const [index, rule] of rules.entries())
    addErrors(errors, validateSuccessRule(rule, completions, rulesPath.index(index)))
  return errors
}

function validateSuccessRule(
  { succeededCount: count, succeededIndexes: indexes }: SuccessPolicy['rules'][number],
  completions: number,
  path: FieldPath,
): FieldError[] {
  if (count === undefined && indexes === undefined)
    return [required(path, 'at least one of succeededCount or succeededIndexes must be specified')]
  const indexCount = validateRanges(indexes ?? '', completions)
  const errors: FieldError[] = []
  if (typeof indexCount !== 'number')
    errors.push(
      invalid(path.child('succeededIndexes'), indexes, `error parsing succeededIndexes: ${indexCount.error}`),
    )
  const countPath = path.child('succeededCount')
  addErrors(errors, validateNonnegativeField(count, countPath))
  const checkMax = (max: number, description: string): void => {
    if (count !== undefined && count > max)
      errors.push(
        invalid(countPath, count, `must be less than or equal to ${max} (the number of ${description})`),
      )
  }
  checkMax(completions, 'specified completions')
  if (indexes !== undefined)
    checkMax(
      typeof indexCount === 'number' ? indexCount : 0,
      'indexes in the specified succeededIndexes field',
    )
  return errors
}

// Validates Job status updates: conditions must be consistent, terminal ones can't be removed, and the
// counters of finished Pods can't decrease. Models part of ValidateJobStatusUpdate in
// kubernetes/pkg/apis/batch/validation. Omitted checks include those of the index lists,
// `uncountedTerminatedPods`, `ready` against `active`, and the order and immutability of the timestamps.
import { isConditionTrue } from '../../api/conditions.ts'
import type { Job } from '../../api/groups/batch.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, invalid, required, validateNonnegativeField } from '../../api/schema/field-errors.ts'
import { STATUS } from '../strategy/kind-definition.ts'

const COUNTS = ['active', 'succeeded', 'failed', 'ready', 'terminating'] as const
const TERMINAL_CONDITIONS = ['Failed', 'Complete', 'FailureTarget', 'SuccessCriteriaMet']
const EXCLUSIVE_CONDITIONS = [
  ['Complete', 'Failed'],
  ['Complete', 'FailureTarget'],
  ['SuccessCriteriaMet', 'Failed'],
  ['SuccessCriteriaMet', 'FailureTarget'],
] as const
const CONDITION_PREREQUISITES = [
  ['Failed', 'FailureTarget'],
  ['Complete', 'SuccessCriteriaMet'],
] as const

export function validateJobStatusUpdate(job: Job, old: Job): FieldError[] {
  const { spec, status } = job
  const errors: FieldError[] = []
  const hasCondition = (type: string, { status: { conditions } }: Job = job): boolean =>
    isConditionTrue(conditions, type)
  const addError = (field: keyof Job['status'], value: unknown, detail: string): void => {
    errors.push(invalid(STATUS.child(field), value, detail))
  }
  const addConditionsError = (detail: string): void => {
    const body = `Invalid value: ${detail}`
    errors.push({ type: 'FieldValueInvalid', field: STATUS.child('conditions').toString(), body })
  }
  for (const field of COUNTS) addErrors(errors, validateNonnegativeField(status[field], STATUS.child(field)))
  for (const [first, second] of EXCLUSIVE_CONDITIONS)
    if (hasCondition(first) && hasCondition(second))
      addConditionsError(`cannot set ${first}=True and ${second}=true conditions`)
  for (const [terminal, prerequisite] of CONDITION_PREREQUISITES)
    if (hasCondition(terminal) && !hasCondition(prerequisite))
      addConditionsError(`cannot set ${terminal}=True condition without the ${prerequisite}=true condition`)
  for (const type of TERMINAL_CONDITIONS)
    if (hasCondition(type, old) && !hasCondition(type))
      addConditionsError(`cannot disable the terminal ${type}=True condition`)
  const { active = 0, terminating = 0, failed = 0, succeeded = 0, completionTime } = status
  if (hasCondition('Complete') || hasCondition('Failed')) {
    if (active > 0) addError('active', active, 'active>0 is invalid for finished job')
    if (terminating > 0) addError('terminating', terminating, 'terminating>0 is invalid for finished job')
    if (status.startTime === undefined)
      errors.push(required(STATUS.child('startTime'), 'startTime is required for finished job'))
  }
  if (hasCondition('Complete') && completionTime === undefined)
    errors.push(required(STATUS.child('completionTime'), 'completionTime is required for Complete jobs'))
  if (!hasCondition('Complete') && completionTime !== undefined)
    addError(
      'completionTime',
      completionTime,
      'cannot set completionTime when there is no Complete=True condition',
    )
  if (failed < (old.status.failed ?? 0)) addError('failed', failed, 'cannot decrease the failed counter')
  const isElasticIndexedJob = spec.completionMode === 'Indexed' && spec.completions === spec.parallelism
  if (!isElasticIndexedJob && succeeded < (old.status.succeeded ?? 0))
    addError('succeeded', succeeded, 'cannot decrease the succeeded counter')
  return errors
}

// Validates CronJobs. Models kubernetes/pkg/apis/batch/validation.

import { parseSchedule } from '../../../api/cron/schedule.ts'
import { findTimeZone } from '../../../api/cron/time-zone.ts'
import type { CronJob, CronJobSpec } from '../../../api/groups/batch.ts'
import type { FieldError } from '../../../api/schema/field-errors.ts'
import {
  addErrors,
  invalid,
  notSupported,
  required,
  validateNonnegativeField,
} from '../../../api/schema/field-errors.ts'
import { validateJobTemplate } from '../../job-spec/validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'
import { METADATA, SPEC } from '../../strategy/kind-definition.ts'

export const cronJobValidation: Partial<KindValidation<CronJob>> = {
  validate: (cronJob) => {
    const { name } = cronJob.metadata
    const errors = validateSpec(cronJob.spec)
    // A Job's name is the CronJob's name plus the scheduled time in minutes, and must fit in 63 characters.
    if (name.length > 52)
      errors.push(invalid(METADATA.child('name'), name, 'must be no more than 52 characters'))
    return errors
  },
  validateUpdate: ({ spec }) => validateSpec(spec),
}

const NON_NEGATIVE_FIELDS = [
  'startingDeadlineSeconds',
  'successfulJobsHistoryLimit',
  'failedJobsHistoryLimit',
] as const
const CONCURRENCY_POLICIES = ['Allow', 'Forbid', 'Replace']

function validateSpec(spec: CronJobSpec): FieldError[] {
  const errors = validateSchedule(spec.schedule)
  addErrors(errors, validateTimeZone(spec.timeZone))
  for (const field of NON_NEGATIVE_FIELDS)
    addErrors(errors, validateNonnegativeField(spec[field], SPEC.child(field)))
  const { concurrencyPolicy = '', jobTemplate } = spec
  if (!CONCURRENCY_POLICIES.includes(concurrencyPolicy))
    errors.push(notSupported(SPEC.child('concurrencyPolicy'), concurrencyPolicy, CONCURRENCY_POLICIES))
  const path = SPEC.child('jobTemplate', 'spec')
  addErrors(errors, validateJobTemplate(jobTemplate.spec, path))
  const { selector, manualSelector } = jobTemplate.spec
  if (selector !== undefined)
    errors.push(invalid(path.child('selector'), selector, '`selector` will be auto-generated'))
  if (manualSelector === true)
    errors.push(notSupported(path.child('manualSelector'), manualSelector, ['nil', 'false']))
  return errors
}

function validateSchedule(schedule: string | undefined): FieldError[] {
  const path = SPEC.child('schedule')
  if (schedule === undefined || schedule === '') return [required(path)]
  if (schedule.includes('TZ'))
    return [invalid(path, schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead')]
  const parsed = parseSchedule(schedule)
  return 'error' in parsed ? [invalid(path, schedule, parsed.error)] : []
}

function validateTimeZone(zone: string | undefined): FieldError[] {
  if (zone === undefined) return []
  const path = SPEC.child('timeZone')
  if (zone === '') return [invalid(path, zone, 'timeZone must be nil or non-empty string')]
  if (zone.toLowerCase() === 'local') {
    const detail = 'timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'
    return [invalid(path, zone, detail)]
  }
  return findTimeZone(zone) === undefined ? [invalid(path, zone, `unknown time zone ${zone}`)] : []
}

// CronJob. Models kubernetes/pkg/registry/batch/cronjob, its validation and its printer.

import type * as batchV1 from 'kubernetes-types/batch/v1'
import { extended, semanticEqual } from '../../../kernel/json.ts'
import { parseSchedule } from '../../api/cron/schedule.ts'
import { timeZone } from '../../api/cron/time-zone.ts'
import type { Immutable, ObjectMeta, Stored } from '../../api/objects.ts'
import { resourceRef } from '../../api/resources.ts'
import type { FieldError } from '../../api/schema/field-errors.ts'
import { addErrors, invalid, isNonNegative, notSupported, required } from '../../api/schema/field-errors.ts'
import { defaultJobTemplate, validateJobTemplate } from '../job-spec/index.ts'
import type { JobSpec } from '../job-spec/types.ts'
import { nameWarnings, templateWarnings } from '../pod-spec/warnings.ts'
import { change, fill } from '../strategy/fill.ts'
import { bumpGeneration, defineKind, METADATA, SPEC, withMeta } from '../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  integer,
  NAME_COLUMN,
  orNone,
  selectorText,
  sinceTime,
  text,
  wide,
} from './shared/columns.ts'

export interface CronJobSpec extends Omit<Immutable<batchV1.CronJobSpec>, 'jobTemplate'> {
  readonly jobTemplate: { readonly metadata?: Partial<ObjectMeta>; readonly spec: JobSpec }
}
export type CronJobStatus = Immutable<batchV1.CronJobStatus>
export interface CronJob extends Stored<'batch/v1', 'CronJob'> {
  readonly spec: CronJobSpec
  readonly status: CronJobStatus
}

export const CRON_JOBS = resourceRef<CronJob>('batch', 'cronjobs', 'CronJob')

export const cronJobKind = defineKind(CRON_JOBS, {
  shortNames: ['cj'],
  categories: ['all'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    text('Schedule'),
    text('Timezone'),
    text('Suspend'),
    integer('Active'),
    text('Last Schedule'),
    AGE_COLUMN,
    wide('Containers'),
    wide('Images'),
    wide('Selector'),
  ],
  note: ({ spec }) => spec.schedule,
  applyDefaults: (cronJob) => change(cronJob, 'spec', defaultSpec(cronJob.spec ?? {})),
  prepareForCreate: (cronJob) => ({ ...withMeta(cronJob, { generation: 1 }), status: {} }),
  prepareForUpdate: (cronJob, old) => {
    const changed = !semanticEqual(cronJob.spec, old.spec)
    return { ...bumpGeneration(cronJob, old, changed), status: old.status }
  },
  prepareForStatusUpdate: (cronJob, old) =>
    extended(cronJob, { spec: old.spec, status: cronJob.status ?? {} }),
  validate: (cronJob) => {
    const { name } = cronJob.metadata
    const errors = validateSpec(cronJob.spec)
    // Its Jobs have its name and the minute of their start.
    if (name.length > 52)
      errors.push(invalid(METADATA.child('name'), name, 'must be no more than 52 characters'))
    return errors
  },
  warnings: (cronJob, old) => [
    ...(old === undefined ? nameWarnings(cronJob.metadata) : []),
    ...templateWarnings(
      cronJob,
      old,
      cronJob.spec.jobTemplate.spec.template,
      SPEC.child('jobTemplate', 'spec', 'template'),
    ),
  ],
  validateUpdate: ({ spec }) => validateSpec(spec),
  row: (cronJob, now) => {
    const { metadata, spec, status } = cronJob
    const { template, selector } = spec.jobTemplate.spec
    return [
      metadata.name,
      spec.schedule,
      orNone(spec.timeZone),
      spec.suspend === true ? 'True' : 'False',
      (status.active ?? []).length,
      status.lastScheduleTime === undefined ? '<none>' : sinceTime(status.lastScheduleTime, now),
      ageOf(cronJob, now),
      containerNames(template),
      containerImages(template),
      selectorText(selector),
    ]
  },
})

function defaultSpec(given: CronJobSpec): CronJobSpec {
  const spec = fill(given, {
    concurrencyPolicy: 'Allow',
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  })
  const { jobTemplate = { spec: { template: {} } } } = spec
  const job = defaultJobTemplate(jobTemplate.spec ?? { template: {} })
  // Go writes the metadata of both templates even if it is empty.
  const complete = change(job, 'template', fill(job.template, { metadata: {} }))
  return change(spec, 'jobTemplate', change(fill(jobTemplate, { metadata: {} }), 'spec', complete))
}

const AMOUNTS = ['startingDeadlineSeconds', 'successfulJobsHistoryLimit', 'failedJobsHistoryLimit'] as const
const POLICIES = ['Allow', 'Forbid', 'Replace']

function validateSpec(spec: CronJobSpec): FieldError[] {
  const errors = validateSchedule(spec.schedule)
  addErrors(errors, validateTimeZone(spec.timeZone))
  for (const field of AMOUNTS) addErrors(errors, isNonNegative(spec[field], SPEC.child(field)))
  const { concurrencyPolicy = '', jobTemplate } = spec
  if (!POLICIES.includes(concurrencyPolicy))
    errors.push(notSupported(SPEC.child('concurrencyPolicy'), concurrencyPolicy, POLICIES))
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
  return timeZone(zone) === undefined ? [invalid(path, zone, `unknown time zone ${zone}`)] : []
}

// CronJob. Models kubernetes/pkg/registry/batch/cronjob and its printer.

import { shallowMerge } from '../../../../simulator/json.ts'
import type { CronJobSpec } from '../../../api/groups/batch.ts'
import { CRON_JOBS } from '../../../api/groups/batch.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { defaultJobTemplate } from '../../job-spec/index.ts'
import { nameWarnings, templateWarnings } from '../../pod-spec/warnings.ts'
import { fillDefaults, withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, SPEC, withMeta } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  formatSelectorCell,
  formatTimeSince,
  integerColumn,
  NAME_COLUMN,
  orNone,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'

export const cronJobKind = defineKind(CRON_JOBS, {
  shortNames: ['cj'],
  categories: ['all'],
  subresources: ['status'],
  columns: [
    NAME_COLUMN,
    textColumn('Schedule'),
    textColumn('Timezone'),
    textColumn('Suspend'),
    integerColumn('Active'),
    textColumn('Last Schedule'),
    AGE_COLUMN,
    wideColumn('Containers'),
    wideColumn('Images'),
    wideColumn('Selector'),
  ],
  note: ({ spec }) => spec.schedule,
  applyDefaults: (cronJob) => withField(cronJob, 'spec', defaultSpec(cronJob.spec ?? {})),
  prepareForCreate: (cronJob) => ({ ...withMeta(cronJob, { generation: 1 }), status: {} }),
  prepareForUpdate: (cronJob, old) => {
    const changed = !hasSameSpec(cronJob, old)
    return { ...bumpGeneration(cronJob, old, changed), status: old.status }
  },
  prepareForStatusUpdate: (cronJob, old) =>
    shallowMerge(cronJob, { spec: old.spec, status: cronJob.status ?? {} }),
  hasLazyValidation: true,
  warnings: (cronJob, old) => [
    ...(old === undefined ? nameWarnings(cronJob.metadata) : []),
    ...templateWarnings(
      cronJob,
      old,
      cronJob.spec.jobTemplate.spec.template,
      SPEC.child('jobTemplate', 'spec', 'template'),
    ),
  ],
  row: (cronJob, now) => {
    const { metadata, spec, status } = cronJob
    const { template, selector } = spec.jobTemplate.spec
    return [
      metadata.name,
      spec.schedule,
      orNone(spec.timeZone),
      spec.suspend === true ? 'True' : 'False',
      (status.active ?? []).length,
      status.lastScheduleTime === undefined ? '<none>' : formatTimeSince(status.lastScheduleTime, now),
      ageOf(cronJob, now),
      containerNames(template),
      containerImages(template),
      formatSelectorCell(selector),
    ]
  },
})

function defaultSpec(input: CronJobSpec): CronJobSpec {
  const spec = fillDefaults(input, {
    concurrencyPolicy: 'Allow',
    suspend: false,
    successfulJobsHistoryLimit: 3,
    failedJobsHistoryLimit: 1,
  })
  const { jobTemplate = { spec: { template: {} } } } = spec
  const jobSpec = defaultJobTemplate(jobTemplate.spec ?? { template: {} })
  // Go serializes the metadata of the Job template and the Pod template even if it is empty.
  const jobSpecWithMetadata = withField(jobSpec, 'template', fillDefaults(jobSpec.template, { metadata: {} }))
  return withField(
    spec,
    'jobTemplate',
    withField(fillDefaults(jobTemplate, { metadata: {} }), 'spec', jobSpecWithMetadata),
  )
}

// Job. Models kubernetes/pkg/registry/batch/job and its printer.

import { parseTime } from '../../../../linux/encodings/time.ts'
import { shallowMerge } from '../../../../simulator/json.ts'
import { isConditionTrue } from '../../../api/conditions.ts'
import { formatAge } from '../../../api/formats/duration.ts'
import type { Job } from '../../../api/groups/batch.ts'
import { JOBS } from '../../../api/groups/batch.ts'
import { hasSameSpec } from '../../../api/schema/typed-equality.ts'
import { defaultJobSpec, generateSelector } from '../../job-spec/index.ts'
import { workloadWarnings } from '../../pod-spec/warnings.ts'
import { withField } from '../../strategy/defaulting.ts'
import { bumpGeneration, defineKind, withMeta } from '../../strategy/kind-definition.ts'
import {
  AGE_COLUMN,
  ageOf,
  containerImages,
  containerNames,
  formatSelectorCell,
  NAME_COLUMN,
  textColumn,
  wideColumn,
} from '../shared/columns.ts'

export const jobKind = defineKind(JOBS, {
  categories: ['all'],
  subresources: ['status'],
  orphansByDefault: true,
  columns: [
    NAME_COLUMN,
    textColumn('Status'),
    textColumn('Completions'),
    textColumn('Duration'),
    AGE_COLUMN,
    wideColumn('Containers'),
    wideColumn('Images'),
    wideColumn('Selector'),
  ],
  progress: ({ spec, status }) => ({
    ready: status.succeeded ?? 0,
    desired: spec.completions ?? 1,
    runsToCompletion: true,
  }),
  applyDefaults: (job) => withField(job, 'spec', defaultJobSpec(job.spec ?? {})),
  prepareForCreate: (job) => ({ ...withMeta(generateSelector(job), { generation: 1 }), status: {} }),
  prepareForUpdate: (job, old) => {
    const changed = !hasSameSpec(job, old)
    return { ...bumpGeneration(job, old, changed), status: old.status }
  },
  prepareForStatusUpdate: (job, old) => shallowMerge(job, { spec: old.spec, status: job.status ?? {} }),
  hasLazyValidation: true,
  warnings: workloadWarnings,
  row: (job, now) => [
    job.metadata.name,
    formatStatus(job),
    formatCompletions(job),
    formatJobDuration(job, now),
    ageOf(job, now),
    containerNames(job.spec.template),
    containerImages(job.spec.template),
    formatSelectorCell(job.spec.selector),
  ],
})

function formatStatus({ metadata, status: { conditions } }: Job): string {
  const findTrueCondition = (...types: readonly string[]): string | undefined =>
    types.find((type) => isConditionTrue(conditions, type))
  const terminalCondition = findTrueCondition('Complete', 'Failed')
  if (terminalCondition !== undefined) return terminalCondition
  if (metadata.deletionTimestamp !== undefined) return 'Terminating'
  return findTrueCondition('Suspended', 'FailureTarget', 'SuccessCriteriaMet') ?? 'Running'
}

/**
 * Formats the Completions column. Without `completions`, `0/1 of 3` means that one of three parallel Pods
 * must succeed.
 */
function formatCompletions({
  spec: { completions, parallelism = 0 },
  status: { succeeded = 0 },
}: Job): string {
  if (completions !== undefined) return `${succeeded}/${completions}`
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`
}

function formatJobDuration({ status: { startTime, completionTime } }: Job, now: number): string {
  const start = parseTime(startTime ?? '')
  return start === undefined ? '' : formatAge((parseTime(completionTime ?? '') ?? now) - start)
}

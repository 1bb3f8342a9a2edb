// Validates Jobs. Models kubernetes/pkg/apis/batch/validation.

import type { Job } from '../../../api/groups/batch.ts'
import { validateGeneratedSelector } from '../../job-spec/index.ts'
import { validateJobStatusUpdate } from '../../job-spec/status-validation.ts'
import { validateJobSpecUpdate } from '../../job-spec/update-validation.ts'
import { validateIndexedJobName, validateJobSpec } from '../../job-spec/validation.ts'
import type { KindValidation } from '../../strategy/kind-definition.ts'

export const jobValidation: Partial<KindValidation<Job>> = {
  validate: (job) => [
    ...validateGeneratedSelector(job),
    ...validateJobSpec(job.spec),
    ...validateIndexedJobName(job),
  ],
  validateUpdate: (job, old) => [
    ...validateGeneratedSelector(job),
    ...validateJobSpec(job.spec),
    ...validateJobSpecUpdate(job, old),
    ...validateIndexedJobName(job),
  ],
  validateStatusUpdate: validateJobStatusUpdate,
}
